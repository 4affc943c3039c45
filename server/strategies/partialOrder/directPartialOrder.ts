import type { DirectExpander } from '../../engine/search/directExpander.js'
import type { Reduction } from '../../engine/search/parts.js'
import type { SuccessorSink, VectorPair } from '../../engine/semantics/index.js'
import type { AmpleSet } from './ampleSets.js'
import type { Assumptions } from './assumptions.js'

/** Partial-order reduction for a {@link DirectExpander} and breadth-first order. It looks for an ample set in each state. */
export class DirectPartialOrder implements Reduction {
  readonly report = { partialOrder: { reduced: 0 } }
  /** The ample set of each state in which actions were postponed, if changed assumptions could make it unsound. */
  readonly #taken = new Map<number, AmpleSet>()

  constructor(
    readonly expander: DirectExpander,
    readonly assumptions: Assumptions,
  ) {}

  begin(): void {
    this.assumptions.haveChanged(this.expander.search.findings)
  }

  noteBound(state: VectorPair): void {
    this.assumptions.note('bound', state)
  }

  noteProperties(state: VectorPair): void {
    this.assumptions.note('properties', state)
  }

  expand(state: number, sink: SuccessorSink): boolean {
    const { assumptions, report } = this
    const { search, store, cursor } = this.expander
    const isOpen = () => {
      store.select(search.representative())
      return !store.hasSelected() || (store.isIndexed && store.selectedNumber > state)
    }
    const ample = state === cursor && assumptions.ampleSets.best(report.partialOrder.reduced, isOpen)
    if (!ample) return false
    assumptions.verify(ample.set)
    if (!assumptions.symmetry) this.#taken.set(state, ample)
    report.partialOrder.reduced++
    assumptions.ampleSets.expand(ample.set.actions, sink)
    // A state with an ample set is not stuck.
    search.successors.progress = true
    return true
  }

  /** Expands the states in full whose ample sets are no longer sound. */
  afterLevel(): void {
    const { assumptions, expander } = this
    const { search } = expander
    while (!search.stopped && assumptions.haveChanged(search.findings)) {
      for (const [state, ample] of this.#taken) {
        if (search.stopped || assumptions.areTrueFor(ample)) continue
        this.#taken.delete(state)
        this.report.partialOrder.reduced--
        expander.expand(state)
      }
    }
  }
}
