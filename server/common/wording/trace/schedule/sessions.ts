/** What the sessions of a database say about its statements: who waits for whom, and who does not see which commit. */
import type { NodeId, Trace, TraceRowLock, TraceSession } from '../../../report/trace/trace.js'
import type { Call } from './calls.js'

type Name = TraceSession['name']

export interface Wait {
  readonly step: number
  readonly holder: NodeId
  /** What is in the way: the holder's lock, or a row that it has written. `undefined` if it is only ahead in a queue. */
  readonly lock: TraceRowLock | undefined
  /** The holder's call that has taken it. */
  readonly taker: Call | undefined
}

/** A commit that a statement does not see. */
export interface Miss {
  readonly step: number
  readonly tables: readonly string[]
}

const isSameRow = (a: TraceRowLock, b: TraceRowLock): boolean => a.table === b.table && a.row === b.row

const nameOf = ({ request: { from, statement } }: Call): Name => [from, statement?.session ?? '']

export class Sessions {
  /** By step, and then by database. */
  readonly #after: { readonly [id: NodeId]: readonly TraceSession[] }[] = [{}]
  /** By database and name. */
  readonly #calls: ReadonlyMap<string, readonly Call[]>

  constructor(trace: Trace, calls: readonly Call[]) {
    for (const { sessions } of trace.steps) this.#after.push({ ...this.#after.at(-1), ...sessions })
    this.#calls = Map.groupBy(calls, (call) => `${call.request.to} ${nameOf(call)}`)
  }

  /** The session of a call after a step, or another of the same database. */
  at(step: number, call: Call, name = nameOf(call)): TraceSession | undefined {
    return this.#after[step]?.[call.request.to]?.find((each) => String(each.name) === String(name))
  }

  /** Each time that a call begins to wait for another session. */
  waitsOf(call: Call): Wait[] {
    return this.#stepsOf(call).flatMap((step) => {
      const [before, now] = [step - 1, step].map((each) => this.at(each, call)?.waitsFor)
      if (!now || JSON.stringify(before) === JSON.stringify(now)) return []
      return now.sessions.map((name): Wait => {
        const locks = this.at(step, call, name)?.locks ?? []
        const { lock: wanted } = now
        const lock = wanted
          ? locks.find((each) => isSameRow(each, wanted))
          : locks.find(({ table, mode }) => !mode && call.request.statement?.tables?.includes(table))
        const isLock = (each: TraceRowLock) => lock && isSameRow(each, lock) && each.mode === lock.mode
        const since = this.#since(step, (each) => this.at(each, call, name)?.locks.some(isLock))
        const taker = this.#calls.get(`${call.request.to} ${name}`)?.findLast(({ arrives }) => arrives <= since)
        return { step, holder: name[0], lock, taker }
      })
    })
  }

  /** The commits to its tables that come after the snapshot of a call, and before its end. */
  missesOf(call: Call): Miss[] {
    const steps = this.#stepsOf(call)
    const sessions = steps.flatMap((step) => this.at(step, call) ?? [])
    const isRechecked = (row: TraceRowLock) =>
      sessions.some(
        ({ isolation = 'read committed', locks }) =>
          isolation === 'read committed' && locks.some((lock) => isSameRow(lock, row) && lock.mode !== 'KEY SHARE'),
      )
    // The snapshot of a transaction is gone after a statement that fails.
    const missed = [call.arrives - 1, ...steps].flatMap((step) =>
      (this.at(step, call)?.outdated ?? [])
        .filter((row) => call.request.statement?.tables?.includes(row.table) && !isRechecked(row))
        .map((row) => ({
          table: row.table,
          step: this.#since(step, (each) => this.at(each, call)?.outdated.some((other) => isSameRow(other, row))),
        })),
    )
    return [...Map.groupBy(missed, ({ step }) => step)]
      .map(([step, rows]) => ({ step, tables: rows.map(({ table }) => table) }))
      .sort((a, b) => a.step - b.step)
  }

  /** Has the transaction that a call commits been open, with a write to the table, since a step? */
  hasWrittenSince(step: number, call: Call, table: string | undefined): boolean {
    const hasWrite = (each: number) => this.at(each, call)?.locks.some((lock) => lock.table === table && !lock.mode)
    return this.#since(call.arrives, hasWrite) <= step
  }

  /** The step in which the transaction that is open after a call ends. */
  endOfTransaction(call: Call): number | undefined {
    for (let step = call.ends ?? call.arrives; step < this.#after.length; step++)
      if (!this.at(step, call)?.isolation) return step
    return undefined
  }

  #stepsOf({ request, arrives, ends = this.#after.length - 1 }: Call): number[] {
    return request.statement?.session ? Array.from({ length: ends - arrives + 1 }, (_, at) => arrives + at) : []
  }

  /** The first of the steps up to `last` after which something is true without a break. */
  #since(last: number, isTrue: (step: number) => unknown): number {
    let first = last
    while (isTrue(first - 1)) first--
    return first
  }
}
