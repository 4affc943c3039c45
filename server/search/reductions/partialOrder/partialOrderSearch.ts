/**
 * Breadth-first search with partial-order reduction. In some states it takes only some of the actions, and postpones
 * the others. So it explores only some of the orders of independent steps. {@link Offers} says which actions are enough.
 */
import type { Model, Successors } from '../../../semantics/index.js'
import type { Limits } from '../../limits.js'
import { PlainSearch } from '../../plainSearch.js'
import { type Offer, Offers } from './offers.js'
import { PersistentSets } from './persistentSets.js'
import { PropertyReads } from './propertyReads.js'
import { UsedLinks } from './usedLinks.js'
import { Visibility } from './visibility.js'

export class PartialOrderSearch extends PlainSearch {
  /** Runs are real, but a shorter one may have been skipped. */
  override readonly shortest = false
  override readonly reductions: { readonly partialOrder: { reduced: number } } = { partialOrder: { reduced: 0 } }
  readonly #offers: Offers
  readonly #properties: PropertyReads
  readonly #bound: PropertyReads
  readonly #links: UsedLinks | undefined
  /** Offer that was taken in each state in which actions were postponed. */
  readonly #taken = new Map<number, Offer>()

  /** @throws ReductionRefused if the reduction would not preserve a verdict */
  constructor(model: Model, successors: Successors, limits: Limits, complete: boolean) {
    const sets = new PersistentSets(model)
    const properties = PropertyReads.ofProperties(model)
    super(model, successors, limits, complete)
    this.#properties = properties
    this.#bound = PropertyReads.ofBound(model)
    this.#links = UsedLinks.of(model)
    const sightOf = (reads: PropertyReads) => new Visibility(reads, sets.actions)
    this.#offers = new Offers(model, successors, sets, sightOf(properties), sightOf(this.#bound), this.#links)
    for (let state = 0; state < this.states.size; state++) {
      this.load(state)
      for (const reads of [this.#properties, this.#bound]) reads.note(this.states.configuration(state), successors)
    }
    this.#hasGrown()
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
      while (!this.stopped && this.#hasGrown()) this.#reconsider()
      if (this.stopped) return
    }
  }

  override successor(kind: number, a: number, b: number): boolean {
    const known = this.states.size
    if (this.#bound.any) {
      // States outside the bound are recorded, too, because the bound may read something else in them.
      const { configuration, changedLocals } = this.successors
      this.#bound.note(this.configurations.internChanged(configuration, changedLocals), this.successors)
    }
    const more = super.successor(kind, a, b)
    if (this.states.size > known) this.#properties.note(this.states.configuration(known), this.successors)
    return more
  }

  #hasGrown(): boolean {
    return [this.#properties.hasGrown(), this.#bound.hasGrown(), this.#links?.hasGrown()].includes(true)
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

  /**
   * Expands states in full whose offers are no longer sound. An action that was invisible can become visible when a
   * predicate reads something new, and a message can come on a new link.
   */
  #reconsider(): void {
    const { cursor } = this
    for (const [state, { set, unseen, inside }] of this.#taken) {
      if (this.stopped) return
      const isSound =
        (!set.isOfLinks || this.#links?.isSound(set)) &&
        unseen.every((change) => this.#properties.isBlindTo(change)) &&
        inside.every((change) => this.#bound.isBlindTo(change))
      if (isSound) continue
      this.#taken.delete(state)
      this.reductions.partialOrder.reduced--
      this.cursor = state
      this.load(state)
      this.successors.expand(this)
    }
    this.cursor = cursor
  }
}
