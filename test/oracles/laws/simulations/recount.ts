/**
 * Recounts a run from its log, with a row for each operation. It shares no code with the simulator, and never sees
 * `invoke` or `respond`: it knows what the clients do, and matches answers by the ids in their messages.
 */
import type { AnyEventObject } from 'xstate'
import { type Case, duration, type Load, overlaps } from './cases.js'
import type { Log } from './logs.js'

export const never = Number.POSITIVE_INFINITY

export interface Row {
  readonly id: string
  readonly load: number
  readonly node: number
  readonly arrival: number
  readonly invoked: number
  outcome?: 'answered' | 'failed'
  end: number
  /** No action says that a client gives up. So it may count as such from one time on, and must from another. */
  mayAbandon: number
  mustAbandon: number
}

export function rowsOf(drawn: Case, { events, offers }: Log): Row[] {
  const rows: Row[] = []
  const awaited = new Set<Row>()
  const end = (row: Row, outcome: Row['outcome'], at: number): void => {
    awaited.delete(row)
    row.outcome = outcome
    row.end = at
  }
  const abandon = (node: number, at: number, isCertain: boolean): void => {
    for (const row of rows.filter((each) => each.node === node && !each.outcome)) {
      row.mayAbandon = Math.min(row.mayAbandon, at)
      if (isCertain) row.mustAbandon = Math.min(row.mustAbandon, at)
      // The other clients keep no state, so they respond to any late answer.
      if (!overlaps(drawn)) awaited.delete(row)
    }
  }
  for (const each of events) {
    const { at } = each
    if (each.type === 'crash') abandon(each.node, at, true)
    else if (each.type === 'input' && each.event.type === 'ask') {
      if (drawn.style !== 'named') abandon(each.node, at, !overlaps(drawn))
      const { id, load, at: arrival } = offers.find(({ id }) => id === (each.event as AnyEventObject).id)!
      const limit = endOfPatience(drawn.loads[load], arrival)
      const row = { id, load, node: each.node, arrival, invoked: at, end: never, mayAbandon: limit, mustAbandon: limit }
      rows.push(row)
      awaited.add(row)
    } else if (each.type === 'deliver' && each.message.type === 'done') {
      const { id, isRejected } = each.message as AnyEventObject
      for (const row of awaited) if (row.id === id) end(row, isRejected ? 'failed' : 'answered', at)
    } else if (each.type === 'timer' && each.timer.includes('timeout')) {
      if (drawn.onTimeout === 'give up') abandon(each.node, at, false)
      if (drawn.onTimeout === 'fail') for (const row of awaited) if (row.node === each.node) end(row, 'failed', at)
    }
  }
  return rows
}

export function endOfPatience(load: Load, arrival: number): number {
  const end = load.kind === 'closed' && load.patience ? arrival + load.patience : never
  return end <= duration ? end : never
}

/** The times at which an open workload has to make its requests. Only the log knows random ones. */
export function arrivalsOf(load: Load, index: number, log: Log): number[] {
  if (load.kind === 'closed') return []
  const { arrivals, from = 0, until = never } = load
  if (typeof arrivals === 'object' && 'poisson' in arrivals) return log.dueTimes(index)
  const times =
    typeof arrivals === 'number'
      ? Array.from({ length: (arrivals * duration) / 1000 }, (_, index) => ((index + 1) * 1000) / arrivals)
      : arrivals.toSorted((a, b) => a - b)
  return times.map((time) => from + time).filter((time) => time <= Math.min(until, duration))
}

/** Rates end with the workloads, or with the last invocation or outcome after them. */
export function endOfWindow({ loads }: Case, rows: readonly Row[]): number {
  const ends = loads.map((load) => {
    const last = load.kind === 'open' && Array.isArray(load.arrivals) ? Math.max(...load.arrivals) : never
    return Math.min(duration, load.until ?? never, (load.from ?? 0) + last)
  })
  return Math.max(...ends, ...rows.map(({ outcome, end, invoked }) => (outcome ? end : invoked)))
}

export function isUp({ events }: Log, node: number, time: number): boolean {
  const last = events.findLast(
    (each) => each.at <= time && (each.type === 'crash' || each.type === 'restart') && each.node === node,
  )
  return last?.type !== 'crash'
}

/** The nodes that a name stands for just before a time. */
export function nodesOf({ nodes, events }: Log, who: string, time: number): number[] {
  if (who !== 'leader')
    return [...nodes.keys()].filter((node) => nodes[node].startsWith(who === 'east' ? 'client' : who))
  const leaders = new Set<number>()
  for (const each of events.filter(({ at }) => at < time)) {
    if (each.type === 'timer' && each.timer.includes('election')) leaders.add(each.node)
    if (each.type === 'crash') leaders.delete(each.node)
  }
  return [...leaders]
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** The operations that have an outcome after the warm-up. */
export const endedAs = (outcome: Row['outcome'], rows: readonly Row[], { warmUp }: Case): Row[] =>
  rows.filter((row) => row.outcome === outcome && row.end >= warmUp)

export const latenciesOf = (rows: readonly Row[]): number[] =>
  rows.map(({ arrival, end }) => end - arrival).sort((a, b) => a - b)
