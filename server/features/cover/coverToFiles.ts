/** `cover`: finds a few short traces that take every transition of some machines, and saves them as files. */

import { resolve } from 'node:path'
import { pick } from 'es-toolkit'
import type { Machines, Protocol } from '../../../protocols/model/index.js'
import { call, limit, listOf, nameOf, signal, text } from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import { slug } from '../../common/exchange/formats.js'
import {
  type CheckProgress,
  type CheckReport,
  type CheckStatistics,
  type LimitReport,
  type PropertyReport,
  unknownVacuity,
} from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { printable } from '../../common/text/index.js'
import { plural } from '../../common/util/amounts.js'
import { assuming } from '../../common/wording/assumptions.js'
import { assumptionsOf, overallVerdict, refuseConnections } from '../../engine/checker/index.js'
import { holdingPatches, inTask } from '../../engine/confinement/index.js'
import type { Tool } from '../../runtime/execution/kernel/call.js'
import { Covering, type Found } from './covering.js'
import type { Goal } from './goals.js'
import { type KeptTrace, readTraces, type Taken, takenAgain, textOf, titleOf, writeTrace } from './keptTraces.js'

/** Options of `cover`. */
export interface CoverOptions<R extends Machines = Machines> {
  /** Roles whose transitions the traces take. Default: all roles. */
  readonly roles?: readonly (keyof R & string)[]
  /**
   * Folder in which the traces are saved. Existing traces are replayed. Only transitions that none of them takes get a
   * new trace. In a notebook the path is relative to the notebook's folder. Default: no files.
   */
  readonly folder?: string
  /** Largest number of states to search for new traces. Default: 1,000,000. */
  readonly states?: number
  /** Aborts the search. */
  readonly signal?: AbortSignal
  /** Function that receives the progress of the search, about four times a second. */
  readonly progress?: (progress: CheckProgress) => void
}

const defaultStates = 1_000_000

/**
 * Finds a few short traces that together take every transition of the machines, as tests for programs that take the
 * place of these machines: give the report to `drive` as `follow`. Each trace goes on until a message shows that the
 * transition was taken. If nodes may crash, the traces also show that each durable value is still there after a restart.
 *
 * The same protocol gets the same traces.
 *
 * @returns a report that has the traces as its properties. A kept trace is `violated` if it is no run of the protocol
 * any more.
 * @throws ProtocolError if an option or a machine is wrong
 * @example
 * const tests = await cover(election, { roles: ['voter'], folder: 'election-traces' })
 * await drive(election, { program: { voter: ['node', 'voter.js'] }, follow: tests })
 */
export function cover<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: CoverOptions<NoInfer<R>> = {},
): Promise<CheckReport> {
  return holdingPatches(() => coverOf(protocol as unknown as Protocol, options as CoverOptions))
}

async function coverOf(chosen: Protocol, options: CoverOptions): Promise<CheckReport> {
  refuseConnections(chosen, 'cover')
  const names = { known: Object.keys(chosen.nodes), lack: 'is not a role' }
  validateOptions<CoverOptions>(`The traces of "${chosen.name}"`, options, {
    roles: listOf(nameOf(names)),
    folder: text,
    states: limit,
    signal,
    progress: call,
  })
  const started = Date.now()
  const { roles = names.known, folder, states = defaultStates, signal: stop, progress } = options
  const covering = await inTask(() => new Covering(chosen, roles))
  const kept = folder === undefined ? [] : readTraces(folder)
  const again = (trace: KeptTrace) => takenAgain(chosen, trace, folder, stop)
  const traces = new Map<string, Taken>()
  for (const trace of kept) traces.set(trace.name, await again(trace))
  const isStale = [...traces.values()].some(({ verdict }) => verdict !== 'holds')
  const rest = isStale ? [] : missingIn(covering, [...traces.values()], kept.map(titleOf))
  const found = rest.length > 0 ? await covering.find(rest, { states, signal: stop, progress }) : undefined
  let warning: string | undefined
  for (const { goal, shows, trace } of found?.traces ?? []) {
    const name = freeName(goal, traces)
    const title = [...shows].map(nameOfGoal).join('; ')
    traces.set(name, { verdict: 'holds', text: '', trace })
    // Write the nodes' states into the file only if the steps alone are ambiguous. If neither form replays, as with
    // values that JSON cannot represent, no file is written.
    for (const hasStates of [false, true]) {
      const written = { name, text: textOf(trace, title, hasStates) }
      const taken = await again(written)
      if (taken.verdict !== 'holds') continue
      traces.set(name, taken)
      if (folder !== undefined) warning = writeTrace(folder, written) ?? warning
      break
    }
  }
  const sought = found && soughtBy(found, states)
  const report = coverReport(chosen, covering, traces, sought, (Date.now() - started) / 1000)
  return printable(warning ? { ...report, warnings: [warning] } : report)
}

/**
 * The goals that no saved trace covers. Each trace's title lists its goals. If a title has an unknown goal, a state or
 * guard was renamed; a transition then counts as covered if any trace takes it.
 */
