/** The random choices in a search's states: coin flips, and timers with a random delay. */

import { getOrMake } from '../../../common/util/collections.js'
import { codeOf } from '../../properties/index.js'
import {
  ActionKind,
  actorOf,
  anyTime,
  type CodedAction,
  changeTimers,
  driftOf,
  findStep,
  indexIn,
  isDelivery,
  type Model,
  outcomeIn,
  type Step,
} from '../../semantics/index.js'
import type { TimedRandomChoices, WaitOptions } from './betweenTicks.js'
import type { OutcomeTree, RandomChoices, TimerEffect } from './endComponents.js'
import type { StateGraph } from './stateGraph.js'

/** A timer that may fire in this tick or later. `place` indexes all its node's timers, `rank` only such timers. */
interface OpenTimer {
  readonly node: number
  readonly place: number
  readonly rank: number
  readonly name: string
}

/** An edge with the choices of its step. */
interface ChoiceOutcome {
  readonly edge: number
  readonly choices: NonNullable<Step['choices']>
}

export class StateRandomChoices implements TimedRandomChoices {
  readonly #model: Model
  readonly #openTimersByLocalState: (readonly OpenTimer[])[] = []
  readonly #stepsByLocalState: Map<number, Step | undefined>[] = []
  readonly #locals: Int32Array

  constructor(readonly graph: StateGraph) {
    this.#model = graph.search.model
    this.#locals = new Int32Array(this.#model.width)
  }

  openIn(state: number): number {
    return this.#openTimersOfState(state).length
  }

