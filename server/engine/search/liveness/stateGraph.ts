import type { Fairness } from '../../../../protocols/model/index.js'
import { grown } from '../../interning/index.js'
import { ActionKind, type CodedAction, indexIn } from '../../semantics/index.js'
import { ContentOrder } from '../leastPaths.js'
import type { RecordedEdges } from '../parts.js'
import type { Search } from '../search.js'
import type { CounterBases, ShiftFrame } from './counterBases.js'
import type { FairGraph } from './fairGraph.js'
import { FairLabels } from './fairLabels.js'
import { FairnessObligations } from './obligations.js'

/**
 * The graph of a search's stored states. Successors are recomputed on demand, by the core if possible. An edge to a
 * state excluded by a limit or `within` has the target -1, but its action still counts as enabled.
 */
export class StateGraph implements FairGraph {
  targets: Int32Array
  /** Actions of the edges, each as three numbers: `kind`, `a` and `b`. */
  #actions: Int32Array
  readonly #discharged: (readonly number[])[] = []
  readonly #labels: FairLabels
  readonly #obligations: FairnessObligations
  readonly #order: ContentOrder
  readonly #recorded: RecordedEdges | undefined
  /** Buffers for the edges that `Successors` computes. */
  readonly #computed = { targets: new Int32Array(64), actions: new Int32Array(192) }
  /** The expanded state if its labels are not computed yet, otherwise -1. Most expansions need only the targets. */
  #unlabelled = -1
  /** Frame of the state that is expanded; `undefined` if no numbers shift. */
  #frame: ShiftFrame | undefined
  #count = 0

  /**
   * @param enablesEveryTimer see {@link FairnessObligations}
   * @param size the graph has the states numbered below this. Edges to later states count as truncated.
   */
  constructor(
    readonly search: Search,
    fairness: Fairness,
    readonly shifts: CounterBases | undefined,
    enablesEveryTimer: boolean,
    readonly size = search.states.size,
  ) {
    this.targets = this.#computed.targets
    this.#actions = this.#computed.actions
    this.#labels = new FairLabels(search.model, fairness)
    this.#order = new ContentOrder(search.model)
    this.#obligations = new FairnessObligations(search.successors, this.#labels, enablesEveryTimer)
    // The core's recorded edges lead to actual successors, not to the representatives that a reduction stores.
    this.#recorded = search.reductions ? undefined : search.expander.recordedEdges?.()
  }

  get enabled(): readonly number[] {
    this.#label()
    return this.#obligations.enabled
  }

  get discharged(): readonly (readonly number[])[] {
    this.#label()
    return this.#discharged
  }

  get mustLeave(): boolean {
    const state = this.#unlabelled
    if (state < 0) return false
    for (let edge = 0; edge < this.#count; edge++) {
      if (this.targets[edge] === state) continue
      const labels = this.#plainLabelsOf(edge)
      if (labels.length > 0) return !this.#maySelfLoopDischarge(state, labels[0])
    }
    return false
  }

  #maySelfLoopDischarge(state: number, label: number): boolean {
    for (let edge = 0; edge < this.#count; edge++) {
      if (this.targets[edge] !== state) continue
      if (this.#actions[3 * edge] === ActionKind.lose || this.#plainLabelsOf(edge).includes(label)) return true
    }
    return false
  }

  #plainLabelsOf(edge: number): readonly number[] {
    const actions = this.#actions
    return this.#labels.ofAction(actions[3 * edge], actions[3 * edge + 1], indexIn(actions[3 * edge + 2]))
  }

  /** Whether fairness forces the action of an edge. `successors` must hold the state that was expanded last. */
  isForcedByFairness(edge: number): boolean {
    const { kind, a, b } = this.actionAt(edge)
    if (kind !== ActionKind.timer) return this.#plainLabelsOf(edge).length > 0
    const { model, successors } = this.search
    return this.#labels.ofTimer(a, model.localStates.all[successors.configuration[a]].timers[indexIn(b)]).length > 0
  }

  #label(): void {
    if (this.#unlabelled < 0) return
    this.search.load(this.#unlabelled)
    this.#unlabelled = -1
    this.#obligations.label(this.#actions, this.#count, this.#discharged)
  }

  groupOf(label: number): number {
    return this.#labels.groupOf(label)
  }

  levelOf(label: number): number {
    return this.#labels.levelOf(label)
  }

  predecessor(state: number): number {
    return this.search.states.predecessor(state)
  }

  expand(state: number): number {
    this.#count = this.#recorded?.expand(state) ?? -1
    this.#unlabelled = this.#count < 0 ? -1 : state
    const { targets, actions } = this.#count < 0 ? this.#compute(state) : this.#recorded!
    this.targets = targets
    this.#actions = actions
    for (let edge = 0; edge < this.#count; edge++) if (targets[edge] >= this.size) targets[edge] = -1
    return this.#count
  }

  #compute(state: number): Pick<RecordedEdges, 'targets' | 'actions'> {
    this.#count = 0
    this.search.load(state)
    this.#frame = this.shifts?.frameOf(state)
    this.#obligations.expand(this.#addEdge, this.#frame?.normalise)
    return this.#computed
  }

  inOrder(count: number): Iterable<number> {
    const edges = Array.from({ length: count }, (_, place) => ({ place, action: this.actionAt(place) }))
    return this.#order.sorted(edges).map(({ place }) => place)
  }

  /** Action of an edge of the state that was expanded last. */
  actionAt(place: number): CodedAction {
    const actions = this.#actions
    return { kind: actions[3 * place], a: actions[3 * place + 1], b: actions[3 * place + 2] }
  }

  readonly #addEdge = (kind: number, a: number, b: number, discharged: readonly number[]): void => {
    const edges = this.#computed
    const count = this.#count++
    if (count === edges.targets.length) {
      edges.targets = grown(edges.targets, count, count + 1)
      edges.actions = grown(edges.actions, 3 * count, 3 * edges.targets.length)
    }
    const target = this.search.find(this.search.representative())
    const blocks =
      target < 0 || target >= this.size ? undefined : this.#frame?.dischargedBlocks(this.search.successors, target)
    edges.targets[count] = target
    this.#discharged[count] = blocks?.length
      ? [...discharged, ...blocks.map((block) => this.#labels.ofBlock(block))]
      : discharged
    edges.actions[3 * count] = kind
    edges.actions[3 * count + 1] = a
    edges.actions[3 * count + 2] = b
  }

  /** Action of an edge. @param edge index of the edge among those of its state */
  actionOf(state: number, edge: number): CodedAction {
    this.expand(state)
    return this.actionAt(edge)
  }
}
