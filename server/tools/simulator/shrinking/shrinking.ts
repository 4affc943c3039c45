/**
 * Shrinks violations and shows them in the form of the checker's counterexamples. The result is a run that the
 * simulated world allows: either a few actions for which there are times in virtual time, or the original run,
 * simulated again with fewer faults. A much smaller run that is possible only without time is added to the result.
 */

import type { Chaos, TimedFault } from '../../../../protocols/model/index.js'
import { actionTraits, kindsWithNode } from '../../../common/report/actionKinds.js'
import type { RunSummary } from '../../../common/report/simulation/simulation.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { inMs, plural } from '../../../common/util/amounts.js'
import { paceText } from '../../../common/wording/simulatedText.js'
import { needsClocks } from '../../../engine/confinement/index.js'
import { propertyOf } from '../../../engine/properties/index.js'
import { shorterLists } from '../../../engine/search/index.js'
import { chosenAtStart, isAboutMessage, outcomeIn } from '../../../engine/semantics/index.js'
import { startText } from '../../../engine/traces/writer.js'
import { limitOf } from '../judging/deadlines.js'
import { type Happening, isLostToPartition } from '../record/eventLog.js'
import { eventsPerYield, Run } from '../run/run.js'
import type { Start } from '../run/start.js'
import { toMicros, toMillis } from '../run/time.js'
import { type Options, Setting } from '../setting.js'
import type { Effort } from './effort.js'
import { momentsOf, renumbered } from './possible.js'
import { repairsIn } from './repairs.js'
import { type Schedule, scheduleOf, type Taken } from './schedule.js'
import { shownRun } from './shownRun.js'

/** A violation after shrinking. */
export interface SmallTrace {
  readonly trace: Trace
  /** Actions that belong to the steps of the trace. */
  readonly actions: readonly Happening[]
  /** The monitor's own sentence about the trace. Its values may differ from those of the original run. */
  readonly said?: string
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
  // A schedule would give such an input without the steps that its `when` waits for.
  const guarded = first.setting.memory.model.inputs.flatMap(({ when, event }) => (when ? event.type : []))
  const hasGuarded = first.actions.some((action) => action.type === 'input' && guarded.includes(action.event.type))
  const mayIgnoreTime =
    isSafety && protocol.timing.kind === 'asynchronous' && !hasGuarded && !hasConditionalInput(first)
  const untimed = mayIgnoreTime ? yield* untimedViolationOf(first, property, effort) : undefined
  const possible = untimed && (yield* inTime(first, untimed.actions, property))
  if (possible) return { ...possible, steps }

  const small = yield* withFewerFaults(first, run.seed, property, effort)
  // In virtual time the minimised actions may be possible only after the faults, so try adding the faults back.
  const faults = small.actions.filter(({ type }) => actionTraits(type).isDisruption && type !== 'partition')
  if (untimed && faults.length > 0) {
    const both = [...new Set([...untimed.actions, ...faults])].sort((a, b) => a.at - b.at)
    const after = yield* inTime(first, both, property)
    if (after) return { ...after, steps }
  }
  const schedule = scheduleOf(first, property, small.actions)
  const violating = isSafety && (yield* schedule.violating(small.actions))
  const taken = violating || (yield* schedule.taken(small.actions))
  const text = `${textOf(small)}${clocksText(small)}${leftOutText(first, small)}`
  const isOverdue = !violating && propertyOf(protocol, property)?.kind === 'monitor'
  const deadline = first.setting.options.deadlines?.[property]
  const missed = isOverdue || deadline || decidedBy === 'path' ? { at: small.at, deadline } : undefined
  if (hasManyOutcomes(taken)) {
    const why = 'This run ignores time, because the simulated one has too many random steps to show.'
    const timeless = untimed && (yield* timelessRun(first, untimed, property))
    return timeless && { ...timeless, trace: { ...timeless.trace, text: `${timeless.trace.text} ${why}` }, steps }
  }
  const trace = yield* shownRun(schedule, small.actions, taken, text, missed)
  if (!trace) return undefined
  const marked: Trace = isSafety && !violating ? { ...trace, simulated: 'unreplayable' } : trace
  const shown = { trace: marked, actions: taken.actions, said: taken.said, steps }
  if (!untimed || 2 * untimed.actions.length > taken.actions.length) return shown
  const timeless = yield* timelessRun(first, untimed, property)
  return timeless ? { ...shown, timeless } : shown
}

/** Following a step costs as much as the outcomes that it has had, and each random number is a new one. */
const maxOutcomes = 1000

