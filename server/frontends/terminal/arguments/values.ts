/** Reads the values of options. Each function throws an error that says what the option takes. */
import { nearest } from '../../../../protocols/model/validation/nearest.js'
import { type TextFormat, traceFormats } from '../../../common/report/trace/traceFormats.js'
import { listed } from '../../../common/util/amounts.js'
import type { Shard } from '../chosenNotebooks.js'

/** @param flag the option, such as `--seed` */
export type Reader<Value> = (text: string, flag: string) => Value

/** Trace formats that can be written without an editor. */
export const writtenFormats = traceFormats
  .map(({ format }) => format)
  .filter((format): format is TextFormat => format !== 'png')

export const leastMemoryBytes = 64 * 2 ** 20

/** The name that a user probably means by an abbreviation or a typo. */
export const meantBy = (text: string, names: readonly string[]): string | undefined =>
  (text.length > 1 ? names.find((name) => name.startsWith(text)) : undefined) ??
  nearest(text, names) ??
  names.find((name) => name.endsWith(`-${text}`))

export const oneOf =
  <Choice extends string>(choices: readonly Choice[]): Reader<Choice> =>
  (text, flag) => {
    const found = choices.find((each) => each === text)
    if (found) return found
    const meant = meantBy(text, choices)
    throw new Error(`${flag} takes ${listed(choices, 'or')}, not "${text}".${meant ? ` Did you mean ${meant}?` : ''}`)
  }

/** @param what what the option takes, for the message */
export const matching =
  (pattern: RegExp, what: string): Reader<string> =>
  (text, flag) => {
    if (pattern.test(text)) return text
    throw new Error(`${flag} takes ${what}, not "${text}".`)
  }

export const atLeast =
  (least: number): Reader<number> =>
  (text, flag) => {
    const number = Number(text)
    if (text.trim() !== '' && Number.isSafeInteger(number) && number >= least) return number
    throw new Error(`${flag} takes a whole number, at least ${least}, not "${text}".`)
  }

export const secondsOf: Reader<number> = (text, flag) => {
  const seconds = Number(text)
  // A timer of Node.js counts at most 2³¹ ms.
  if (seconds > 0 && seconds <= 2_000_000) return seconds
  throw new Error(`${flag} takes a number of seconds above 0, at most 2000000, not "${text}".`)
}

export const bytesOf: Reader<number> = (text, flag) => {
  const [, number, unit = 'm'] = /^(\d+(?:\.\d+)?)\s*(?:([kmg])i?b?)?$/i.exec(text) ?? []
  const scale = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 }[unit.toLowerCase()]
  if (number === undefined || scale === undefined)
    throw new Error(`${flag} takes a size such as 512MB or 4GB, not "${text}".`)
  const bytes = Number(number) * scale
  if (bytes < leastMemoryBytes) throw new Error(`${flag} ${text} is too little for a kernel; give at least 64MB.`)
  return bytes
}

/** Parses `--shard N/M`. An empty value means all notebooks, so that a pipeline can pass an unset variable. */
export const shardOf: Reader<Shard | undefined> = (text, flag) => {
  if (text === '') return undefined
  const [, number, count] = /^(\d+)\/(\d+)$/.exec(text) ?? []
  const shard = { number: Number(number), count: Number(count) }
  if (shard.number >= 1 && shard.number <= shard.count) return shard
  throw new Error(`${flag} takes a part and the number of parts, such as 2/3, not "${text}".`)
}

export const formatsOf: Reader<TextFormat[]> = (text) =>
  text.split(',').map((part) => {
    const name = part.trim()
    const found = writtenFormats.find((each) => each === name)
    if (found) return found
    if (name === 'png') throw new Error('Only the editor can write png: use svg here, or Export Trace in VS Code.')
    const meant = meantBy(name, writtenFormats)
    throw new Error(
      `There is no format "${name}"; there are ${writtenFormats.join(', ')}.${meant ? ` Did you mean ${meant}?` : ''}`,
    )
  })
