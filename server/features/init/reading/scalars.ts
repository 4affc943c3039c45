/** Proposes strings and numbers, as source text. */
import type { Uses } from './clues.js'
import { written } from './code.js'

const maxCompared = 6
const maxKeys = 3

/** All strings that are compared with other values come from this pool, so that they can be equal and can differ. */
const pool = ['one', 'two']

/** Strings that pass the usual validation, by the name of their field. */
const formats: readonly (readonly [RegExp, readonly string[]])[] = [
  [/e-?mail(address)?$/i, ['ann@example.com', 'bob@example.com']],
  [/password/i, ['Secret#1a', 'Secret#2b']],
  [/(url|uri|href)$/i, ['https://example.com/one', 'https://example.com/two']],
  [/phone(number)?$/i, ['2025550100', '2025550101']],
]

/** Of these parsers, only that of JSON throws. */
const parsable = { date: ['2030-01-01'], json: ['{}', 'no JSON'], numeral: ['1'] } as const

function madeUp({ keys, peers, as }: Uses, word: string): readonly string[] {
  if (keys.length > 0) return keys.slice(0, maxKeys)
  const parsed = (['date', 'json', 'numeral'] as const).find((use) => as.has(use))
  if (parsed) return parsable[parsed]
  const format = formats.find(([name]) => name.test(word))?.[1]
  return peers.size > 0 || as.has('index') ? (format ?? pool) : [format?.[0] ?? word]
}

/** @param longest the highest limit with which the string's length is compared */
export function strings(uses: Uses, word: string, longest: number): string[] {
  const { literals, as, fields } = uses
  const compared = literals.filter((literal) => typeof literal === 'string')
  const own = madeUp(uses, word)
  const long = longest > own[0].length && longest < 10_000 ? [`'x'.repeat(${longest})`] : []
  // `if (id)` asks whether there is an id. No real one is empty.
  const isId = /^id$|Id$|ID$|_id$/.test(word)
  const mayBeEmpty =
    compared.includes('') || (as.has('condition') && !isId) || fields.has('length') || fields.has('trim')
  return [...long, ...[...compared.filter((each) => each !== ''), ...own, ...(mayBeEmpty ? [''] : [])].map(written)]
}

export function numbers({ literals, as }: Uses): string[] {
  const compared = literals.filter((literal) => typeof literal === 'number').slice(0, maxCompared)
  const all = new Set([...compared, ...(as.has('condition') ? [1, 0] : [])])
  if (compared.length === 1) all.add(compared[0] + 1)
  // A proposed list has one item.
  if (all.size === 0) return [as.has('index') ? '0' : '1']
  return [...all].sort((a, b) => Number(a <= 0) - Number(b <= 0) || a - b).map(String)
}
