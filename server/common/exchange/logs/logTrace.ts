/** Converts a log to a trace for the viewer. The trace has only what the log says about hosts, messages and states. */

import { kindsWithNode } from '../../report/actionKinds.js'
import {
  type LogEntry,
  type LoggedTime,
  type LogReport,
  logFormatNames,
  type SeenNode,
  type SystemLog,
} from '../../report/log.js'
import { nodeAction } from '../../report/trace/actions.js'
import { changesBetween } from '../../report/trace/changes.js'
import type { NodeState, Trace, TraceAction, TraceMessage, TraceStep } from '../../report/trace/trace.js'
import { plural } from '../../util/amounts.js'
import type { JsonValue } from '../../util/json.js'
import { compareTimes } from './times.js'

/** Maximum number of entries that are shown, because nobody reads more. */
const maxEntries = 2000

export function logReportOf(log: SystemLog): LogReport {
  const { file, format, entries } = log
  return { type: 'logReport', version: 1, file, format, entries: entries.length, trace: logTraceOf(log) }
}

function logTraceOf({ file, format, entries, missing = {}, warnings = [], shownFrom = 1 }: SystemLog): Trace {
  const from = shownFrom - 1
  const shown = entries.slice(from, from + maxEntries)
  const hosts = [...new Set(entries.flatMap(hostsOf))]
  const nodes = hosts.map((id) => ({ id, role: id.replace(/[-_.:]?\d+$/, '') || id }))
  const now: { [host: string]: NodeState } = Object.fromEntries(hosts.map((id) => [id, unknownNode]))
  // Leading `seen` entries give the initial states of nodes, and are not steps.
  const started = shown.findIndex(({ step }) => !step || step.seen === undefined)
  const starts = shown.slice(0, started < 0 ? shown.length : started)
  for (const { seen } of starts)
    for (const [host, node] of Object.entries(seen)) now[host] = stateAfter(now[host], node)
  const initial = { nodes: { ...now }, sent: [] as TraceMessage[] }
  const zero = zeroOf(entries)
  const messages = new Messages(initial.sent, from + starts.length)
  const steps = shown.slice(starts.length).map((entry): TraceStep => {
    const sent: TraceMessage[] = []
    const action = actionOf(entry, { messages, sent, hosts, entries })
    const after = { ...entry.seen, ...(action.type === 'crash' && { [action.node]: undefined }) }
    const changed = Object.entries(after).map(([host, seen]) => [host, now[host], stateAfter(now[host], seen)] as const)
    for (const [host, , became] of changed) now[host] = became
    messages.passed(sent, hostsOf(entry))
    return {
      ...(entry.time !== undefined && { time: sinceZero(entry, zero) }),
      action,
      text: `${entry.step || !entry.host ? '' : `${entry.host}: `}${entry.text} (${entry.place})`,
      nodes: Object.fromEntries(changed.map(([host, , became]) => [host, became])),
      changes: Object.fromEntries(
        changed.map(([host, was, became]) => [host, changesBetween(reported(was), reported(became))]),
      ),
      sent,
      observed: [],
      transitions: [],
    }
  })
  return {
    purpose: 'record',
    property: file,
    text: [textOf(format, entries.length, hosts, from, shown) + missingText(missing), ...warnings].join(' '),
    shortest: false,
    nodes,
    initial,
    steps,
    // If only part of the log is shown, record its offset, so that entries keep their original numbers.
    ...(shown.length < entries.length && { part: { before: from + starts.length, of: entries.length } }),
  }
}

/** The origin of a log's times: its earliest date; `undefined` if its times are already relative, as in a simulation. */
function zeroOf(entries: readonly LogEntry[]): LoggedTime | undefined {
  const timed = entries.filter(({ time }) => time !== undefined)
  const earliest = timed.reduce((least, entry) => (compareTimes(entry, least) < 0 ? entry : least), timed[0])
  return (earliest?.time ?? 0) >= firstDateMs ? earliest : undefined
}

/** Times from this value on (a day in 1973) are taken as Unix timestamps, and smaller ones as relative times. */
const firstDateMs = 1e11

/** Milliseconds since `zero`. The difference of two dates is rounded to microseconds, because it is no more precise. */
const sinceZero = ({ time = 0, nanoseconds = 0 }: LoggedTime, zero: LoggedTime | undefined): number =>
  zero ? (Math.round((time - zero.time!) * 1000) * 1000 + nanoseconds - (zero.nanoseconds ?? 0)) / 1e6 : time

const textOf = (
  format: SystemLog['format'],
  count: number,
  hosts: readonly string[],
  from: number,
  shown: readonly LogEntry[],
): string => {
  const all = `${plural(count, 'entry')} of ${hosts.length === 1 ? 'one host' : plural(hosts.length, 'host')} (${logFormatNames[format]})`
  if (shown.length === count) return `${all}.`
  return `${all}, of which ${shown.length} are shown: ${stretch(from, shown)}. \`openLog(file, { from: n })\` shows others.`
}

