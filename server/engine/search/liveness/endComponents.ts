/**
 * Fair end components: sets of states in which a fair scheduler can stay for every random outcome. A property holds
 * with probability 1 if no such set violates it (Baier, Katoen, "Principles of Model Checking", 2008, section 10.6).
 * Each lies inside a fair component, so those are copied and refined: drop every edge whose random choice may also
 * leave the component, decompose the rest again, and repeat until nothing changes.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { grown } from '../../interning/index.js'
import { FairComponents, type SetTest } from './fairComponents.js'
import type { FairGraph, LabelledGraph } from './fairGraph.js'

/** Tree of a step's outcomes, with a branch point for each random or scheduler choice. A leaf is an edge index. */
export type OutcomeTree = number | { readonly isChance: boolean; readonly branches: readonly OutcomeTree[] }

/** How an edge affects the timers that may fire in this tick or later ("open" timers). Timer sets are bit masks. */
export interface TimerEffect {
  /** Timers that must be due in this tick for the edge to be enabled, and timers that must not be. */
  readonly due: number
  readonly notDue: number
  /** For each timer, its index among the target state's timers that may fire now or later; -1 if it is not one. */
  readonly carried: readonly number[]
}

/**
 * The random choices in a graph: coin flips and random delays. A timer is *open* if it may fire either in this tick or
 * later. The choice between the two is made at random when the timer becomes open, and the scheduler sees the result.
 */
export interface RandomChoices {
  /** Number of timers in a state that may fire either in this tick or later. */
  openIn(state: number): number
  /** The random choices of the state that the graph expanded last. @param edges that state's number of edges */
  at(
    state: number,
    edges: number,
  ): { readonly forks: readonly OutcomeTree[]; readonly timerEffects: readonly TimerEffect[] }
  /** Names of the random results that an edge of the last expanded state represents, such as heads at one node. */
  resultsOf(state: number, edge: number): readonly string[]
}

const statesPerYield = 256

/**
 * Finds the fair end components. Yields often.
 *
 * @param fair the fair components to refine
 * @param isWanted filters components by their states. Must be monotone: it accepts supersets of what it accepts.
 * @returns the components, in a graph restricted to their edges. Components that share a state are merged.
 */
export function* endComponentsIn(
  fair: FairComponents<FairGraph>,
  draws: Pick<RandomChoices, 'openIn' | 'at'>,
  isWanted: SetTest,
): Generator<void, FairComponents<FairGraph>> {
  const positions = yield* PositionGraph.of(fair, draws)
  const isWantedThere: SetTest = (some) => isWanted(Array.from(some, (position) => positions.stateOf(position)))
  for (let isStable = false; !isStable;) {
    const finer = new FairComponents(positions)
    yield* finer.find((position) => positions.parts[position] !== 0, isWantedThere)
    isStable = positions.refine(finer)
  }
  const kept = yield* positions.keptEdges()
  const components = new FairComponents(new EdgeSubgraph(fair.graph, kept))
  yield* components.find((state) => kept.has(state), isWanted)
  return components
}

/** Estimates the cost of {@link endComponentsIn}: one vertex per state and subset of timers that may fire in it. */
export const endComponentVertexCount = ({ of }: FairComponents, draws: RandomChoices): number =>
  of.reduce((sum, component, state) => (component === 0 ? sum : sum + 2 ** draws.openIn(state)), 0)

interface StateCopy {
  readonly state: number
  /** Index of the state's first {@link PositionGraph} vertex, and the number of timers that may fire now or later. */
  readonly first: number
  readonly open: number
  /** Index of the state's first edge in the edge arrays of {@link PositionGraph}. */
  readonly start: number
  readonly edges: number
  readonly enabled: readonly number[]
  readonly forks: readonly OutcomeTree[]
}

/**
 * A graph whose vertices ("positions") pair a state with the subset of its random timers that fire in this tick. It
 * keeps only the edges that stay in the same candidate component for every random outcome.
 */
