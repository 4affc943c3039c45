/**
 * Fair components of a graph: sets of states in which a fair path can stay for ever.
 *
 * Tarjan's algorithm (SIAM J. Comput. 1, 1972) finds the strongly connected components, with stacks of its own in place
 * of recursion. If a strongly fair label is owed in some states of a component, but never settled inside the
 * component, these states are removed, and the rest is decomposed again (Emerson, Lei, "Modalities for model checking",
 * Sci. Comput. Program. 8, 1987; Streett acceptance).
 */

import { grown } from '../../interning/index.js'
import { isSettled, type LabelledGraph, Level, type StateTest } from './fairGraph.js'

/** Value in `#part` for a state that is excluded from the search, or whose component is already judged. */
const out = 0

/** Number of visits to states and edges between two yields. */
const stride = 1024

/** Test of a set of states. */
export type SetTest = (states: ArrayLike<number> & Iterable<number>) => boolean

/** Finds the fair components of a graph, and gives each a number. */
export class FairComponents<Graph extends LabelledGraph = LabelledGraph> {
  /** Number of fair components. */
  count = 0
  /** Number of visited states whose component is not complete yet. */
  open = 0
  /** Number of each state's component, from 1 on; 0 if the state is in none. */
  readonly of: Int32Array
  /**
   * Number of the part to which each state belongs during the search; {@link out} if to none. One part is decomposed at
   * a time.
   */
  readonly #part: Int32Array
  /** Position of each state in the order of visits, from 1 on; 0 if it is not visited. */
  readonly #index: Int32Array
  /** Tarjan's low links: lowest `#index` that is known to be reachable from each state in its component. */
  readonly #low: Int32Array
  readonly #labels: LabelCounts
  #parts = 0
  #worked = 0

  constructor(readonly graph: Graph) {
    this.of = new Int32Array(graph.size)
    this.#part = new Int32Array(graph.size)
    this.#index = new Int32Array(graph.size)
    this.#low = new Int32Array(graph.size)
    this.#labels = new LabelCounts(graph)
  }

  /**
   * Finds the fair components. Yields often.
   *
   * @param inside test of the states in which the path stays
   * @param isWanted test of the states of a component. Components that it refuses are left out.
   */
  *find(inside: StateTest, isWanted: SetTest): Generator<void, void> {
    const { size } = this.graph
    const work: Int32Array[] = []
    const whole = ++this.#parts
    for (let state = 0; state < size; state++) {
      if ((state & 0xffff) === 0) yield
      if (inside(state)) this.#part[state] = whole
    }
    yield* this.#decompose(undefined, whole, isWanted, work)
    for (let rest = work.pop(); rest; rest = work.pop()) {
      const part = ++this.#parts
      for (const state of rest) {
        this.#part[state] = part
        this.#index[state] = 0
      }
      yield* this.#decompose(rest, part, isWanted, work)
    }
  }

