/**
 * The columns of a table. If the option `columns` declares them, a statement that does not fit is refused at once.
 * Otherwise no single state can tell an optional column from a misspelt one. So the store notes how each column is used,
 * and the engine judges that when the search has ended.
 */
import { asyncRuntime, type ColumnUse, type ValueType } from '../../../model/roles/asyncRuntime.js'
import { type Fail, shown } from '../../../model/validation/shape.js'
import { distinct } from '../store.js'
import { type Columns, isComparison, isIncrement, isNull, type Query } from './query.js'

export const columnTypes = ['string', 'number', 'bigint', 'boolean', 'date', 'json'] as const

/** The type of a column of a {@link rowStore}. A `json` column takes any value. */
export type ColumnType = 'string' | 'number' | 'bigint' | 'boolean' | 'date' | 'json'

/** The columns of each unique index of a table, the primary key first. */
export type Indexes = readonly (readonly string[])[]

export interface TableSchema {
  readonly name: string
  /** The names of all tables. They tell stores apart, but not a store from its variant with other rows. */
  readonly store: string
  readonly indexes: Indexes
  readonly declared: Readonly<Record<string, ColumnType | undefined>> | undefined
  readonly initialRows: readonly Columns[]
}

const isNumeral = (value: unknown): boolean => typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value)

function typeOf(value: unknown): ColumnType {
  if (value instanceof Date) return 'date'
  return typeof value === 'object' ? 'json' : (typeof value as ColumnType)
}

function valueTypeOf(value: unknown): ValueType {
  if (isNull(value)) return 'null'
  if (isNumeral(value)) return 'numeral'
  if (typeof value === 'string' && /^\d{4}-\d\d-\d\d/.test(value)) return 'date as text'
  return typeof value === 'bigint' ? 'number' : (typeOf(value) as ValueType)
}

/** Would a value come back from a JSON column as it is? */
const isJson = (value: unknown): boolean =>
  typeof value !== 'object' ||
  value === null ||
  ((Array.isArray(value) || isComparison(value)) && Object.values(value).every(isJson))

const given = (columns: Columns = {}): [column: string, value: unknown][] =>
  Object.entries(columns).filter(([, value]) => value !== undefined)

const operandsOf = (test: unknown): unknown[] =>
  isComparison(test)
    ? Object.entries(test).flatMap(([operator, operand]) => (operator === 'in' ? [...(operand as [])] : [operand]))
    : [test]

/** In Prisma, `{ push: true }` appends to a list. It may as well be the value of a JSON column. */
const mayBeOperator = (value: unknown): boolean =>
  isComparison(value) && /^(decrement|multiply|divide|set|push)$/.test(Object.keys(value).join())

/** Without a time zone, the instant would depend on the settings of the server. */
const isInstant = (text: string): boolean =>
  /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,3})?(Z|[+-]\d\d:\d\d)$/.test(text) && !Number.isNaN(Date.parse(text))

/** What a driver may turn an operand into: it sends text, which the server reads as the type of the column. */
function readingsOf(operand: unknown): unknown[] {
  const text = typeOf(operand) === 'json' ? '' : String(operand)
  if (isInstant(text)) return [new Date(text)]
  if (!isNumeral(text)) return []
  return [Number(text), ...(text.includes('.') ? [] : [BigInt(text)]), text]
}

export class Schema {
  constructor(readonly table: TableSchema) {}

  /** Refuses initial rows and unique keys that do not fit the declared columns. */
  validate(fail: Fail): void {
    const { initialRows, indexes } = this.table
    for (const [column, value] of initialRows.flatMap(given)) this.#require(column, [value], fail)
    for (const column of indexes.flat()) this.#require(column, [null], fail)
  }

