/** Statements as data, so that the store can test a row again after it has waited for it. */
import { type Shape, shown } from '../../../model/validation/shape.js'
import { has, isEqual } from '../store.js'

/** A `WHERE` clause: each column has the value, or passes the comparisons. `null` means `IS NULL`. */
export type RowFilter<Row> = {
  readonly [Column in keyof Row]?:
    | Row[Column]
    | ({ readonly [Operator in 'not' | 'lt' | 'lte' | 'gt' | 'gte']?: Row[Column] } & {
        readonly in?: readonly Row[Column][]
      })
}

/** A `SET` clause: the new value of each column, or what to add to it. */
export type RowChanges<Row> = {
  readonly [Column in Exclude<keyof Row, 'id'>]?:
    | Row[Column]
    | (number extends Row[Column] ? { readonly increment: number } : never)
}

/** Options of `select` in a {@link rowStore}. */
export interface SelectOptions<Row> {
  /** The column to sort by, before `id`. Default: `id`. */
  readonly orderBy?: keyof Row & string
  /** Reverses the order. */
  readonly descending?: boolean
  /** Returns at most this many rows. Without `orderBy` or `descending`, they may be any that match. Default: all. */
  readonly limit?: number
  /** Locks the rows until the transaction ends. With `'skip locked'`, it leaves out those that it would wait for. */
  readonly forUpdate?: boolean | 'skip locked'
}

export type Columns = Readonly<Record<string, unknown>>
export type Row = Columns & { readonly id: string | number }

export type Kind = 'select' | 'insert' | 'update' | 'delete'

export interface Query extends SelectOptions<Row> {
  readonly where?: Columns
  readonly set?: Columns
  readonly row?: Columns
  readonly onConflict?: 'ignore'
}

/** Has the query a limit, but no order that says which rows it takes? */
export const takesAnyRows = ({ limit, orderBy, descending }: Query): boolean =>
  limit !== undefined && orderBy === undefined && descending === undefined

export const isNull = (value: unknown): boolean => value === null || value === undefined

const operators: Record<string, (value: never, operand: never) => boolean> = {
  not: (value, operand) => !isEqual(value, operand),
  in: (value, operand) => has(operand, value),
  lt: (value, operand) => operand !== null && value < operand,
  lte: (value, operand) => operand !== null && value <= operand,
  gt: (value, operand) => operand !== null && value > operand,
  gte: (value, operand) => operand !== null && value >= operand,
}

export const isComparison = (test: unknown): test is Columns =>
  Object.prototype.toString.call(test) === '[object Object]'

export const isIncrement = (value: unknown): value is { readonly increment: unknown } =>
  isComparison(value) && 'increment' in value

export const filterShape: Shape<Columns> = (where, path, fail) => {
  if (!isComparison(where))
    fail(`${path} is ${shown(where)}; it must be a filter, such as { id: 1 } or { total: { gt: 0 } }.`)
  for (const [column, test] of Object.entries(where)) {
    if (/^(AND|OR|NOT|\$(and|or|nor|not))$/.test(column))
      fail(`a filter has no ${column}. A row must pass the tests of all its columns.`)
    const comparisons = isComparison(test) ? test : {}
    const unknown = Object.keys(comparisons).find((name) => !Object.hasOwn(operators, name))
    if (unknown) fail(`"${unknown}" is no comparison. Use one of: ${Object.keys(operators).join(', ')}.`)
    const { in: list = [] } = comparisons
    if (!Array.isArray(list) && !(list instanceof Set)) fail(`${column}.in is ${shown(list)}; it must be a list.`)
    const operands = [test, ...Object.values(comparisons), ...(list as unknown[])]
    if (operands.includes(undefined)) fail(`the filter compares "${column}" with undefined. Give a value, or null.`)
    const nested = Object.keys(Object(comparisons.not)).find((name) => Object.hasOwn(operators, name))
    if (nested) fail(`${column}.not takes a value, not the comparison "${nested}".`)
  }
}

export const rowShape: Shape<Columns> = (row, path, fail) => {
  if (!isComparison(row)) fail(`${path} is ${shown(row)}; it must be an object with the value of each column.`)
  if (!['string', 'number', 'undefined'].includes(typeof row.id))
    fail(`${path}.id is ${shown(row.id)}; it must be a string or a number.`)
}

export const changesShape: Shape<Columns> = (changes, path, fail) => {
  rowShape(changes, path, fail)
  for (const [column, value] of Object.entries(changes)) {
    if (isIncrement(value) && (Object.keys(value).length > 1 || !/^-?\d[\d.e+-]*$/.test(String(value.increment))))
      fail(`the change of "${column}" must be { increment: amount }, with a number as the amount.`)
  }
}

export const matches = (row: Row, where: Columns = {}): boolean =>
  Object.entries(where).every(([column, test]) => {
    if (isNull(row[column])) return test === null
    if (!isComparison(test)) return isEqual(row[column], test)
    return Object.entries(test).every(([name, operand]) => operators[name](row[column] as never, operand as never))
  })

export function withChanges(row: Row, set: Columns): Row {
  const changed: Record<string, unknown> = { ...row }
  for (const [column, value] of Object.entries(set)) {
    if (isIncrement(value)) changed[column] = isNull(row[column]) ? null : Number(row[column]) + Number(value.increment)
    else if (value !== undefined) changed[column] = value
  }
  return changed as Row
}

/** Nulls come last. */
function compareValues(a: unknown, b: unknown): number {
  if (isNull(a) || isNull(b)) return Number(isNull(a)) - Number(isNull(b))
  return Number((a as number) > (b as number)) - Number((a as number) < (b as number))
}

export const compareRows = (a: Row, b: Row, { orderBy = 'id', descending }: Query = {}): number =>
  (compareValues(a[orderBy], b[orderBy]) || compareValues(a.id, b.id)) * (descending ? -1 : 1)

const messages = {
  '23505': 'duplicate key value violates unique constraint',
  '25P02': 'current transaction is aborted',
  '40001': 'could not serialize access',
  '40P01': 'deadlock detected',
  '08006': 'the connection was lost, and the transaction rolled back',
}

/** PostgreSQL's SQLSTATE. */
export type ErrorCode = keyof typeof messages

export const databaseError = (code: ErrorCode): Error => Object.assign(new Error(messages[code]), { code })

export const isDatabaseError = (error: unknown): boolean => Object.hasOwn(messages, Object(error).code)
