/**
 * Shrinks violations and shows them in the form of the checker's counterexamples. The result is a run that the
 * simulated world allows: either a few actions for which there are times in virtual time, or the original run,
 * simulated again with fewer faults. A much smaller run that is possible only without time is added to the result.
 */
import { propertyOf } from '../../properties/index.js'
import { chosenAtStart, needsClocks, picksOf } from '../../semantics/index.js'
import { startText } from '../../traces/index.js'
import { actionTraits } from '../../wire/actionKinds.js'
import type { RunSummary } from '../../wire/simulation/simulation.js'
import { plural } from '../../wire/text/amounts.js'
import type { Trace } from '../../wire/trace/trace.js'
import type { Happening } from '../record/eventLog.js'
import { startingWith } from '../run/start.js'
import { toMillis } from '../run/time.js'
import type { Setting } from '../setting.js'
import type { Effort } from './effort.js'
import { withFewerActions } from './fewerActions.js'
import { withFewerFaults } from './fewerFaults.js'
import { momentsOf, renumbered } from './possible.js'
import { type Recorded, recorded } from './recorded.js'
import { relaxed, Schedule, type Taken } from './schedule.js'
import { shownRun } from './shownRun.js'

/** A violation after shrinking. */
export interface SmallTrace {
  readonly trace: Trace
  /** Actions that belong to the steps of the trace. */
  readonly actions: readonly Happening[]
  /** Number of steps before shrinking. */
  readonly steps: number
  /**
   * A much smaller trace in which timers fire and messages arrive at any moment. It may be impossible in the simulated
   * world.
   */
  readonly timeless?: { readonly trace: Trace; readonly actions: readonly Happening[] }
}

/**
 * Shrinks the violation of a property in a run. Yields often.
 *
 * @param run summary of the run
 * @param effort counts the steps that are tried, and limits them
 * @param known the run, if it was recorded
 * @returns `undefined` if nothing can be shown
 */
export function* shrunk(
  setting: Setting,
  run: RunSummary,
  property: string,
  effort: Effort,
  known?: Recorded,
): Generator<undefined, SmallTrace | undefined> {
  const first = known ?? (yield* recorded(setting, run.seed, property, effort))
  // The actions alone do not say what the clocks showed, so machines that read them would take other steps.
  if (!first || setting.memory.model.localStates.readsClocks) return undefined
  try {
    return yield* smallTrace(first, run, property, effort)
  } catch (error) {
    // A property that reads clocks cannot be replayed without time, so there is no trace.
    if (needsClocks(error)) return undefined
    throw error
  }
}

function* smallTrace(
  first: Recorded,
  run: RunSummary,
  property: string,
  effort: Effort,
): Generator<undefined, SmallTrace | undefined> {
  const { protocol } = first.setting
  const decidedBy = propertyOf(protocol, property)?.decidedBy
  const isSafety = decidedBy !== undefined && decidedBy !== 'deadlock' && decidedBy !== 'path'
  const steps = first.actions.length
  effort.found(steps)
  const untimed =
    isSafety && protocol.timing.kind === 'asynchronous' ? yield* untimedViolationOf(first, property, effort) : undefined
  const possible = untimed && (yield* inTime(first, untimed.taken.actions, property))
  if (possible) return { ...possible, steps }

  const small = yield* withFewerFaults(first, run.seed, property, effort)
  // In virtual time the minimised actions may be possible only after the faults, so try adding the faults back.
  const faults = small.actions.filter(({ type }) => actionTraits(type).isDisruption && type !== 'partition')
  if (untimed && faults.length > 0) {
    const both = [...new Set([...untimed.taken.actions, ...faults])].sort((a, b) => a.at - b.at)
    const after = yield* inTime(first, both, property)
    if (after) return { ...after, steps }
  }
  const schedule = scheduleOf(first, property, small.actions)
  const taken = (isSafety && schedule.violating(small.actions)) || schedule.taken(small.actions)
  const text = `${textOf(small)}${leftOutText(first, small)}`
  const trace = yield* shownRun(schedule, small.actions, taken, text, first.setting.options.deadlines?.[property])
  if (!trace) return undefined
  const shown = { trace, actions: taken.actions, steps }
  if (!untimed || 2 * untimed.taken.actions.length > taken.actions.length) return shown
  const { actions } = untimed.taken
  const timeless = yield* shownRun(untimed.schedule, actions, untimed.taken, textOf(first))
  return timeless ? { ...shown, timeless: { trace: withoutTimes(timeless), actions } } : shown
}

/** Text about the violation, with the initial state of the run if there are several. */
function textOf({ setting, start: { inputs, steps }, text }: Recorded): string {
  const { model } = setting.memory
  const start = startText(model, inputs, chosenAtStart(model, steps))
  return start ? `${text} ${start}` : text
}

/** Text about faults of the script that were left out on purpose; empty if there are none. */
function leftOutText({ setting, timeline, at }: Recorded, small: Recorded): string {
  if (setting.entries.length + setting.recorded.length === 0) return ''
  const happened = timeline.filter((fault) => fault.at <= toMillis(at)).length
  const leftOut = happened - small.timeline.filter((fault) => fault.at <= toMillis(small.at)).length
  if (leftOut <= 0) return ''
  return ` ${plural(leftOut, 'fault of the timeline is', 'faults of the timeline are')} left out, because the violation happens without ${leftOut === 1 ? 'it' : 'them'}, too.`
}

/** Actions that violate a property without time, and the schedule that takes them. */
interface UntimedViolation {
  readonly schedule: Schedule
  readonly taken: Taken
}

function scheduleOf({ setting, start }: Recorded, property: string, actions: Recorded['actions']): Schedule {
  const { protocol, memory } = setting
  // Use the simulation's delays, so that named delays are encoded by the same numbers.
  const simulated = { ...startingWith(protocol, start.inputs), delays: memory.protocol.delays }
  return new Schedule(relaxed(simulated, property, actions), property, start.steps.map(picksOf))
}

/** A few actions that violate the property without time. */
function* untimedViolationOf(
  first: Recorded,
  property: string,
  effort: Effort,
): Generator<undefined, UntimedViolation | undefined> {
  if (effort.isOver) return undefined
  const schedule = scheduleOf(first, property, first.actions)
  const found = schedule.violating(first.actions)
  return found && { schedule, taken: yield* withFewerActions(schedule, found, effort) }
}

/** Assigns times to actions so that they form a run of the simulated world; `undefined` if no valid times are found. */
function* inTime(
  first: Recorded,
  few: readonly Happening[],
  property: string,
): Generator<undefined, Pick<SmallTrace, 'trace' | 'actions'> | undefined> {
  const { setting } = first
  const asked = renumbered(setting, few)
  const schedule = scheduleOf(first, property, asked)
  const found = schedule.violating(asked)
  if (found?.actions.length !== asked.length) return undefined
  const moments = momentsOf(setting, schedule, asked)
  if (!moments) return undefined
  const actions = asked.map((action, index) => ({ ...action, at: moments[index] }))
  const trace = yield* shownRun(schedule, actions, { actions, coded: found.coded }, textOf(first))
  return trace && { trace, actions }
}

/** Removes the times from a trace in which time plays no part. */
const withoutTimes = (trace: SmallTrace['trace']): SmallTrace['trace'] => ({
  ...trace,
  steps: trace.steps.map(({ time: _, ...step }) => step),
})
