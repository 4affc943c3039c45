/**
 * Reads logs for ShiViz (Beschastnikh et al.: "Debugging Distributed Systems", 2016). Each event has a vector clock.
 */
import { bisector } from 'd3-array'
import type { LogEntry } from '../../wire/log.js'
import type { JsonValue } from '../../wire/trace/trace.js'
import { checkEntries } from './limits.js'
import { isObject, LogError, parsed } from './logError.js'
import { causalOrder, latest } from './order.js'
import { type Event, eventsIn, type ShivizOptions } from './shivizEvents.js'
import { readWords, usesWords } from './words.js'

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
    const own = byHost.get(host)
    if (own) own.push(index)
    else byHost.set(host, [index])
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
