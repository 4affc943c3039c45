/**
 * Reads EDN (https://github.com/edn-format/edn), and what Clojure's printer adds to it: `##NaN`, `#"regex"`, `1/2`,
 * `0xff`, `#'var`, `#:namespace{}`, and in old versions `#<Object text>`.
 */
import { mostLevels, tooDeep } from '../logs/limits.js'
import { atomOf, canonicalText, literal, propertyOf, tagged } from './ednValues.js'

/** Finds the next token or comment. Of a string, it finds the opening quote. */
export const tokenPattern = /;[^\r\n]*|#[_{"]|#<[^>\r\n]*>+|["()[\]{}]|(?:\\\S?|[^\s,])[^\s,;"()[\]{}\\]*/g

export const closers: ReadonlyMap<string, string> = new Map(Object.entries({ '(': ')', '[': ']', '{': '}', '#{': '}' }))

export const isTag = (token: string): boolean => /^#\p{L}/u.test(token)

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
    if (depth > mostLevels) throw new RangeError(tooDeep)
    for (;;) {
      tokenPattern.lastIndex = this.#at
      const token = tokenPattern.exec(this.text)?.[0]
      if (token === undefined) return endOfText
      this.#at = tokenPattern.lastIndex
      if (token === '#_') this.#value(this.#next(depth + 1), depth + 1)
      else if (token[0] !== ';') return token
    }
  }

  #value(token: string, depth: number): unknown {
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