class PositionGraph implements LabelledGraph {
  size = 0
  /** For each vertex, the id of its candidate end component; 0 for none. */
  parts: Int32Array = new Int32Array(0)
  targets = new Int32Array(64)
  readonly discharged: (readonly number[])[] = []
  enabled: readonly number[] = []
  #componentCount: number
  readonly #stateCopies: StateCopy[] = []
  /** Indexes into `#stateCopies`. */
  readonly #copyIndexByState: Int32Array
  #copyIndexByPosition = new Int32Array(0)
  /** Per edge: its target state (-1 if outside the component), the labels it discharges, and its effect on timers. */
  readonly #edgeTargets: number[] = []
  readonly #edgeDischarges: (readonly number[])[] = []
  readonly #timerEffects: TimerEffect[] = []
  readonly #internedValues = new Map<string, unknown>()
  /** For each edge of the last expanded state, whether the edge stays in the component for every random outcome. */
  readonly #edgeStays: boolean[] = []

  private constructor(readonly fair: FairComponents) {
    this.#copyIndexByState = new Int32Array(fair.of.length)
    this.#componentCount = fair.count
  }

  static *of(fair: FairComponents, draws: Pick<RandomChoices, 'openIn' | 'at'>): Generator<void, PositionGraph> {
    const positions = new PositionGraph(fair)
    for (let state = 0; state < fair.of.length; state++) {
      if (state % statesPerYield === 0) yield
      if (fair.of[state] !== 0) positions.#copyState(state, draws)
    }
    positions.parts = new Int32Array(positions.size)
    positions.#copyIndexByPosition = new Int32Array(positions.size)
    for (const [index, { state, first, open }] of positions.#stateCopies.entries()) {
      positions.parts.fill(fair.of[state], first, first + 2 ** open)
      positions.#copyIndexByPosition.fill(index, first, first + 2 ** open)
    }
    return positions
  }

  #copyState(state: number, draws: Pick<RandomChoices, 'openIn' | 'at'>): void {
    const { graph, of } = this.fair
    const edges = graph.expand(state)
    const start = this.#edgeTargets.length
    const enabled = this.#intern(graph.enabled)
    for (let edge = 0; edge < edges; edge++) {
      const to = graph.targets[edge]
      this.#edgeTargets.push(to >= 0 && of[to] === of[state] ? to : -1)
      this.#edgeDischarges.push(this.#intern(graph.discharged[edge]))
    }
    const { forks, timerEffects } = draws.at(state, edges)
    for (const effect of timerEffects) this.#timerEffects.push(this.#intern(effect))
    const open = draws.openIn(state)
    this.#copyIndexByState[state] = this.#stateCopies.length
    this.#stateCopies.push({ state, first: this.size, open, start, edges, enabled, forks: this.#intern(forks) })
    this.size += 2 ** open
  }

  #intern<T>(value: T): T {
    return getOrMake(this.#internedValues, JSON.stringify(value), () => value) as T
  }

  stateOf(position: number): number {
    return this.#stateCopies[this.#copyIndexByPosition[position]].state
  }

  /** Adopts a finer decomposition. @returns `true` if nothing changed */
  refine({ of, count }: FairComponents): boolean {
    const isSame =
      count === this.#componentCount && this.parts.every((part, position) => part === 0 || of[position] !== 0)
    this.parts = of
    this.#componentCount = count
    return isSame
  }

  /** The states left in an end component, each with the edges that can stay in that component. Yields often. */
  *keptEdges(): Generator<void, Map<number, Set<number>>> {
    const kept = new Map<number, Set<number>>()
    for (let position = 0; position < this.size; position++) {
      if (position % statesPerYield === 0) yield
      if (this.parts[position] === 0) continue
      const { state, edges } = this.#findStayingEdges(position)
      const own = getOrMake(kept, state, () => new Set<number>())
      for (let edge = 0; edge < edges; edge++) if (this.#edgeStays[edge]) own.add(edge)
    }
    return kept
  }

  expand(position: number): number {
    const { first, start, edges, enabled } = this.#findStayingEdges(position)
    let count = 0
    for (let edge = 0; edge < edges; edge++) {
      if (!this.#edgeStays[edge]) continue
      this.#allTargetsPass(start + edge, position - first, (target) => {
        if (count === this.targets.length) this.targets = grown(this.targets, count)
        this.targets[count] = target
        this.discharged[count++] = this.#edgeDischarges[start + edge]
        return true
      })
    }
    this.enabled = enabled
    return count
  }

  /** Fills `#edgeStays` for the edges of one vertex. @returns the copy of the vertex's state */
  #findStayingEdges(position: number): StateCopy {
    const copy = this.#stateCopies[this.#copyIndexByPosition[position]]
    const firing = position - copy.first
    const isInside = (target: number) => this.parts[target] === this.parts[position]
    for (let edge = 0; edge < copy.edges; edge++) {
      const { due, notDue } = this.#timerEffects[copy.start + edge]
      const isPossible = (firing & due) === due && (firing & notDue) === 0 && this.#edgeTargets[copy.start + edge] >= 0
      this.#edgeStays[edge] = isPossible && this.#allTargetsPass(copy.start + edge, firing, isInside)
    }
    for (const fork of copy.forks) pruneLeavingEdges(fork, this.#edgeStays)
    return copy
  }

  /** Whether all target vertices of an edge pass a test. Each subset of the timers that become open gives a target. */
  #allTargetsPass(edge: number, firing: number, test: (position: number) => boolean): boolean {
    const { first, open } = this.#stateCopies[this.#copyIndexByState[this.#edgeTargets[edge]]]
    const { carried } = this.#timerEffects[edge]
    let opened = (1 << open) - 1
    let known = 0
    for (let timer = 0; timer < carried.length; timer++) {
      if (carried[timer] < 0) continue
      opened &= ~(1 << carried[timer])
      known |= ((firing >> timer) & 1) << carried[timer]
    }
    for (let drawn = opened; test(first + (known | drawn)); drawn = (drawn - 1) & opened) if (drawn === 0) return true
    return false
  }

  levelOf(label: number): number {
    return this.fair.graph.levelOf(label)
  }

  groupOf(label: number): number {
    return this.fair.graph.groupOf(label)
  }
}

