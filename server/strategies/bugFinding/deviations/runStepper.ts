/** Takes the steps of a delay-bounded search: stores their states, and keeps the pending goals up to date. */

import { Agenda, type MessageQueue, type RemainingTimes, released } from '../../../engine/search/agenda.js'
import type { DirectExpander } from '../../../engine/search/directExpander.js'
import { advanceTime } from '../../../engine/search/faultFree/schedule.js'
import {
  type ActionPattern,
  type SchedulerState,
  type Stepper,
  schedulerStateAfter,
  takeActions,
} from '../../../engine/search/faultFree/stepper.js'
import { pendingAtStart } from '../../../engine/search/liveness/goals.js'
import { GoalTracker, type PendingGoals } from '../../../engine/search/liveness/pendingGoals.js'
import { evenLuck, type Luck } from '../../../engine/search/luck.js'
import type { Search } from '../../../engine/search/search.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import {
  type CodedAction,
  copyOf,
  type Model,
  type Step,
  type Successors,
  type VectorPair,
} from '../../../engine/semantics/index.js'

/** A run as a linked list of steps, last step first. In the initial entry, `a` is one of `Successors.starts`. */
export interface RunPath extends CodedAction {
  readonly state: number
  readonly before: RunPath | undefined
  readonly step: Step | undefined
  readonly length: number
}

/** A point in a run: the path to it, its pending goals, and the scheduler's state. */
export interface RunState extends SchedulerState {
  readonly trail: RunPath
  readonly pending: PendingGoals
  /** How many inputs with a large budget the run has taken without counting them as deviations. */
  readonly freeInputs: number
}

export const withoutDelays = (point: RunState): RunState => ({ ...point, cut: 0, queue: point.queue.map(released) })

/** The search for which a {@link RunStepper} takes steps. It must store states without any reduction. */
export interface SteppedSearch {
  readonly expander: DirectExpander
  load(state: number): void
  /** Stores and checks the successor that was just computed. @returns `false` if a bound or a limit excludes it */
  admit(kind: number, a: number, b: number, step: Step | undefined): boolean
}

export class RunStepper implements Stepper<RunState> {
  readonly search: Search
  readonly successors: Successors
  readonly model: Model
  readonly agenda: Agenda
  readonly goals: GoalTracker
  luck: Luck
  /** Whether a run is suspended in {@link yieldToCheckClock}, so that no other run may take a step. */
  isMidway = false

  constructor(readonly owner: SteppedSearch) {
    this.search = owner.expander.search
    this.successors = this.search.successors
    this.model = this.search.model
    this.luck = evenLuck(this.model)
    this.agenda = new Agenda(this.model, (node) => this.luck.spread(node))
    this.goals = new GoalTracker(this.search)
  }

  /** Begins a run in one of `Successors.starts`. @returns `undefined` if the search excludes that initial state */
  first(start: number): RunState | undefined {
    const { search, agenda, goals } = this
    const { successors } = search
    const steps = successors.initialise(start)
    const state = search.numberOf(successors)
    if (state < 0) return undefined
    const sent = steps.reduce<MessageQueue>((queue, step) => agenda.queueAfter(queue, step, successors), [])
    const none: RemainingTimes = steps.map(() => 0)
    const dues = this.model.prefixRuns
      ? agenda.remainingTimesIn(successors)
      : steps.reduce((all, step, node) => agenda.remainingTimesAfter(all, node, step), none)
    const pending = goals.after(
      pendingAtStart(this.model, goals.all, start),
      successors,
      search.states.configuration(state),
      () => successors,
    )
    const trail = { kind: -1, a: start, b: 0, state, before: undefined, step: undefined, length: 0 }
    const queue = agenda.reconciled(sent, successors, true)
    return { trail, queue, dues, now: 0, pending, cut: 0, burst: 0, freeInputs: 0 }
  }

  withLuck<T>(luck: Luck, work: () => T): T {
    const usual = this.luck
    this.luck = luck
    const result = work()
    this.luck = usual
    return result
  }

  /** Yields so that the caller can check the clock. The yield is not a step, and no other run may proceed during it. */
  *yieldToCheckClock(): Generator<void, void> {
    this.isMidway = true
    yield
    this.isMidway = false
  }

  load({ trail }: RunState): void {
    this.owner.load(trail.state)
  }

  /** Takes each enabled action that matches a pattern; see {@link takeActions}. */
  take(from: RunState, wanted: ActionPattern): RunState[] | undefined {
    return takeActions(this, from, wanted)
  }

  /** Lets time pass in a quiescent state, and updates the pending goals; see {@link advanceTime}. */
  wait(quiet: RunState): RunState | undefined {
    const { pending, trail } = quiet
    if (pending.length === 0) return advanceTime(this, quiet)
    return advanceTime(this, { ...quiet, pending: this.goals.afterWaiting(pending, pairOf(this.search, trail.state)) })
  }

  /** Returns a copy of a run's current state, because the search's own buffers hold a successor of that state. */
  #copyStateOf({ trail }: RunState): VectorPair {
    const state = copyOf(this.search.successors)
    this.search.readState(trail.state, state.configuration, state.network)
    return state
  }

  after(from: RunState, action: CodedAction, step: Step | undefined, entry?: number): RunState | undefined {
    const { model, successors } = this
    const { kind, a, b } = action
    const { store } = this.owner.expander
    const { size } = store
    if (model.protocol.growing?.apart !== undefined && !model.relative!.isInside(successors)) return undefined
    if (!this.owner.admit(kind, a, b, step)) return undefined
    const state = store.size > size ? size : store.selectedNumber
    const { queue, dues, now, cut, burst } = schedulerStateAfter(this, from, action, step, entry)
    let { pending } = from
    if (this.goals.all.length > 0)
      pending = this.goals.after(pending, successors, store.configuration(state), () => this.#copyStateOf(from))
    const trail = { kind, a, b, state, before: from.trail, step, length: from.trail.length + 1 }
    return { trail, queue, dues, now, pending, cut, burst, freeInputs: from.freeInputs }
  }
}
