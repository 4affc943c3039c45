/**
 * Fair end components: sets of states in which a fair scheduler can stay whatever is drawn. A property holds with
 * probability 1 if no such set violates it (Baier, Katoen, "Principles of Model Checking", 2008, section 10.6).
 *
 * Each lies inside a fair component. So these are copied, and then refined: an edge is dropped if its draw may also
 * leave the component, and what is left is decomposed again, until nothing changes.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { grown } from '../../interning/index.js'
import { FairComponents, type SetTest } from './fairComponents.js'
import type { FairGraph, LabelledGraph } from './fairGraph.js'

/** The outcomes of a step from one of its choices on. A number is the index of an edge. */
export type Fork = number | { readonly isChance: boolean; readonly branches: readonly Fork[] }

/** How an edge treats the open timers of its state; see {@link Draws}. Sets of timers are bits. */
export interface Passage {
  /** Timers that must have been drawn to fire in this tick, and timers that must not. */
  readonly due: number
  readonly notDue: number
  /** Index of each timer among those of the target; -1 if its draw ends here. */
  readonly carried: readonly number[]
}

/**
 * What chance decides in a graph: the outcomes of coins, and random delays. A timer is *open* if it may fire in the
 * present tick or in a later one. Chance decides which as soon as the timer is open, and the scheduler knows the result.
 */
export interface Draws {
  /** Number of the open timers of a state. */
  openIn(state: number): number
  /** The draws of the state that the graph has expanded last. @param edges number of its edges */
  at(state: number, edges: number): { readonly forks: readonly Fork[]; readonly passages: readonly Passage[] }
  /** Names of the results that an edge of that state stands for, such as heads at one node. Empty if it draws nothing. */
  resultsOf(state: number, edge: number): readonly string[]
}

/** Number of states between two yields. */
const stride = 256

/**
 * Yields often.
 *
 * @param fair the fair components in which to search
 * @param isWanted test of the states of a component. It must accept each superset of a set that it accepts.
 * @returns the components, in a graph that has only their edges. Those that share a state count as one.
 */
export function* endComponentsIn(
  fair: FairComponents<FairGraph>,
  draws: Pick<Draws, 'openIn' | 'at'>,
  isWanted: SetTest,
): Generator<void, FairComponents<FairGraph>> {
  const positions = yield* Positions.of(fair, draws)
  const isWantedThere: SetTest = (some) => isWanted(Array.from(some, (position) => positions.stateOf(position)))
  for (let isStable = false; !isStable;) {
    const finer = new FairComponents(positions)
    yield* finer.find((position) => positions.parts[position] !== 0, isWantedThere)
    isStable = positions.refine(finer)
  }
  const kept = yield* positions.keptEdges()
  const components = new FairComponents(new Subgraph(fair.graph, kept))
  yield* components.find((state) => kept.has(state), isWanted)
  return components
}

/** A measure of the work of {@link endComponentsIn}. */
export const positionsIn = ({ of }: FairComponents, draws: Draws): number =>
  of.reduce((sum, component, state) => (component === 0 ? sum : sum + 2 ** draws.openIn(state)), 0)

/** Copy of a state of a fair component. */
interface Copy {
  readonly state: number
  /** Number of its first position, and of its open timers. */
  readonly first: number
  readonly open: number
  /** Index of its first edge among those of all copies. */
  readonly start: number
  readonly edges: number
  readonly owed: readonly number[]
  readonly forks: readonly Fork[]
}

/**
 * Graph of positions: a position is a state with the set of its open timers that fire in this tick. It has only the
 * edges with which the scheduler is sure to stay in the same part.
 */
class Positions implements LabelledGraph {
  size = 0
  /** Number of the part that each position is in; 0 if it is in none. */
  parts: Int32Array = new Int32Array(0)
  targets = new Int32Array(64)
  readonly settled: (readonly number[])[] = []
  owed: readonly number[] = []
  #partCount: number
  readonly #copies: Copy[] = []
  /** Index of the copy of each state, and of each position. */
  readonly #copyOfState: Int32Array
  #copyOf = new Int32Array(0)
  /** For the edges of all copies: the state to which each leads inside its component or -1, and what it does. */
  readonly #to: number[] = []
  readonly #settles: (readonly number[])[] = []
  readonly #passages: Passage[] = []
  /** Equal lists and passages are stored once. */
  readonly #shared = new Map<string, unknown>()
  /** Is each edge of the state that was expanded last sure to stay? */
  readonly #stays: boolean[] = []

  private constructor(readonly fair: FairComponents) {
    this.#copyOfState = new Int32Array(fair.of.length)
    this.#partCount = fair.count
  }

