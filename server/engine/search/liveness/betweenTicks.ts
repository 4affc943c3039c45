/**
 * End components model random delays in whole ticks, known one tick ahead. Real delays fall between ticks, which may
 * force a run out of the component. This file has two sufficient conditions for staying in it regardless; see
 * docs/internals/search.md.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { endComponentsIn, type OutcomeTree, type RandomChoices, type TimerEffect } from './endComponents.js'
import type { FairComponents, SetTest } from './fairComponents.js'
import { type FairGraph, isDischarged, LabelLevel, type StateTest } from './fairGraph.js'

/** The options of a scheduler that knows neither the random delays nor when within a tick each timer is due. */
export interface WaitOptions {
  /** The events that can end a wait of the scheduler: each timer that may fire, and the tick. */
  readonly ends: readonly OutcomeTree[]
  /** Edges that the scheduler cannot rely on taking. */
  readonly unreliable: readonly number[]
}

export interface TimedRandomChoices extends RandomChoices {
  /** Whether real delays can fall between two ticks. */
  readonly areDelaysRounded: boolean
  /** The waiting options of the state that the graph expanded last. @param edges that state's number of edges */
  waitOptionsIn(state: number, edges: number): WaitOptions
}

type GraphComponents = FairComponents<FairGraph>

const enabledEdge: TimerEffect = { due: 0, notDue: 0, carried: [] }
/** Disables an edge by requiring a due timer. The graphs built in this file never have a due timer. */
const disabledEdge: TimerEffect = { due: 1, notDue: 0, carried: [] }

const edgesOf = (fork: OutcomeTree): number[] => (typeof fork === 'number' ? [fork] : fork.branches.flatMap(edgesOf))

/** The end components in which every random timer is cancelled or reset before its delay matters. */
export const componentsWithoutDelays = (
  ends: GraphComponents,
  draws: RandomChoices,
  isWanted: SetTest,
): Generator<void, GraphComponents> =>
  endComponentsIn(
    ends,
    {
      openIn: () => 0,
      at(state, edges) {
        const { forks, timerEffects } = draws.at(state, edges)
        return {
          forks,
          timerEffects: timerEffects.map(({ due, notDue }) => (due || notDue ? disabledEdge : enabledEdge)),
        }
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
export function* componentsDespiteDelays(
  ends: GraphComponents,
  draws: TimedRandomChoices,
  isWanted: SetTest,
  isWantedStep: (from: number, to: number) => boolean,
): Generator<void, StateTest> {
  const blind = yield* endComponentsIn(
    ends,
    {
      openIn: () => 0,
      at(state, edges) {
        const { ends: branches, unreliable } = draws.waitOptionsIn(state, edges)
        const timerEffects = Array.from({ length: edges }, (_, edge) =>
          unreliable.includes(edge) ? disabledEdge : enabledEdge,
        )
        return { forks: [...draws.at(state, edges).forks, { isChance: true, branches }], timerEffects }
      },
    },
    isWanted,
  )
  const sure = new Set<number>()
  for (const [component, places] of yield* statesByComponent(blind, draws)) {
    const unwanted = yield* statesAvoidingGoal(places, ({ state }, { to }) => isWantedStep(state, to))
    if (unwanted.size === 0 && (yield* isSurelyFair(blind.graph, places))) sure.add(component)
  }
  return (state) => sure.has(blind.of[state])
}

interface InnerEdge {
  readonly to: number
  readonly discharged: readonly number[]
}

/** A state with the edges that stay in its component: `own` edges are the scheduler's, `awaited` edges end a wait. */
interface ComponentState {
  readonly state: number
  readonly enabled: readonly number[]
  readonly own: InnerEdge[]
  readonly awaited: InnerEdge[]
}

/** The states of each component with their internal edges, by component id. Yields often. */
function* statesByComponent(
  { graph, of }: GraphComponents,
  draws: TimedRandomChoices,
): Generator<void, Map<number, ComponentState[]>> {
  const places = new Map<number, ComponentState[]>()
  for (const [state, component] of of.entries()) {
    if (component === 0) continue
    yield
    const edges = graph.expand(state)
    const place: ComponentState = { state, enabled: [...graph.enabled], own: [], awaited: [] }
    const awaited = draws.waitOptionsIn(state, edges).ends.flatMap(edgesOf)
    for (let edge = 0; edge < edges; edge++) {
      const to = graph.targets[edge]
      if (of[to] === component)
        place[awaited.includes(edge) ? 'awaited' : 'own'].push({ to, discharged: [...graph.discharged[edge]] })
    }
    getOrMake(places, component, () => []).push(place)
  }
  return places
}

/** Whether the scheduler can meet its fairness obligations for every order of the timers. Yields often. */
function* isSurelyFair(graph: FairGraph, places: readonly ComponentState[]): Generator<void, boolean> {
  const statesByLabel = new Map<number, ComponentState[]>()
  for (const place of places) for (const label of place.enabled) getOrMake(statesByLabel, label, () => []).push(place)
  for (const [label, enabling] of statesByLabel) {
    const among = graph.levelOf(label) === LabelLevel.weak ? enabling : places
    const undischarged = yield* statesAvoidingGoal(among, (_, { discharged }) => isDischarged(graph, label, discharged))
    if (enabling.some(({ state }) => undischarged.has(state))) return false
  }
  return true
}

/** The states from which some order of the timers keeps a run inside `places` and away from a goal. Yields often. */
function* statesAvoidingGoal(
  places: readonly ComponentState[],
  isGoal: (from: ComponentState, move: InnerEdge) => boolean,
): Generator<void, Set<number>> {
  const kept = new Set(places.map(({ state }) => state))
  const isKept = (place: ComponentState) => {
    const avoids = (move: InnerEdge) => kept.has(move.to) && !isGoal(place, move)
    const { state, own, awaited } = place
    // A state without edges stutters forever.
    if (own.length + awaited.length === 0) return avoids({ to: state, discharged: [] })
    return own.every(avoids) && (awaited.length === 0 || awaited.some(avoids))
  }
  for (let before = -1; before !== kept.size;) {
    yield
    before = kept.size
    for (const place of places.toReversed()) if (kept.has(place.state) && !isKept(place)) kept.delete(place.state)
  }
  return kept
}
