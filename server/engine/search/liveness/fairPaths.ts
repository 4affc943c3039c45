/** Finds fair paths that violate a liveness property, in any {@link FairGraph}. */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { pathTo } from '../vectorPairs.js'
import { componentsDespiteDelays, componentsWithoutDelays, type TimedRandomChoices } from './betweenTicks.js'
import { endComponentsIn, endComponentVertexCount, type RandomChoices } from './endComponents.js'
import { FairComponents, type SetTest } from './fairComponents.js'
import type { FairGraph, StateTest } from './fairGraph.js'
import {
  type ChanceDependence,
  FairLoops,
  type GraphEdge,
  type Lasso,
  type ResultsToCover,
  shortestFairLoop,
} from './lasso.js'
import type { MinimalStem } from './minimalStem.js'
import { isOneValue, type ViolatingPaths } from './violatingPaths.js'

/** Chooses one of several shortest stems; see `MinimalStems`. */
interface StemChooser {
  of(forbidden: ViolatingPaths, isEnd: StateTest, length: number): Generator<void, MinimalStem | undefined>
}

/** A graph's random choices, and whether only violations with a positive probability count. */
interface ChanceModel {
  readonly draws: TimedRandomChoices
  readonly isFair: boolean
}

type GraphComponents = FairComponents<FairGraph>
type ComponentNumbering = Pick<GraphComponents, 'of' | 'count'>

const all = () => true

function hasMatchingState(states: Iterable<number>, test: StateTest): boolean {
  for (const state of states) if (test(state)) return true
  return false
}

const statesPerYield = 512
/** A component counts as large if it has more than `least` states, and more than `share` of the graph's states. */
const largeComponent = { least: 2048, share: 1 / 32 }
/** Size limit for testing whether a loop has probability 0. The limit is low because the answer is only a hint. */
const maxVerticesForHint = 500_000

/** Searches a graph for fair lassos. */
export class FairPaths {
  #sharedComponents: GraphComponents | 'large' | undefined

  /**
   * @param stems chooses among the shortest stems. By default, any of them is taken.
   * @param whole `graph` plus the edges that only a stem may take
   */
  constructor(
    readonly graph: FairGraph,
    readonly stems?: StemChooser,
    readonly whole = graph,
    readonly chance?: ChanceModel,
  ) {}

  /**
   * Finds a forbidden fair path with the shortest stem. Yields often.
   *
   * @returns `undefined` if there is no such path
   */
  *lasso(forbidden: ViolatingPaths): Generator<void, Lasso | undefined> {
    const { among, entered, visiting = all, valueIn } = forbidden
    const isWanted: SetTest = (states) =>
      hasMatchingState(states, visiting) || (valueIn !== undefined && !isOneValue(states, valueIn))
    const fair = yield* this.#fairComponentsWithin(among, isWanted)
    const { chance } = this
    const components = chance?.isFair && fair.count > 0 ? yield* endComponentsIn(fair, chance.draws, isWanted) : fair
    const shortest = yield* this.#stem(forbidden, components)
    if (shortest === undefined) return undefined
    const isEnd = (state: number) => components.of[state] !== 0
    const least = this.stems && (yield* this.stems.of({ among, entered }, isEnd, shortest.length - 1))
    const stem = least?.states ?? shortest
    const start = stem[stem.length - 1]
    const component = components.of[start]
    const inside = (state: number) => components.of[state] === component
    const visited = valueIn ? (state: number) => visiting(state) || valueIn(state) !== valueIn(start) : visiting
    const tour = chance?.isFair ? yield* randomResultsIn(components.graph, inside, chance.draws) : undefined
    const first: GraphEdge[] = new FairLoops(components.graph).from(start, inside, visited, tour)
    const shorter = tour ? 'unknown' : yield* shortestFairLoop(components.graph, start, inside, visited, first.length)
    const loop = shorter === undefined || shorter === 'unknown' ? first : shorter
    const luck: ChanceDependence | undefined = tour
      ? { kind: 'no help', states: components.of.filter((each) => each === component).length }
      : yield* this.#chanceDependenceOf(loop, fair, forbidden, isWanted)
    const lasso = { stem, loop, isLeastLoop: shorter !== 'unknown', ...(least && { least }), ...(luck && { luck }) }
    const isExact =
      !tour || !chance!.draws.areDelaysRounded || (yield* this.#staysBetweenTicks(forbidden, components, isWanted))
    return isExact ? lasso : { ...lasso, mayRestOnTicks: true }
  }

  /** Whether a violating path can stay in the end components even if random delays fall between ticks. */
  *#staysBetweenTicks(forbidden: ViolatingPaths, ends: GraphComponents, isWanted: SetTest): Generator<void, boolean> {
    const { draws } = this.chance!
    const { visiting = all, valueIn } = forbidden
    if (yield* this.#stem(forbidden, yield* componentsWithoutDelays(ends, draws, isWanted))) return true
    const isWantedStep = (from: number, to: number) => visiting(from) || valueIn?.(from) !== valueIn?.(to)
    const isSure = yield* componentsDespiteDelays(ends, draws, isWanted, isWantedStep)
    const of = ends.of.map((_, state) => Number(isSure(state)))
    return (yield* this.#stem(forbidden, { of, count: Number(of.includes(1)) })) !== undefined
  }

  /** A shortest stem of a violating path that ends in one of the given components. */
  *#stem({ among, entered }: ViolatingPaths, components: ComponentNumbering): Generator<void, number[] | undefined> {
    if (components.count === 0) return undefined
    if (entered) return yield* this.#stemWithin(among, entered, components)
    return pathTo(this.graph, components.of.findIndex(Boolean))
  }

  /** Tests whether a loop with random choices has probability 0. @param components where the loop was found */
  *#chanceDependenceOf(
    loop: readonly GraphEdge[],
    components: GraphComponents,
    forbidden: ViolatingPaths,
    isWanted: SetTest,
  ): Generator<void, ChanceDependence | undefined> {
    const { chance, graph } = this
    if (!chance || chance.isFair) return undefined
    const isDrawn = ({ from, edge }: GraphEdge) => {
      graph.expand(from)
      return chance.draws.resultsOf(from, edge).length > 0
    }
    if (!loop.some(isDrawn)) return undefined
    if (endComponentVertexCount(components, chance.draws) > maxVerticesForHint) return undefined
    const ends = yield* endComponentsIn(components, chance.draws, isWanted)
    if (ends.of[loop[0].from] !== 0) return undefined
    try {
      return { kind: 'bad', isOnlyCause: (yield* this.#stem(forbidden, ends)) === undefined }
    } catch (error) {
      // A predicate may throw in a state that the verdict does not depend on.
      if (error instanceof ProtocolError) return undefined
      throw error
    }
  }

  /** The fair components within a set of states. */
  *#fairComponentsWithin(among: StateTest, isWanted: SetTest): Generator<void, GraphComponents> {
    this.#sharedComponents ??= yield* this.#allFairComponents(
      Math.max(largeComponent.least, this.graph.size * largeComponent.share),
    )
    const core = this.#sharedComponents
    if (core !== 'large' && core.count === 0) return core
    try {
      const components = new FairComponents(this.graph)
      yield* components.find(core === 'large' ? among : (state) => core.of[state] !== 0 && among(state), isWanted)
      return components
    } catch (error) {
      if (core !== 'large') throw error
      // A predicate may throw outside all fair components. Retry inside them only: the size estimate varies by run.
      this.#sharedComponents = yield* this.#allFairComponents(Number.POSITIVE_INFINITY)
      return yield* this.#fairComponentsWithin(among, isWanted)
    }
  }

