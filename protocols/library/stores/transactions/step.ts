/** One step of a statement. It does at most one thing that depends on others, so that they can come in between. */

import { chooseAmong, distinct, isEqual } from '../store.js'
import { type Evaluator, Failure, type Resources } from './evaluator.js'
import { inAnyOrder, noteOrder } from './orders.js'
import {
  type Cell,
  type Content,
  modes,
  type Query,
  type Request,
  type Rows,
  type RowVersion,
  type WaitPolicy,
} from './plan.js'
import { nextval } from './sequences.js'
import {
  advisory,
  customIn,
  isSameRow,
  itemsOf,
  type Lock,
  type Outdated,
  type Progress,
  type RowName,
  type Run,
  type Session,
  type Settings,
  type State,
  type Statement,
  type Transaction,
  type Work,
  withVersions,
} from './state.js'
import { blockersOf, isSerializable, waiting, wake } from './transactions.js'

/** Ends the step. The next one begins with the same row, so all that was done for it must bear repeating. */
export const pause = Symbol('pause')

export function raise(code: string, message: string): never {
  throw new Failure({ code, message })
}

export const concurrentUpdate = (): never => raise('40001', 'could not serialize access due to concurrent update')

/** What a query gets besides the snapshot. */
interface Given {
  /** The row of each source. The first one is also the row that a write changes. */
  readonly sources?: readonly Cell[]
  readonly target?: Content
  /** Under which name its answers are kept. */
  readonly as?: keyof Progress['answers']
  /** The number of its rows that a scan needs, unless it skips some. */
  readonly limit?: number
  /** Set if the statement evaluates the query only once, so that it may get the rows in any order. */
  readonly isOnce?: boolean
}

export class Step implements Resources {
  hasActed = false

  constructor(
    readonly state: State,
    readonly session: Session,
    readonly evaluator: Evaluator,
  ) {}

  get transaction(): Transaction {
    return this.session.transaction as Transaction
  }

  get statement(): Statement {
    return this.session.statement as Statement
  }

  get run(): Run {
    return this.statement.run as Run
  }

  get others(): Session[] {
    return [...this.state.sessions].filter((each) => each !== this.session)
  }

  /** Does its transaction have one snapshot, as it has above read committed? */
  get isRepeatable(): boolean {
    return this.transaction.outdated !== undefined
  }

  get outdated(): readonly Outdated[] {
    return itemsOf(this.run.outdated ?? this.transaction.outdated)
  }

  /** Leaves what follows to the next step, if this one has done something already. */
  act(): void {
    this.#pauseIfActed()
    this.hasActed = true
  }