const hasManyOutcomes = ({ coded }: Taken): boolean => coded.some(({ b }) => outcomeIn(b) > maxOutcomes)

/** Takes the actions in a new schedule, which lacks the outcomes of all the steps that were left out. */
function* timelessRun(
  first: Recorded,
  { actions }: Taken,
  property: string,
): Generator<undefined, SmallTrace['timeless']> {
  const schedule = scheduleOf(first, property, first.actions)
  const taken = yield* schedule.violating(actions)
  if (!taken || hasManyOutcomes(taken)) return undefined
  const all = withPartitions(actions, first.actions)
  const trace = yield* shownRun(schedule, all, taken, textOf(first, taken.said))
  return trace && { trace: withoutTimes(trace), actions: all }
}

/** Some actions of a run, with the partitions up to their end if one of those has lost a message. */
function withPartitions(some: readonly Happening[], all: readonly Happening[]): readonly Happening[] {
  if (!some.some(isLostToPartition)) return some
  const places = new Map(all.map((action, place) => [action, place]))
  // An action that shrinking has changed has only its time.
  const compare = (a: Happening, b: Happening) => a.at - b.at || places.get(a)! - places.get(b)! || 0
  const cuts = all.filter((action) => action.type === 'partition' && compare(action, some.at(-1)!) < 0)
  return [...cuts, ...some].sort(compare)
}

/** Text about the violation, with the initial state of the run if there are several. */
function textOf({ setting, start: { inputs, steps }, text: original }: Recorded, text = original): string {
  const { model } = setting.memory
  const start = startText(model, inputs, chosenAtStart(model, steps))
  return start ? `${text} ${start}` : text
}

const maxNamedClocks = 4

/** A sentence about the clocks that are most wrong by the time of the violation; empty if all are right. */
function clocksText({ setting, start: { clocks }, at }: Recorded): string {
  const errors = setting.memory.model.nodes.map(({ id }, node) => ({
    id,
    lead: clocks.offsets[node],
    drift: clocks.rates[node] - 1,
  }))
  const size = ({ lead, drift }: (typeof errors)[number]) => Math.abs(lead) + Math.abs(drift) * at
  const worst = errors.filter((each) => size(each) > 0).sort((one, other) => size(other) - size(one))
  const texts = worst.slice(0, maxNamedClocks).map(({ id, lead, drift }) => {
    const offset = lead !== 0 && `${inMs(toMillis(Math.abs(lead)))} ${lead > 0 ? 'ahead' : 'behind'}`
    return `${id}'s clock is ${[offset, drift !== 0 && paceText(drift)].filter(Boolean).join(' and ')}`
  })
  return texts.length > 0 ? ` At the start, ${texts.join('; ')}${worst.length > maxNamedClocks ? '; …' : ''}.` : ''
}

/** Text about faults of the script that were left out on purpose; empty if there are none. */
function leftOutText({ setting, timeline, at }: Recorded, small: Recorded): string {
  if (setting.entries.length + setting.recorded.length === 0) return ''
  const happened = timeline.filter((fault) => fault.at <= toMillis(at)).length
  const leftOut = happened - small.timeline.filter((fault) => fault.at <= toMillis(small.at)).length
  if (leftOut <= 0) return ''
  return ` ${plural(leftOut, 'fault of the timeline is', 'faults of the timeline are')} left out, because the violation happens without ${leftOut === 1 ? 'it' : 'them'}, too.`
}

/** A few actions that violate the property without time. */
function* untimedViolationOf(
  first: Recorded,
  property: string,
  effort: Effort,
): Generator<undefined, Taken | undefined> {
  if (effort.isOver) return undefined
  const schedule = scheduleOf(first, property, first.actions)
  const found = yield* schedule.violating(first.actions)
  const fixed = new Set(first.actions.slice(0, first.prefixLength))
  return found && (yield* withFewerActions(schedule, found, fixed, effort))
}

/** Assigns times to actions so that they form a run of the simulated world; `undefined` if no valid times are found. */
function* inTime(
  first: Recorded,
  few: readonly Happening[],
  property: string,
): Generator<undefined, Pick<SmallTrace, 'trace' | 'actions' | 'said'> | undefined> {
  const { setting } = first
  const asked = renumbered(setting, few)
  const schedule = scheduleOf(first, property, asked)
  const found = yield* schedule.violating(asked)
  if (found?.actions.length !== asked.length) return undefined
  const moments = momentsOf(setting, schedule, asked)
  if (!moments) return undefined
  const actions = asked.map((action, index) => ({ ...action, at: moments[index] }))
  const trace = yield* shownRun(schedule, actions, { actions, coded: found.coded }, textOf(first, found.said))
  return trace && { trace, actions, said: found.said }
}

