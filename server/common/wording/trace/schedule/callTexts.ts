/** The words of a schedule for a call, its result, and what it waits for. */

import type { Trace, TraceAwait, TraceMessage } from '../../../report/trace/trace.js'
import { l10n } from '../../../util/l10n.js'
import { sqlText } from '../../statements.js'
import { argumentText, isObject, shownArgs, shownResult, valueText } from '../../values.js'
import { awaitLine } from '../awaits.js'
import { areRows, gridOf } from './contents.js'
import { type Entry, type Paragraph, say } from './entries.js'
import type { Wait } from './sessions.js'

/** `select * from users where id = 7`, `GET stock`, or `db.save(2)`. */
export function requestText({ statement, awaited, type, event }: TraceMessage): string {
  const call = (name: string, args: readonly unknown[]) => `${name}(${shownArgs(args).map(argumentText).join(', ')})`
  if (!statement) return call(awaited?.call ?? type, Object(event).args ?? [])
  const { text, values, args } = statement
  return values ? sqlText(text, values) : args ? call(text, args) : text
}

const maxFileCharacters = 14

/** Such as `redeem.ts:5`. A long name of a file is cut, because it takes room from the statements. */
export function placeText(awaited: TraceAwait | undefined): string {
  const line = awaited ? awaitLine(awaited) : ''
  const [, file, number] = /^(.*?)(:\d+)(?::\d+)?$/s.exec(line) ?? []
  if (file === undefined) return line
  return (file.length > maxFileCharacters ? `${file.slice(0, maxFileCharacters - 1)}…` : file) + number
}

/** The line of a row. */
export const placeOf = (entries: readonly Entry[] = []): string =>
  placeText(entries.find(({ awaited }) => awaited)?.awaited)

/** Of an error, only its message and its code. */
export function errorText(error: unknown): string {
  const { message, code } = Object(error)
  if (typeof message !== 'string') return valueText(error)
  return code === undefined ? message : `${message} (${valueText(code)})`
}

export function resultOf(trace: Trace, { event }: TraceMessage): Paragraph[] {
  if (isObject(event) && 'error' in event) return [say('fault', `→ ${l10n.t('error: {0}', errorText(event.error))}`)]
  const value = shownResult(Object(event).value)
  const text = valueText(value)
  if (text === 'undefined') return []
  return areRows(value) && value.length > 0 ? [{ grids: [gridOf(trace, value)] }] : [say('result', `→ ${text}`)]
}

/** Such as `api1 waits for api2's KEY SHARE lock on wallets, from line 20`. */
export function waitText(waiter: string, holder: string, { lock, taker }: Wait): string {
  if (!lock) return l10n.t('{0} waits for {1}', waiter, holder)
  const { table, row, mode } = lock
  const text = !table
    ? l10n.t("{0} waits for {1}'s advisory lock {2}", waiter, holder, row)
    : mode
      ? l10n.t("{0} waits for {1}'s {2} lock on {3}", waiter, holder, mode, table)
      : l10n.t("{0} waits for {1}'s uncommitted row in {2}", waiter, holder, table)
  const line = placeText(taker?.awaited)
  if (!taker || !line) return text
  // A statement that does not name the table has locked it to check a reference.
  const tables = taker.request.statement?.tables
  return mode === 'KEY SHARE' && !tables?.includes(table)
    ? l10n.t('{0}, from {1}, which checks a foreign key', text, line)
    : l10n.t('{0}, from {1}', text, line)
}
