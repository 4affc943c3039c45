/** `replay`: is a written run a run of the protocol? If not, where does it differ? */

import {
  type Machines,
  type Protocol,
  ProtocolError,
  type RunStep,
  type RunStepKind,
} from '../../../protocols/model/index.js'
import { byName, flag, listOf, type Names, type Shape, text, whole } from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { SystemLog } from '../../common/report/log.js'
import type { CheckReport, PropertyReport, Verdict } from '../../common/report/report.js'
import { printable } from '../../common/text/index.js'
import { holdingPatches, inTask, now, pure } from '../../engine/confinement/index.js'
import {
  Followed,
  type Following,
  hiddenStepsOf,
  refuseFaults,
  runStep,
  unnoticed,
} from '../../engine/following/index.js'
import { verdict, withImpliedProperty } from '../../engine/properties/index.js'
import {
  callCarriersOf,
  type Fitted,
  following,
  givenNumbersOf,
  idModeOf,
  isNameOfHeld,
  Model,
  maySplitSteps,
  otherNumberings,
  placed,
  refuseConnections,
  refuseUnknownOrder,
  TickTooLong,
  withCallCarriers,
  withIds,
  withNumbersOf,
  withTick,
} from '../../engine/semantics/index.js'
import { explains, taken, type Written } from './claims.js'
import { consistencyVerdicts } from './consistency.js'
import { operationsOfLog } from './loggedOperations.js'
import {
  contentOfList,
  contentOfLog,
  type LogContent,
  type LoggedFact,
  type LoggedStep,
  type LogReading,
} from './logSteps.js'
import { refuseMissingNames } from './missingNames.js'
import { Precedence } from './precedence.js'
import { type Judge, testRegression, withTestedProperties } from './regression.js'
import { otherViolationsOf, reportOf, violationsOf } from './report.js'
import { furthestOf, verdictOf } from './runVerdict.js'
import { inSlices } from './slices.js'
import { SomeOrder } from './someOrder.js'
import { widened } from './widened.js'

/**
 * Takes the steps of a run, one after the other. Use it to show a scenario or, with the option `regression`, to test
 * a fix. If a step cannot be taken, the report names the step and what could have happened in its place.
 * If the steps fit several runs, for example from different initial states, all of them are judged.
 *
 * @throws ProtocolError when a step makes no sense, or a machine or a property is at fault
 * @example await replay(raft, [{ timer: 'electionTimeout', at: 'server1' }, { crash: 'server1' }])
 */
export async function replay<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  steps: readonly RunStep[],
  options: ReplayOptions<NoInfer<P>> = {},
): Promise<CheckReport> {
  validateOptions('replay', { steps }, { steps: { needed: listOf(runStep) } })
  const fields = { expect, regression: text, simulated: flag, tick: whole(1) }
  validateOptions<ReplayOptions>('replay', options as ReplayOptions, fields)
  const { regression: property, simulated = false, tick, expect: expected = {} } = options
  const declared = protocol as unknown as Protocol
  const callers = new Error().stack ?? ''
  const how = { hidden: [], ignoresCopies: false, states: defaultStates, reorders: false }
  const judge: Judge = (model, run, { hidden = [], refusesMissingNames } = {}) => {
    const content = { contentOf: () => contentOfList(run), written: run.length }
    const given = withNumbersOf(withTick(model, tick), run)
    const tested = property === undefined ? given : withTestedProperties(given, [property, ...Object.keys(expected)])
    return judged({
      ...content,
      how: { ...how, hidden },
      expect: expected,
      name: taken,
      protocol: tested,
      refusesMissingNames,
    })
  }
  const report = await placing(declared, callers, () =>
    property === undefined
      ? judge(simulated ? widened(declared, steps, true) : declared, steps)
      : testRegression({ declared, property, tick, simulated, judge }, steps),
  )
  return printable(report)
}

export const defaultStates = 200_000

/** A run or log to follow, with its options. */
export interface Task extends Written {
  readonly protocol: Fitted
  /** Is this a second try, with another mode of ids? */
  readonly hasOtherIds?: boolean
  /** Is it an error if a step names a message type, a timer or an input that does not exist? */
  readonly refusesMissingNames?: boolean | undefined
  readonly contentOf: (model: Model) => LogContent
  /** Total number of entries, including those that are irrelevant to the protocol. */
  readonly written: number
  readonly how: Omit<Following, 'hidden'> & { readonly hidden: readonly RunStepKind[]; readonly reorders: boolean }
  readonly expect: { readonly [name: string]: Verdict | undefined }
}