  at(state: number, edges: number): ReturnType<RandomChoices['at']> {
    const actions = Array.from({ length: edges }, (_, edge) => this.graph.actionAt(edge))
    const open = this.#openTimersOfState(state)
    const timerEffects = actions.map((action, edge) =>
      this.#timerEffectOf(state, open, action, this.graph.targets[edge]),
    )
    return { forks: this.#outcomeTreesOf(state, actions), timerEffects }
  }

  resultsOf(state: number, edge: number): readonly string[] {
    const action = this.graph.actionAt(edge)
    const open = this.#openTimersOfState(state)
    if (action.kind === ActionKind.tick) return open.length > 0 ? ['late'] : []
    const node = actorOf(this.#model, action.kind, action.a)
    const choices = (node >= 0 && this.#stepOf(state, action)?.choices) || []
    const coins = choices.filter(({ isChance, options }) => isChance && options.length > 1)
    const fired = open.filter((timer) => fires(action, timer))
    return [...fired.map(({ name }) => `${node} fires ${name}`), ...coins.map(({ index }) => `${node} draws ${index}`)]
  }

  /** Real timers have millisecond resolution, so their delays are rounded only if a tick exceeds 1 ms. */
  get areDelaysRounded(): boolean {
    return (this.#model.clock?.tick ?? 1) > 1
  }

  waitOptionsIn(state: number, edges: number): WaitOptions {
    const { nodes, localStates, envelopes, times } = this.#model
    const actions = Array.from({ length: edges }, (_, edge) => this.graph.actionAt(edge))
    const edgesWith = (test: (action: CodedAction) => boolean) => [...actions.keys()].filter((at) => test(actions[at]))
    const locals = this.#localsOf(state)
    const timers = nodes.flatMap((_, node) =>
      localStates.all[locals[node]].timers.flatMap(({ left, held }, place) =>
        left?.earliest === 0 && left.latest !== anyTime ? [{ node, place, held, isLast: left.latest === 0 }] : [],
      ),
    )
    const firings = timers.filter(({ held }) => held === undefined).map((timer) => edgesWith((it) => fires(it, timer)))
    const ticks = edgesWith(({ kind }) => kind === ActionKind.tick)
    const awaited = [...firings.flat(), ...ticks]
    // A paused deadline resumes, and a duplicate expires, at an unknown point within a tick.
    const untimely = edgesWith(({ kind, a }) =>
      isDelivery(kind)
        ? envelopes.all[a].left === 0 && !envelopes.isDue(a)
        : kind === ActionKind.heal || kind === ActionKind.restart,
    )
    const isPressed =
      firings.length < timers.length || actions.some(({ kind, a }) => isDelivery(kind) && envelopes.isDue(a))
    // The graph models neither clock readings between ticks, nor timers that fire out of order.
    const areAllEndsKnown =
      !times && firings.every(({ length }) => length > 0) && (ticks.length > 0 || timers.some(({ isLast }) => isLast))
    if (isPressed || !areAllEndsKnown) return { ends: [], unreliable: [...untimely, ...awaited] }
    const forkOfTimer = (own: number[]): OutcomeTree =>
      own.length === 1
        ? own[0]
        : outcomeTreeOf(
            own.map((edge) => ({ edge, choices: this.#stepOf(state, actions[edge])!.choices! })),
            0,
          )
    return { ends: [...firings.map(forkOfTimer), ...ticks], unreliable: untimely }
  }

  #outcomeTreesOf(state: number, actions: readonly CodedAction[]): OutcomeTree[] {
    if (actions.every(({ b }) => outcomeIn(b) === 0)) return []
    const ofSteps = Map.groupBy([...actions.entries()], ([, { kind, a, b }]) => `${kind} ${a} ${indexIn(b)} ${b < 0}`)
    return [...ofSteps.values()]
      .filter(({ length }) => length > 1)
      .map((own) => own.map(([edge, action]) => ({ edge, choices: this.#stepOf(state, action)!.choices! })))
      .filter((outcomes) => outcomes.some(({ choices }) => choices.some(({ isChance }) => isChance)))
      .map((outcomes) => outcomeTreeOf(outcomes, 0))
  }

  #timerEffectOf(state: number, open: readonly OpenTimer[], action: CodedAction, target: number): TimerEffect {
    const { kind, a } = action
    if (kind === ActionKind.tick) return { due: 0, notDue: (1 << open.length) - 1, carried: [] }
    const fired = open.findIndex((timer) => fires(action, timer))
    const later = open.length > 0 && target >= 0 ? this.#openTimersOfState(target) : []
    const actor = actorOf(this.#model, kind, a)
    const carried = open.map((timer) => {
      const rank = timer.node === actor ? this.#rankAfter(state, action, timer) : timer.rank
      return later.findIndex((other) => other.node === timer.node && other.rank === rank)
    })
    return { due: fired < 0 ? 0 : 1 << fired, notDue: 0, carried }
  }

  /** A timer's {@link OpenTimer.rank} after an action of its node; `undefined` if the step ends or resets the timer. */
  #rankAfter(state: number, action: CodedAction, { node, place, rank }: OpenTimer): number | undefined {
    const step = this.#stepOf(state, action)
    if (!step) return rank
    const origins = [...this.#model.localStates.all[this.#localsOf(state)[node]].timers.keys()]
    changeTimers(origins, step.timers, () => -1)
    return this.#openTimersOfLocalState(step.next).find((later) => origins[later.place] === place)?.rank
  }

  #stepOf(state: number, action: CodedAction): Step | undefined {
    const { search } = this.graph
    const local = this.#localsOf(state)[actorOf(this.#model, action.kind, action.a)]
    return getOrMake((this.#stepsByLocalState[local] ??= new Map()), codeOf(this.#model, action), () => {
      search.load(state)
      return findStep(search.successors, action, (step) => step)
    })
  }

  #localsOf(state: number): Int32Array {
    const { configurations, states } = this.graph.search
    configurations.read(states.configuration(state), this.#locals)
    return this.#locals
  }

  #openTimersOfState(state: number): readonly OpenTimer[] {
    if (!this.#model.clock) return []
    const locals = this.#localsOf(state)
    return this.#model.nodes.flatMap((_, node) => this.#openTimersOfLocalState(locals[node]))
  }

  #openTimersOfLocalState(local: number): readonly OpenTimer[] {
    return (this.#openTimersByLocalState[local] ??= openTimersOf(this.#model, local))
  }
}

const fires = ({ kind, a, b }: CodedAction, { node, place }: Pick<OpenTimer, 'node' | 'place'>): boolean =>
  kind === ActionKind.timer && a === node && indexIn(b) === place

/** Builds the tree of a step's outcomes. @param depth number of leading choices that all the outcomes share */
export function outcomeTreeOf(outcomes: readonly ChoiceOutcome[], depth: number): OutcomeTree {
  const [{ edge, choices }] = outcomes
  if (depth === choices.length) return edge
  const branches = [...Map.groupBy(outcomes, (outcome) => outcome.choices[depth].index).values()]
  return {
    isChance: choices[depth].isChance === true,
    branches: branches.map((branch) => outcomeTreeOf(branch, depth + 1)),
  }
}

/**
 * Whether a node's timer ranges represent random delays only. Clock drift also widens the ranges, and is not random.
 * Network stabilisation widens them too, but only once, so no loop contains such a timer.
 */
export const hasRandomDelays = ({ clock, protocol, nodes }: Model, node: number): boolean =>
  clock !== undefined && (clock.timing.skew !== undefined || driftOf(protocol, nodes[node]) === 0)

/** The timers that may fire in this tick or later. Their order ignores events, whose counters shift between states. */
function openTimersOf(model: Model, local: number): OpenTimer[] {
  const { node, timers } = model.localStates.all[local]
  if (!hasRandomDelays(model, node)) return []
  return [...timers.entries()]
    .filter(([, { left, outcome }]) => !outcome && left?.earliest === 0 && left.latest > 0 && left.latest !== anyTime)
    .sort(([, a], [, b]) => a.left!.latest - b.left!.latest || Number(a.name > b.name) - Number(a.name < b.name))
    .map(([place, { name }], rank) => ({ node, place, rank, name }))
}
