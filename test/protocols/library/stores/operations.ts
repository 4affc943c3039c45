/** What the clients of a database do in these tests, once as calls of our client, and once as SQL. */
import {
  type RowChanges,
  type RowFilter,
  type RowTable,
  rowStore,
  type SelectOptions,
  type TransactionIsolation,
} from '../../../../server/api.js'
import type { Step as AnyStep, Subject } from './postgres.js'

export type Item = { id: number; n: number; tag: number | null }
export type Table = 'a' | 'b'
export const tables: Table[] = ['a', 'b']
export const firstRows: Item[] = [
  { id: 1, n: 0, tag: 1 },
  { id: 2, n: 0, tag: null },
]
export const db = rowStore({ a: firstRows, b: firstRows }, { unique: { a: ['tag'], b: [['tag', 'n']] } })
export const levels: TransactionIsolation[] = ['read committed', 'repeatable read', 'serializable']

export type Statement = { table: Table } & (
  | { kind: 'select'; where: RowFilter<Item>; options?: SelectOptions<Item> }
  | { kind: 'update'; where: RowFilter<Item>; set: RowChanges<Item> }
  | { kind: 'delete'; where: RowFilter<Item> }
  | { kind: 'insert' | 'ignore'; row: Omit<Item, 'id'> & { id?: number } }
  | { kind: 'upsert'; row: Item; set: RowChanges<Item> }
)

export type Operation =
  Statement | { kind: 'begin'; isolation: TransactionIsolation } | { kind: 'commit' | 'rollback' | 'disconnect' }

/** Rows, or the code of an error. */
export type Result = Item[] | string

export async function perform(on: Record<Table, RowTable<Item>>, statement: Statement): Promise<Item[]> {
  const table = on[statement.table]
  switch (statement.kind) {
    case 'select':
      return table.select(statement.where, statement.options)
    case 'update':
      return table.update(statement.where, statement.set)
    case 'delete':
      return table.delete(statement.where)
    case 'insert':
      return [await table.insert(statement.row)]
    case 'upsert':
      return [await table.upsert(statement.row, statement.set)]
    case 'ignore':
      return table.insert(statement.row, { onConflict: 'ignore' }).then((row) => (row ? [row] : []))
  }
}

const signs: Record<string, string> = { not: '<>', in: 'in', lt: '<', lte: '<=', gt: '>', gte: '>=' }

function condition([column, test]: [string, unknown]): string {
  if (test === null) return `${column} is null`
  if (typeof test !== 'object') return `${column} = ${test}`
  const [[name, operand]] = Object.entries(test)
  return operand === null ? `${column} is not null` : `${column} ${signs[name]} (${operand})`
}

export function sqlOf(operation: Operation): string {
  if (operation.kind === 'begin') return `begin isolation level ${operation.isolation}`
  if (!('table' in operation)) return operation.kind
  const { table } = operation
  const set = Object.entries('set' in operation ? operation.set : {}).map(([column, value]) =>
    value && typeof value === 'object' ? `${column} = ${table}.${column} + ${value.increment}` : `${column} = ${value}`,
  )
  if ('row' in operation) {
    const { id = 'default', n, tag } = operation.row
    const conflict = { insert: '', ignore: 'on conflict do nothing', upsert: `on conflict (id) do update set ${set}` }
    return `insert into ${table} values (${id}, ${n}, ${tag}) ${conflict[operation.kind]} returning *`
  }
  const where = Object.entries(operation.where).map(condition).join(' and ') || 'true'
  if (operation.kind === 'update') return `update ${table} set ${set} where ${where} returning *`
  if (operation.kind === 'delete') return `delete from ${table} where ${where} returning *`
  const { orderBy = 'id', descending, limit = 'all', forUpdate } = operation.options ?? {}
  const order = [orderBy, 'id'].map((column) => (descending ? `${column} desc` : column))
  const lock = forUpdate ? `for update ${forUpdate === true ? '' : forUpdate}` : ''
  return `select * from ${table} where ${where} order by ${order} limit ${limit} ${lock}`
}

export type Step = AnyStep<Operation, Result>

const values = firstRows.map(({ id, n, tag }) => `(${id}, ${n}, ${tag})`)

/** The same tables and operations for the real server. */
export const subject: Subject<Operation, Result> = {
  schema: `
    create table a (id serial primary key, n int, tag int, unique (tag));
    create table b (id serial primary key, n int, tag int, unique (tag, n))`,
  reset: tables
    .map((table) => `delete from ${table}; insert into ${table} values ${values}; select setval('${table}_id_seq', 2)`)
    .join(';'),
  last: tables.map((table) => ({ kind: 'select', table, where: {} })),
  async perform(connection, operation) {
    const { rows } = await connection.query<Item>(sqlOf(operation))
    return operation.kind === 'select' ? rows : rows.sort((a, b) => a.id - b.id)
  },
  resultOf: ({ code, message }) => code ?? message,
  mayWait: (operation) =>
    'table' in operation && (operation.kind !== 'select' || Boolean(operation.options?.forUpdate)),
}