  /**
   * Finds the strongly connected components of a part, and judges them.
   *
   * @param states states of the part; `undefined` for all states of the graph
   * @param work receives the sets of states that have to be decomposed again
   */
  *#decompose(
    states: Int32Array | undefined,
    part: number,
    isWanted: SetTest,
    work: Int32Array[],
  ): Generator<void, void> {
    const count = states?.length ?? this.graph.size
    const inPart = this.#part
    const index = this.#index
    const low = this.#low
    const path = new NumberStack()
    /** For each state on the path, the index of its first edge in `edges`. */
    const starts = new NumberStack()
    const edges = new NumberStack()
    const open = new NumberStack()
    let visits = 0
    const enter = (state: number) => {
      const start = edges.size
      const edgeCount = this.#pushEdges(state, part, edges)
      if (edges.size === start) return this.#single(state, edgeCount, isWanted)
      index[state] = low[state] = ++visits
      path.push(state)
      starts.push(start)
      open.push(state)
      this.open = open.size
    }
    // Most edges lead to later states. So, from the last state backwards, most lead to components that are complete.
    for (let next = count - 1; next >= 0; next--) {
      if (++this.#worked % stride === 0) yield
      const root = states ? states[next] : next
      if (inPart[root] !== part || index[root] !== 0) continue
      enter(root)
      while (path.size > 0) {
        if (++this.#worked % stride === 0) yield
        const state = path.at(path.size - 1)
        if (edges.size > starts.at(path.size - 1)) {
          const target = edges.pop()
          // States whose component is already complete have left the part.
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
        if (first === open.size - 1) this.#single(state, this.graph.expand(state), isWanted)
        else yield* this.#judge(open.from(first), isWanted, work)
        open.size = first
      }
    }
  }

  /** Expands a state, and pushes the other states of the part to which it leads. @returns the number of all its edges */
  #pushEdges(state: number, part: number, edges: NumberStack): number {
    const count = this.graph.expand(state)
    const { targets } = this.graph
    for (let edge = 0; edge < count; edge++) {
      const target = targets[edge]
      if (target !== state && target >= 0 && this.#part[target] === part) edges.push(target)
    }
    return count
  }

  /** Judges the expanded state as a component. It is fair if the edges to itself settle all that it owes. */
  #single(state: number, edges: number, isWanted: SetTest): void {
    this.#part[state] = out
    if (this.graph.mustLeave) return
    for (const label of this.graph.owed) if (!this.#doesLoopSettle(state, edges, label)) return
    if (isWanted([state])) this.of[state] = ++this.count
  }

  #doesLoopSettle(state: number, edges: number, label: number): boolean {
    const { targets, settled } = this.graph
    for (let edge = 0; edge < edges; edge++)
      if (targets[edge] === state && isSettled(this.graph, label, settled[edge])) return true
    return false
  }

  /**
   * Judges a component with edges between its states.
   *
   * @param work receives the rest of the component, if only a part of it can be fair
   */
  *#judge(states: Int32Array, isWanted: SetTest, work: Int32Array[]): Generator<void, void> {
    const component = ++this.#parts
    // States with near numbers share their memory, and many successors.
    states.sort()
    for (const state of states) this.#part[state] = component
    const { graph } = this
    const labels = this.#labels
    labels.start()
    for (const state of states) {
      if (++this.#worked % stride === 0) yield
      this.#countLabels(state, component)
    }
    const missing = labels.missing(states.length)
    if (missing?.size === 0 && isWanted(states)) {
      this.count++
      for (const state of states) this.of[state] = this.count
    }
    const rest: number[] = []
    for (const state of states) {
      if (++this.#worked % stride === 0) yield
      this.#part[state] = out
      if (!missing?.size) continue
      graph.expand(state)
      if (!graph.owed.some((label) => missing.has(label))) rest.push(state)
    }
    if (rest.length > 0) work.push(Int32Array.from(rest))
  }

  #countLabels(state: number, component: number): void {
    const count = this.graph.expand(state)
    const { owed, targets, settled } = this.graph
    this.#labels.owe(owed)
    for (let edge = 0; edge < count; edge++)
      if (targets[edge] >= 0 && this.#part[targets[edge]] === component) this.#labels.settle(settled[edge])
  }
}

/** Counts for each label how many states of a component owe it, and notes whether an edge inside the component settles it. */
class LabelCounts {
  #component = 0
  #owed: number[] = []
  /** By label: the number of states that owe it, and the last component that settles it. */
  readonly #counts: number[] = []
  readonly #settledIn: number[] = []

  constructor(readonly graph: LabelledGraph) {}

  start(): void {
    this.#component++
    for (const label of this.#owed) this.#counts[label] = 0
    this.#owed = []
  }

  owe(labels: readonly number[]): void {
    for (let at = 0; at < labels.length; at++) {
      const count = this.#counts[labels[at]] ?? 0
      if (count === 0) this.#owed.push(labels[at])
      this.#counts[labels[at]] = count + 1
    }
  }

  settle(labels: readonly number[]): void {
    for (let at = 0; at < labels.length; at++) this.#settledIn[labels[at]] = this.#component
  }

  /**
   * Strongly fair labels that some state of the component owes, but that are never settled inside it.
   *
   * @param states number of states in the component
   * @returns `undefined` if all states owe a weakly fair label that is never settled inside. Then no part of the
   * component is fair.
   */
  missing(states: number): Set<number> | undefined {
    const { graph } = this
    const missing = new Set<number>()
    for (const label of this.#owed) {
      if (this.#settledIn[label] === this.#component || this.#settledIn[graph.groupOf(label)] === this.#component)
        continue
      if (graph.levelOf(label) === Level.strong) missing.add(label)
      else if (this.#counts[label] === states) return undefined
    }
    return missing
  }
}

/** Stack of 32-bit integers. */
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