const missingText = (missing: NonNullable<SystemLog['missing']>): string => {
  const events = Object.entries(missing).map(([host, count]) => `${count} of ${host}`)
  return events.length === 0 ? '' : ` Events that the clocks count but the log lacks: ${events.join(', ')}.`
}

const stretch = (from: number, shown: readonly LogEntry[]): string =>
  `${from + 1} (${shown[0]?.place}) to ${from + shown.length} (${shown.at(-1)?.place})`

const unknownNode: NodeState = { up: true, value: {}, context: {}, status: 'active', timers: [] }

/** @param seen state that the log reports; `undefined` if the node is down */
function stateAfter(before: NodeState, seen: SeenNode | undefined): NodeState {
  if (!seen) return { ...before, up: false, value: {}, status: 'stopped' }
  const context = { ...(before.context as { [key: string]: JsonValue }), ...seen.context }
  return { ...before, up: true, status: 'active', value: seen.state ?? before.value, context }
}

/**
 * A node's state for diffing. Omits `value` if the log has never reported it, so that no change starts from an unknown
 * value.
 */
const reported = ({ up, value, context }: NodeState) => ({
  up,
  ...(JSON.stringify(value) !== '{}' && { value }),
  context,
})

const isText = (value: unknown): value is string => typeof value === 'string'

function hostsOf({ host, step = {}, seen }: LogEntry): string[] {
  const { at, to, from, crash, restart, join, leave, partition } = step
  const links = Array.isArray(partition) ? partition.flat() : []
  return [
    ...new Set([at, to, from, crash, restart, join, leave, ...links, host, ...Object.keys(seen)].filter(isText)),
  ].filter(Boolean)
}

/** Messages in flight. If the log does not say when a message was sent, it is attributed to its sender's last entry. */
class Messages {
  #count = 0
  /** By host: messages that its last entry has sent. */
  readonly #lists = new Map<string, TraceMessage[]>()
  /** By entry: messages that it has sent. */
  readonly #entries: TraceMessage[][] = []

  /** @param first index of the first entry that is a step */
  constructor(
    readonly start: TraceMessage[],
    readonly first: number,
  ) {}

  passed(sent: TraceMessage[], [host]: readonly string[]): void {
    this.#entries.push(sent)
    if (host !== undefined) this.#lists.set(host, sent)
  }

  /**
   * Adds a message. @returns its id
   *
   * @param cause entry that has sent the message, if the log says it
   * @param by messages of the current step, if the step itself sends the message
   */
  sent(from: string, to: string, event: JsonValue, cause: number | undefined, by?: TraceMessage[]): string {
    const list = by ?? (cause === undefined ? this.#lists.get(from) : this.#entries[cause - this.first]) ?? this.start
    const type = typeof event === 'object' && event !== null && 'type' in event ? String(event.type) : String(event)
    const message = {
      id: `m${++this.#count}`,
      from,
      to,
      type,
      event: typeof event === 'string' ? { type: event } : event,
    }
    list.push(message)
    return message.id
  }
}

interface StepContext {
  readonly messages: Messages
  /** Messages that the step sends. */
  readonly sent: TraceMessage[]
  readonly hosts: readonly string[]
  readonly entries: readonly LogEntry[]
}

function actionOf(
  { step = {}, host, causes, text, fields }: LogEntry,
  { messages, sent, hosts, entries }: StepContext,
): TraceAction {
  const { deliver, duplicate, lose, timer, input, partition, byzantine, from, to, at } = step
  const event = deliver ?? duplicate ?? lose
  if (event !== undefined && isText(from) && isText(to)) {
    const message = messages.sent(from, to, event, causes[0])
    if (lose !== undefined) return { type: 'lose', message }
    return { type: deliver === undefined ? 'duplicate' : 'deliver', message, node: to, handled: true }
  }
  if (byzantine !== undefined && isText(at) && isText(to)) {
    messages.sent(at, to, byzantine, undefined, sent)
    return { type: 'byzantine', node: at, to }
  }
  if (isText(timer) && isText(at)) return { type: 'timer', timer, node: at }
  if (input !== undefined && isText(at))
    return { type: 'input', event: typeof input === 'string' ? { type: input } : input, node: at }
  for (const kind of kindsWithNode) if (isText(step[kind])) return nodeAction(kind, step[kind])
  if (Array.isArray(partition)) return { type: 'partition', blocked: partition as unknown as [string, string][] }
  if (Array.isArray(step.disconnect))
    return { type: 'disconnect', between: [String(step.disconnect[0]), String(step.disconnect[1])] }
  if (step.heal === true) return { type: 'heal' }
  if (step.stabilise === true) return { type: 'stabilise' }
  if (step.tick)
    return {
      type: 'tick',
      milliseconds: Number(fields.milliseconds ?? 0),
      ...(step.tick === 'jump' && { isJump: true }),
    }
  const [cause] = causes
  const sender = cause === undefined ? undefined : entries[cause].host
  if (sender !== undefined && sender !== host)
    return { type: 'deliver', message: messages.sent(sender, host, text, cause), node: host, handled: true }
  return { type: 'event', node: host || hosts[0] }
}