  #pauseIfActed(): void {
    if (this.hasActed) throw pause
  }

  note(changes: Partial<Progress>): void {
    this.run.progress = { ...this.run.progress, ...changes }
  }

  change(changes: Partial<Work>): void {
    this.transaction.work = { ...this.transaction.work, ...changes }
  }

  visibleRows(table: string): readonly RowVersion[] {
    const own = this.transaction.work.writes.slice(0, this.run.visibleWrites)
    return withVersions(this.state.rows[table], table, [...this.outdated, ...own])
  }

  latestRows(table: string): readonly RowVersion[] {
    return withVersions(this.state.rows[table], table, this.transaction.work.writes)
  }

  /** Has the running text itself changed the row? */
  hasJustWritten(row: RowName): boolean {
    return this.transaction.work.writes.slice(this.run.visibleWrites).some((write) => isSameRow(write, row))
  }

  /** The rows of a query, or at least the first `enough` of them. */
  evaluate(
    query: Query,
    { sources = [], target, as = 'all', limit, isOnce }: Given = {},
    enough = Number.POSITIVE_INFINITY,
  ): Rows {
    const { now } = this.statement
    const custom = customIn(this.transaction.work.settings)
    for (;;) {
      const answers = this.run.progress.answers[as]
      const request: Request = {
        query,
        values: this.evaluator.valuesOf(this.run, sources),
        snapshot: query.reads.map((table) => this.visibleRows(table)),
        target,
        answers,
        times: now === undefined ? undefined : [this.transaction.startedAt ?? now, now],
        ...(custom.length > 0 && { settings: Object.fromEntries(custom) }),
      }
      const { rows, question, error } = this.evaluator.evaluate(request)
      // Others may come between two rows of an INSERT.
      if (rows.length > 0 && rows.length === enough - 1 && (question || error)) this.#pauseIfActed()
      if (rows.length < enough && question) {
        const answer = this.evaluator.answer(question, this, query)
        this.note({ answers: { ...this.run.progress.answers, [as]: [...answers, answer] } })
        continue
      }
      if (!isOnce) noteOrder(this.evaluator, request, rows)
      const chosen = isOnce && !error ? inAnyOrder(this.evaluator, request, rows) : { snapshot: request.snapshot, rows }
      const isReordered = chosen.snapshot !== request.snapshot
      this.#noteRead(isReordered ? { ...request, snapshot: chosen.snapshot, isReordered } : request, limit)
      if (rows.length < enough && error) throw new Failure(error)
      return chosen.rows
    }
  }

  #noteRead(request: Request, limit: number | undefined): void {
    const { transaction } = this
    if (request.query.reads.length === 0 || !isSerializable(transaction)) return
    if (limit === undefined) transaction.reads = distinct([...transaction.reads, request])
    else {
      const read = { ...request, limit }
      // The read goes last, where `readOn` finds it.
      transaction.reads = [...transaction.reads.filter((each) => !isEqual(each, read)), read]
    }
  }

  /** A scan with a limit has skipped a row, so it reads one more. */
  readOn(): void {
    const { limit, ...request } = this.transaction.reads.at(-1) ?? {}
    if (limit !== undefined) this.#noteRead(request as Request, limit + 1)
  }

  set(settings: Settings): void {
    this.change({ settings: { ...this.transaction.work.settings, ...settings } })
  }

  nextval(name: string): number {
    const number = nextval(this.state, name)
    this.transaction.numbers = { ...this.transaction.numbers, [name]: number }
    return number
  }

  advisory(kind: string, scope: string, id: string): string {
    const lock = { table: advisory, id, mode: modes.update }
    const { session } = this
    this.act()
    if (kind === 'unlock') {
      const at = session.locks.findIndex((each) => isSameRow(each, lock))
      session.locks = session.locks.filter((_, index) => index !== at)
      wake(this.state, session)
      return String(at >= 0)
    }
    if (!this.#isFree(lock, kind === 'try' ? 'skip' : 'wait')) return 'false'
    if (scope === 'session') session.locks = [...session.locks, lock]
    else this.#hold(lock)
    return kind === 'try' ? 'true' : ''
  }

  /** @returns false if it skips the row */
  lock(lock: Lock, policy: WaitPolicy = 'wait'): boolean {
    const isFree = this.#isFree(lock, policy)
    if (isFree) this.#hold(lock)
    return isFree
  }

  holds(lock: Lock): boolean {
    return itemsOf(this.transaction.work.locks).some((held) => isSameRow(held, lock) && held.mode >= lock.mode)
  }

  #hold(lock: Lock): void {
    const rest = itemsOf(this.transaction.work.locks).filter((held) => !isSameRow(held, lock))
    if (!this.holds(lock)) this.change({ locks: new Set([...rest, lock]) })
  }

  holdersOf(lock: Lock): Session[] {
    return this.others.filter(({ locks, transaction }) =>
      [...locks, ...itemsOf(transaction?.work.locks)].some((held) => isSameRow(held, lock) && conflicts(held, lock)),
    )
  }

  #isFree(lock: Lock, policy: WaitPolicy): boolean {
    const holders = this.holdersOf(lock)
    if (holders.length === 0) return this.#leaveQueue(lock)
    if (policy === 'skip') return false
    if (policy === 'wait') this.waitFor(holders, lock)
    return raise('55P03', `could not obtain lock on row in relation "${this.evaluator.table(lock.table).name}"`)
  }

  /** One that has waited may be behind another, which still waits for a weaker lock than this one minds. */
  #leaveQueue(lock: Lock): true {
    const ahead = waiting(this.state).filter(({ statement }) => {
      const wanted = statement?.queuedFor
      return wanted && isSameRow(wanted, lock) && conflicts(wanted, lock)
    })
    const blockers = ahead.flatMap((each) => blockersOf(this.state, each))
    const mayStay = isEqual(this.statement.queuedFor, lock) && blockers.length > 0 && !blockers.includes(this.session)
    if (mayStay && chooseAmong(['takes the lock', 'stays in the queue']) !== 'takes the lock')
      this.waitFor([...ahead, ...blockers], lock)
    if (isEqual(this.statement.queuedFor, lock)) this.statement.queuedFor = undefined
    return true
  }

  waitFor(sessions: readonly Session[], lock?: Lock): never {
    this.statement.waitsFor = new Set(sessions.map(({ name }) => name))
    this.statement.queuedFor = lock
    throw pause
  }
}

const conflicts = (a: Lock, b: Lock): boolean => a.mode + b.mode >= modes.update
