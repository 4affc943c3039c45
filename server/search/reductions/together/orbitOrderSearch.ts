/**
 * Breadth-first search with both reductions: of each orbit it expands the representative, and there it takes only the
 * actions of a persistent set if these are enough (Emerson, Jha, Peled, "Combining Partial Order and Symmetry
 * Reductions", 1997).
 *
 * The proof in `partialOrder/offers.ts` follows a run from state to state. Here, the rest of the run is renamed with each
 * state that a representative replaces. The proviso is about representatives: the invisible action has to lead to an orbit
 * that is not expanded yet. The rest of the run can be renamed if ids are mere names, also in the steps that are never
 * taken. So two conditions are verified in more states than the search visits:
 *
 * - If actions are postponed, all steps that are possible before the taken ones are compared with their renamings. Suppose
 *   that ids matter in some reachable step, and take the shortest run from an expanded state to such a step. If a taken
 *   action is in the run, it can come first, and a shorter run is left. If none is, the step was compared.
 * - Properties and the bound must be blind to an action under all renamings, see {@link OrbitSight}. So a state in which
 *   they treat nodes differently is not skipped.
 */
import type { Model, Successors } from '../../../semantics/index.js'
import type { Limits } from '../../limits.js'
import { Offers } from '../partialOrder/offers.js'
import { PersistentSets } from '../partialOrder/persistentSets.js'
import { PropertyReads } from '../partialOrder/propertyReads.js'
import { SymmetricSearch } from '../symmetry/symmetricSearch.js'
import { OrbitSight } from './orbitSight.js'
import { verifySteps } from './verifiedSteps.js'

export class OrbitOrderSearch extends SymmetricSearch {
  /** Runs are real, but a shorter one may have been skipped. */
  override readonly shortest = false
  override readonly reductions = { symmetry: this.symmetry.report, partialOrder: { reduced: 0 } }
  readonly #offers: Offers

  /** @throws ReductionRefused if one of the reductions would not preserve a verdict */
  constructor(
    model: Model,
    successors: Successors,
    limits: Limits,
    complete: boolean,
    wanted: true | readonly string[],
  ) {
    const sets = new PersistentSets(model)
    const properties = PropertyReads.ofProperties(model)
    super(model, successors, limits, complete, wanted)
    const sightOf = ({ predicates }: PropertyReads) => new OrbitSight(predicates, sets.actions, this.symmetry)
    this.#offers = new Offers(model, successors, sets, sightOf(properties), sightOf(PropertyReads.ofBound(model)))
  }

  protected override expandLoaded(): void {
    const { partialOrder } = this.reductions
    const offer = this.#offers.best(partialOrder.reduced, () => this.isOpen())
    if (!offer) {
      super.expandLoaded()
      return
    }
    verifySteps(this.symmetry, offer.set)
    partialOrder.reduced++
    this.#offers.expand(offer.set.actions, {
      successor: (kind, a, b) => {
        this.generated++
        return this.reach(kind, a, b)
      },
    })
  }
}
