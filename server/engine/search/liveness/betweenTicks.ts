/**
 * An end component knows random delays only as whole ticks, and each a tick ahead. Real delays have values between the
 * ticks, which may be the luck that ends it. Here are two ways to stay in it whatever these are; see `search.md`.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { type Draws, endComponentsIn, type Fork, type Passage } from './endComponents.js'
import type { FairComponents, SetTest } from './fairComponents.js'
import { type FairGraph, isSettled, Level, type StateTest } from './fairGraph.js'

/** What a scheduler can do in a state if it knows neither the delays, nor where in a tick the timers are due. */
export interface Waiting {
  /** What may come first if it waits: each timer that may fire, and the tick. */
  readonly ends: readonly Fork[]
  /** Edges that it cannot count on. */
  readonly barred: readonly number[]
}

export interface TimedDraws extends Draws {
  /** Are there delays between two ticks? */
  readonly areRounded: boolean
  /** What is waiting in the state that the graph has expanded last. @param edges number of its edges */
  waitingIn(state: number, edges: number): Waiting
}

type Components = FairComponents<FairGraph>

const possible: Passage = { due: 0, notDue: 0, carried: [] }
/** This passage needs a timer to be due, and the draws below have no open timers. */
const impossible: Passage = { due: 1, notDue: 0, carried: [] }

const edgesOf = (fork: Fork): number[] => (typeof fork === 'number' ? [fork] : fork.branches.flatMap(edgesOf))

/** The end components in which each random timer is cancelled or set again before its delay matters. */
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
 * The end components in which the scheduler stays, and is fair, whichever timer comes first when it waits.
 *
 * @param isWantedStep a run is wanted if it has such steps again and again
 * @returns the test of their states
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

/** A state with the edges that stay in its component: the scheduler's own, and those that end its waiting. */
interface Place {
  readonly state: number
  readonly owed: readonly number[]
  readonly own: Move[]
  readonly awaited: Move[]
}

/** By component. Yields often. */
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

/** Can no order of the timers keep the scheduler from settling what it owes? Yields often. */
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

/** The states from which the order of the timers can keep a run among `places`, and away from a goal. Yields often. */
function* avoiding(
  places: readonly Place[],
  isGoal: (from: Place, move: Move) => boolean,
): Generator<void, Set<number>> {
  const kept = new Set(places.map(({ state }) => state))
  const isKept = (place: Place) => {
    const avoids = (move: Move) => kept.has(move.to) && !isGoal(place, move)
    const { state, own, awaited } = place
    // Without an edge, a run stays where it is.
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
