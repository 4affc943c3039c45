/** Breadth-first search with symmetry in the core, in one thread or in several. */
import type { Finding } from '../../../../properties/index.js'
import {
  actionOf,
  type CodedAction,
  type Model,
  type StateVectors,
  type Successors,
  type VectorPair,
  vectorsAfter,
} from '../../../../semantics/index.js'
import type { ReductionReport } from '../../../../wire/report.js'
import { CoreSearch } from '../../../core/coreSearch.js'
import type { Limits } from '../../../limits.js'
import { RealRun } from '../../realRun.js'
import { SymmetricNodes } from '../symmetricNodes.js'
import { CoreOrbits } from './coreOrbits.js'

export class CoreSymmetricSearch extends CoreSearch {
  override readonly reductions: ReductionReport
  readonly #orbits: CoreOrbits
  /** Vectors of the state before a transition that is judged. */
  readonly #before: { readonly configuration: Int32Array; readonly network: Int32Array }

  /** @throws ReductionRefused if the nodes of a role are not interchangeable */
  constructor(
    model: Model,
    successors: Successors,
    limits: Limits,
    complete: boolean,
    wanted: true | readonly string[],
  ) {
    const orbits = new CoreOrbits(new SymmetricNodes(model, wanted), successors)
    super(model, successors, limits, complete, orbits)
    this.#orbits = orbits
    this.#before = { configuration: successors.configuration.slice(), network: successors.network.slice() }
    this.reductions = { symmetry: orbits.symmetry.report }
    super.afterFinding()
  }

  override get bytes(): number {
    return super.bytes + this.#orbits.symmetry.bytes
  }

  override run(...parameters: Parameters<CoreSearch['run']>): boolean {
    return this.#orbits.unlessRefused(this, () => super.run(...parameters))
  }

  protected override verifyStuck({ configuration, network }: VectorPair): void {
    this.#orbits.verifying(() => this.#orbits.symmetry.equivariance.verify(configuration, network))
  }

  /** The search ends with its level, so that it does not depend on threads whether the reduction is refused. */
  protected override afterFinding(): void {}

  protected override afterLevel(): void {
    super.afterFinding()
  }

  /** Judges the real transition, whose last state is the successor itself, not its representative. */
  protected override judgeStepToShown(state: number, action: CodedAction): number {
    const isKnown = this.judgeStepTo(state, action, vectorsAfter(this, state, action))
    this.updateFlags()
    return Number(isKnown)
  }

  protected override judgeStepTo(state: number, action: CodedAction, after: StateVectors): boolean {
    const { symmetry } = this.#orbits
    const before = this.#before
    this.readState(state, before.configuration, before.network)
    const isOfConfiguration = this.#orbits.verifying(() =>
      symmetry.properties.compareStep(
        before,
        { configuration: after.locals, network: after.network },
        actionOf(this.model, action, before.configuration[action.a]),
      ),
    )
    return super.judgeStepTo(state, action, after) && isOfConfiguration
  }

  /** A checkpoint has no shapes. */
  override keepJournal(): boolean {
    return false
  }

  override runTo(finding: Finding) {
    return new RealRun(this, this.#orbits.symmetry).to(finding)
  }
}