/** See the options of `conforms`. */
interface LogSettings extends LogReading, Partial<Pick<Task, 'expect' | 'signal'>> {
  readonly hidden: readonly RunStepKind[]
  readonly order: 'hosts' | 'written'
  readonly states?: number
}

export function taskOfLog(given: Protocol, log: readonly LoggedFact[] | SystemLog, options: LogSettings): Task {
  const { hidden, order, expect = {}, signal } = options
  const reorders = 'type' in log && log.format !== 'itf' && order === 'hosts'
  const count = 'type' in log ? log.entries.length : log.length
  const states = options.states ?? Math.max(defaultStates, 20 * count)
  return {
    // Hidden steps may make ids in a loop.
    protocol: withIds(
      'type' in log ? withNumbersOf(withTick(given, tickIn(log)), stepsIn(log)) : given,
      hidden.length > 0 ? 'reused' : 'fresh',
    ),
    how: { hidden, ignoresCopies: true, states, reorders },
    expect,
    written: count,
    contentOf: (model: Model) => ('type' in log ? contentOfLog(log, model, options) : contentOfList(log)),
    ...('type' in log ? { name: explains, file: log.file } : { name: taken }),
    ...(signal && { signal }),
  }
}

const stepsIn = ({ entries }: SystemLog): RunStep[] =>
  entries.flatMap(({ step }) => (step as RunStep | undefined) ?? [])

/** Length of the ticks in an exported trace. A check may have found it with a finer tick than that of the protocol. */
function tickIn({ entries }: SystemLog): number | undefined {
  const milliseconds = entries.find(({ step }) => step?.tick === true)?.fields.milliseconds
  return Number.isInteger(milliseconds) ? (milliseconds as number) : undefined
}

/**
 * Judges a run. Errors are reported at their place in the source.
 * @param callers stack of the call of `replay` or `conforms`
 */
export async function placing(
  protocol: Protocol,
  callers: string,
  judge: () => Promise<CheckReport>,
): Promise<CheckReport> {
  try {
    return await holdingPatches(judge)
  } catch (error) {
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, callers) : error
  }
}

/**
 * The model against which the run is matched. With mid-step crashes, a step sends its messages one by one. A run that
 * mentions none of those sends describes whole steps, so it gets a model that sends them all at once. The exception is
 * a complete run that matches without them: a counterexample may crash a node before its first send.
 */
async function modelFor(task: Task): Promise<Model> {
  refuseUnknownOrder(task.protocol)
  const model = new Model(withImpliedProperty(task.protocol))
  if (!maySplitSteps(task.protocol)) return model
  const { steps } = task.contentOf(model)
  if (steps.some(({ step }) => 'timer' in step && isNameOfHeld(step.timer))) return model
  if (task.how.hidden.length === 0 && steps.some(({ step }) => 'crash' in step)) {
    const runs = await inTask(() =>
      pure(() => new Followed(model, steps, { ...task.how, hidden: hiddenStepsOf(model, [], steps) })),
    )
    await inSlices(runs.follow(steps.length), task.signal)
    if (runs.count === steps.length) return model
  }
  const { fittedTick } = task.protocol
  const variant = task.protocol.with({ faults: { crash: { midStep: false } } })
  const whole: Fitted = { ...following(variant, givenNumbersOf(task.protocol) ?? []), fittedTick }
  return new Model(
    withImpliedProperty(withIds(withCallCarriers(whole, callCarriersOf(task.protocol)), idModeOf(task.protocol))),
  )
}

/** Like a check, begins again with a finer tick if a delay needs one. */
export async function judged(task: Task): Promise<CheckReport> {
  try {
    return await judgedWithTick(task)
  } catch (error) {
    if (!(error instanceof TickTooLong)) throw error
    return judged({ ...task, protocol: { ...task.protocol, fittedTick: error.tick } })
  }
}

