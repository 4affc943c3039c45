/** Lassos: infinite paths that consist of a stem into a fair component and a fair loop in it. */
import { type FairGraph, isDischarged, LabelLevel, type StateTest } from './fairGraph.js'
import type { MinimalStem } from './minimalStem.js'

/** Edge between two states. `edge` is its index among the edges of `from`. */
export interface GraphEdge {
  readonly from: number
  readonly edge: number
  readonly to: number
}

/** Infinite path: a stem, and then a loop that repeats forever. */
export interface Lasso {
  /** States from the initial state to the one in which the loop starts. */
  readonly stem: readonly number[]
  /** Edges of the loop, back to the state in which it starts. Empty if the path stays in the last state of the stem. */
  readonly loop: readonly GraphEdge[]
  /** Whether it is known that no fair loop from the end of the stem is shorter. */
  readonly isLeastLoop: boolean
  /** The stem with its steps; `undefined` if an equally long stem may have fewer faults or fewer acting nodes. */
  readonly least?: MinimalStem
  /** How the loop depends on chance; `undefined` if it has no random choices, or if their effect is unknown. */
  readonly luck?: ChanceDependence | undefined
  /** For a check with probability 1: the violation may exist only because random delays are rounded to ticks. */
  readonly mayRestOnTicks?: boolean
}

/** How a loop with random choices depends on their outcomes. */
export type ChanceDependence =
  /** For any outcomes, the scheduler can stay within this many states. The loop shows each outcome once or more. */
  | { readonly kind: 'no help'; readonly states: number }
  /** The loop has probability 0. `isOnlyCause` means that every other violation in the graph has probability 0 too. */
  | { readonly kind: 'bad'; readonly isOnlyCause: boolean }

/** Random results that a loop must cover, each with at least one edge. */
export interface ResultsToCover {
  readonly all: Iterable<string>
  /** The results covered by an edge of the state that the graph expanded last. */
  coveredBy(edge: GraphEdge): readonly string[]
}

export class FairLoops {
  readonly #predecessorState: Int32Array
  readonly #predecessorEdge: Int32Array

  constructor(readonly graph: FairGraph) {
    this.#predecessorState = new Int32Array(graph.size).fill(-1)
    this.#predecessorEdge = new Int32Array(graph.size)
  }

