/** Says how an outcome differs from the nearest serial one. */

import type { Untested } from '../../../common/report/untested.js'
import { listed, number, plural, shortened } from '../../../common/util/amounts.js'
import { sumOf } from '../../../common/util/collections.js'
import { eventText, valueText } from '../../../common/wording/values.js'
import { isPlainObject } from '../../../engine/code/objects.js'
import { partsOf } from '../../../engine/confinement/index.js'
import type { Comparison } from './comparison.js'
import { type ExecutionOutcome, precedes, type Run, type StoredValue } from './outcome.js'
import { type SerialOutcome, turnsOf } from './search.js'
import { areAlike, constant, entriesOf, type Term } from './terms.js'

/** A clause about the outcome, and one about the serial outcome, which may follow it with a pronoun. */
interface Contrast {
  readonly subject: string
  readonly actual: string
  readonly serial: string
}

const maxContrasts = 3
const maxValueChars = 60
const maxExcuseChars = 40
const ordinals = ['first', 'second', 'third', 'fourth', 'fifth']

const code = (text: string): string => `\`${shortened(text.replaceAll('`', "'").replace(/\s+/g, ' '), maxValueChars)}\``

const shown = (value: unknown): string => code(typeof value === 'string' ? `'${value}'` : valueText(value))

/** The items of each list that have no partner in the other. */
function unmatched<T>(left: readonly T[], right: readonly T[], termOf: (item: T) => Term): [T[], T[]] {
  const rest = [...right]
  const take = (item: T): boolean => {
    const at = rest.findIndex((other) => areAlike(termOf(item), termOf(other)))
    return at >= 0 && rest.splice(at, 1).length > 0
  }
  return [left.filter((item) => !take(item)), rest]
}

export function differenceText(outcome: ExecutionOutcome, comparison: Comparison): string {
  const serial = nearestTo(outcome, comparison)
  if (!serial) return 'One after the other, the same runs cannot all end.'
  const [odd, expected] = unmatched(outcome.runs, serial.runs, ({ term }) => term)
  const contrasts = outcome.holdings
    .flatMap((each, at) => contrastsOf(each, serial.holdings[at]))
    .slice(0, maxContrasts)
  if (odd.length + contrasts.length === 0)
    return 'The results and the services fit no serial order, by their generated ids or by which run had ended first.'
  const hasResults = odd.length > 0 || outcome.runs.some(({ end }) => 'error' in end || end.value !== undefined)
  const actual = [
    ...(hasResults ? [resultsText(outcome.runs)] : []),
    ...contrasts.map(({ subject, actual }) => `${subject} ${actual}`),
  ]
  const instead = [
    ...expected.map((run) => `${turnOf(run, serial)} ${endText(run, 'returns', 'throws')}`),
    ...contrasts.map(({ subject, serial }) => `${actual.length > 1 || expected.length > 0 ? subject : 'it'} ${serial}`),
  ]
  return `${clauses(actual)}. One after the other, ${clauses(instead)}.`
}

const clauses = (all: readonly string[]): string =>
  all.length > 1 ? `${all.slice(0, -1).join(', ')}, and ${all.at(-1)}` : all[0]

/** Of the serial outcomes with the same runs, or else without some, the one that differs least. */
function nearestTo(outcome: ExecutionOutcome, comparison: Comparison): SerialOutcome | undefined {
  const rated = comparison.orders.outcomes.flatMap((serial) => {
    const [missing, extra] = unmatched(outcome.runs, serial.runs, (run) => constant(`${run.node} ${run.request}`))
    if (extra.length > 0 || missing.some((run) => !comparison.hasGivenUp(run))) return []
    if ((serial.hasLapses && !outcome.hasLapses) || !keepsOrder(serial, outcome.runs)) return []
    const results = unmatched(outcome.runs, serial.runs, ({ term }) => term)[1].length
    const held = sumOf([...outcome.holdings.entries()], ([at, each]) => contrastsOf(each, serial.holdings[at]).length)
    return { serial, distance: results + held + missing.length / 2 }
  })
  return rated.sort((a, b) => a.distance - b.distance)[0]?.serial
}

/** Can the runs take the turns of their requests so that none comes after one that began after its end? */
function keepsOrder(serial: SerialOutcome, runs: readonly Run[]): boolean {
  const taken: Run[] = []
  for (const { node, request } of turnsOf(serial)) {
    const run = runs.find((each) => each.node === node && each.request === request && !taken.includes(each))!
    if (taken.some((earlier) => precedes(run, earlier))) return false
    taken.push(run)
  }
  return true
}

function endText({ end }: Run, returns: string, throws: string): string {
  if (!('error' in end)) {
    const { status, headers, body } = Object(end.value)
    if (typeof status === 'number' && headers) return `${returns} status ${status}${body ? ` with ${shown(body)}` : ''}`
    return end.value === undefined ? `${returns} nothing` : `${returns} ${shown(end.value)}`
  }
  return `${throws} ${end.error instanceof Error ? code(end.error.message) : shown(end.error)}`
}

export type Excuse = Extract<Untested, { kind: 'excusedRun' }>

export function excuseOf({ end }: Run): Excuse {
  const brief = (value: unknown) => shortened(typeof value === 'string' ? value : valueText(value), maxExcuseChars)
  if ('error' in end) return { kind: 'excusedRun', threw: brief(Object(end.error).message ?? end.error) }
  const { status, headers } = Object(end.value)
  return { kind: 'excusedRun', returned: brief(typeof status === 'number' && headers ? { status } : end.value) }
}

