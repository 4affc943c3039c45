/** How transactions begin and end, and who waits for whom. */

import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { distinct, has, isEqual } from '../store.js'
import { addCommit, forget } from './dependencies.js'
import type { Evaluator } from './evaluator.js'
import type { RowVersion, StatementError } from './plan.js'
import { setRows } from './rows.js'
import { commitNumber } from './sequences.js'
import {
  committedText,
  isSameRow,
  itemsOf,
  latestIn,
  type Outdated,
  type Read,
  type Session,
  type Settings,
  type State,
  type Transaction,
  type Version,
  withVersions,
} from './state.js'
import { deadlockedAmong } from './waiting.js'

/** The server's own time, if it has a clock. */
export const serverTime = (): number | undefined => (asyncRuntime().time() === 'clocks' ? Date.now() : undefined)

export const newTransaction = (
  isExplicit: boolean,
  startedAt: number | undefined,
  settings: Settings = {},
): Transaction => ({
  work: { settings, locks: new Set(), writes: [], deferred: [] },
  savepoints: [],
  isExplicit,
  isAborted: false,
  hasQueried: false,
  startedAt,
  outdated: undefined,
  numbers: {},
  reads: [],
  used: [],
  written: [],
})

export const isSerializable = (transaction: Transaction | undefined): boolean =>
  transaction?.work.settings.isolation === 'serializable'

/** Those who wait for this session look again. */
export function wake(state: State, { name }: Session): void {
  for (const { statement } of state.sessions)
    if (statement?.waitsFor && has(statement.waitsFor, name)) statement.waitsFor = undefined
}

export function endTransaction(state: State, session: Session): void {
  session.transaction = undefined
  forget(state, session.name)
  wake(state, session)
}

/** An error frees the locks at once, back to the last savepoint, before the client rolls back. */
export function fail(state: State, session: Session, error: StatementError): void {
  const { transaction, statement } = session
  Object.assign(session, { statement: undefined, outcome: error })
  if (!transaction || statement?.commits) endTransaction(state, session)
  else if (transaction.savepoints.length === 0) {
    endTransaction(state, session)
    session.transaction = { ...newTransaction(true, undefined), isAborted: true }
  } else {
    Object.assign(transaction, { work: transaction.savepoints.at(-1)?.work, isAborted: true })
    wake(state, session)
  }
}

/** @returns false if it would break serializability */
export function commit(state: State, session: Session, evaluator: Evaluator): boolean {
  const transaction = session.transaction as Transaction
  const { writes } = transaction.work
  const changes = writes
    .filter((write, at) => !latestIn(writes.slice(at + 1), write))
    .map(({ table, id, text }) => ({
      old: { table, id, text: committedText(state, { table, id }) },
      new: { table, id, text },
      isKeyChanged: writes.some((write) => isSameRow(write, { table, id }) && write.isKeyChanged),
    }))
  const versions = changes.flatMap((change) => [change.old, change.new])
  if (isSerializable(transaction) && !certify(state, session, versions, evaluator)) return false
  endTransaction(state, session)
  const outdated = changes.map(({ old, isKeyChanged }) => ({ ...old, isKeyChanged }))
  for (const other of state.sessions)
    for (const reader of [other.transaction, other.statement?.run])
      if (reader?.outdated) reader.outdated = merged(itemsOf(reader.outdated), outdated)
  for (const table of distinct(writes.map(({ table }) => table)))
    setRows(state, evaluator, table, withVersions(state.rows[table], table, writes))
  for (const [name, number] of Object.entries(transaction.numbers)) commitNumber(state, name, number)
  return true
}

const merged = (known: readonly Outdated[], added: readonly Outdated[]): Set<Outdated> =>
  new Set([
    ...known.map((each) => (latestIn(added, each)?.isKeyChanged ? { ...each, isKeyChanged: true } : each)),
    ...added.filter((each) => !latestIn(known, each)),
  ])

/** @param changes the old and the new version of each row in turn */
function certify(state: State, { name, transaction }: Session, changes: Version[], evaluator: Evaluator): boolean {
  const { reads, used, written } = transaction as Transaction
  const concurrent = [...state.sessions].filter(
    (each) => isSerializable(each.transaction) && each.transaction?.outdated,
  )
  // A write that a savepoint has undone may still make another transaction fail.
  const undone = written.filter((table) => !changes.some((change) => change.table === table))
  const traces = undone.flatMap((table) => Array(2).fill({ table, id: JSON.stringify([]), text: undefined }))
  const own = { reads, versions: [...changes, ...traces], hiddenFrom: new Set(concurrent.map((each) => each.name)) }
  const resultWith = ({ limit, ...request }: Read, versions: readonly Version[]): unknown => {
    const snapshot = request.query.reads.map((table, at) => {
      const rows = withVersions(request.snapshot[at], table, versions)
      const placeOf = ({ id }: RowVersion) => request.snapshot[at].findIndex((each) => isEqual(each.id, id))
      return request.isReordered ? [...rows].sort((a, b) => placeOf(a) - placeOf(b)) : rows
    })
    const evaluation = evaluator.evaluate({ ...request, snapshot })
    return { ...evaluation, rows: evaluation.rows.slice(0, limit) }
  }
  return addCommit(state.commits, { name, own, tables: used }, ({ versions }, reader) => {
    const [before, after] = [0, 1].map((parity) => versions.filter((_, at) => at % 2 === parity))
    return reader.reads.some((read) => !isEqual(resultWith(read, before), resultWith(read, after)))
  })
}

export const waiting = (state: State): Session[] => [...state.sessions].filter(({ statement }) => statement?.waitsFor)

export const blockersOf = (state: State, { statement }: Session): Session[] =>
  [...state.sessions].filter(({ name }) => has(statement?.waitsFor ?? [], name))

export const deadlocked = (state: State): Session[] =>
  deadlockedAmong(
    waiting(state),
    (session) => blockersOf(state, session),
    ({ statement }) => statement?.queuedFor && [statement.queuedFor.table, statement.queuedFor.id],
  )
