import type { SearchExtension } from '../../engine/search/assemble.js'
import { reducedRunTo } from '../../engine/search/contentRuns/runChooser.js'
import type { DirectExpander } from '../../engine/search/directExpander.js'
import type { Reduction } from '../../engine/search/parts.js'
import { CoreSymmetry } from '../../engine/search/symmetry/coreSymmetry.js'
import { DirectSymmetry } from '../../engine/search/symmetry/directSymmetry.js'
import { symmetryOf } from '../../engine/search/symmetry/symmetry.js'
import type { SuccessorSink, VectorPair } from '../../engine/semantics/index.js'
import type { AmpleSet } from './ampleSets.js'
import { AmpleSetAssumptions } from './assumptions.js'
import { AmpleSetCatalogue } from './inCore/catalogue.js'
import { CorePartialOrder } from './inCore/corePartialOrder.js'

/** Partial-order reduction as a search extension. It also sets up symmetry, which restricts the valid ample sets. */
export const partialOrder: SearchExtension = {
  extend(successors, plan) {
    const symmetry = symmetryOf(successors, plan)
    const assumptions = new AmpleSetAssumptions(successors, symmetry)
    return {
      reductions: (expander) => [
        new DirectPartialOrder(expander, assumptions),
        ...(symmetry ? [new DirectSymmetry(expander, symmetry)] : []),
      ],
      inCore(store) {
        const orbits = symmetry && new CoreSymmetry(symmetry, store.moves)
        const catalogue = new AmpleSetCatalogue(successors.model, store, orbits)
        return {
          orbits,
          reduction: (expander) => new CorePartialOrder(expander, assumptions, catalogue),
          chooseRun: (search, finding) => reducedRunTo(search, catalogue, finding),
        }
      },
    }
  },
}

/** Partial-order reduction for a breadth-first {@link DirectExpander}, which seeks an ample set in each state. */
class DirectPartialOrder implements Reduction {
  readonly report = { partialOrder: { reduced: 0 } }
  /** By state id, the ample set used there, kept in case a later predicate read or network link makes it unsound. */
  readonly #ampleSetByState = new Map<number, AmpleSet>()

  constructor(
    readonly expander: DirectExpander,
    readonly assumptions: AmpleSetAssumptions,
  ) {}

  begin(): void {
    this.assumptions.applyNewFacts(this.expander.search.findings)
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
    if (!assumptions.symmetry) this.#ampleSetByState.set(state, ample)
    report.partialOrder.reduced++
    assumptions.ampleSets.expand(ample.set.actions, sink)
    // A state with an ample set is not deadlocked.
    search.successors.progress = true
    return true
  }

  /** Fully re-expands the states whose ample sets have been invalidated. */
  afterLevel(): void {
    const { assumptions, expander } = this
    const { search } = expander
    while (!search.stopped && assumptions.applyNewFacts(search.findings)) {
      for (const [state, ample] of this.#ampleSetByState) {
        if (search.stopped || assumptions.isAmpleSetStillSound(ample)) continue
        this.#ampleSetByState.delete(state)
        this.report.partialOrder.reduced--
        expander.expand(state)
      }
    }
  }
}