  /**
   * Fair components of the whole graph. All properties share them, because every fair path ends in one.
   *
   * @returns `large` if a component seems to exceed `most` states, in which case sharing costs more than it saves
   */
  *#allFairComponents(most: number): Generator<void, GraphComponents | 'large'> {
    const core = new FairComponents(this.graph)
    for (const _ of core.find(all, all)) {
      if (core.open > most) return 'large'
      yield
    }
    return core
  }

  /** Shortest path to a fair component. The path enters `among` in a state of `entered`, and then stays in `among`. */
  *#stemWithin(
    among: StateTest,
    entered: StateTest,
    components: ComponentNumbering,
  ): Generator<void, number[] | undefined> {
    const graph = this.whole
    /** Predecessor of each state inside `among`: itself where the path enters, and -1 if unreached. */
    const before = new Int32Array(graph.size).fill(-1)
    let level: number[] = []
    let entry = 0
    let levelStart = 0
    while (level.length > 0 || entry < graph.size) {
      // Add the states where a path of the current length can enter `among`. Initial states have the predecessor -1.
      for (; entry < graph.size && graph.predecessor(entry) < levelStart; entry++) {
        if (entry % statesPerYield === 0) yield
        if (before[entry] >= 0 || !among(entry) || !entered(entry)) continue
        before[entry] = entry
        level.push(entry)
      }
      levelStart = entry
      const next: number[] = []
      for (const state of level) {
        if (components.of[state] !== 0) {
          const path: number[] = []
          let at = state
          for (; before[at] !== at; at = before[at]) path.push(at)
          return pathTo(graph, at).concat(path.reverse())
        }
      }
      for (const [position, state] of level.entries()) {
        if (position % statesPerYield === 0) yield
        const count = graph.expand(state)
        for (let edge = 0; edge < count; edge++) {
          const to = graph.targets[edge]
          if (to < 0 || before[to] >= 0 || !among(to)) continue
          before[to] = state
          next.push(to)
        }
      }
      level = next
    }
    return undefined
  }
}

/**
 * Collects the random results in an end component, so that the reported loop can show each one. The shortest loop would
 * look like mere bad luck. Yields often.
 *
 * @returns `undefined` if the component has no random choices
 */
function* randomResultsIn(
  graph: FairGraph,
  inside: StateTest,
  draws: RandomChoices,
): Generator<void, ResultsToCover | undefined> {
  const results = new Set<string>()
  for (let state = 0; state < graph.size; state++) {
    if (state % statesPerYield === 0) yield
    const count = inside(state) ? graph.expand(state) : 0
    for (let edge = 0; edge < count; edge++) {
      if (graph.targets[edge] < 0 || !inside(graph.targets[edge])) continue
      for (const result of draws.resultsOf(state, edge)) results.add(result)
    }
  }
  return results.size > 0 ? { all: results, coveredBy: ({ from, edge }) => draws.resultsOf(from, edge) } : undefined
}