/**
 * To stay in the component, one branch of a scheduler choice must stay, but every branch of a random choice. Drops the
 * edges of a random choice that may leave. @returns whether the scheduler can stay
 */
function pruneLeavingEdges(fork: OutcomeTree, stays: boolean[]): boolean {
  if (typeof fork === 'number') return stays[fork]
  const staying = fork.branches.filter((branch) => pruneLeavingEdges(branch, stays)).length
  if (!fork.isChance || staying === fork.branches.length) return staying > 0
  dropAllEdges(fork, stays)
  return false
}

function dropAllEdges(fork: OutcomeTree, stays: boolean[]): void {
  if (typeof fork === 'number') stays[fork] = false
  else for (const branch of fork.branches) dropAllEdges(branch, stays)
}

/** A graph restricted to some edges. Other edges get the target -1, but still count as enabled for fairness. */
class EdgeSubgraph implements FairGraph {
  readonly size: number
  targets = new Int32Array(0)

  /** @param kept indexes of the edges, by state */
  constructor(
    readonly whole: FairGraph,
    readonly kept: ReadonlyMap<number, ReadonlySet<number>>,
  ) {
    this.size = whole.size
  }

  get discharged(): readonly (readonly number[])[] {
    return this.whole.discharged
  }

  get enabled(): readonly number[] {
    return this.whole.enabled
  }

  expand(state: number): number {
    const count = this.whole.expand(state)
    const own = this.kept.get(state)
    this.targets = this.whole.targets.slice(0, count).map((target, edge) => (own?.has(edge) ? target : -1))
    return count
  }

  inOrder(count: number): Iterable<number> {
    return this.whole.inOrder(count)
  }

  predecessor(state: number): number {
    return this.whole.predecessor(state)
  }

  levelOf(label: number): number {
    return this.whole.levelOf(label)
  }

  groupOf(label: number): number {
    return this.whole.groupOf(label)
  }
}
