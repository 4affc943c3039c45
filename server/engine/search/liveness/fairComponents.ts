/**
 * Fair components of a graph: sets of states in which a fair path can stay forever.
 * An iterative version of Tarjan's algorithm (SIAM J. Comput. 1, 1972) finds the strongly connected components. If a
 * strongly fair label is enabled in some states of a component but never discharged inside it, those states are removed
 * and the rest is decomposed again (Emerson, Lei, "Modalities for model checking", Sci. Comput. Program. 8, 1987;
 * Streett acceptance).
 */

import { grown } from '../../interning/index.js'
import { isDischarged, LabelLevel, type LabelledGraph, type StateTest } from './fairGraph.js'

/** Value in `#subgraphOf` for a state that is excluded from the search, or whose component has been tested. */
const noSubgraph = 0

const visitsPerYield = 1024

/** A predicate on a set of states. */
export type SetTest = (states: ArrayLike<number> & Iterable<number>) => boolean

export class FairComponents<Graph extends LabelledGraph = LabelledGraph> {
  count = 0
  /** Size of Tarjan's stack: the visited states whose component is not complete yet. */
  open = 0
  /** Component id of each state, from 1; 0 if it is in no fair component. */
  readonly of: Int32Array
  /** The subgraph that each state belongs to, or {@link excluded}. Subgraphs are decomposed one at a time. */
  readonly #subgraphOf: Int32Array
  /** Depth-first visit index of each state, from 1; 0 if unvisited. */
  readonly #visitIndex: Int32Array
  /** Tarjan's low links: for each state, the lowest visit index that it is known to reach within its component. */
  readonly #lowLink: Int32Array
  readonly #labelCounts: LabelCounts
  #subgraphCount = 0
  #visitCount = 0

  constructor(readonly graph: Graph) {
    this.of = new Int32Array(graph.size)
    this.#subgraphOf = new Int32Array(graph.size)
    this.#visitIndex = new Int32Array(graph.size)
    this.#lowLink = new Int32Array(graph.size)
    this.#labelCounts = new LabelCounts(graph)
  }

  /**
   * Finds the fair components. Yields often.
   *
   * @param inside restricts the search to these states
   * @param isWanted filters components by their states
   */
  *find(inside: StateTest, isWanted: SetTest): Generator<void, void> {
    const { size } = this.graph
    const work: Int32Array[] = []
    const whole = ++this.#subgraphCount
    for (let state = 0; state < size; state++) {
      if ((state & 0xffff) === 0) yield
      if (inside(state)) this.#subgraphOf[state] = whole
    }
    yield* this.#decompose(undefined, whole, isWanted, work)
    for (let rest = work.pop(); rest; rest = work.pop()) {
      const part = ++this.#subgraphCount
      for (const state of rest) {
        this.#subgraphOf[state] = part
        this.#visitIndex[state] = 0
      }
      yield* this.#decompose(rest, part, isWanted, work)
    }
  }

