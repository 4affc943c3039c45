/** Arranges records as a table. */

import {
  type Atom,
  type Compound,
  type Datum,
  type DisplayedTable,
  isCompound,
} from '../../../common/report/display.js'
import { sumOf } from '../../../common/util/collections.js'

const maxColumns = 40
/** Records under keys are a table only if they are alike: more than this share of the cells must be filled. */
const minKeyedDensity = 0.6
/** A rounded fraction keeps at least this many significant digits. */
const shownDigits = 4
/** Digits beyond these are errors of floating-point arithmetic, as in `0.1 + 0.2`. */
const exactDigits = 15
const maxDecimals = 12

/** The table of a list of records, or of similar records under keys; `undefined` for other data. */
export function tableOf({ kind, entries, omitted }: Compound): DisplayedTable | undefined {
  const records = entries.map(({ value }) => value)
  if (!records.every(isRecord)) return undefined
  // The size limit of a copy may have left the last records empty.
  const whole = records.filter((record) => record.omitted === 0)
  if (whole.some((record, row) => record !== records[row])) return undefined
  const fields = whole.map((record) => new Map(record.entries.map(({ key, value }) => [titleOf(key), value])))
  const titles = [...new Set(fields.flatMap((record) => [...record.keys()]))]
  if (titles.length === 0 || titles.length > maxColumns) return undefined
  const isKeyed = kind === 'object' || kind === 'map'
  const density = sumOf(fields, ({ size }) => size) / (fields.length * titles.length)
  if (isKeyed && (fields.length < 2 || density <= minKeyedDensity)) return undefined
  const columns = [
    ...(isKeyed
      ? [
          columnOf(
            '',
            entries.map(({ key }) => key ?? null),
          ),
        ]
      : []),
    ...titles.map((title) =>
      columnOf(
        title,
        fields.map((record) => record.get(title) ?? null),
      ),
    ),
  ]
  return {
    columns: columns.map(({ title, isNumeric }) => ({ title, isNumeric })),
    isKeyed,
    rows: fields.map((_, row) => columns.map(({ cells }) => cells[row])),
    omitted: omitted + records.length - whole.length,
  }
}

const isRecord = (datum: Datum): datum is Compound => datum.kind === 'object'

const titleOf = (key: Atom | undefined): string => key?.plain ?? key?.text ?? ''

function columnOf(title: string, cells: readonly (Datum | null)[]) {
  const present = cells.filter((cell) => cell && (isCompound(cell) || !/^(?:undefined|null)$/.test(cell.text)))
  // Numbers that `toFixed` has formatted are aligned, too.
  const isNumber = (cell: Datum | null) =>
    cell?.kind === 'number' || (cell?.kind === 'string' && /^-?\d[\d,]*(?:\.\d+)?%?$/.test(cell.plain ?? ''))
  // A column of numbers may have an exception, such as 'never'.
  const isNumeric = present.filter(isNumber).length > present.length / 2
  return { title, isNumeric, cells: withQuotes(isNumeric ? withSameDecimals(cells) : cells) }
}

/** A string keeps its quotes if it looks like a number or a literal, and its column also has a real one. */
function withQuotes(cells: readonly (Datum | null)[]): readonly (Datum | null)[] {
  const atomsOf = (datum: Datum): Atom[] =>
    isCompound(datum) ? datum.entries.flatMap(({ value }) => atomsOf(value)) : [datum]
  const lookOf = (text: string) => (/^-?\d+(\.\d+)?(e[+-]\d+)?$/.test(text) ? '0' : text === 'false' ? 'true' : text)
  const atoms = cells.flatMap((cell) => (cell ? atomsOf(cell) : []))
  const real = new Set(atoms.flatMap(({ kind, text }) => (kind === 'string' ? [] : lookOf(text))))
  const quoted = (datum: Datum): Datum => {
    if (isCompound(datum))
      return { ...datum, entries: datum.entries.map((each) => ({ ...each, value: quoted(each.value) })) }
    return datum.kind === 'string' && real.has(lookOf(datum.plain ?? '')) ? { ...datum, plain: datum.text } : datum
  }
  return cells.map((cell) => cell && quoted(cell))
}

/** Gives all numbers of a column the same decimal places, so that their points are aligned. */
function withSameDecimals(cells: readonly (Datum | null)[]): readonly (Datum | null)[] {
  const numbers = cells.map((cell) => (cell?.kind === 'number' ? Number(cell.text) : Number.NaN))
  const decimals = decimalsFor(numbers.filter(Number.isFinite))
  if (!decimals) return cells
  return cells.map((cell, row) =>
    cell?.kind === 'number' && Number.isFinite(numbers[row])
      ? { ...cell, plain: numbers[row].toFixed(decimals) }
      : cell,
  )
}

/** The fewest decimal places that keep numbers apart, and fractions apart from integers; `undefined` if too many. */
function decimalsFor(numbers: readonly number[]): number | undefined {
  const exact = numbers.map((number) => Number(number.toPrecision(exactDigits)))
  for (let decimals = 0; decimals <= maxDecimals; decimals++) {
    const rounded = exact.map((number) => Number(number.toFixed(decimals)))
    const isClose = (number: number, at: number) =>
      number === rounded[at] ||
      (!Number.isInteger(rounded[at]) && Math.abs(number) * 10 ** decimals >= 10 ** (shownDigits - 1))
    if (exact.every(isClose) && new Set(rounded).size === new Set(exact).size) return decimals
  }
  return undefined
}
