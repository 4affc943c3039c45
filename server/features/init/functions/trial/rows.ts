/** Adds a row to a draft, with all that its table requires, and with its parents. */

import { pick } from 'es-toolkit'
import type { Draft, Rows, Scalar, SeedRow } from '../draft.js'
import { cellOf, keyOf, type Schema, valuesFor } from './schema.js'

type Cells = { readonly [column: string]: Scalar }

const agree = (row: SeedRow, cells: SeedRow, names: readonly string[]): boolean =>
  names.length > 0 && names.every((name) => cells[name] !== undefined && String(row[name]) === String(cells[name]))

/** If a row has the same unique key, it gets these cells instead. */
export function withRow(draft: Draft, schema: Schema, table: string, cells: Cells, depth = 0): Draft {
  const rows = draft.rows[table] ?? []
  const uniqueKeys = schema.uniqueKeysOf(table)
  const isCompatible = (row: SeedRow) =>
    Object.keys(cells).every((name) => row[name] === undefined || agree(row, cells, [name]))
  const known = rows.find((row) => uniqueKeys.some((key) => agree(row, cells, key))) ?? rows.find(isCompatible)
  const row: Record<string, SeedRow[string]> = {}
  for (const column of schema.columnsOf(table)) {
    const { name } = column
    const value = Object.hasOwn(cells, name) ? cells[name] : known ? known[name] : valuesFor(column, draft)[0]
    if (value !== undefined && (value !== null || column.default !== null)) row[name] = value
  }
  for (const key of known ? [] : uniqueKeys) {
    const free = schema.columnsOf(table).find(({ name }) => key.includes(name) && !Object.hasOwn(cells, name))
    for (let number = 2; free && number < 9 && rows.some((other) => agree(other, row, key)); number++)
      row[free.name] = /@/.test(String(row[free.name])) ? `user${number}@example.com` : keyOf(free, number)
  }
  const changed = known ? rows.map((each) => (each === known ? row : each)) : [...rows, row]
  return withRows(draft, schema, table, changed, depth)
}

const maxAncestors = 8

/** Gives a table other rows, and adds the parents that they lack. */
export function withRows(draft: Draft, schema: Schema, table: string, rows: readonly SeedRow[], depth = 0): Draft {
  let result: Draft = { ...draft, rows: { ...draft.rows, [table]: rows } }
  for (const { child, parent, columns, parentColumns } of depth < maxAncestors ? schema.foreignKeys : [])
    for (const row of child === table ? rows : []) {
      const values = columns.map((name) => row[name] as Scalar | undefined)
      if (values.some((value) => value === undefined || value === null)) continue
      const cells = cellsFor(schema, parent, parentColumns, values as Scalar[])
      if (!result.rows[parent]?.some((each) => agree(each, cells, parentColumns)))
        result = withRow(result, schema, parent, cells, depth + 1)
    }
  return { ...result, rows: parentsFirst(result.rows, schema) }
}

export function cellsFor(schema: Schema, table: string, names: readonly string[], values: readonly Scalar[]): Cells {
  const columns = schema.columnsOf(table).filter(({ name }) => names.includes(name))
  return Object.fromEntries(columns.map((column) => [column.name, cellOf(column, values[names.indexOf(column.name)])]))
}

function parentsFirst(rows: Rows, { foreignKeys }: Schema): Rows {
  const seen = new Set<string>()
  const ordered = (table: string): string[] => {
    if (seen.has(table) || !rows[table]) return []
    seen.add(table)
    return [...foreignKeys.filter(({ child }) => child === table).flatMap(({ parent }) => ordered(parent)), table]
  }
  return pick(rows, Object.keys(rows).flatMap(ordered))
}