async function judgedWithTick(task: Task): Promise<CheckReport> {
  const { protocol, expect, name, file, signal } = task
  const started = now()
  const model = await modelFor(task)
  const { steps: entries, events } = task.contentOf(model)
  refuseFaults(entries, model, file)
  const how = { ...task.how, hidden: hiddenStepsOf(model, task.how.hidden, entries) }
  const runs = await inTask(() => pure(() => new Followed(model, entries, how)))
  await inSlices(runs.follow(entries.length), signal)
  const other = runs.count < entries.length ? await otherOrder(task, runs, entries, how) : undefined
  if (runs.count < entries.length && other?.outcome !== 'found' && !task.hasOtherIds) {
    const written = entries.map(({ step }) => step)
    for (const variant of otherNumberings(protocol, model, written)) {
      const mode = idModeOf(variant)
      const report = await judged({ ...task, protocol: variant, hasOtherIds: true })
      if (report.properties[name].verdict !== 'holds') continue
      const warning =
        mode === 'numbered' ? numberedIdsWarning : 'The run fits only if ids that were dropped come again.'
      return mode === 'fresh' || mode === idModeOf(protocol)
        ? report
        : { ...report, warnings: [warning, ...(report.warnings ?? [])] }
    }
    const mayFitOtherwise = task.how.reorders || task.how.hidden.some((kind) => !unnoticed.includes(kind))
    if (mayFitOtherwise) refuseConnections(protocol, 'conforms')
  }
  const furthest = await furthestOf(runs, entries, other, signal)
  const reported = other?.outcome === 'found' ? other : furthest.runs
  const { states } = reported
  const { start, steps, ends } = reported.run()
  await inTask(() => pure(() => states.judgeRun(start, steps, ends)))
  const saysNothing = entries.length === 0 && task.written > 0
  const verdict = saysNothing ? silentVerdict(file ?? 'the run') : await verdictOf(task, furthest, steps, other)
  const isOnlyOperations = saysNothing && events.length > 0 && !(name in expect)
  const properties: Record<string, PropertyReport> = {
    ...(!isOnlyOperations && { [name]: { kind: 'run', ...verdict, asExpected: verdict.verdict === 'holds' } }),
    ...(!saysNothing && (await violationsOf(task, states, furthest.entries, steps))),
    ...(!saysNothing && reported === furthest.runs && (await otherViolationsOf(task, furthest.runs, furthest.entries))),
    ...(events.length > 0 && consistencyVerdicts(protocol, operationsOfLog(events, task.how.reorders, file), file)),
  }
  if (task.refusesMissingNames && !task.hasOtherIds && verdict.verdict === 'violated')
    await inTask(() => pure(() => refuseMissingNames(states, entries.slice(runs.count))))
  return reportOf({ protocol, expect, name, properties, states, depth: steps.length + 1, started })
}

const numberedIdsWarning =
  'The run is possible only with the ids of release 0.2.0 (id1, n2id1), so it was taken with those. Record it again to use realistic ids.'

/** The verdict on a log without any protocol step: `unknown`, because it proves nothing. */
const silentVerdict = (file: string): Pick<PropertyReport, 'verdict' | 'text'> => ({
  verdict: 'unknown',
  text: `No entry of ${file} is a step of the protocol. Does \`entry\` return undefined for all of them?`,
})

/**
 * Searches for another order of a log that cannot have happened in the written one; `undefined`
 * if no other order is possible.
 */
async function otherOrder(
  { how: { reorders }, signal }: Task,
  { model, full }: Followed,
  entries: readonly LoggedStep[],
  how: Following,
): Promise<SomeOrder | undefined> {
  const precedence = new Precedence(model, entries, reorders && !model.connections)
  // If tracking all runs hit the state limit, a depth-first search for one run may succeed even without reordering.
  if (!full && !precedence.leavesOpen) return undefined
  const order = await inTask(() => pure(() => new SomeOrder(model, entries, precedence, how)))
  await inSlices(order.search(), signal)
  return order
}

/** Expected verdicts on a run. */
export interface ReplayOptions<P extends string = string> {
  /** Expected verdict for each property. Default: the run can be taken, and it violates no property. */
  readonly expect?: { readonly [K in P | typeof taken | 'no unhandled error']?: Verdict }
  /**
   * The property of which the steps were a counterexample. The replay then fails as long as they, or their nearest
   * equivalent in the edited protocol, lead to its violation. Budgets are raised to what the steps need. It throws if
   * they name something that the protocol does not have.
   */
  readonly regression?: P | 'no unhandled error'
  /**
   * Whether the steps are from a simulation. They then bring their own faults and inputs, with whole payloads, and ignore
   * the protocol's timing and each `when`. Default: false.
   */
  readonly simulated?: boolean
  /** Length of a tick in milliseconds, if the steps are those of a trace with a finer one than the protocol's. */
  readonly tick?: number
}

/** Accepts any name. Only the author's log or protocol knows which exist. */
export const any: Names = { known: undefined, lack: '' }

/** Expected verdicts. Whether the properties exist is checked after the run has been followed. */
export const expect: Shape<{ readonly [name: string]: Verdict | undefined }> = byName(any, verdict)