/** By its event or its node, if that distinguishes it from the others. */
function nameOf(run: Run, all: readonly Run[]): string | undefined {
  const isOnly = (keyOf: (each: Run) => string) => all.every((each) => each === run || keyOf(each) !== keyOf(run))
  if (all.length > 1 && isOnly(({ node }) => node)) return run.node
  if (isOnly(({ end }) => end.event.type)) return `the run for ${code(run.end.event.type)}`
  return isOnly(({ end }) => eventText(end.event)) ? `the run for ${code(eventText(run.end.event))}` : undefined
}

function resultsText(runs: readonly Run[]): string {
  const groups = [...Map.groupBy(runs, (run) => endText(run, 'returned', 'threw'))]
  if (groups.length === 1 && runs.length > 1)
    return `${runs.length === 2 ? 'Both' : `All ${runs.length}`} runs ${groups[0][0]}`
  const texts = groups.map(([text, group]) => {
    const names = group.map((run) => nameOf(run, runs))
    if (names.every(Boolean)) return `${listed(names as string[])} ${text}`
    return `${group.length === 1 ? 'one run' : `${group.length} runs`} ${text}`
  })
  return texts.join(', ').replace(/^(one|the) /, (word) => word[0].toUpperCase() + word.slice(1))
}

/** Not "the second", which a reader takes for the column `#2`. */
function turnOf(run: Run, serial: SerialOutcome): string {
  const { runs } = serial
  const isAlone = runs.every((each) => each === run || each.request !== run.request)
  const turn = turnsOf(serial).indexOf(run)
  const byTurn =
    runs.length === 2 ? `the ${turn ? 'later' : 'earlier'} run` : `the run that goes ${ordinals[turn] ?? 'later'}`
  return (isAlone && nameOf(run, runs)) || byTurn
}

function contrastsOf(actual: StoredValue, serial: StoredValue): Contrast[] {
  if (actual.lifetimes) return contrastsOfKeys(actual, serial)
  if (areAlike(actual.term, serial.term)) return []
  if (!actual.isTable) return contrastsIn(actual.path.join('.'), actual.value, serial.value)
  const table = code(actual.path.at(-1)!)
  const [rows, others] = [actual, serial].map(({ value, term }) =>
    partsOf(value).map((row, at) => ({ row: Object(row), term: term.parts![at] })),
  )
  if (rows.length !== others.length)
    return [{ subject: table, actual: `has ${plural(rows.length, 'row')}`, serial: `has ${number(others.length)}` }]
  const [odd, expected] = unmatched(rows, others, ({ term }) => term)
  if (odd.length === 0) return []
  const columnsAgainst = (other: Term) =>
    entriesOf(odd[0].row).flatMap(([column], at) =>
      areAlike(odd[0].term.parts![at], other.parts?.[at] ?? other) ? [] : column,
    )
  const [partner] = expected.sort((a, b) => columnsAgainst(a.term).length - columnsAgainst(b.term).length)
  const subjectOf = (column: string) =>
    rows.length === 1 ? code(`${actual.path.at(-1)}.${column}`) : `${code(column)} in a row of ${table}`
  return columnsAgainst(partner.term).flatMap((column) =>
    contrastsIn('', odd[0].row[column], partner.row[column], false).map((each) => ({
      ...each,
      subject: subjectOf(column),
    })),
  )
}

function contrastsOfKeys(actual: StoredValue, serial: StoredValue): Contrast[] {
  const [one, other] = [actual, serial].map(({ value }) => new Map(entriesOf(value as object)))
  const [expires, would] = [actual, serial].map(({ lifetimes }) => new Set(lifetimes!.keys))
  const lifeText = (has: boolean) => (has ? 'has a lifetime' : 'never expires')
  return [...new Set([...one.keys(), ...other.keys()])].sort().flatMap((key) => {
    const path = actual.path.join('.') + stepTo(key)
    const contrasts = contrastsIn(path, one.get(key), other.get(key))
    if (contrasts.length > 0 || expires.has(key) === would.has(key)) return contrasts
    return { subject: code(path), actual: lifeText(expires.has(key)), serial: lifeText(would.has(key)) }
  })
}

const stepTo = (key: string): string => (/^[a-z_$][\w$]*$/i.test(key) ? `.${key}` : `['${key}']`)

/** The innermost parts in which two values differ. */
function contrastsIn(path: string, actual: unknown, serial: unknown, mayEnter = true): Contrast[] {
  const [one, other] = [actual, serial].map((value) => (mayEnter ? fieldsIn(value) : undefined))
  if (one && other) {
    const keys = [...new Set([...one.keys(), ...other.keys()])].sort()
    return keys.flatMap((key) => contrastsIn(path + stepTo(key), one.get(key), other.get(key)))
  }
  const [is, would] = [actual, serial].map((value) => (value === undefined ? 'is missing' : `is ${shown(value)}`))
  const [size, otherSize] = [actual, serial].map((value) => (isList(value) ? partsOf(value).length : undefined))
  if (size !== undefined && otherSize !== undefined && size !== otherSize)
    return [{ subject: code(path), actual: `has ${plural(size, 'item')}`, serial: `has ${number(otherSize)}` }]
  return valueText(actual) === valueText(serial) ? [] : [{ subject: code(path), actual: is, serial: would }]
}

const isList = (value: unknown): boolean => Array.isArray(value) || value instanceof Set

function fieldsIn(value: unknown): Map<string, unknown> | undefined {
  if (!(value instanceof Map))
    return Object(value) === value && isPlainObject(value as object) ? new Map(entriesOf(value as object)) : undefined
  const parts = partsOf(value)
  return new Map(parts.flatMap((key, at) => (at % 2 ? [] : [[valueText(key), parts[at + 1]] as const])))
}