/** Removes the times from a trace in which time plays no part. */
const withoutTimes = (trace: Trace): Trace => ({ ...trace, steps: trace.steps.map(({ time: _, ...step }) => step) })

/**
 * Finds a run with the same violation and fewer faults. The random faults of the first run are known as a timeline. The
 * run is simulated again without random loss, duplication and reordering of messages, then without any faults, then
 * without parts of the timeline. Each attempt is a complete run in virtual time.
 */
function* withFewerFaults(
  first: Recorded,
  seed: number,
  property: string,
  effort: Effort,
): Generator<undefined, Recorded> {
  const { protocol, options } = first.setting
  const { loss, duplication, reordering, from, until } = options.chaos ?? {}
  const chances = { ...(loss && { loss }), ...(duplication && { duplication }), ...(reordering && { reordering }) }
  const timeline = first.timeline.filter((fault) => fault.at <= toMillis(first.at))
  if (effort.isOver || (timeline.length === 0 && Object.keys(chances).length === 0)) return first
  // Reuse the first run's step cache, unless its timeline has `when` conditions: the attempts have none.
  const earlier = first.setting.triggers.size === 0 ? first.setting : undefined
  let best = first
  function* attempt(chaos: Chaos, faults: Options['timeline']): Generator<undefined, boolean> {
    // The recorded faults include the interventions.
    const interventions = faults === options.timeline ? options.interventions : undefined
    const fewer: Options = { ...options, chaos: { ...chaos, from, until }, timeline: faults, interventions }
    // A violation that comes later than in the first run is no improvement.
    const found = yield* recorded(new Setting(protocol, fewer, earlier), seed, property, effort, first.at)
    if (!found) return false
    best = found
    effort.found(found.actions.length)
    return true
  }
  if (hasWaitedFromStart(first, property) || hasConditionalInput(first)) {
    if (options.chaos) yield* attempt({}, options.timeline)
    return best
  }
  if (!(yield* attempt(chances, timeline))) return first
  const chaos = Object.keys(chances).length > 0 && (yield* attempt({}, timeline)) ? {} : chances
  if (timeline.length === 0 || effort.isOver || (yield* attempt(chaos, []))) return best
  // If a fault lasts forever, a right design may miss a goal too. So a repair goes only with its fault.
  const repairs = repairsIn(mayBeOverdue(first, property) ? timeline : [])
  const ends = new Set(repairs.values())
  const withRepairs = (some: readonly TimedFault[]) => {
    const kept = new Set(some.flatMap((fault) => [fault, repairs.get(fault)]))
    return timeline.filter((entry) => kept.has(entry))
  }
  let faults: readonly TimedFault[] = timeline.filter((entry) => !ends.has(entry))
  for (const rest of shorterLists(() => faults, 'backward')) {
    if (effort.isOver) break
    if (rest.length > 0 && (yield* attempt(chaos, withRepairs(rest)))) faults = rest
  }
  return best
}

/** May a run violate the property by what fails to happen? A deadline is no property of the protocol. */
function mayBeOverdue({ setting: { protocol } }: Recorded, property: string): boolean {
  const known = propertyOf(protocol, property)
  return !known || known.kind === 'monitor' || known.decidedBy === 'path' || known.decidedBy === 'deadlock'
}

/**
 * Has a monitor waited in vain from the start? Then its goal may presuppose any input, fault or restart of the run, and
 * without that one a right design would miss the goal too.
 */
function hasWaitedFromStart({ setting: { protocol, options }, at }: Recorded, property: string): boolean {
  const limit = limitOf(options.liveness, property)
  const isMonitor = propertyOf(protocol, property)?.kind === 'monitor'
  return isMonitor && limit !== undefined && at === toMicros(limit)
}

/**
 * May a `when` entry of the timeline have given an input? It tells a node that the condition holds, for example that
 * its peer has crashed. A run with the input but without the crash would blame a right design.
 */
const hasConditionalInput = ({ setting, timeline, at }: Recorded): boolean =>
  [...setting.triggers.keys()].some(({ command }) => command.kind === 'input') &&
  timeline.some((entry) => entry.fault === 'input' && entry.at <= toMillis(at))

/**
 * Finds fewer actions that lead to the same violation, in the checker's semantics: without time, so that a timer may
 * fire and a message may arrive at any moment. The result may be impossible in the simulated world.
 * Leaves out all faults or inputs of a kind, then all actions of a node, then single actions.
 */
