/**
 * Picks the best of a lasso's shortest stems: fewest faults, then fewest acting nodes. The result does not depend on
 * state numbers. `explain/minimise.ts` does the same for finite traces.
 * The search is breadth-first. If the property restricts where a path enters the set that it must stay in, each state
 * can occur twice: before and after entering.
 */

import { type CodedAction, mapSteps } from '../../semantics/index.js'
import {
  actingNodeCount,
  addPath,
  type BestPaths,
  type CandidatePath,
  type CodedStep,
  ContentOrder,
  extendPath,
  faultCost,
  stepsOf,
} from '../leastPaths.js'
import type { Search } from '../search.js'
import type { StateTest } from './fairGraph.js'
import type { ViolatingPaths } from './violatingPaths.js'

/** Stem with the fewest faults, and then the fewest nodes, of all stems of its length. */
export interface MinimalStem {
  /** States from the initial state to the one in which the loop starts. */
  readonly states: readonly number[]
  readonly steps: readonly CodedStep[]
  readonly faults: number
  /** Number of nodes that act. */
  readonly nodes: number
}

/** Limit on the states examined. The limit is a count, not a time, so that every computer gives the same result. */
const maxStates = 50_000
const statesPerYield = 64

/** Finds the best stems in the states of a breadth-first search. */
export class MinimalStems {
  readonly #stepOrder: ContentOrder
  /** Number of initial states. They are numbered first. */
  readonly #initialStateCount: number

  /** @param size stems may only visit states numbered below this */
  constructor(
    readonly search: Search,
    readonly size = search.states.size,
  ) {
    this.#stepOrder = new ContentOrder(search.model)
    this.#initialStateCount = search.levelEnds[0]
  }

  /**
   * Finds the best stem. Yields often.
   *
   * @param isEnd test of the states in which a stem may end
   * @param length number of steps in the shortest stems
   * @returns `undefined` if there are too many states to examine
   */
  *of({ among, entered }: ViolatingPaths, isEnd: StateTest, length: number): Generator<void, MinimalStem | undefined> {
    const known = new Set<number>()
    const reach = (labels: Map<number, BestPaths>, place: number, path: CandidatePath, faults: number) => {
      if (!known.has(place)) addPath(labels, place, path, faults)
    }
    const outside = (labels: Map<number, BestPaths>, state: number, path: CandidatePath, faults: number) => {
      reach(labels, before(state), path, faults)
      if (entered?.(state) && among(state)) reach(labels, within(state), path, faults)
    }
    let level = new Map<number, BestPaths>()
    for (let state = 0; state < this.#initialStateCount; state++) outside(level, state, { acted: 0 }, 0)
    let visits = 0
    for (let steps = 0; steps < length; steps++) {
      for (const place of level.keys()) known.add(place)
      const next = new Map<number, BestPaths>()
      for (const [place, { faults, paths }] of level) {
        if (++visits > maxStates) return undefined
        if (visits % statesPerYield === 0) yield
        const from = place >>> 1
        for (const { action, to } of this.#stepsFrom(from)) {
          const isWithin = place === within(from)
          if (isWithin && !among(to)) continue
          const count = faults + faultCost(action.kind)
          for (const path of paths) {
            const longer = extendPath(this.search.model, path, { from, action })
            if (isWithin) reach(next, within(to), longer, count)
            else outside(next, to, longer, count)
          }
        }
      }
      level = next
    }
    const last = entered ? within : before
    return bestStemIn(level, (place) => place === last(place >>> 1) && isEnd(place >>> 1))
  }

  #stepsFrom(state: number): readonly { readonly action: CodedAction; readonly to: number }[] {
    const { search } = this
    search.load(state)
    const steps = mapSteps(search.successors, (action) => ({ action, to: search.find() }))
    return this.#stepOrder.sorted(steps.filter(({ to }) => to >= 0 && to < this.size))
  }
}

/** Encodes a state, and whether the path has entered `among` (`within`) or not yet (`before`), as one number. */
const before = (state: number) => 2 * state
const within = (state: number) => 2 * state + 1

function bestStemIn(level: ReadonlyMap<number, BestPaths>, isEnd: (place: number) => boolean): MinimalStem | undefined {
  let least:
    | { readonly path: CandidatePath; readonly end: number; readonly faults: number; readonly nodes: number }
    | undefined
  for (const [place, { faults, paths }] of level) {
    if (!isEnd(place) || (least && faults > least.faults)) continue
    for (const path of paths) {
      const nodes = actingNodeCount(path)
      if (!least || faults < least.faults || nodes < least.nodes) least = { path, end: place >>> 1, faults, nodes }
    }
  }
  if (!least) return undefined
  const { path, end, faults, nodes } = least
  const steps = stepsOf(path)
  return { states: [...steps.map(({ from }) => from), end], steps, faults, nodes }
}