  static *of(fair: FairComponents, draws: Pick<Draws, 'openIn' | 'at'>): Generator<void, Positions> {
    const positions = new Positions(fair)
    for (let state = 0; state < fair.of.length; state++) {
      if (state % stride === 0) yield
      if (fair.of[state] !== 0) positions.#copy(state, draws)
    }
    positions.parts = new Int32Array(positions.size)
    positions.#copyOf = new Int32Array(positions.size)
    for (const [index, { state, first, open }] of positions.#copies.entries()) {
      positions.parts.fill(fair.of[state], first, first + 2 ** open)
      positions.#copyOf.fill(index, first, first + 2 ** open)
    }
    return positions
  }

  #copy(state: number, draws: Pick<Draws, 'openIn' | 'at'>): void {
    const { graph, of } = this.fair
    const edges = graph.expand(state)
    const start = this.#to.length
    const owed = this.#once(graph.owed)
    for (let edge = 0; edge < edges; edge++) {
      const to = graph.targets[edge]
      this.#to.push(to >= 0 && of[to] === of[state] ? to : -1)
      this.#settles.push(this.#once(graph.settled[edge]))
    }
    const { forks, passages } = draws.at(state, edges)
    for (const passage of passages) this.#passages.push(this.#once(passage))
    const open = draws.openIn(state)
    this.#copyOfState[state] = this.#copies.length
    this.#copies.push({ state, first: this.size, open, start, edges, owed, forks: this.#once(forks) })
    this.size += 2 ** open
  }

  #once<T>(value: T): T {
    return getOrMake(this.#shared, JSON.stringify(value), () => value) as T
  }

  stateOf(position: number): number {
    return this.#copies[this.#copyOf[position]].state
  }

  /** Makes the components the parts. @returns are they the same as before? */
  refine({ of, count }: FairComponents): boolean {
    const isSame = count === this.#partCount && this.parts.every((part, position) => part === 0 || of[position] !== 0)
    this.parts = of
    this.#partCount = count
    return isSame
  }

  /** The states that have a position in a part, each with the edges that stay from one of them. Yields often. */
  *keptEdges(): Generator<void, Map<number, Set<number>>> {
    const kept = new Map<number, Set<number>>()
    for (let position = 0; position < this.size; position++) {
      if (position % stride === 0) yield
      if (this.parts[position] === 0) continue
      const { state, edges } = this.#judgeEdges(position)
      const own = getOrMake(kept, state, () => new Set<number>())
      for (let edge = 0; edge < edges; edge++) if (this.#stays[edge]) own.add(edge)
    }
    return kept
  }

  expand(position: number): number {
    const { first, start, edges, owed } = this.#judgeEdges(position)
    let count = 0
    for (let edge = 0; edge < edges; edge++) {
      if (!this.#stays[edge]) continue
      this.#everyTarget(start + edge, position - first, (target) => {
        if (count === this.targets.length) this.targets = grown(this.targets, count)
        this.targets[count] = target
        this.settled[count++] = this.#settles[start + edge]
        return true
      })
    }
    this.owed = owed
    return count
  }

  /** Computes {@link #stays}. */
  #judgeEdges(position: number): Copy {
    const copy = this.#copies[this.#copyOf[position]]
    const firing = position - copy.first
    const isInside = (target: number) => this.parts[target] === this.parts[position]
    for (let edge = 0; edge < copy.edges; edge++) {
      const { due, notDue } = this.#passages[copy.start + edge]
      const isPossible = (firing & due) === due && (firing & notDue) === 0 && this.#to[copy.start + edge] >= 0
      this.#stays[edge] = isPossible && this.#everyTarget(copy.start + edge, firing, isInside)
    }
    for (const fork of copy.forks) prune(fork, this.#stays)
    return copy
  }

  /** Tests the positions to which an edge may lead: one for each draw of the timers that it opens. */
  #everyTarget(edge: number, firing: number, test: (position: number) => boolean): boolean {
    const { first, open } = this.#copies[this.#copyOfState[this.#to[edge]]]
    const { carried } = this.#passages[edge]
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
 * The scheduler needs one branch of its own choice that stays, and all branches of a coin. Drops the edges of a coin that
 * may leave. @returns can the scheduler stay?
 */
function prune(fork: Fork, stays: boolean[]): boolean {
  if (typeof fork === 'number') return stays[fork]
  const staying = fork.branches.filter((branch) => prune(branch, stays)).length
  if (!fork.isChance || staying === fork.branches.length) return staying > 0
  drop(fork, stays)
  return false
}

function drop(fork: Fork, stays: boolean[]): void {
  if (typeof fork === 'number') stays[fork] = false
  else for (const branch of fork.branches) drop(branch, stays)
}

/** A graph in which only some edges lead somewhere. The others still count as possible. */
class Subgraph implements FairGraph {
  readonly size: number
  targets = new Int32Array(0)

  /** @param kept indexes of the edges, by state */
  constructor(
    readonly whole: FairGraph,
    readonly kept: ReadonlyMap<number, ReadonlySet<number>>,
  ) {
    this.size = whole.size
  }

  get settled(): readonly (readonly number[])[] {
    return this.whole.settled
  }

  get owed(): readonly number[] {
    return this.whole.owed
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
