/** Builds sample objects from the samples of their fields. */
import type { Sparse } from '../draft.js'
import { writtenObject } from './code.js'

export interface Field {
  readonly key: string
  /** Sample values of the field, as source text. `undefined` means that the field is omitted. */
  readonly values: readonly (string | undefined)[]
}

/** More samples of one value than this make a check slow and a notebook long. */
export const maxSamples = 24
/** Up to this number, all combinations are taken. */
const maxCombinations = 16
/** Approximate total length of all samples of one object. Large objects therefore get fewer samples. */
const maxCharacters = 3000

/** For each field, the index of its value. */
type Row = readonly number[]
type Choice = readonly [field: number, value: number]

export const countOf = (fields: readonly Field[]): number =>
  fields.reduce((product, { values }) => product * values.length, 1)

const has = (row: Row, choices: readonly Choice[]): boolean => choices.every(([field, value]) => row[field] === value)

/**
 * One object with each field's first value, then those that differ from it in one field. Then all other combinations if
 * there are few, and otherwise enough for each pair of values to occur together.
 */
export function combined(fields: readonly Field[]): { samples: string[]; sparse?: Sparse } {
  const first: Row = fields.map(() => 0)
  const choices = fields.flatMap(({ values }, field) => values.map((_, value): Choice => [field, value]))
  const pairs = choices.flatMap((one) => choices.flatMap((other) => (one[0] < other[0] ? [[one, other]] : [])))
  const simple = [first, ...choices.flatMap(([field, value]) => (value > 0 ? [first.with(field, value)] : []))]
  const rows = [...simple, ...(countOf(fields) <= maxCombinations ? mixedRows(fields) : rowsFor(pairs, simple))]
  const partsOf = (row: Row) => row.map((value, field) => fields[field].values[value])
  const textOf = (row: Row) =>
    writtenObject(partsOf(row).flatMap((part, field) => (part === undefined ? [] : [[fields[field].key, part]])))
  // Most crashes need a value that is missing, so those are the last to go.
  const lacks = (row: Row) =>
    partsOf(row).some((part = '', field) => row[field] > 0 && /^$|\b(null|undefined)\b|\[\]/.test(part))
  const room = Math.max(2, Math.min(maxSamples, maxCharacters / textOf(first).length))
  const kept = rows.filter((row, at) => at < room || lacks(row)).slice(0, maxSamples)
  const samples = kept.map(textOf)
  if (kept.length === countOf(fields)) return { samples }
  const keys = fields.flatMap(({ key, values }) => (values.length > 1 ? key : []))
  const together = kept.length === rows.length ? 2 : simple.every((row) => kept.includes(row)) ? 1 : 0
  return { samples, sparse: { keys, together } }
}

/** All rows that differ from the first in several fields. */
const mixedRows = (fields: readonly Field[]): Row[] =>
  fields
    .reduce<Row[]>((rows, { values }) => rows.flatMap((row) => values.map((_, value) => [...row, value])), [[]])
    .filter((row) => row.filter((value) => value > 0).length > 1)

/** Puts each pair that the given rows lack into the first new row in which its fields are still free. */
function rowsFor(pairs: readonly Choice[][], given: readonly Row[]): Row[] {
  const rows: number[][] = []
  for (const pair of pairs) {
    if ([...given, ...rows].some((row) => has(row, pair))) continue
    const free = rows.find((row) => pair.every(([field, value]) => row[field] === 0 || row[field] === value))
    const row = free ?? [...given[0]]
    for (const [field, value] of pair) row[field] = value
    if (!free) rows.push(row)
  }
  return rows
}
