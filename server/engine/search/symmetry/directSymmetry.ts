import type { ReductionReport } from '../../../common/report/report.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  copyInto,
  copyOf,
  isAboutMessage,
  type Model,
  type SuccessorSink,
  type VectorPair,
} from '../../semantics/index.js'
import type { DirectExpander } from '../directExpander.js'
import type { Reduction } from '../parts.js'
import type { StateTest } from '../vectorPairs.js'
import type { Renaming } from './renaming.js'
import type { SymmetricNodes } from './symmetricNodes.js'
import type { Symmetry } from './symmetry.js'

interface Representative extends VectorPair {
  /** Bit set of the nodes that can be swapped with the previous node of their role without changing the state. */
  readonly interchangeable: number
}

/** Symmetry reduction for a {@link DirectExpander}. */
export class DirectSymmetry implements Reduction {
  readonly report: ReductionReport
  readonly #symmetricActions: SymmetricActions
  /** Whether to skip actions that are renamings of earlier ones. Off with step properties, `within` or `inFlight`. */
  readonly #skipsSymmetricActions: boolean
  readonly #expandedState: VectorPair

  constructor(
    readonly expander: DirectExpander,
    readonly symmetry: Symmetry,
  ) {
    const { model, judge, limits, successors } = expander.search
    this.report = { symmetry: symmetry.report }
    this.#symmetricActions = new SymmetricActions(model, symmetry.nodes, symmetry.renaming)
    this.#skipsSymmetricActions =
      !judge.judgesSteps && model.protocol.within === undefined && limits.inFlight === undefined
    this.#expandedState = copyOf(successors)
  }

  get bytes(): number {
    return this.symmetry.bytes
  }

  represent({ configuration, network }: VectorPair): Representative {
    const { canonical } = this.symmetry
    canonical.of(configuration, network)
    return canonical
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
    // Verify symmetry in initial states, which arrive as `search.successors`, and in representatives not yet stored.
    if (state === search.successors || !store.hasSelected()) this.symmetry.properties.compare(configuration, state)
  }

  forgetConfigurations(): void {
    this.symmetry.properties.forgetConfigurations()
  }

  expand(_state: number, sink: SuccessorSink): boolean {
    const { search } = this.expander
    const actions = this.#symmetricActions
    const before = this.#expandedState
    copyInto(before, search.successors)
    actions.of(this.#skipsSymmetricActions ? this.represent(before).interchangeable : 0)
    const successor: SuccessorSink['successor'] = (kind, a, b, step) => {
      if (step?.observations) this.symmetry.observers.verify(before.configuration, step.observations)
      if (actions.redundantNodes === 0) return sink.successor(kind, a, b, step)
      // Skipped actions count as generated, too.
      const isSkipped = actions.isRepeated(kind, a)
      search.generated += actions.countRepresented(kind, a) + Number(isSkipped)
      return isSkipped || sink.successor(kind, a, b, step)
    }
    search.successors.expand({ successor }, actions.redundantNodes)
    return true
  }
}

/**
 * Identifies actions that lead to the same orbit as another action of the same state. If swapping two nodes leaves the
 * state unchanged, their actions are renamings of each other, so only the first node's need exploring. Likewise for
 * messages to one node that differ only in the ids of such nodes.
 */
class SymmetricActions {
  /** Bit set of the nodes whose actions are redundant, because each can be swapped with an earlier node. */
  redundantNodes = 0
  /** Size of each group of interchangeable nodes, indexed by its first node. */
  readonly #groupSizes: number[]
  /** For each node, the first node of its group of interchangeable nodes; possibly the node itself. */
  readonly #firstInGroup: number[]
  /** Second node of each group of interchangeable nodes, indexed by its first; -1 if there is none. */
  readonly #secondInGroup: number[]

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
  ) {
    this.#firstInGroup = model.nodes.map((_, node) => node)
    this.#secondInGroup = model.nodes.map(() => -1)
    this.#groupSizes = model.nodes.map(() => 1)
  }

  /** Prepares for the actions of the next state. @param alike `Canonicaliser.interchangeable` for that state */
  of(alike: number): void {
    this.redundantNodes = alike
    for (const members of this.nodes.classes) {
      for (let i = 0; i < members.length; i++) {
        const node = members[i]
        if ((alike & (1 << node)) === 0) {
          this.#firstInGroup[node] = node
          this.#secondInGroup[node] = -1
          this.#groupSizes[node] = 1
          continue
        }
        const first = this.#firstInGroup[members[i - 1]]
        this.#firstInGroup[node] = first
        if (this.#groupSizes[first]++ === 1) this.#secondInGroup[first] = node
      }
    }
  }

  /**
   * How many skipped actions this one represents, because they differ from it only in names.
   *
   * @param a see `SuccessorSink`
   */
  countRepresented(kind: number, a: number): number {
    if (kind === ActionKind.byzantine) return 0
    const actor = actorOf(this.model, kind, a)
    return actor < 0 ? 0 : this.#groupSizes[actor] - 1
  }

  /**
   * Whether the action's message differs only in node names from another message to the same node.
   *
   * @param a see `SuccessorSink`
   */
  isRepeated(kind: number, a: number): boolean {
    if (!isAboutMessage(kind)) return false
    const { to } = this.model.envelopes.all[a]
    let only = -1
    const support = this.renaming.envelopeSupport(a)
    for (let i = 0; i < support.length; i++) {
      const node = support[i]
      if (node === to) continue
      if (only >= 0) return false
      only = node
    }
    if (only < 0) return false
    const first = this.#firstInGroup[only]
    return only !== (first === to ? this.#secondInGroup[to] : first)
  }
}
