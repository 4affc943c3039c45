/**
 * End components model random delays in whole ticks, known one tick ahead. Real delays fall between ticks, which may
 * force a run out of the component. This file has two sufficient conditions for staying in it regardless; see
 * docs/internals/search.md.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { type Draws, endComponentsIn, type Fork, type Passage } from './endComponents.js'
import type { FairComponents, SetTest } from './fairComponents.js'
import { type FairGraph, isSettled, Level, type StateTest } from './fairGraph.js'

/** The options of a scheduler that knows neither the random delays nor when within a tick each timer is due. */
export interface Waiting {
  /** What may happen first if the scheduler waits: each timer that may fire, and the tick. */
  readonly ends: readonly Fork[]
  /** Edges that the scheduler cannot rely on taking. */
  readonly barred: readonly number[]
}

export interface TimedDraws extends Draws {
  /** Whether real delays can fall between two ticks. */
  readonly areRounded: boolean
  /** The waiting options of the state that the graph expanded last. @param edges its number of edges */
  waitingIn(state: number, edges: number): Waiting
}

type Components = FairComponents<FairGraph>

const possible: Passage = { due: 0, notDue: 0, carried: [] }
/** Disables an edge: it requires a due timer, and the draws below have no open timers. */
const impossible: Passage = { due: 1, notDue: 0, carried: [] }

const edgesOf = (fork: Fork): number[] => (typeof fork === 'number' ? [fork] : fork.branches.flatMap(edgesOf))

/** The end components in which every random timer is cancelled or reset before its delay matters. */
export const withoutDelays = (ends: Components, draws: Draws, isWanted: SetTest): Generator<void, Components> =>
  endComponentsIn(
    ends,
    {
      openIn: () => 0,
      at(state, edges) {
        const { forks, passages } = draws.at(state, edges)
        return { forks, passages: passages.map(({ due, notDue }) => (due || notDue ? impossible : possible)) }
      },
    },
    isWanted,
  )

/**
 * The end components in which a fair scheduler can stay whichever timer fires first while it waits.
 *
 * @param isWantedStep the run must take such steps infinitely often
 * @returns a membership test for their states
 */
export function* despiteDelays(
  ends: Components,
  draws: TimedDraws,
  isWanted: SetTest,
  isWantedStep: (from: number, to: number) => boolean,
): Generator<void, StateTest> {
  const blind = yield* endComponentsIn(
    ends,
    {
      openIn: () => 0,
      at(state, edges) {
        const { ends: branches, barred } = draws.waitingIn(state, edges)
        const passages = Array.from({ length: edges }, (_, edge) => (barred.includes(edge) ? impossible : possible))
        return { forks: [...draws.at(state, edges).forks, { isChance: true, branches }], passages }
      },
    },
    isWanted,
  )
  const sure = new Set<number>()
  for (const [component, places] of yield* placesOf(blind, draws)) {
    const unwanted = yield* avoiding(places, ({ state }, { to }) => isWantedStep(state, to))
    if (unwanted.size === 0 && (yield* isSurelyFair(blind.graph, places))) sure.add(component)
  }
  return (state) => sure.has(blind.of[state])
}

interface Move {
  readonly to: number
  readonly settled: readonly number[]
}

/** A state and its edges inside its component: those that the scheduler picks, and those that end a wait. */
interface Place {
  readonly state: number
  readonly owed: readonly number[]
  readonly own: Move[]
  readonly awaited: Move[]
}

/** The states of each component with their internal edges, by component id. Yields often. */
function* placesOf({ graph, of }: Components, draws: TimedDraws): Generator<void, Map<number, Place[]>> {
  const places = new Map<number, Place[]>()
  for (const [state, component] of of.entries()) {
    if (component === 0) continue
    yield
    const edges = graph.expand(state)
    const place: Place = { state, owed: [...graph.owed], own: [], awaited: [] }
    const awaited = draws.waitingIn(state, edges).ends.flatMap(edgesOf)
    for (let edge = 0; edge < edges; edge++) {
      const to = graph.targets[edge]
      if (of[to] === component)
        place[awaited.includes(edge) ? 'awaited' : 'own'].push({ to, settled: [...graph.settled[edge]] })
    }
    getOrMake(places, component, () => []).push(place)
  }
  return places
}

/** Whether the scheduler can meet its fairness obligations forevery order of the timers. Yields often. */
function* isSurelyFair(graph: FairGraph, places: readonly Place[]): Generator<void, boolean> {
  const debtors = new Map<number, Place[]>()
  for (const place of places) for (const label of place.owed) getOrMake(debtors, label, () => []).push(place)
  for (const [label, owing] of debtors) {
    const among = graph.levelOf(label) === Level.weak ? owing : places
    const unsettled = yield* avoiding(among, (_, { settled }) => isSettled(graph, label, settled))
    if (owing.some(({ state }) => unsettled.has(state))) return false
  }
  return true
}

/** The states from which some order of the timers keeps a run inside `places` and away from a goal. Yields often. */
function* avoiding(
  places: readonly Place[],
  isGoal: (from: Place, move: Move) => boolean,
): Generator<void, Set<number>> {
  const kept = new Set(places.map(({ state }) => state))
  const isKept = (place: Place) => {
    const avoids = (move: Move) => kept.has(move.to) && !isGoal(place, move)
    const { state, own, awaited } = place
    // A state without edges stutters forever.
    if (own.length + awaited.length === 0) return avoids({ to: state, settled: [] })
    return own.every(avoids) && (awaited.length === 0 || awaited.some(avoids))
  }
  for (let before = -1; before !== kept.size;) {
    yield
    before = kept.size
    for (const place of places.toReversed()) if (kept.has(place.state) && !isKept(place)) kept.delete(place.state)
  }
  return kept
}
