/** Runs an INSERT, row by row. */
import type { IndexedTable } from './evaluator.js'
import type { Cell, Content, Insert } from './plan.js'
import { newId } from './rows.js'
import { committedText, isSameId, itemsOf, latestIn, noProgress, type RowName } from './state.js'
import { concurrentUpdate, pause, raise, type Step } from './step.js'
import { beginWrite, conflictIn, finishWrite, modeOfAssignment } from './writes.js'

export function runInsert(step: Step, insert: Insert): void {
  const { run } = step
  const table = step.evaluator.table(insert.table)
  for (;;) {
    const { output, done } = run.progress
    const [text, ...own] = step.evaluate(insert.proposals, {}, done + 1)[done] ?? []
    if (!text) return
    step.act()
    const returned = insertRow(step, insert, table, text, own)
    const answers = { ...noProgress.answers, all: run.progress.answers.all }
    run.progress = { ...noProgress, output: returned ? [...output, returned] : output, done: done + 1, answers }
  }
}

type Returned = readonly Cell[] | undefined

function insertRow(step: Step, insert: Insert, table: IndexedTable, text: Content, returned: Cell[]): Returned {
  const { run } = step
  while (!run.progress.pending?.old) {
    if (!run.progress.pending) {
      const existing = findConflict(step, insert, table, text)
      if (existing) return resolveConflict(step, insert, table, existing, text)
      const id = newId(step.evaluator, table, text, (id) => isTaken(step, { table: table.key, id }))
      beginWrite(step, table, { id, old: undefined, returned }, text)
      // A row that comes after the search for conflicts only makes a difference in an index that is no arbiter.
      if (insert.arbiters.length > 0 && table.indexes.some(({ name }) => !insert.arbiters.includes(name))) throw pause
    }
    // Meanwhile, another row may have entered an arbiter. Then it starts over.
    const result = finishWrite(step, table, insert.arbiters)
    if (result) return result
  }
  return finishWrite(step, table)
}

const isTaken = ({ state }: Step, row: RowName): boolean =>
  committedText(state, row) !== undefined ||
  [...state.sessions].some(({ transaction, statement }) =>
    [transaction?.work.writes, itemsOf(transaction?.outdated), itemsOf(statement?.run?.outdated)].some((each = []) =>
      latestIn(each, row),
    ),
  )

/** After a wait, PostgreSQL finishes its round of the arbiters before it looks at the earlier ones again. */
function findConflict(step: Step, { arbiters }: Insert, table: IndexedTable, text: Content): RowName | undefined {
  for (const [at, { name }] of table.indexes.entries()) {
    if (at < step.run.progress.arbiter || !arbiters.includes(name)) continue
    step.note({ arbiter: at })
    const { row, writers } = conflictIn(step, table, at, text)
    if (writers.length > 0) step.waitFor(writers)
    if (row) return { table: table.key, id: row.id }
  }
  step.note({ arbiter: 0 })
  return undefined
}

function resolveConflict(
  step: Step,
  { update, assigned }: Insert,
  table: IndexedTable,
  row: RowName,
  text: Content,
): Returned {
  if (update && step.hasJustWritten(row))
    raise('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time')
  step.note({ arbiter: 0 })
  if (update) step.lock({ ...row, mode: modeOfAssignment(table, assigned) })
  if (latestIn(itemsOf(step.transaction.outdated), row)) concurrentUpdate()
  if (!update) return undefined
  const old = step.latestRows(table.key).find(({ id }) => isSameId(id, row.id))?.text
  const [next, ...returned] = step.evaluate(update, { sources: [text], target: old, as: 'latest' })[0] ?? []
  if (!next) return undefined
  beginWrite(step, table, { id: row.id, old, returned }, next)
  return finishWrite(step, table)
}
