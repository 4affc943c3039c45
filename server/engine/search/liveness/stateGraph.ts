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
  #edgeActions: Int32Array
  readonly #discharged: (readonly number[])[] = []
  readonly #labels: FairLabels
  readonly #obligations: FairnessObligations
  readonly #stepOrder: ContentOrder
  readonly #recordedEdges: RecordedEdges | undefined
  /** Buffers for the edges that `Successors` computes. */
  readonly #computedEdges = { targets: new Int32Array(64), actions: new Int32Array(192) }
  /** The expanded state, until its fairness labels are computed; then -1. Most expansions need only the targets. */
  #unlabelledState = -1
  /** Maps the expanded state's counters and times to those in labels; `undefined` if the search shifts no numbers. */
  #shiftFrame: ShiftFrame | undefined
  #edgeCount = 0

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
    this.targets = this.#computedEdges.targets
    this.#edgeActions = this.#computedEdges.actions
    this.#labels = new FairLabels(search.model, fairness)
    this.#stepOrder = new ContentOrder(search.model)
    this.#obligations = new FairnessObligations(search.successors, this.#labels, enablesEveryTimer)
    // The core's recorded edges lead to actual successors, not to the representatives that a reduction stores.
    this.#recordedEdges = search.reductions ? undefined : search.expander.recordedEdges?.()
  }

  get enabled(): readonly number[] {
    this.#computeLabels()
    return this.#obligations.enabled
  }

  get discharged(): readonly (readonly number[])[] {
    this.#computeLabels()
    return this.#discharged
  }

  get mustLeave(): boolean {
    const state = this.#unlabelledState
    if (state < 0) return false
    for (let edge = 0; edge < this.#edgeCount; edge++) {
      if (this.targets[edge] === state) continue
      const labels = this.#staticLabelsOf(edge)
      if (labels.length > 0) return !this.#maySelfLoopDischarge(state, labels[0])
    }
    return false
  }

  #maySelfLoopDischarge(state: number, label: number): boolean {
    for (let edge = 0; edge < this.#edgeCount; edge++) {
      if (this.targets[edge] !== state) continue
      if (this.#edgeActions[3 * edge] === ActionKind.lose || this.#staticLabelsOf(edge).includes(label)) return true
    }
    return false
  }

  #staticLabelsOf(edge: number): readonly number[] {
    const actions = this.#edgeActions
    return this.#labels.ofAction(actions[3 * edge], actions[3 * edge + 1], indexIn(actions[3 * edge + 2]))
  }

  /** Whether fairness forces the action of an edge. `successors` must hold the state that was expanded last. */
  isForcedByFairness(edge: number): boolean {
    const { kind, a, b } = this.actionAt(edge)
    if (kind !== ActionKind.timer) return this.#staticLabelsOf(edge).length > 0
    const { model, successors } = this.search
    return this.#labels.ofTimer(a, model.localStates.all[successors.configuration[a]].timers[indexIn(b)]).length > 0
  }

  #computeLabels(): void {
    if (this.#unlabelledState < 0) return
    this.search.load(this.#unlabelledState)
    this.#unlabelledState = -1
    this.#obligations.label(this.#edgeActions, this.#edgeCount, this.#discharged)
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
    this.#edgeCount = this.#recordedEdges?.expand(state) ?? -1
    this.#unlabelledState = this.#edgeCount < 0 ? -1 : state
    const { targets, actions } = this.#edgeCount < 0 ? this.#computeEdges(state) : this.#recordedEdges!
    this.targets = targets
    this.#edgeActions = actions
    for (let edge = 0; edge < this.#edgeCount; edge++) if (targets[edge] >= this.size) targets[edge] = -1
    return this.#edgeCount
  }

  #computeEdges(state: number): Pick<RecordedEdges, 'targets' | 'actions'> {
    this.#edgeCount = 0
    this.search.load(state)
    this.#shiftFrame = this.shifts?.frameOf(state)
    this.#obligations.expand(this.#addEdge, this.#shiftFrame?.normalise)
    return this.#computedEdges
  }

  inOrder(count: number): Iterable<number> {
    const edges = Array.from({ length: count }, (_, place) => ({ place, action: this.actionAt(place) }))
    return this.#stepOrder.sorted(edges).map(({ place }) => place)
  }

  /** Action of an edge of the state that was expanded last. */
  actionAt(place: number): CodedAction {
    const actions = this.#edgeActions
    return { kind: actions[3 * place], a: actions[3 * place + 1], b: actions[3 * place + 2] }
  }

  readonly #addEdge = (kind: number, a: number, b: number, discharged: readonly number[]): void => {
    const edges = this.#computedEdges
    const count = this.#edgeCount++
    if (count === edges.targets.length) {
      edges.targets = grown(edges.targets, count, count + 1)
      edges.actions = grown(edges.actions, 3 * count, 3 * edges.targets.length)
    }
    const target = this.search.find(this.search.representative())
    const blocks =
      target < 0 || target >= this.size ? undefined : this.#shiftFrame?.dischargedBlocks(this.search.successors, target)
    edges.targets[count] = target
    this.#discharged[count] = blocks?.length
      ? [...discharged, ...blocks.map((block) => this.#labels.ofBlock(block))]
      : discharged
    edges.actions[3 * count] = kind
    edges.actions[3 * count + 1] = a
    edges.actions[3 * count + 2] = b
  }

  /** The action of an edge. @param edge index among the edges of `state` */
  actionOf(state: number, edge: number): CodedAction {
    this.expand(state)
    return this.actionAt(edge)
  }
}
