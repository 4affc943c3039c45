/**
 * Reads logs for ShiViz (Beschastnikh et al.: "Debugging Distributed Systems", 2016). Each event has a vector clock.
 */
import { bisector } from 'd3-array'
import { checkEntries } from '../../../common/exchange/logs/limits.js'
import { LogError, parsed } from '../../../common/exchange/logs/logError.js'
import { readWords, usesWords } from '../../../common/exchange/logs/words.js'
import type { LogEntry } from '../../../common/report/log.js'
import { plural, shortened } from '../../../common/util/amounts.js'
import { appendTo } from '../../../common/util/collections.js'
import type { JsonValue } from '../../../common/util/json.js'
import { isObject } from '../../../common/wording/values.js'
import { causalOrder, latest } from './order.js'

/**
 * Entries of a log. `missing` is the number of events of each host that the clocks count, but the log does not have.
 */
export interface ShivizLog {
  readonly entries: LogEntry[]
  readonly missing: { readonly [host: string]: number }
  readonly warnings: readonly string[]
}

export function shivizLogIn(text: string, file: string, options: ShivizOptions): ShivizLog {
  const { events, warnings } = eventsIn(text.replace(/[ \t]+$/gm, ''), file, options)
  checkEntries(events.length, file)
  const byHost = eventsByHost(events, file)
  /**
   * Index of a host's last event whose own clock is at most `number`. Systems need not log every event that their
   * clocks count.
   */
  const lastOf = (host: string, number: number): number | undefined => {
    const own = byHost.get(host) ?? []
    return own[bisector((index: number) => events[index].clock[host]).right(own, number) - 1]
  }
  /** An event's predecessors by its vector clock: its host's previous event, and newly seen events of other hosts. */
  const knownTo = ({ host, clock }: Event): { before: number[]; news: number[] } => {
    const previous = lastOf(host, clock[host] - 1)
    const old = previous === undefined ? {} : events[previous].clock
    const news = Object.entries(clock).flatMap(([other, count]) => {
      if (other === host || count <= (old[other] ?? 0)) return []
      const found = lastOf(other, count)
      return found === undefined || found === lastOf(other, old[other] ?? 0) ? [] : [found]
    })
    return { before: previous === undefined ? news : [previous, ...news], news }
  }
  const known = events.map(knownTo)
  const order = causalOrder(events.length, (entry) => known[entry].before)
  if (!order)
    throw new LogError(file, '', 'the vector clocks contradict each other: some events come before themselves.')
  const placeOf = new Map(order.map((event, index) => [event, index]))
  const entries = order.map((index) => {
    const event = events[index]
    // Only direct causes, without events that come before another cause.
    const direct = latest(known[index].news, (one, other) => isBefore(events[one], events[other]), placeOf)
    return entryOf(
      event,
      direct.map((cause) => placeOf.get(cause)!).sort((a, b) => a - b),
      file,
    )
  })
  return { entries, missing: missingIn(events, byHost), warnings }
}

/** The events of each host in the order of its own clock. */
function eventsByHost(events: readonly Event[], file: string): ReadonlyMap<string, readonly number[]> {
  const byHost = new Map<string, number[]>()
  events.forEach(({ host, clock, line }, index) => {
    if (!(clock[host] >= 1))
      throw new LogError(file, `line ${line}`, `the clock of ${host} does not count its own events.`)
    appendTo(byHost, host, index)
  })
  for (const [host, own] of byHost) {
    own.sort((a, b) => events[a].clock[host] - events[b].clock[host])
    const again = own.find((index, at) => at > 0 && events[index].clock[host] === events[own[at - 1]].clock[host])
    if (again !== undefined) {
      const { line, clock } = events[again]
      throw new LogError(file, `line ${line}`, `two events of ${host} have the number ${clock[host]}.`)
    }
  }
  return byHost
}

function missingIn(events: readonly Event[], byHost: ReadonlyMap<string, readonly number[]>): ShivizLog['missing'] {
  const counted = new Map<string, number>()
  for (const { clock } of events)
    for (const [host, count] of Object.entries(clock)) counted.set(host, Math.max(count, counted.get(host) ?? 0))
  const missing = [...counted].map(([host, count]) => [host, count - (byHost.get(host)?.length ?? 0)] as const)
  return Object.fromEntries(missing.filter(([, count]) => count > 0))
}

const isBefore = (one: Event, other: Event): boolean => one.clock[one.host] <= (other.clock[one.host] ?? 0)

function entryOf({ line, host, text, fields }: Event, causes: readonly number[], file: string): LogEntry {
  const place = `line ${line}`
  const { entry, ...others } = fields
  const words = entry === undefined || entry === '{}' ? undefined : parsed(entry, file, line)
  if (isObject(words) && usesWords(words)) {
    const read = readWords(words as { [word: string]: JsonValue })
    return { place, ...read, text, fields: { ...read.fields, ...others }, causes }
  }
  return { place, host, text, fields: others, causes, seen: {} }
}

// Finds the events in the text of a log for ShiViz. A regular expression in the first line describes an event, and one
// in the second line separates executions. Without them, ShiViz's default applies.

export interface ShivizOptions {
  readonly parser?: string
  readonly delimiter?: string
  readonly execution?: number | string
}

