/**
 * EDN values as plain data, which is structurally equal exactly if the values are. Lists and vectors are arrays, sets
 * are Sets, maps are objects, and `#tag value` is `{ '#tag': value }`.
 */
import { isObject } from '../logs/logError.js'

/** An atom that JavaScript lacks, in its canonical spelling: `:open`, `\a`, `1.0`, `2/3`. */
interface Literal {
  readonly $edn: string
}

export const literal = (text: string): Literal => ({ $edn: text })

export const isLiteral = (value: unknown): value is Literal => isObject(value) && typeof value.$edn === 'string'

/** The name of a keyword or symbol, as JSON would have it. Other values stay as they are. */
export const nameIn = (value: unknown): unknown => (isLiteral(value) ? value.$edn.replace(/^[:']/, '') : value)

/** One form for each integer, because `1N` equals `1` in Clojure. */
export const integer = (value: bigint): number | bigint => (Number.isSafeInteger(Number(value)) ? Number(value) : value)

/** A text that equal values share, and no others. */
export function canonicalText(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (isLiteral(value)) return value.$edn
  if (Array.isArray(value)) return `[${value.map(canonicalText)}]`
  if (value instanceof Set) return `#{${[...value].map(canonicalText).sort()}}`
  // The length delimits a key. Quotes would double their backslashes with each level of keys within keys.
  const entries = Object.entries(value).map(([key, inner]) => `${key.length}:${key} ${canonicalText(inner)}`)
  return `{${entries.sort()}}`
}

/** The property that stands for a key of a map. `:type` is `type`, as in JSON; the string `"type"` keeps its quotes. */
export function propertyOf(key: unknown): string {
  const text = canonicalText(key)
  return /^:(?!(?:null|true|false)$)[A-Za-z]/.test(text) ? text.slice(1) : text
}

const constants = new Map<string, unknown>([
  ['nil', null],
  ['true', true],
  ['false', false],
  ...['##NaN', '##Inf', '##-Inf'].map((text) => [text, literal(text)] as const),
])

/** Names may have any characters, because Clojure prints whatever they were made of. @throws SyntaxError */
export function atomOf(token: string): unknown {
  if (/^(?::[^:]|#<.*>$)/.test(token)) return literal(token)
  if (/^[-+]?\d/.test(token)) return numberOf(token)
  if (constants.has(token)) return constants.get(token)
  if (token[0] === '\\') return characterOf(token.slice(1))
  if (/^(?::|#(?!'))/.test(token)) throw new SyntaxError(`${token} is not a value`)
  return literal(`'${token}`)
}

function numberOf(token: string): unknown {
  if (/^(?:0|-?[1-9]\d{0,14})$/.test(token)) return Number(token)
  if (/^(?:[-+]?(?:0|[1-9]\d*)|0x[\da-fA-F]+)N?$/.test(token)) return integer(BigInt(token.replace('N', '')))
  // Clojure prints a ratio in its lowest terms.
  if (/^-?\d+\/\d+$/.test(token)) return literal(token)
  const [, whole, fraction = '', exponent = '0', exact] =
    /^([-+]?(?:0|[1-9]\d*))(?:\.(\d*))?(?:[eE]([-+]?\d+))?(M)?$/.exec(token) ?? []
  if (whole === undefined) throw new SyntaxError(`${token} is not a number`)
  if (exact) return decimalOf(String(BigInt(whole + fraction)), Number(exponent) - fraction.length)
  const float = Number(token)
  if (!Number.isFinite(float)) return literal(float > 0 ? '##Inf' : '##-Inf')
  return Number.isInteger(float) ? literal(float.toFixed(1)) : float
}

/** The decimal `digits` × 10^`exponent`, without trailing zeros: `1.50M` equals `1.5M` in Clojure. */
function decimalOf(digits: string, exponent: number): Literal {
  if (digits === '0') return literal('0M')
  let end = digits.length
  while (digits[end - 1] === '0') end--
  const power = exponent + digits.length - end
  return literal(`${digits.slice(0, end)}${power === 0 ? '' : `e${power}`}M`)
}

const characterNames = new Map(
  Object.entries({ '\n': 'newline', '\r': 'return', ' ': 'space', '\t': 'tab', '\b': 'backspace', '\f': 'formfeed' }),
)

function characterOf(written: string): Literal {
  const name = /^u[\da-fA-F]{4}$/.test(written) ? JSON.parse(`"\\${written}"`) : written
  if ([...name].length !== 1 && ![...characterNames.values()].includes(name))
    throw new SyntaxError(`\\${written} is not a character`)
  return literal(`\\${characterNames.get(name) ?? name}`)
}

/** @param tag with its `#` */
export function tagged(tag: string, value: unknown): unknown {
  if (tag === '#uuid' && typeof value === 'string') return literal(`#uuid ${JSON.stringify(value.toLowerCase())}`)
  const instant = tag === '#inst' && typeof value === 'string' && new Date(value).toJSON()
  if (!instant) return { [tag]: value }
  const [, belowMilliseconds = ''] = /\.\d{3}(\d*[1-9])/.exec(value) ?? []
  return literal(`#inst "${instant.slice(0, -1)}${belowMilliseconds}Z"`)
}
