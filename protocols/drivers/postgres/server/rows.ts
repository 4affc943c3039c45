/** Rows as plain objects, for properties. */
import type { RowVersion } from '../../../library/stores/transactions/plan.js'
import type { State } from '../../../library/stores/transactions/state.js'
import type { CatalogTable, Column } from '../sql/catalog.js'
import type { Database } from '../sql/database.js'
import { type Cell, cellsOf } from '../sql/syntax.js'

export function cellsIn({ columns }: CatalogTable, text: string, names: readonly string[]): Cell[] {
  const cells = cellsOf(text)
  return names.map((name) => cells[columns.findIndex((column) => column.name === name)])
}

/** A time without a zone counts as UTC. Infinity, and the years before our era, stay texts. */
function dateOf(text: string): Date | string {
  const [, day, time = '00:00', zone = '+00'] = /^(\d{4}-\d\d-\d\d)(?: ([\d:.]+)(\+00)?)?$/.exec(text) ?? []
  return day ? new Date(`${day}T${time}${zone}:00`) : text
}

const decoders: Record<string, (text: string) => unknown> = {
  bool: (text) => text === 't',
  int2: Number,
  int4: Number,
  int8: (text) => (Number.isSafeInteger(Number(text)) ? Number(text) : BigInt(text)),
  float4: Number,
  float8: Number,
  numeric: Number,
  json: (text) => JSON.parse(text),
  jsonb: (text) => JSON.parse(text),
  date: dateOf,
  timestamp: dateOf,
  timestamptz: dateOf,
}

function decode(database: Database, { type, isArray }: Column, cell: Cell): unknown {
  const decodeItem = decoders[type] ?? String
  return cell === null ? null : isArray ? database.parseArray(cell, decodeItem) : decodeItem(cell)
}

export function objectsOf(
  database: Database,
  { key, columns }: CatalogTable,
  rows: readonly RowVersion<string>[],
  state: State,
): object[] {
  const known = new Map(state.rows[key]?.map(({ text }, at) => [text, state.tables[key][at]]))
  const objectOf = (text: string): object =>
    Object.fromEntries(cellsOf(text).map((cell, at) => [columns[at].name, decode(database, columns[at], cell)]))
  return rows.map(({ text }) => known.get(text) ?? objectOf(text))
}