function* withFewerActions(
  schedule: Schedule,
  all: Taken,
  fixed: ReadonlySet<Happening>,
  effort: Effort,
): Generator<undefined, Taken> {
  let best = all
  effort.found(all.actions.length)
  const prefix = all.actions.filter((action) => fixed.has(action))
  function* attempt(wanted: readonly Happening[]): Generator<undefined, void> {
    const actions = [...prefix, ...wanted.filter((action) => !fixed.has(action))]
    if (wanted.length < best.actions.length && actions.length === best.actions.length) return
    effort.spend(actions.length)
    const found = yield* schedule.violating(actions)
    if (!found || found.actions.length > best.actions.length) return
    best = found
    effort.found(found.actions.length)
  }
  const without: ((action: Happening) => boolean)[] = [
    ...['lose', 'disconnect', ...kindsWithNode, 'duplicate', 'input', 'lie'].map(
      (type) => (action: Happening) => action.type === type,
    ),
    ...schedule.model.nodes.map((_, node) => (action: Happening) => nodeOf(action) === node),
  ]
  for (const leaves of without) {
    if (effort.isHopeless) break
    const rest = best.actions.filter((action) => !leaves(action))
    if (rest.length < best.actions.length) yield* attempt(rest)
    yield
  }
  for (const rest of shorterLists(() => best.actions, 'thorough')) {
    if (effort.isHopeless) break
    yield* attempt(rest)
    yield
  }
  // Fall back to the last action's causal past: in a long run, that removes far more than the budget allows one by one.
  if (effort.isHopeless && !effort.isOver) yield* attempt(yield* pastOf(schedule, best.actions))
  // A duplicate whose second copy has no effect can be an ordinary delivery.
  for (let place = 0; place < best.actions.length && !effort.isOver; place++) {
    const action = best.actions[place]
    if (action.type === 'duplicate' && !fixed.has(action))
      yield* attempt(best.actions.with(place, { ...action, type: 'deliver' }))
    yield
  }
  return best
}

const nodeOf = (action: Happening): number => ('node' in action ? action.node : 'to' in action ? action.to : -1)

/** The last action and all actions that happened before it: at the same node, or by a message (Lamport 1978). */
function* pastOf(schedule: Schedule, actions: readonly Happening[]): Generator<undefined, readonly Happening[]> {
  const before: (readonly number[])[] = []
  const last = new Map<number, number>()
  const sent = new Map<number, number>()
  schedule.start()
  for (const [place, action] of actions.entries()) {
    const { coded, step } = schedule.take(action)!
    const node = nodeOf(action)
    const earlier = [last.get(node), isAboutMessage(coded.kind) ? sent.get(coded.a) : undefined]
    before.push(earlier.filter((each) => each !== undefined))
    last.set(node, place)
    for (const envelope of step?.sent ?? []) sent.set(envelope, place)
    yield
  }
  const past = new Set([actions.length - 1])
  for (const place of past) for (const earlier of before[place] ?? []) past.add(earlier)
  return actions.filter((_, place) => past.has(place))
}

// Repeats a run and records its actions up to a violation.

/** A run up to the violation of a property. */
export interface Recorded {
  readonly setting: Setting
  readonly start: Start
  /** All faults of the run, also those after the violation. */
  readonly timeline: readonly TimedFault[]
  readonly actions: readonly Happening[]
  /** Number of first actions that `from` has given. They are never left out. */
  readonly prefixLength: number
  /** Time of the violation, in microseconds. */
  readonly at: number
  readonly text: string
}

/** The run is tested for its violation after this many batches of events. */
const batchesPerTest = 32

/**
 * Repeats a run up to the violation.
 *
 * @param until time at which the run is given up, in microseconds
 * @returns `undefined` if the run does not violate the property by then
 */
export function* recorded(
  setting: Setting,
  seed: number,
  property: string,
  effort: Effort,
  until = Number.POSITIVE_INFINITY,
): Generator<undefined, Recorded | undefined> {
  const run = new Run(setting, seed, false, { recorded: [] })
  const violation = () => run.violations.find((each) => each.property === property)
  while (!run.ended && !violation() && run.now <= until) {
    for (let batch = 0; batch < batchesPerTest && !run.ended; batch++, yield) run.advance(eventsPerYield)
  }
  effort.spend(run.log.count + run.overtimeEvents)
  const found = violation()
  if (!found?.actions || found.at > until) return undefined
  const { actions, at, text } = found
  return { setting, start: run.start, timeline: run.timeline, actions, prefixLength: run.prefixLength, at, text }
}