/** Default expression of ShiViz. */
const usual = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})'
/** Expression for the log of a process as GoVector writes it. */
const govector = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'

const clockLine = /^\S+ \{"[^\n]*\}\s*$/
const saysExpression = (text: string): boolean => /^[^\n]*\(\?<\w+>/.test(text)
const beginsWithClock = (text: string): boolean => clockLine.test(text.split('\n', 1)[0])

interface Event {
  readonly line: number
  readonly host: string
  readonly clock: { readonly [host: string]: number }
  readonly text: string
  readonly fields: { readonly [name: string]: string }
}

/** Does the text begin like a log for ShiViz? */
export const isShiviz = (text: string): boolean =>
  saysExpression(text) || text.split('\n', 2).some((line) => clockLine.test(line))

interface Execution {
  readonly label: string | undefined
  readonly text: string
  /** Line of the file on which the text begins. */
  readonly line: number
}

/** The events of one execution. The warnings say which parts of the file are left out. */
function eventsIn(text: string, file: string, options: ShivizOptions): { events: Event[]; warnings: string[] } {
  const lines = text.split('\n')
  const header = saysExpression(text) ? lines.splice(0, 2) : []
  const parser = compiled(options.parser ?? header[0] ?? (beginsWithClock(text) ? govector : usual), file)
  const delimiter = options.delimiter ?? (header[1] && `^${header[1].trim()}$`)
  const whole = { label: undefined, text: lines.join('\n'), line: header.length + 1 }
  const parts = delimiter ? split(whole, compiled(delimiter, file)) : [whole]
  // What precedes the first delimiter is an execution only if it has an event.
  const executions = parts.filter((part, at) => (at === 0 ? part.text.search(parser) >= 0 : part.text.trim() !== ''))
  if (executions.length === 0) throw new LogError(file, '', `no event matches the regular expression ${parser.source}`)
  const { execution = 1 } = options
  const chosen = executions.find(({ label }, at) => execution === label || execution === at + 1)
  const names = executions.map(({ label }, at) => (label ? `${at + 1} “${label}”` : at + 1)).join(', ')
  const choices = `${plural(executions.length, 'execution')}: ${shortened(names, 200)}`
  if (!chosen)
    throw new LogError(file, '', `there is no execution ${JSON.stringify(execution)}. The file has ${choices}.`)
  const { events, skipped } = matched(chosen, parser, file)
  const warnings: string[] = []
  if (executions.length > 1 && options.execution === undefined)
    warnings.push(`${file} has ${choices}. Only the first is read; the option execution of openLog chooses another.`)
  if (skipped.length > 0) {
    const [{ line, text }] = skipped
    warnings.push(
      `Skipped text that matches no event in ${plural(skipped.length, 'line')} of ${file}, first in line ${line}: “${shortened(text, 60)}”.`,
    )
  }
  return { events, warnings }
}

function split({ text, line, label }: Execution, delimiter: RegExp): Execution[] {
  const parts: Execution[] = []
  let from = 0
  for (const match of text.matchAll(delimiter)) {
    parts.push({ label, text: text.slice(from, match.index), line })
    const end = match.index + match[0].length
    line += newLines(text.slice(from, end))
    label = match.groups?.trace
    from = end
  }
  return [...parts, { label, text: text.slice(from), line }]
}

function matched({ text, line }: Execution, parser: RegExp, file: string) {
  const events: Event[] = []
  const skipped: { line: number; text: string }[] = []
  const skip = (between: string) => {
    for (const [at, part] of between.split('\n').entries())
      if (part.trim() !== '') skipped.push({ line: line + at, text: part.trim() })
    line += newLines(between)
  }
  let end = 0
  for (const match of text.matchAll(parser)) {
    if (match[0] === '') continue
    skip(text.slice(end, match.index))
    const { host, clock, event, ...fields } = match.groups ?? {}
    if (host === undefined || clock === undefined)
      throw new LogError(file, '', 'the regular expression needs the groups (?<host>...) and (?<clock>...).')
    events.push({ line, host, clock: clockOf(clock, file, line), text: event ?? '', fields: withoutGaps(fields) })
    line += newLines(match[0])
    end = match.index + match[0].length
  }
  skip(text.slice(end))
  return { events, skipped }
}

function compiled(text: string, file: string): RegExp {
  try {
    return new RegExp(text, 'gm')
  } catch (error) {
    throw new LogError(file, '', `this is not a valid regular expression: ${(error as Error).message}.`)
  }
}

function clockOf(text: string, file: string, line: number): Event['clock'] {
  // TLC prints a clock as a string, with escaped quotes.
  const clock = parsed(/^\{\s*\\"/.test(text) ? text.replaceAll('\\"', '"') : text, file, line)
  if (!isObject(clock) || !Object.values(clock).every((count) => Number.isSafeInteger(count) && (count as number) >= 0))
    throw new LogError(
      file,
      `line ${line}`,
      `${text} is not a vector clock. Write the number of events of each host, such as {"a": 1}.`,
    )
  return clock as Event['clock']
}

const newLines = (text: string): number => text.split('\n').length - 1

const withoutGaps = (fields: { readonly [name: string]: string | undefined }): { readonly [name: string]: string } =>
  Object.fromEntries(Object.entries(fields).filter((field): field is [string, string] => field[1] !== undefined))
