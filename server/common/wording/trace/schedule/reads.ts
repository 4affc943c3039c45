/**
 * Which committed changes would have mattered to a read. A trace cannot evaluate SQL, so that is only known for a read of
 * one table whose condition consists of equations.
 */
import { isObject, shownResult } from '../../values.js'
import type { Call } from './calls.js'
import { requestText } from './callTexts.js'
import { areRows, type Effect, isSame, type ShownRow } from './contents.js'

type Equations = readonly (readonly [column: string, value: string])[]

const select =
  /^select (?:(?!\bselect\b).)*? from \w+(?: (?:as )?\w+)??(?: where (.*?))?(?: (?:order by|limit|for) (?:(?!\bselect\b)[^'])*)?;?$/i
const equation = /^\(*(?:\w+\.)?(\w+) ?= ?(?:'((?:[^']|'')*)'|(-?[\d.]+|true|false))\)*(?: and |$)/i

function equationsIn(sql: string): Equations | undefined {
  const [isSelect, condition = ''] = select.exec(sql) ?? []
  if (!isSelect) return undefined
  const equations: [string, string][] = []
  for (let rest = condition; rest;) {
    const [whole, column, quoted, bare] = equation.exec(rest) ?? []
    if (!whole) return undefined
    // Prisma adds `1=1`.
    if (column !== bare) equations.push([column, bare ?? quoted.replaceAll("''", "'")])
    rest = rest.slice(whole.length)
  }
  return equations
}

function equationsOf({ request }: Call): Equations | undefined {
  const { text = '', args, tables } = request.statement ?? {}
  if (tables?.length !== 1) return undefined
  if (!args) return equationsIn(requestText(request))
  const entries = Object.entries(Object(args[0]))
  if (!text.endsWith('.select') || entries.some(([, value]) => isObject(value))) return undefined
  return entries.map(([column, value]) => [column, String(value)])
}

/** Those that add or remove a row that the call has looked for, or change a column that it has got of one. */
export function effectsOnRead(call: Call, effects: readonly Effect[]): Effect[] {
  const equations = equationsOf(call)
  const result = shownResult(Object(call.reply?.event).value)
  if (!equations || !areRows(result)) return []
  const isSought = (row: ShownRow | undefined) =>
    row !== undefined && equations.every(([column, value]) => row[column] !== null && String(row[column]) === value)
  return effects.filter(({ table, old, next }) => {
    if (table !== call.request.statement?.tables?.[0]) return false
    if (isSought(old) !== isSought(next)) return true
    return isSought(old) && Object.keys(result[0] ?? {}).some((column) => !isSame(old?.[column], next?.[column]))
  })
}

/** Does it change rows, unless it finds none? */
export function isWrite({ request }: Call): boolean {
  const { text = '', args } = request.statement ?? {}
  return (args ? /\.(insert|upsert|update|delete)$/ : /^(with .*\W)?(insert into|update \S+ set|delete from) /i).test(
    args ? text : requestText(request),
  )
}
