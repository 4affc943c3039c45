/** The columns of a table and their types. Unless the option `columns` declares them, its rows show them. */
import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { nearest } from '../../../model/validation/nearest.js'
import { type Fail, shown } from '../../../model/validation/shape.js'
import { type Columns, isComparison, isIncrement, isNull, type Query } from './query.js'

export const columnTypes = ['string', 'number', 'bigint', 'boolean', 'date', 'json'] as const

/** The type of a column of a {@link rowStore}. A `json` column takes any value. */
export type ColumnType = 'string' | 'number' | 'bigint' | 'boolean' | 'date' | 'json'

/** The columns of each unique index of a table, the primary key first. */
export type Indexes = readonly (readonly string[])[]

export interface Table {
  readonly name: string
  readonly indexes: Indexes
  readonly declared: Readonly<Record<string, ColumnType | undefined>> | undefined
  readonly initialRows: readonly Columns[]
}

/** A comparison with a column that no row has matches nothing, so it hides all that the program does with the rows. */
type Use = 'compared' | 'named'

function typeOf(value: unknown): string {
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'invalid date' : 'date'
  if (Number.isNaN(value)) return 'NaN'
  return typeof value === 'object' ? 'json' : typeof value
}

/** The known column that differs only in case, in underscores, or in one letter of a longer word. */
function misspeltAs(column: string, known: readonly string[]): string | undefined {
  const plain = (name: string) => name.replaceAll('_', '')
  const typos = column.length >= 4 && !/\d/.test(column) ? 1 : 0
  return known.find((each) => nearest(plain(column), [plain(each)], typos) !== undefined)
}

export class Schema {
  readonly #rows: readonly Columns[]

  /** @param rows that the table has now, committed or not */
  constructor(
    readonly table: Table,
    rows: readonly Columns[],
    readonly fail: Fail,
  ) {
    this.#rows = [...table.initialRows, ...rows]
  }

  /** Refuses initial rows and unique keys that do not fit the table. */
  validate(): void {
    for (const row of this.table.initialRows) this.#requireRow(row)
    for (const column of this.table.indexes.flat()) this.#requireColumn(column, 'named')
  }

  /** Refuses what does not fit the table. @returns the query, with the operands that PostgreSQL would convert */
  conform(query: Query): Query {
    const { where, set, row, orderBy } = query
    if (orderBy !== undefined) this.#requireColumn(orderBy, 'compared')
    if (row) this.#requireRow(row)
    for (const [column, value] of Object.entries(set ?? {})) {
      if (value === undefined) continue
      const isAdded = isIncrement(value) && set !== row
      this.#requireColumn(column, isAdded ? 'compared' : 'named', set)
      this.#requireType(column, isAdded ? Number(value.increment) : value)
    }
    if (!where) return query
    const tests = Object.entries(where).map(([column, test]) => [column, this.#conformTest(column, test)])
    return { ...query, where: Object.fromEntries(tests) }
  }

  #requireRow(row: Columns): void {
    for (const [column, value] of Object.entries(row)) {
      if (value === undefined) continue
      this.#requireColumn(column, 'named', row)
      this.#requireType(column, value)
    }
  }

  /** @param beside the columns that are given with it, and so are not what it misspells */
  #requireColumn(column: string, use: Use, beside: Columns = {}): void {
    const { name, declared, initialRows, indexes } = this.table
    if (column === 'id') return
    if (declared) {
      const known = Object.keys({ id: undefined, ...declared })
      if (!known.includes(column)) this.fail(`${name} has no column "${column}". It has only ${known.join(', ')}.`)
      return
    }
    if (this.#rows.some((row) => Object.hasOwn(row, column))) return
    const known = [...new Set([...this.#rows.flatMap(Object.keys), ...indexes.flat()])]
    const meant = misspeltAs(
      column,
      known.filter((each) => each !== column && !Object.hasOwn(beside, each)),
    )
    const inner = isComparison(beside[column]) ? Object.keys(beside[column]) : []
    if (column === 'data' && inner.some((each) => known.includes(each)))
      this.fail(`no row of ${name} has the column "data". Leave it out, and pass the columns themselves.`)
    const isSuspect = use === 'compared' && initialRows.length > 0 && !known.includes(column)
    if (meant || isSuspect) {
      const others = known.filter((each) => each !== column).join(', ')
      this.fail(
        `no row of ${name} has the column "${column}"${meant ? `; did you mean "${meant}"?` : '.'} Known columns: ` +
          `${others}. If it is optional, give it to an initial row as null, or declare it in the option \`columns\`.`,
      )
    }
    if (this.#rows.length > 0 && !known.includes(column))
      asyncRuntime().assume({ kind: 'optionalColumns', names: [`${name}.${column}`] })
  }

  #conformTest(column: string, test: unknown): unknown {
    this.#requireColumn(column, test === null ? 'named' : 'compared')
    const convert = (operand: unknown) => this.#convert(column, operand)
    if (!isComparison(test)) return convert(test)
    const comparisons = Object.entries(test).map(([operator, operand]) => [
      operator,
      operator === 'in' ? [...(operand as unknown[])].map(convert) : convert(operand),
    ])
    return Object.fromEntries(comparisons)
  }

  /** A driver sends an operand as text, which the server reads as the type of its column. */
  #convert(column: string, operand: unknown): unknown {
    if (!this.takes(column, operand) && /^-?\d+$/.test(`${typeOf(operand) === 'json' ? '' : operand}`)) {
      const text = String(operand)
      const converted = [Number(text), BigInt(text), text].find((each) => this.takes(column, each))
      if (converted !== undefined) return converted
    }
    this.#requireType(column, operand)
    return operand
  }

  takes(column: string, value: unknown): boolean {
    if (isNull(value)) return true
    const [declared, type] = [this.table.declared?.[column], typeOf(value)]
    if (declared) return declared === 'json' || declared === type
    const isSet = (row: Columns) => !isNull(row[column])
    return !this.#rows.some(isSet) || this.#rows.some((row) => isSet(row) && typeOf(row[column]) === type)
  }

  #requireType(column: string, value: unknown): void {
    if (this.takes(column, value)) return
    const { name, declared } = this.table
    const type = declared?.[column] ?? typeOf(this.#rows.find((row) => !isNull(row[column]))?.[column])
    const given = value instanceof Date ? `a${typeOf(value) === 'date' ? '' : 'n'} ${typeOf(value)}` : shown(value)
    this.fail(
      `${name}.${column} has the type ${type}, but gets ${given}. Convert the value, or declare the column's type in ` +
        'the option `columns`.',
    )
  }
}
