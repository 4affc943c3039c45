/**
 * Reads EDN (https://github.com/edn-format/edn), and what Clojure's printer adds to it: `##NaN`, `#"regex"`, `1/2`,
 * `0xff`, `#'var`, `#:namespace{}`, and in old versions `#<Object text>`.
 */

import { maxLevels, tooDeep } from '../../../common/exchange/logs/limits.js'
import { isObject } from '../../../common/wording/values.js'

/** Finds the next token or comment. Of a string, it finds the opening quote. */
export const tokenPattern = /;[^\r\n]*|#[_{"]|#<[^>\r\n]*>+|["()[\]{}]|(?:\\\S?|[^\s,])[^\s,;"()[\]{}\\]*/g

export const closers: ReadonlyMap<string, string> = new Map(Object.entries({ '(': ')', '[': ']', '{': '}', '#{': '}' }))

export const isTag = (token: string): boolean => token[0] === '#' && /^#\p{L}/u.test(token)

/** Index after the quote that ends a string, or -1. A regular expression would overflow the stack on a long one. */
export function stringEnd(text: string, from: number): number {
  for (let at = from; at < text.length; at++) {
    if (text[at] === '"') return at + 1
    if (text[at] === '\\') at++
  }
  return -1
}

/** All values of a text. @throws SyntaxError if it is malformed; RangeError if it is nested too deeply */
export const readEdn = (text: string): unknown[] => new Reader(text).valuesUntil(endOfText, 0)

const endOfText = ''

class Reader {
  #at = 0

  constructor(readonly text: string) {}

  valuesUntil(closer: string, depth: number): unknown[] {
    const values: unknown[] = []
    for (let token = this.#next(depth); token !== closer; token = this.#next(depth))
      values.push(this.#value(token, depth))
    return values
  }

  /** The next token after comments and discarded values. */
  #next(depth: number): string {
    if (depth > maxLevels) throw new RangeError(tooDeep)
    for (;;) {
      const token = this.#token()
      if (token === '#_') this.#value(this.#next(depth + 1), depth + 1)
      else if (token[0] !== ';') return token
    }
  }

  /** A history has millions of tokens, so this avoids the array that `exec` makes, and for the commonest the pattern. */
  #token(): string {
    const { text } = this
    let from = this.#at
    while (text[from] === ' ' || text[from] === ',') from++
    const first = text[from]
    if (first === '[' || first === ']') {
      this.#at = from + 1
      return first
    }
    tokenPattern.lastIndex = from
    if (!tokenPattern.test(text)) return endOfText
    this.#at = tokenPattern.lastIndex
    const token = text.slice(from, this.#at)
    return first > ' ' && first <= '~' ? token : token.replace(/^[\s,]+/, '')
  }

  #value(token: string, depth: number): unknown {
    // Nearly all atoms are keywords or small integers.
    if (token[0] === ':' && token.length > 1 && token[1] !== ':') return literal(token)
    if (token[0] >= '0' && token[0] <= '9') return numberOf(token)
    const closer = closers.get(token)
    if (closer) {
      const values = this.valuesUntil(closer, depth + 1)
      return token === '{' ? mapOf(values) : token === '#{' ? setOf(values) : values
    }
    if (token === endOfText) throw new SyntaxError('a value is missing or incomplete')
    if (')]}'.includes(token)) throw new SyntaxError(`a value or another bracket must come before ${token}`)
    if (token === '"') return this.#string().replace(/\\(?:u[\da-fA-F]{4}|.)/gs, unescaped)
    if (token === '#"') return literal(`#"${this.#string()}"`)
    if (isTag(token)) return tagged(token, this.#value(this.#next(depth + 1), depth + 1))
    if (token.startsWith('#:') && this.#next(depth + 1) === '{') {
      const forms = this.valuesUntil('}', depth + 1)
      return mapOf(forms.map((form, at) => (at % 2 === 0 ? qualified(form, token.slice(2)) : form)))
    }
    return atomOf(token)
  }

  #string(): string {
    const from = this.#at
    this.#at = stringEnd(this.text, from)
    if (this.#at < 0) throw new SyntaxError('a string has no end')
    return this.text.slice(from, this.#at - 1)
  }
}

function unescaped(sequence: string): string {
  if (!/^\\(?:[trnbf"\\]|u.)/.test(sequence)) throw new SyntaxError(`a string has the unknown escape ${sequence}`)
  return JSON.parse(`"${sequence}"`)
}

/** A key of `#:namespace{...}`. The namespace `_` stands for none. */
function qualified(key: unknown, namespace: string): unknown {
  const [, mark, none, name] = /^([:'])(_\/)?([^/]+)$/.exec(canonicalText(key)) ?? []
  if (!name) return key
  return literal(none ? mark + name : `${mark}${namespace}/${name}`)
}

function mapOf(forms: readonly unknown[]): object {
  if (forms.length % 2 === 1) throw new SyntaxError('a map has an odd number of forms')
  const map: Record<string, unknown> = {}
  for (let at = 0; at < forms.length; at += 2) {
    const property = propertyOf(forms[at])
    if (Object.hasOwn(map, property)) throw new SyntaxError(`a map has the key ${canonicalText(forms[at])} twice`)
    map[property] = forms[at + 1]
  }
  return map
}

function setOf(elements: readonly unknown[]): Set<unknown> {
  if (new Set(elements.map(canonicalText)).size < elements.length) throw new SyntaxError('a set has an element twice')
  return new Set(elements)
}

// EDN values as plain data, which is structurally equal exactly if the values are. Lists and vectors are arrays, sets
// are Sets, maps are objects, and `#tag value` is `{ '#tag': value }`.

/** An atom that JavaScript lacks, in its canonical spelling: `:open`, `\a`, `1.0`, `2/3`. */
interface Literal {
  readonly $edn: string
}

const literal = (text: string): Literal => ({ $edn: text })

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
function propertyOf(key: unknown): string {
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
function atomOf(token: string): unknown {
  if (/^#<.*>$/.test(token)) return literal(token)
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
function tagged(tag: string, value: unknown): unknown {
  if (tag === '#uuid' && typeof value === 'string') return literal(`#uuid ${JSON.stringify(value.toLowerCase())}`)
  const instant = tag === '#inst' && typeof value === 'string' && new Date(value).toJSON()
  if (!instant) return { [tag]: value }
  const [, belowMilliseconds = ''] = /\.\d{3}(\d*[1-9])/.exec(value) ?? []
  return literal(`#inst "${instant.slice(0, -1)}${belowMilliseconds}Z"`)
}
