/**
 * Breadth-first search with partial-order reduction. In some states it takes only some of the actions, and postpones
 * the others. So it explores only some of the orders of independent steps. {@link Offers} says which actions are enough.
 *
 * It runs in plain TypeScript and asks for an offer in each state: for systems on which the core has no room, and to
 * compare `inCore/` with in tests.
 */
import type { Model, Successors } from '../../../semantics/index.js'
import type { Limits } from '../../limits.js'
import { PlainSearch } from '../../plainSearch.js'
import { Assumptions } from './assumptions.js'
import type { Offer, Offers } from './offers.js'

export class PartialOrderSearch extends PlainSearch {
  /** Runs are real, but a shorter one may have been skipped. */
  override readonly shortest = false
  override readonly reductions: { readonly partialOrder: { reduced: number } } = { partialOrder: { reduced: 0 } }
  readonly #offers: Offers
  readonly #assumptions: Assumptions
  /** Offer that was taken in each state in which actions were postponed. */
  readonly #taken = new Map<number, Offer>()

  /** @throws ReductionRefused if the reduction would not preserve a verdict */
  constructor(model: Model, successors: Successors, limits: Limits, complete: boolean) {
    const assumptions = new Assumptions(model)
    super(model, successors, limits, complete)
    this.#assumptions = assumptions
    this.#offers = assumptions.offersFor(successors)
    assumptions.begin(this)
  }

  protected override advance(to: number): void {
    const isOpen = () => this.#isOpen()
    const { partialOrder } = this.reductions
    for (; this.cursor < to; this.cursor++) {
      this.load(this.cursor)
      const offer = this.#offers.best(partialOrder.reduced, isOpen)
      if (offer === undefined) {
        this.successors.expand(this)
        if (!this.stopped && !this.successors.progress) this.judgeStuck(this.cursor)
      } else {
        this.#taken.set(this.cursor, offer)
        partialOrder.reduced++
        this.#offers.expand(offer.set.actions, this)
      }
      while (!this.stopped && this.#assumptions.haveChanged(this.findings)) this.#reconsider()
      if (this.stopped) return
    }
  }

  override successor(kind: number, a: number, b: number): boolean {
    const known = this.states.size
    const { configuration, network } = this.successors
    // States outside the bound are recorded, too, because the bound may read something else in them.
    this.#assumptions.bound.note(configuration, network)
    const more = super.successor(kind, a, b)
    if (this.states.size > known) this.#assumptions.properties.note(configuration, network)
    return more
  }

  /** Is the successor in the vectors of `successors` a state that is not expanded yet? */
  #isOpen(): boolean {
    const { configuration, network, changedLocals, changedMailboxes } = this.successors
    const state = this.states.find(
      this.configurations.internChanged(configuration, changedLocals),
      this.networks.internChanged(network, changedMailboxes),
    )
    return state < 0 || state > this.cursor
  }

  /** Expands states in full whose offers are no longer sound. */
  #reconsider(): void {
    const { cursor } = this
    for (const [state, offer] of this.#taken) {
      if (this.stopped) return
      if (this.#assumptions.areTrueFor(offer)) continue
      this.#taken.delete(state)
      this.reductions.partialOrder.reduced--
      this.cursor = state
      this.load(state)
      this.successors.expand(this)
    }
    this.cursor = cursor
  }
}
