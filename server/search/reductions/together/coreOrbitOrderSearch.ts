/**
 * Breadth-first search with both reductions in the core, in one thread or in several. `orbitOrderSearch.ts` says why they
 * fit together. Its conditions are about the region of an offer, so they are verified once, before the core gets the offer.
 */
import type { Finding } from '../../../properties/index.js'
import type { Model, Successors, VectorPair } from '../../../semantics/index.js'
import type { Limits } from '../../limits.js'
import type { ShownRun } from '../../search.js'
import { Assumptions } from '../partialOrder/assumptions.js'
import { CoreOrderSearch } from '../partialOrder/inCore/coreOrderSearch.js'
import type { PersistentSet } from '../partialOrder/persistentSets.js'
import { RealRun } from '../realRun.js'
import { CoreOrbits } from '../symmetry/inCore/coreOrbits.js'
import { SymmetricNodes } from '../symmetry/symmetricNodes.js'
import { OrbitSight } from './orbitSight.js'
import { verifySteps } from './verifiedSteps.js'

export class CoreOrbitOrderSearch extends CoreOrderSearch {
  readonly #orbits: CoreOrbits

  /** @throws ReductionRefused if one of the reductions would not preserve a verdict */
  constructor(
    model: Model,
    successors: Successors,
    limits: Limits,
    complete: boolean,
    wanted: true | readonly string[],
  ) {
    const assumptions = new Assumptions(
      model,
      ({ predicates }, actions) => new OrbitSight(predicates, actions, orbits.symmetry),
    )
    const orbits = new CoreOrbits(new SymmetricNodes(model, wanted), successors)
    super(model, successors, limits, complete, assumptions, orbits)
    this.#orbits = orbits
    this.reductions.symmetry = orbits.symmetry.report
  }

  override get bytes(): number {
    return super.bytes + this.#orbits.symmetry.bytes
  }

  override run(...parameters: Parameters<CoreOrderSearch['run']>): boolean {
    return this.#orbits.unlessRefused(this, () => super.run(...parameters))
  }

  protected override verifyStuck({ configuration, network }: VectorPair): void {
    this.#orbits.verifying(() => this.#orbits.symmetry.equivariance.verify(configuration, network))
  }

  override findSuccessor(): number {
    const { configuration, network } = this.successors
    const state = { configuration: configuration.slice(), network: network.slice() }
    this.#orbits.represent(state)
    return this.states.findVectors(state.configuration, state.network)
  }

  override verify(set: PersistentSet): void {
    this.#orbits.verifying(() => verifySteps(this.#orbits.symmetry, set))
  }

  /** An {@link OrbitSight} does not depend on what predicates have read. */
  protected override afterProperties(): void {}
  protected override afterBound(): void {}

  protected override foundRunTo(finding: Finding): ShownRun {
    return new RealRun(this, this.#orbits.symmetry).to(finding)
  }
}