  /** Runs in the handler, so that a refusal points to the line of the statement. */
  admit({ where = {}, orderBy, row, set = {} }: Query, fail: Fail): void {
    const read = (use: ColumnUse['use'], column: string, operand: unknown): void => {
      this.#require(column, [operand, ...readingsOf(operand)], fail)
      this.#note(use, [[column, operand]])
    }
    for (const [column, test] of Object.entries(where))
      for (const operand of operandsOf(test)) read(test === null ? 'names' : 'compares', column, operand)
    if (orderBy !== undefined) read('compares', orderBy, null)
    const changes = given(set).filter(([, value]) => !isIncrement(value))
    for (const [column, value] of given(set)) {
      if (!isIncrement(value)) continue
      this.#require(column, [Number(value.increment)], fail)
      this.#note('compares', [[column, 0]])
    }
    for (const values of [given(row), changes].filter(({ length }) => length > 0)) {
      for (const [column, value] of values) this.#require(column, [value, ...readingsOf(value)], fail)
      if (this.#mayWrapColumns(values)) this.#note('wraps', values)
      const compared = Object.keys(where).filter((column) => where[column] !== null)
      this.#note('sets', values, compared)
    }
    for (const change of changes) if (mayBeOperator(change[1])) this.#note('wraps', [change])
    if (row && isNull(row.id)) this.#require('id', [1], () => fail('the row needs an id, which is no number here.'))
  }

  /**
   * Runs in the store.
   * @param rows that the table has now, committed or not
   * @returns the query, with the operands that PostgreSQL would convert
   */
  conform(query: Query, rows: readonly Columns[]): Query {
    const { initialRows, indexes } = this.table
    const known = [...initialRows, ...rows]
    for (const row of initialRows) this.#note('initial', Object.entries(row))
    for (const column of indexes.flat()) this.#note('names', [[column, null]])
    if (!this.table.declared) this.#noteGuesses(query, known)
    const { where, row, set } = query
    const written = { ...query, ...(row && { row: this.#written(row) }), ...(set && { set: this.#written(set) }) }
    if (!where) return written
    const tests = Object.entries(where).map(([column, test]) => {
      const convert = (operand: unknown) => this.#convert(column, operand, known)
      if (!isComparison(test)) return [column, convert(test)]
      const comparisons = Object.entries(test).map(([operator, operand]) => [
        operator,
        operator === 'in' ? [...(operand as unknown[])].map(convert) : convert(operand),
      ])
      return [column, Object.fromEntries(comparisons)]
    })
    return { ...written, where: Object.fromEntries(tests) }
  }

  /** The row as a driver returns it: a declared column that it lacks is `null`, and JSON has no dates or sets. */
  stored<Row extends Columns>(row: Row): Row {
    const declared = Object.entries(this.table.declared ?? {}).map(([column, type]) => {
      const value = row[column] ?? null
      return [column, type === 'json' ? JSON.parse(JSON.stringify(value)) : value]
    })
    return declared.length > 0 ? { ...row, ...Object.fromEntries(declared) } : row
  }

  noteRow(row: Columns): void {
    this.#note('row', given(row))
  }

  #note(use: ColumnUse['use'], values: readonly (readonly [string, unknown])[], compared?: string[]): void {
    const { store, name, declared } = this.table
    const inferred = values.filter(([column]) => !declared?.[column])
    const types = Object.fromEntries(inferred.map(([column, value]) => [column, valueTypeOf(value)]))
    if (inferred.length > 0) asyncRuntime().noteColumns({ store, table: name, use, types, compared })
  }

  #noteGuesses({ where, orderBy, set, row }: Query, rows: readonly Columns[]): void {
    const { name, indexes } = this.table
    // A missing id will be a number.
    const values = [...given(row && { ...row, id: row.id ?? 0 }), ...given(set)]
    const named = [...Object.keys(where ?? {}), ...(orderBy ? [orderBy] : []), ...values.map(([column]) => column)]
    for (const column of rows.length > 0 ? named : []) {
      if (indexes.flat().includes(column) || rows.some((each) => Object.hasOwn(each, column))) continue
      asyncRuntime().assume({ kind: 'optionalColumns', names: [`${name}.${column}`] })
    }
    for (const [column, value] of values) {
      if (isNull(value) || isIncrement(value)) continue
      if (typeOf(value) === 'json' && !isJson(value))
        asyncRuntime().assume({ kind: 'richColumns', names: [`${name}.${column}`] })
      if (rows.some((each) => !isNull(each[column]) && typeOf(each[column]) !== typeOf(value)))
        asyncRuntime().assume({ kind: 'mixedColumns', names: [`${name}.${column}`] })
    }
  }

  /** Only a declared type says what a value becomes. */
  #written(values: Columns): Columns {
    const converted = Object.entries(values).map(([column, value]) => [column, this.#convert(column, value, [])])
    return Object.fromEntries(converted)
  }

  #convert(column: string, operand: unknown, rows: readonly Columns[]): unknown {
    const declared = this.table.declared?.[column]
    const values = rows.map((row) => row[column]).filter((value) => !isNull(value))
    // Beside numbers, a column of mixed types may hold words.
    const typed = values.filter((value) => typeof value !== 'string' || isNumeral(value))
    const types = declared ? [declared] : distinct(typed.map(typeOf))
    return [operand, ...readingsOf(operand)].find((each) => types.includes(typeOf(each))) ?? operand
  }

  /** @param readings the value, and what it may be converted to */
  #require(column: string, readings: readonly unknown[], fail: Fail): void {
    const { name, declared } = this.table
    const [value] = readings
    const known = Object.keys({ id: undefined, ...declared })
    if (declared && !known.includes(column))
      fail(`${name} has no column "${column}". It has only ${known.join(', ')}. List all its columns in \`columns\`.`)
    const type = declared?.[column]
    if (isNull(value) || type === 'json') return
    if (Number.isNaN(value instanceof Date ? value.getTime() : value))
      fail(`${name}.${column} gets ${value instanceof Date ? 'an invalid date' : 'NaN'}.`)
    if (type && !readings.some((each) => typeOf(each) === type))
      fail(`${name}.${column} has the type ${type}, but gets ${value instanceof Date ? 'a date' : shown(value)}.`)
  }

  /** Prisma takes the columns in `{ data: { ... } }`. */
  #mayWrapColumns([[column, value], ...others]: readonly (readonly [string, unknown])[]): boolean {
    if (column !== 'data' || others.length > 0 || !isComparison(value)) return false
    const isKnown = (key: string) => this.table.initialRows.some((row) => Object.hasOwn(row, key))
    const keys = Object.keys(value).filter((key) => key !== 'id')
    return !isKnown('data') && keys.length > 0 && keys.every(isKnown)
  }
}