  /**
   * Finds the strongly connected components of a subgraph, and tests each for fairness.
   *
   * @param states the subgraph's states; `undefined` for the whole graph
   * @param work receives the sets of states that must be decomposed again
   */
  *#decompose(
    states: Int32Array | undefined,
    part: number,
    isWanted: SetTest,
    work: Int32Array[],
  ): Generator<void, void> {
    const count = states?.length ?? this.graph.size
    const inPart = this.#subgraphOf
    const index = this.#visitIndex
    const low = this.#lowLink
    const path = new NumberStack()
    /** For each state on the depth-first path, the index of its first edge in `edges`. */
    const starts = new NumberStack()
    const edges = new NumberStack()
    const open = new NumberStack()
    let visits = 0
    const enter = (state: number) => {
      const start = edges.size
      const edgeCount = this.#pushEdges(state, part, edges)
      if (edges.size === start) return this.#testSingleState(state, edgeCount, isWanted)
      index[state] = low[state] = ++visits
      path.push(state)
      starts.push(start)
      open.push(state)
      this.open = open.size
    }
    // Start from the last state: most edges point to later states, whose components are then already complete.
    for (let next = count - 1; next >= 0; next--) {
      if (++this.#visitCount % visitsPerYield === 0) yield
      const root = states ? states[next] : next
      if (inPart[root] !== part || index[root] !== 0) continue
      enter(root)
      while (path.size > 0) {
        if (++this.#visitCount % visitsPerYield === 0) yield
        const state = path.at(path.size - 1)
        if (edges.size > starts.at(path.size - 1)) {
          const target = edges.pop()
          // Skip states whose component is already complete.
          if (inPart[target] !== part) continue
          if (index[target] === 0) enter(target)
          else if (index[target] < low[state]) low[state] = index[target]
          continue
        }
        path.pop()
        starts.pop()
        if (path.size > 0) {
          const above = path.at(path.size - 1)
          if (low[state] < low[above]) low[above] = low[state]
        }
        if (low[state] !== index[state]) continue
        let first = open.size - 1
        while (open.at(first) !== state) first--
        if (first === open.size - 1) this.#testSingleState(state, this.graph.expand(state), isWanted)
        else yield* this.#testComponent(open.from(first), isWanted, work)
        open.size = first
      }
    }
  }

  /** Pushes a state's successors in the subgraph, omitting self-loops. @returns the state's total number of edges */
  #pushEdges(state: number, part: number, edges: NumberStack): number {
    const count = this.graph.expand(state)
    const { targets } = this.graph
    for (let edge = 0; edge < count; edge++) {
      const target = targets[edge]
      if (target !== state && target >= 0 && this.#subgraphOf[target] === part) edges.push(target)
    }
    return count
  }

  /** Tests a single-state component. It is fair if its self-loops discharge all its enabled labels. */
  #testSingleState(state: number, edges: number, isWanted: SetTest): void {
    this.#subgraphOf[state] = noSubgraph
    if (this.graph.mustLeave) return
    for (const label of this.graph.enabled) if (!this.#doesSelfLoopDischarge(state, edges, label)) return
    if (isWanted([state])) this.of[state] = ++this.count
  }

  #doesSelfLoopDischarge(state: number, edges: number, label: number): boolean {
    const { targets, discharged } = this.graph
    for (let edge = 0; edge < edges; edge++)
      if (targets[edge] === state && isDischarged(this.graph, label, discharged[edge])) return true
    return false
  }

  /**
   * Tests a component of several states for fairness.
   *
   * @param work receives the remaining states, if only a subset can be fair
   */
  *#testComponent(states: Int32Array, isWanted: SetTest, work: Int32Array[]): Generator<void, void> {
    const component = ++this.#subgraphCount
    // Sort for locality: states with nearby numbers are close in memory and share many successors.
    states.sort()
    for (const state of states) this.#subgraphOf[state] = component
    const { graph } = this
    const labels = this.#labelCounts
    labels.start()
    for (const state of states) {
      if (++this.#visitCount % visitsPerYield === 0) yield
      this.#countLabels(state, component)
    }
    const missing = labels.missing(states.length)
    if (missing?.size === 0 && isWanted(states)) {
      this.count++
      for (const state of states) this.of[state] = this.count
    }
    const rest: number[] = []
    for (const state of states) {
      if (++this.#visitCount % visitsPerYield === 0) yield
      this.#subgraphOf[state] = noSubgraph
      if (!missing?.size) continue
      graph.expand(state)
      if (!graph.enabled.some((label) => missing.has(label))) rest.push(state)
    }
    if (rest.length > 0) work.push(Int32Array.from(rest))
  }

  #countLabels(state: number, component: number): void {
    const count = this.graph.expand(state)
    const { enabled, targets, discharged } = this.graph
    this.#labelCounts.enable(enabled)
    for (let edge = 0; edge < count; edge++)
      if (targets[edge] >= 0 && this.#subgraphOf[targets[edge]] === component)
        this.#labelCounts.discharge(discharged[edge])
  }
}

/** For each label, counts the states of a component that enable it, and notes whether an inner edge discharges it. */
class LabelCounts {
  #component = 0
  #enabledLabels: number[] = []
  /** By label: the number of states that enable it, and the last component that discharged it. */
  readonly #enablingStateCounts: number[] = []
  readonly #dischargedIn: number[] = []

  constructor(readonly graph: LabelledGraph) {}

  start(): void {
    this.#component++
    for (const label of this.#enabledLabels) this.#enablingStateCounts[label] = 0
    this.#enabledLabels = []
  }

  enable(labels: readonly number[]): void {
    for (let at = 0; at < labels.length; at++) {
      const count = this.#enablingStateCounts[labels[at]] ?? 0
      if (count === 0) this.#enabledLabels.push(labels[at])
      this.#enablingStateCounts[labels[at]] = count + 1
    }
  }

  discharge(labels: readonly number[]): void {
    for (let at = 0; at < labels.length; at++) this.#dischargedIn[labels[at]] = this.#component
  }

  /**
   * Strongly fair labels that are enabled somewhere in the component, but never discharged inside it.
   *
   * @param states number of states in the component
   * @returns `undefined` if a weakly fair label is enabled throughout and never discharged, so that no subset is fair
   */
  missing(states: number): Set<number> | undefined {
    const { graph } = this
    const missing = new Set<number>()
    for (const label of this.#enabledLabels) {
      if (this.#dischargedIn[label] === this.#component || this.#dischargedIn[graph.groupOf(label)] === this.#component)
        continue
      if (graph.levelOf(label) === LabelLevel.strong) missing.add(label)
      else if (this.#enablingStateCounts[label] === states) return undefined
    }
    return missing
  }
}

class NumberStack {
  #items = new Int32Array(1024)
  size = 0

  push(item: number): void {
    if (this.size === this.#items.length) this.#items = grown(this.#items, this.size)
    this.#items[this.size++] = item
  }

  /** Removes and returns the last item. The stack must not be empty. */
  pop(): number {
    return this.#items[--this.size]
  }

  at(index: number): number {
    return this.#items[index]
  }

  /** Returns a copy of the items from `start` on. */
  from(start: number): Int32Array {
    return this.#items.slice(start, this.size)
  }
}
