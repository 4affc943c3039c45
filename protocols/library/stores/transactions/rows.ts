/** The ids of new rows, and the committed rows. */
import type { Evaluator, IndexedTable } from './evaluator.js'
import type { Content, RowId, RowVersion } from './plan.js'
import { byId, idText, type State } from './state.js'

export function newId(
  evaluator: Evaluator,
  table: IndexedTable,
  text: Content,
  isTaken: (id: RowId) => boolean,
): RowId {
  const primary = table.indexes.find(({ isPrimary }) => isPrimary)
  const key = String(primary ? evaluator.cellsIn(table, text, primary.columns) : text)
  let primes = ''
  while (isTaken(key + primes)) primes += "'"
  return primes && typeof text !== 'string' ? [key, primes] : key + primes
}

export function setRows(state: State, evaluator: Evaluator, table: string, rows: readonly RowVersion[]): void {
  state.tables[table] = evaluator.objectsOf(evaluator.table(table), rows, state)
  state.rows[table] = rows
}

export function initialState(
  evaluator: Evaluator,
  rows: Readonly<Record<string, readonly Content[]>>,
  sequences: State['sequences'],
): State {
  const state: State = { tables: {}, rows: {}, sequences, durableNumbers: {}, sessions: new Set(), commits: [] }
  for (const [key, texts] of Object.entries(rows)) {
    const made = new Map<string, RowVersion>()
    for (const text of texts) {
      const id = newId(evaluator, evaluator.table(key), text, (id) => made.has(idText(id)))
      made.set(idText(id), { id, text })
    }
    setRows(state, evaluator, key, [...made.values()].sort(byId))
  }
  return state
}