function missingIn(covering: Covering, traces: readonly Taken[], titles: readonly string[]): readonly Goal[] {
  const named = new Set(titles.flatMap((title) => title.split('; ')))
  const names = new Set(covering.goals.map(nameOfGoal))
  const isRenamed = [...named].some((name) => !names.has(name))
  const taken = new Set(traces.flatMap(({ trace }) => (trace ? [...covering.takenIn(trace)] : [])))
  const isShown = (goal: Goal) =>
    goal.type === 'transition'
      ? taken.has(goal) && (isRenamed || named.has(nameOfGoal(goal)))
      : named.has(nameOfGoal(goal))
  return covering.goals.filter((goal) => !isShown(goal))
}

const nameOfGoal = ({ role, words }: Goal): string => `${role} ${words}`

function freeName(goal: Goal, taken: ReadonlyMap<string, unknown>): string {
  const name = slug(nameOfGoal(goal))
  let free = name
  for (let number = 2; taken.has(free); number++) free = `${name}-${number}`
  return free
}

/** Result of the search for the goals that the saved traces do not cover. */
interface Sought extends Pick<CheckReport, 'statistics' | 'limits'> {
  readonly neverTaken: readonly Goal[]
  readonly errors: readonly Trace[]
}

/** @param states largest number of states of the search */
function soughtBy({ search, neverTaken, errors }: Found, states: number): Sought {
  const advice = `Raise \`states\` above ${states}, or bound the model with \`within\`.`
  const limits: LimitReport[] = search.cutByStates
    ? [{ limit: 'states', value: states, cut: search.result.queue, advice }]
    : []
  const statistics = {
    ...pick(search.result.counts, ['distinct', 'generated', 'depth', 'outside', 'localSteps', 'configurations']),
    seconds: 0,
    memoryBytes: search.bytes,
    missProbability: 0,
    complete: limits.length === 0,
  }
  return { statistics, limits, neverTaken, errors }
}

/** Statistics if nothing had to be searched. */
const nothing: CheckStatistics = {
  distinct: 1,
  generated: 1,
  depth: 1,
  outside: 0,
  localSteps: 0,
  configurations: 1,
  seconds: 0,
  memoryBytes: 0,
  missProbability: 0,
  complete: false,
}

/**
 * @param taken traces by their names
 * @param sought `undefined` if nothing had to be searched
 */
function coverReport(
  protocol: Protocol,
  covering: Covering,
  taken: ReadonlyMap<string, Taken>,
  sought: Sought | undefined,
  seconds: number,
): CheckReport {
  const known = new Set<Goal>()
  const sorted = [...taken].sort(([one], [other]) => (one < other ? -1 : 1))
  const properties = sorted.map(([name, { verdict, text, trace }]): [string, PropertyReport] => {
    const asExpected = verdict === 'holds'
    if (!asExpected || !trace) return [name, { kind: 'run', verdict, text, asExpected, ...(trace && { trace }) }]
    const fresh = [...covering.takenIn(trace)].filter((goal) => !known.has(goal))
    for (const goal of fresh) known.add(goal)
    const told = firstTaken(trace, fresh, covering.roles.length > 1)
    return [name, { kind: 'run', verdict, text: told, asExpected, trace: { ...trace, property: name, text: told } }]
  })
  for (const trace of sought?.errors ?? []) {
    const { property, text } = trace
    properties.push([property, { kind: 'noUnhandledError', verdict: 'violated', text, asExpected: false, trace }])
  }
  const verdicts = properties.map(([, { verdict }]) => verdict)
  const { statistics = { ...nothing, memoryBytes: covering.bytes }, limits = [], neverTaken = [] } = sought ?? {}
  return {
    type: 'check',
    version: 1,
    protocol: protocol.name,
    ...assuming([...assumptionsOf(protocol), ...covering.substitutions]),
    verdict: overallVerdict(verdicts, true),
    asExpected: verdicts.every((verdict) => verdict === 'holds'),
    properties: Object.fromEntries(properties),
    statistics: { ...statistics, seconds },
    limits,
    vacuity: { ...unknownVacuity, transitions: neverTaken.map(({ role, words }) => `${role}: ${words}`) },
  }
}

/** @param fresh the transitions that this trace takes and no earlier trace of the report does */
function firstTaken({ steps }: Trace, fresh: readonly Goal[], areSeveral: boolean): string {
  const names = fresh.map(({ role, words }) => (areSeveral ? `${words} (${role})` : words)).join('; ')
  return `${plural(steps.length, 'step')}.${names && ` Takes ${names}.`}`
}

/** `cover` in a cell. */
export const coverTool: Tool = {
  async run(call, protocol: Protocol, options: CoverOptions = {}) {
    call.admit(protocol)
    const folder = options.folder && resolve(call.settings.folder, options.folder)
    return call.showUnlessStopped(cover(protocol, { ...options, ...call.controls(options), ...(folder && { folder }) }))
  },
}
