/** Writes one row. It is there at once, for others to wait for, and then enters the unique indexes one by one. */
import { chooseAmong, distinct, isEqual } from '../store.js'
import { Failure, type IndexedTable } from './evaluator.js'
import { type Cell, type Content, type Mode, modes, type RowId, type RowVersion, type StatementError } from './plan.js'
import { byId, isSameId, latestIn, type Progress, type Session, type Write } from './state.js'
import { pause, type Step } from './step.js'
import { isSerializable, wake } from './transactions.js'

type Pending = NonNullable<Progress['pending']>

const keyColumnsOf = ({ indexes }: IndexedTable): string[] =>
  indexes.flatMap(({ isKey, columns }) => (isKey ? columns : []))

const differ = (
  { evaluator }: Step,
  table: IndexedTable,
  columns: readonly string[],
  old: Content,
  text: Content,
): boolean => !isEqual(evaluator.cellsIn(table, old, columns), evaluator.cellsIn(table, text, columns))

export const modeOfChange = (step: Step, table: IndexedTable, old: Content, text: Content | undefined): Mode =>
  text === undefined || differ(step, table, keyColumnsOf(table), old, text) ? modes.update : modes.noKeyUpdate

/** The mode of a lock that is taken before the new values are known. */
export const modeOfAssignment = (table: IndexedTable, assigned: readonly string[]): Mode =>
  keyColumnsOf(table).some((column) => assigned.includes(column)) ? modes.update : modes.noKeyUpdate

function needsEntries(
  step: Step,
  table: IndexedTable,
  old: Content | undefined,
  text: Content | undefined,
): text is Content {
  const indexed = table.indexes.flatMap(({ columns }) => columns)
  return text !== undefined && (old === undefined || differ(step, table, indexed, old, text))
}

/**
 * Locks and writes a row, which stays `pending`. The step may end here.
 * @param text `undefined` deletes the row
 */
export function beginWrite(step: Step, table: IndexedTable, pending: Pending, text: Content | undefined): void {
  const { transaction } = step
  const row = { table: table.key, id: pending.id }
  if (pending.old) step.lock({ ...row, mode: modeOfChange(step, table, pending.old, text) })
  const isKeyChanged = step.holds({ ...row, mode: modes.update })
  step.change({ writes: [...transaction.work.writes, { ...row, text, isKeyChanged, entered: 0 }] })
  step.note({ pending })
  if (isSerializable(transaction)) transaction.written = distinct([...transaction.written, table.key]).sort()
  if (table.indexes[0]?.isExclusion && needsEntries(step, table, pending.old, text)) throw pause
}

/** @returns what RETURNING gives, or `undefined` if it hit a conflict in an arbiter index and was undone */
export function finishWrite(
  step: Step,
  table: IndexedTable,
  arbiters: readonly string[] = [],
): readonly Cell[] | undefined {
  const pending = step.run.progress.pending as Pending
  const { id, old, returned } = pending
  const earlier = step.transaction.work.writes.slice(0, -1)
  const { entered = 0, ...write } = step.transaction.work.writes.at(-1) as Write
  const { text } = write
  for (let at = entered; at < table.indexes.length && needsEntries(step, table, old, text); at++) {
    const index = table.indexes[at]
    const isArbiter = arbiters.includes(index.name)
    if (isArbiter && step.run.progress.pending?.hasLost) continue
    step.change({ writes: [...earlier, { ...write, entered: at }] })
    // Another row may enter an exclusion constraint before this one is checked.
    if (index.isExclusion && at > entered) throw pause
    const { violation, writers } = conflictIn(step, table, at, text, id)
    if (!violation && writers.length === 0) continue
    if (isArbiter) step.note({ pending: { ...pending, hasLost: true } })
    else if (violation) throw new Failure(violation)
    else step.waitFor(writers)
  }
  if (step.run.progress.pending?.hasLost) {
    step.change({ writes: earlier })
    step.note({ pending: undefined })
    wake(step.state, step.session)
    return undefined
  }
  // The order in which one text has written its rows makes no other state.
  const { visibleWrites } = step.run
  step.change({ writes: [...earlier.slice(0, visibleWrites), ...[...earlier.slice(visibleWrites), write].sort(byId)] })
  const change = { id, old, text, wasOwn: latestIn(earlier, write) !== undefined }
  for (const [event, isDeferred] of step.evaluator.wrote(table, change)) {
    if (isDeferred) step.change({ deferred: [...step.transaction.work.deferred, event] })
    else step.statement.events = [...step.statement.events, event]
  }
  return returned
}

interface Conflict {
  /** A row with the same key that no other open transaction has written. */
  readonly row?: RowVersion
  /** Whether the key is taken is open until these end. */
  readonly writers: Session[]
  /** Set with `row`. */
  readonly violation?: StatementError
}

/**
 * Unique indexes and exclusion constraints.
 * @param id of the row that has this text, if it is written already
 */
export function conflictIn(step: Step, table: IndexedTable, at: number, text: Content, id?: RowId): Conflict {
  // A row enters an exclusion constraint before it is checked, so two may wait for each other.
  const least = table.indexes[at].isExclusion ? at : at + 1
  const writesOf = ({ transaction }: Session) =>
    transaction?.work.writes.filter((each) => each.table === table.key) ?? []
  const candidates: (RowVersion & { writer?: Session; entered?: number })[] = [
    ...step.latestRows(table.key).map((row) => ({
      ...row,
      writer: step.others.find((other) => latestIn(writesOf(other), { ...row, table: table.key })),
    })),
    ...step.others.flatMap((writer) =>
      writesOf(writer).flatMap((each) => (each.text ? { ...each, text: each.text, writer } : [])),
    ),
  ].filter((each) => id === undefined || !isSameId(each.id, id))
  if (candidates.length === 0) return { writers: [] }
  const others = candidates.map((each) => each.text)
  const { positions, violation } = step.evaluator.conflictsIn(table, at, text, others)
  const found = positions.map((position) => candidates[position]).filter(({ entered = least }) => entered >= least)
  const row = found.find(({ writer }) => !writer)
  const writers = found.flatMap(({ writer }) => writer ?? [])
  // The order of the index decides whether PostgreSQL first finds the conflicting row or a writer.
  const waits = writers.length > 0 && (!row || chooseAmong(['conflicts', 'waits']) === 'waits')
  return waits ? { writers } : { row, writers: [], violation: row && violation }
}