  /**
   * Builds a short fair loop greedily, from shortest paths to the nearest edge or state that meets an open requirement.
   * The result is not always the shortest loop.
   *
   * @param start state in which the loop starts
   * @param inside membership test for its fair component
   * @param visited the loop must visit at least one of these states
   */
  from(start: number, inside: StateTest, visited: StateTest, tour?: ResultsToCover): GraphEdge[] {
    const { graph } = this
    const requirements = new LoopRequirements(graph, start, tour)
    let met = visited(start)
    let here = start
    const loop: GraphEdge[] = []
    const walk = (found: readonly GraphEdge[]) => {
      for (const step of found) {
        loop.push(step)
        requirements.take(step)
        requirements.visit(step.to)
        met ||= visited(step.to)
        here = step.to
      }
    }
    for (;;) {
      while (requirements.open || !met) {
        const edge = (step: GraphEdge) => requirements.isMetByTaking(step) || (!met && visited(step.to))
        walk(this.#shortestPath(here, inside, edge, () => requirements.isMetByVisiting()))
      }
      if (here === start) return loop
      // The way back may enable a strongly fair action for the first time, which adds a requirement.
      walk(this.#shortestPath(here, inside, ({ to }) => to === start))
      if (!requirements.open) return loop
    }
  }

  /**
   * Shortest path that ends with an edge or in a state that passes a test. There must be one.
   *
   * @param withEdge test of an edge
   * @param inState test of the state whose edges the graph holds
   */
  #shortestPath(
    start: number,
    inside: StateTest,
    withEdge: (step: GraphEdge) => boolean,
    inState = () => false,
  ): GraphEdge[] {
    const { graph } = this
    const from = this.#predecessorState
    const reached = [start]
    from[start] = start
    for (let next = 0; next < reached.length; next++) {
      const state = reached[next]
      const count = graph.expand(state)
      if (next > 0 && inState()) return this.#pathTo(reached, state)
      for (const edge of graph.inOrder(count)) {
        const to = graph.targets[edge]
        if (to < 0 || !inside(to)) continue
        const step = { from: state, edge, to }
        if (withEdge(step)) return [...this.#pathTo(reached, state), step]
        if (from[to] >= 0) continue
        from[to] = state
        this.#predecessorEdge[to] = edge
        reached.push(to)
      }
    }
    throw new Error('A fair component is not strongly connected.')
  }

  #pathTo(reached: readonly number[], end: number): GraphEdge[] {
    const path: GraphEdge[] = []
    for (let state = end; state !== reached[0]; state = this.#predecessorState[state]) {
      path.push({ from: this.#predecessorState[state], edge: this.#predecessorEdge[state], to: state })
    }
    for (const state of reached) this.#predecessorState[state] = -1
    return path.reverse()
  }
}

/** What a loop under construction still lacks: labels to discharge, and random results to cover. */
class LoopRequirements {
  readonly #dischargedLabels: number[] = []
  #unmet: readonly number[]
  readonly #uncoveredResults: Set<string>

  constructor(
    readonly graph: FairGraph,
    start: number,
    readonly tour: ResultsToCover | undefined,
  ) {
    this.#uncoveredResults = new Set(tour?.all)
    graph.expand(start)
    this.#unmet = [...graph.enabled]
  }

  get open(): boolean {
    return this.#unmet.length > 0 || this.#uncoveredResults.size > 0
  }

  /** Whether taking an edge meets an unmet requirement. The edge must leave the state that the graph expanded last. */
  isMetByTaking(step: GraphEdge): boolean {
    if (this.tour?.coveredBy(step).some((each) => this.#uncoveredResults.has(each))) return true
    return this.#unmet.some((label) => isDischarged(this.graph, label, this.graph.discharged[step.edge]))
  }

  /** Whether the last expanded state disables a weakly fair label that the loop has not discharged yet. */
  isMetByVisiting(): boolean {
    return this.#unmet.some((label) => this.#isWeakAndDisabled(label))
  }

  take(step: GraphEdge): void {
    const { graph } = this
    const { from, edge } = step
    graph.expand(from)
    for (const shown of this.tour?.coveredBy(step) ?? []) this.#uncoveredResults.delete(shown)
    this.#dischargedLabels.push(...graph.discharged[edge].filter((label) => !this.#dischargedLabels.includes(label)))
    this.#unmet = this.#unmet.filter((label) => !isDischarged(graph, label, graph.discharged[edge]))
  }

  visit(state: number): void {
    const { graph } = this
    graph.expand(state)
    const strong = graph.enabled.filter(
      (label) => graph.levelOf(label) === LabelLevel.strong && !isDischarged(graph, label, this.#dischargedLabels),
    )
    this.#unmet = [...new Set([...this.#unmet.filter((label) => !this.#isWeakAndDisabled(label)), ...strong])]
  }

  /** A weakly fair label need not be discharged if some state of the loop does not enable it. */
  #isWeakAndDisabled(label: number): boolean {
    return this.graph.levelOf(label) === LabelLevel.weak && !this.graph.enabled.includes(label)
  }
}

// Finds the shortest fair loop through a state, by breadth-first search over pairs of a state and the loop's unmet
// requirements. Ties are broken in an order that does not depend on state numbers.

/** A partial loop: its current state and its unmet fairness requirements. Sets of labels are sorted lists. */
interface PartialLoop {
  readonly state: number
  /** Whether the loop has visited one of its required states. */
  readonly met: boolean
  /** Weakly fair labels that have been enabled in every state so far, and not discharged. */
  readonly weak: readonly number[]
  /** Strongly fair labels that have been enabled in some state so far. */
  readonly strong: readonly number[]
  /** Strongly fair labels and groups that have been discharged. */
  readonly taken: readonly number[]
  readonly before?: { readonly partial: PartialLoop; readonly edge: GraphEdge }
}

/** Limit on the partial loops examined. The limit is a count, not a time, so the result is the same on any computer. */
const maxPartialLoops = 20_000
const loopsPerYield = 64

/**
 * Finds the shortest fair loop. Yields often.
 *
 * @param start state in which the loop starts
 * @param inside membership test for its fair component
 * @param visited the loop must visit at least one of these states
 * @param length length of the best loop known
 * @returns `undefined` if no loop is shorter; `'unknown'` if the search exceeds its limit
 */
export function* shortestFairLoop(
  graph: FairGraph,
  start: number,
  inside: StateTest,
  visited: StateTest,
  length: number,
): Generator<void, readonly GraphEdge[] | undefined | 'unknown'> {
  const possible = enabledIn(graph, start)
  const isStrong = (label: number) => graph.levelOf(label) === LabelLevel.strong
  const first: PartialLoop = {
    state: start,
    met: visited(start),
    taken: [],
    weak: possible.filter((label) => !isStrong(label)),
    strong: possible.filter(isStrong),
  }
  if (length === 0 || isFair(graph, first)) return length === 0 ? undefined : []
  const known = new Set([keyOf(first)])
  let level = [first]
  let visits = 0
  for (let steps = 1; steps < length && level.length > 0; steps++) {
    const next: PartialLoop[] = []
    for (const partial of level) {
      if (++visits > maxPartialLoops) return 'unknown'
      if (visits % loopsPerYield === 0) yield
      for (const edge of edgesOf(graph, partial.state, inside)) {
        const reached = extendLoop(graph, partial, edge, visited)
        if (edge.to === start && isFair(graph, reached)) return edgesTo(reached)
        const key = keyOf(reached)
        if (known.has(key)) continue
        known.add(key)
        next.push(reached)
      }
    }
    level = next
  }
  return undefined
}

const keyOf = ({ state, met, weak, strong, taken }: PartialLoop): string => `${state} ${met} ${weak} ${strong} ${taken}`

/** Whether a partial loop would be fair if it closed here. */
const isFair = (graph: FairGraph, { met, weak, strong, taken }: PartialLoop): boolean =>
  met && weak.length === 0 && strong.every((label) => isDischarged(graph, label, taken))

interface LabelledEdge extends GraphEdge {
  readonly discharged: readonly number[]
}

function edgesOf(graph: FairGraph, state: number, inside: StateTest): LabelledEdge[] {
  const edges: LabelledEdge[] = []
  for (const edge of graph.inOrder(graph.expand(state))) {
    const to = graph.targets[edge]
    if (to >= 0 && inside(to)) edges.push({ from: state, edge, to, discharged: graph.discharged[edge] })
  }
  return edges
}

function extendLoop(
  graph: FairGraph,
  partial: PartialLoop,
  { discharged, ...edge }: LabelledEdge,
  visited: StateTest,
): PartialLoop {
  const possible = enabledIn(graph, edge.to)
  const isStrong = (each: number) => graph.levelOf(each) === LabelLevel.strong
  return {
    state: edge.to,
    met: partial.met || visited(edge.to),
    weak: partial.weak.filter((each) => !isDischarged(graph, each, discharged) && possible.includes(each)),
    strong: inOrder([...partial.strong, ...possible.filter(isStrong)]),
    taken: inOrder([...partial.taken, ...discharged.filter(isStrong)]),
    before: { partial, edge },
  }
}

/** The labels enabled in a state, sorted. */
function enabledIn(graph: FairGraph, state: number): number[] {
  graph.expand(state)
  return inOrder(graph.enabled)
}

const inOrder = (labels: readonly number[]): number[] => [...new Set(labels)].sort((a, b) => a - b)

function edgesTo(end: PartialLoop): GraphEdge[] {
  const edges: GraphEdge[] = []
  for (let partial: PartialLoop = end; partial.before; partial = partial.before.partial) edges.push(partial.before.edge)
  return edges.reverse()
}
