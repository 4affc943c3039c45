import { type CodedAction, copyInto, copyOf, type SuccessorSink, type VectorPair } from '../../../semantics/index.js'
import type { ReductionReport } from '../../../wire/report.js'
import type { DirectExpander } from '../../directExpander.js'
import { limitsNetwork } from '../../limits.js'
import type { Reduction } from '../../parts.js'
import type { StateTest } from '../../vectorPairs.js'
import { LikeActions } from './likeActions.js'
import { PlainOrbits } from './plainOrbits.js'
import type { Symmetry } from './symmetry.js'

/** Number of entries in each cache of representatives. A new entry replaces the one in its place. */
const cacheSize = 1 << 15

interface Representative extends VectorPair {
  /** Bit set of the nodes that can be swapped with the previous node of their class; see `Canonical.alike`. */
  readonly alike: number
  /** Number of the representative's orbit in {@link PlainOrbits}. */
  readonly orbit: number
}

/** Symmetry reduction for a {@link DirectExpander}. */
export class DirectSymmetry implements Reduction {
  readonly report: ReductionReport
  readonly #plain: PlainOrbits
  readonly #actions: LikeActions
  /** May actions be skipped that are renamings of another one? Not with step properties, `within` or `inFlight`. */
  readonly #skipsLikeActions: boolean
  readonly #byOrbit = new Array<Representative | undefined>(cacheSize)
  readonly #before: VectorPair

  constructor(
    readonly expander: DirectExpander,
    readonly symmetry: Symmetry,
  ) {
    const { model, judge, limits, successors } = expander.search
    this.report = { symmetry: symmetry.report }
    this.#plain = new PlainOrbits(model, symmetry.nodes, symmetry.renaming)
    this.#actions = new LikeActions(model, symmetry.nodes, symmetry.renaming)
    this.#skipsLikeActions = !judge.judgesSteps && model.protocol.within === undefined && !limitsNetwork(limits)
    this.#before = copyOf(successors)
  }

  get bytes(): number {
    return this.symmetry.bytes + this.#plain.bytes
  }

  represent({ configuration, network }: VectorPair): Omit<Representative, 'orbit'> {
    const { canonical } = this.symmetry
    const orbit = this.#plain.of(configuration, network)
    const known = this.#byOrbit[orbit & (cacheSize - 1)]
    if (known?.orbit === orbit) return known
    canonical.of(configuration, network)
    if (orbit < 0) return canonical
    const found = {
      configuration: canonical.configuration.slice(),
      network: canonical.network.slice(),
      alike: canonical.alike,
      orbit,
    }
    this.#byOrbit[orbit & (cacheSize - 1)] = found
    return found
  }

  orbitOf(state: VectorPair): StateTest {
    return this.symmetry.orbitOf(state)
  }

  verifyState({ configuration, network }: VectorPair): void {
    this.symmetry.equivariance.verify(configuration, network)
  }

  verifyStep(before: VectorPair, action: CodedAction, after: VectorPair): boolean {
    return this.symmetry.properties.compareStep(before, action, after)
  }

  noteBound(state: VectorPair, configuration: number): void {
    const { search, store } = this.expander
    // Compare initial states, which arrive as `search.successors`, and representatives that are not stored yet.
    if (state === search.successors || !store.hasSelected()) this.symmetry.properties.compare(configuration, state)
  }

  forgetConfigurations(): void {
    this.symmetry.properties.forgetConfigurations()
  }

  expand(_state: number, sink: SuccessorSink): boolean {
    const { search } = this.expander
    const actions = this.#actions
    const before = this.#before
    copyInto(before, search.successors)
    actions.of(this.#skipsLikeActions ? this.represent(before).alike : 0)
    const successor: SuccessorSink['successor'] = (kind, a, b, step) => {
      if (step?.observations) this.symmetry.observers.verify(before.configuration, step.observations)
      if (actions.others === 0) return sink.successor(kind, a, b, step)
      // Skipped actions count as generated, too.
      const isSkipped = actions.isRepeated(kind, a)
      search.generated += actions.likeOf(kind, a) + Number(isSkipped)
      return isSkipped || sink.successor(kind, a, b, step)
    }
    search.successors.expand({ successor }, actions.others)
    return true
  }
}
