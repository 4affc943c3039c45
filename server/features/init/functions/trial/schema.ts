/** The tables of a project, and values that their columns admit. */
import type { Catalog, CatalogTable, ForeignKey } from '../../../../../protocols/drivers/postgres/sql/catalog.js'
import { type Draft, isId, literalsFor, normal, type Scalar, type SeedRow, times, uuid } from '../draft.js'
import { hashMark, idFor, isHasher, passwords, textFor } from '../names.js'

/** What a made-up row must know of a column, besides what a check does. */
interface Details {
  readonly sql: string
  readonly name: string
  readonly isRequired: boolean
  readonly length: number | null
  readonly labels: readonly string[] | null
}

export const detailsQuery = `
  select json_agg(json_build_object('sql', format('%I.%I', nspname, relname), 'name', attname, 'isRequired', attnotnull,
    'length', case when typname in ('varchar', 'bpchar') and atttypmod > 4 then atttypmod - 4 end,
    'labels', (select json_agg(enumlabel order by enumsortorder) from pg_enum where enumtypid = atttypid)))
  from pg_attribute join pg_class c on c.oid = attrelid join pg_namespace n on n.oid = relnamespace
    join pg_type t on t.oid = atttypid
  where c.oid >= 16384 and relkind = 'r' and attnum > 0 and not attisdropped`

export type Column = CatalogTable['columns'][number] &
  Details & { readonly isKey: boolean; readonly checks: readonly string[] }

export const isNumeric = ({ type }: Column): boolean => /^(int|float|numeric|money)\d?$/.test(type)
export const isTime = ({ type }: Column): boolean => /^(date|timestamp)/.test(type)

export class Schema {
  readonly #columns = new Map<string, Column[]>()
  readonly foreignKeys: readonly ForeignKey[]

  constructor(
    readonly catalog: Catalog,
    details: readonly Details[],
  ) {
    this.foreignKeys = catalog.foreignKeys
    for (const { key, sql, columns, indexes, checks } of catalog.tables) {
      const own = details.filter((each) => each.sql === sql)
      const all = columns.map((column): Column => {
        const { name } = column
        const detail = own.find((each) => each.name === name) ?? {
          sql,
          name,
          isRequired: false,
          length: null,
          labels: null,
        }
        const about = checks.filter((check) => check.split(/\W+/).includes(name))
        const list = about.find((check) => new RegExp(`^\\(+"?${name}"?\\)?(::\\w+)? = (ANY|')`).test(check))
        const listed = [...(list?.matchAll(/'([^']*)'::/g) ?? [])].map(([, label]) => label)
        const isKey = indexes.some((index) => index.isPrimary && index.columns.includes(name))
        return {
          ...column,
          ...detail,
          isKey,
          checks: about,
          labels: detail.labels ?? (listed.length > 0 ? listed : null),
        }
      })
      this.#columns.set(
        key,
        all.filter(({ isGenerated }) => !isGenerated),
      )
    }
  }

  columnsOf = (table: string): readonly Column[] => this.#columns.get(table) ?? []

  get columns(): Column[] {
    return [...this.#columns.values()].flat()
  }

  /** The columns of each unique index. */
  uniqueKeysOf = (table: string): (readonly string[])[] =>
    this.catalog.tables.find(({ key }) => key === table)?.indexes.map(({ columns }) => columns) ?? []
}

/** A value in PostgreSQL's text format, as a row of the notebook has it. */
export function cellOf(column: Column, value: Scalar): Scalar {
  if (value === null || column.isArray) return value
  if (column.type === 'bool') return /^t/.test(String(value))
  return isNumeric(column) && Number.isSafeInteger(Math.trunc(Number(value))) ? Number(value) : String(value)
}

export const keyOf = (column: Column, number: number): Scalar =>
  column.type === 'uuid' ? uuid(number) : cellOf(column, number)

const counting = /used|count$|attempts|reserved|sold|booked|redeemed|current|spent|taken|held|locked|^uses$|usage|^min/
const lasting = /expir|until|end|deadline|due|close|valid_?to|check_?out/i
const enabling = /active|enabled|valid|verified|available|published|open|approved|public/i

/**
 * The values to try in a column, the likeliest first. Numbers leave room for exactly one run, where races show.
 * `undefined` leaves the column to its default.
 */
export function valuesFor(column: Column, { clues, slots, replaced }: Draft): (SeedRow[string] | undefined)[] {
  const { name, type, labels, isKey } = column
  const isNeeded = isKey || (column.isRequired && column.default === null && !column.sequence)
  const isRead = clues.read.includes(normal(name))
  const literals = literalsFor(clues, name)
  const lazily = (...values: SeedRow[string][]) => (isNeeded ? values : [undefined, ...values])
  if (column.isArray) return lazily([])
  if (labels) return lazily(...new Set([...labels.filter((each) => literals.includes(each)), ...labels]))
  if (type === 'bool') return lazily(enabling.test(name), !enabling.test(name))
  if (isTime(column))
    return lasting.test(name) && (isRead || isNeeded) ? [times.future, times.past] : lazily(times.past, times.future)
  if (type === 'uuid' || isId(name) || (isKey && isNumeric(column)))
    return lazily(keyOf(column, idFor(name)), keyOf(column, 3 - idFor(name)))
  if (isNumeric(column)) {
    const bounds = column.checks.flatMap((check) => [...check.matchAll(new RegExp(`${name}"? >(=?) \\(?(\\d+)`, 'g'))])
    const least = Math.max(0, ...bounds.map(([, orEqual, bound]) => Number(bound) + (orEqual ? 0 : 1)))
    const isCounter = counting.test(normal(name)) && !/^max|limit|left|remain|avail|stock/.test(normal(name))
    const wishes = [isCounter ? 0 : 1, 100, 0, 1, ...literals.map(Number).filter(Number.isFinite), 10_000]
    const numbers = [...new Set(wishes.map((each) => Math.max(least, each)))]
    return isRead || isNeeded ? numbers : [undefined, ...numbers]
  }
  if (/^json/.test(type)) return lazily({}, [])
  const others: Record<string, string> = {
    time: '12:00',
    timetz: '12:00',
    interval: '1 day',
    inet: '127.0.0.1',
    point: '(0,0)',
  }
  if (Object.hasOwn(others, type)) return lazily(others[type])
  const isHash = /password(hash|digest)?$/.test(normal(name)) && replaced.some(isHasher)
  if (isHash && slots.some(({ value }) => value === passwords.old)) return [hashMark + passwords.old, 'hash1']
  const given = slots.find((slot) => normal(slot.name) === normal(name) && typeof slot.value === 'string')?.value
  const texts = [...literals, given ?? textFor(name)].map((each) => String(each).slice(0, column.length ?? undefined))
  return lazily(...new Set(texts))
}
