/**
 * Unique and foreign keys. PostgreSQL compares the keys of an index, because equal values may have other texts. As in
 * PostgreSQL, each foreign key is a statement that runs after the one that has changed the row.
 */

import { isEqual } from '../../../library/stores/store.js'
import { type Change, type Conflicts, Failure } from '../../../library/stores/transactions/evaluator.js'
import type { KeyEvent } from '../../../library/stores/transactions/state.js'
import type { CatalogTable, ForeignKey, Index } from '../sql/catalog.js'
import type { Database, Query } from '../sql/database.js'
import type { SqlError } from '../sql/pglite.js'
import { identifier, unsupported } from '../sql/syntax.js'
import { cellsIn } from './rows.js'

/** For each index, a list with the position of each row that conflicts with the first, and the first row's key. */
function comparisonOf({ sql, indexes }: CatalogTable): Query {
  const columns = indexes.flatMap(({ keys, predicate }, i) => [
    `${predicate ?? true} as p${i}`,
    ...keys.map(
      ({ expression, collation }, k) => `(${expression}) ${collation ? `collate ${collation}` : ''} as k${i}_${k}`,
    ),
  ])
  const results = indexes.map(({ keys, hasEqualNulls }, i) => {
    const tests = keys.map(({ operator }, k) => {
      const [a, b] = [`a.k${i}_${k}`, `b.k${i}_${k}`]
      return `coalesce(${a} ${operator} ${b}, ${hasEqualNulls} and ${a} is null and ${b} is null)`
    })
    const key = `concat_ws(', ', ${keys.map((_, k) => `a.k${i}_${k}`)})`
    return `json_build_array(array(select n - 2 from k b where n > 1 and a.p${i} and b.p${i} and ${tests.join(' and ')}), ${key})`
  })
  const text = `
    with k as (select e.n, v.* from jsonb_array_elements_text($1) with ordinality e(t, n),
      lateral (select ${columns} from (select (e.t::${sql}).*) r) v)
    select ${results} from k a where n = 1`
  return { text, types: ['jsonb'], reads: [] }
}

const comparisons = new WeakMap<CatalogTable, Query>()

export function conflictsIn(database: Database, table: CatalogTable, at: number, texts: readonly string[]): Conflicts {
  if (!comparisons.has(table)) comparisons.set(table, comparisonOf(table))
  const values = [JSON.stringify(texts)]
  const { rows, error } = database.evaluate({ query: comparisons.get(table) as Query, values, snapshot: [] })
  if (error) throw new Failure(error)
  const [positions, key]: [number[], string] = JSON.parse(rows[0][at] as string)
  return { positions, violation: indexViolation(table, table.indexes[at], key) }
}

function indexViolation(table: CatalogTable, { name, keys, isExclusion }: Index, key: string): SqlError {
  const subject = `Key (${keys.map(({ expression }) => expression).join(', ')})=(${key})`
  const [code, message, detail] = isExclusion
    ? ['23P01', 'conflicting key value violates exclusion constraint', `${subject} conflicts with existing key.`]
    : ['23505', 'duplicate key value violates unique constraint', `${subject} already exists.`]
  return { code, message: `${message} "${name}"`, detail, schema: table.schema, table: table.name, constraint: name }
}

const actions: Record<ForeignKey['onDelete'], KeyEvent['action'][]> = {
  a: ['findChild'],
  r: ['findChild'],
  c: ['cascade'],
  n: ['setNull'],
  d: ['setDefault', 'findChild'],
}

/** First those of the keys that refer to the table, then those of its own. */
export function* eventsOf(
  database: Database,
  table: CatalogTable,
  change: Change<string>,
): Iterable<[KeyEvent, isDeferred: boolean]> {
  const { id, old, text, wasOwn } = change
  const keys = database.contents.catalog.foreignKeys
  const isSet = (row: string, columns: readonly string[]): boolean => !cellsIn(table, row, columns).includes(null)
  const isKept = (columns: readonly string[]): boolean =>
    Boolean(old && text && isEqual(cellsIn(table, old, columns), cellsIn(table, text, columns)))
  for (const [key, { parent, parentColumns, onUpdate, onDelete, isDeferred }] of keys.entries()) {
    if (parent !== table.key || !old || !isSet(old, parentColumns) || isKept(parentColumns)) continue
    const rule = text ? onUpdate : onDelete
    for (const action of actions[rule]) yield [{ key, action, id, text: old, next: text }, isDeferred && rule === 'a']
  }
  for (const [key, { name, child, columns, isDeferred, isMatchFull }] of keys.entries()) {
    if (child !== table.key || !text) continue
    if (isMatchFull) unsupported(`the foreign key ${name} is MATCH FULL. Give the check a schema without that.`)
    if (isSet(text, columns) && (wasOwn || !isKept(columns)))
      yield [{ key, action: 'findParent', id, text }, isDeferred]
  }
}

/** The SQL that carries out an event of a foreign key. Its parameters are the event's `text` and `next`. */
export function statementOf(database: Database, { key, action, next }: KeyEvent): string {
  const { child, parent, columns, parentColumns, onUpdate, onDelete, nulled } =
    database.contents.catalog.foreignKeys[key]
  const [children, parents] = [child, parent].map((table) => database.table(table).sql)
  const pairs = (names: readonly string[], row: string, others: readonly string[]): string[] =>
    names.map((name, at) => `${identifier(name)} = (${row}).${identifier(others[at])}`)
  if (action === 'findParent')
    return `select from ${parents} where ${pairs(parentColumns, `$1::${children}`, columns).join(' and ')} for key share`
  const refers = pairs(columns, `$1::${parents}`, parentColumns).join(' and ')
  if (action === 'findChild') {
    const same = pairs(parentColumns, `$1::${parents}`, parentColumns).join(' and ')
    const unlessReplaced =
      (next ? onUpdate : onDelete) === 'r' ? '' : `and not exists (select from ${parents} where ${same})`
    return `select from ${children} where ${refers} ${unlessReplaced} limit 1 for key share`
  }
  if (action === 'cascade' && !next) return `delete from ${children} where ${refers}`
  const assignments =
    action === 'cascade'
      ? pairs(columns, `$2::${parents}`, parentColumns)
      : ((!next && nulled) || columns).map(
          (name) => `${identifier(name)} = ${action === 'setNull' ? 'null' : 'default'}`,
        )
  return `update ${children} set ${assignments} where ${refers}`
}

/** @param found the number of rows of its statement */
export function violationOf(database: Database, { key, action, text }: KeyEvent, found: number): SqlError | undefined {
  const { name, columns, parentColumns, ...tables } = database.contents.catalog.foreignKeys[key]
  const [child, parent] = [tables.child, tables.parent].map((table) => database.table(table))
  const subject = (table: CatalogTable, names: readonly string[]): string =>
    `Key (${names.join(', ')})=(${cellsIn(table, text, names).join(', ')})`
  const about = { code: '23503', schema: child.schema, table: child.name, constraint: name }
  if (action === 'findParent' && found === 0) {
    const message = `insert or update on table "${child.name}" violates foreign key constraint "${name}"`
    return { ...about, message, detail: `${subject(child, columns)} is not present in table "${parent.name}".` }
  }
  if (action !== 'findChild' || found === 0) return undefined
  const message = `update or delete on table "${parent.name}" violates foreign key constraint "${name}" on table "${child.name}"`
  return {
    ...about,
    message,
    detail: `${subject(parent, parentColumns)} is still referenced from table "${child.name}".`,
  }
}
