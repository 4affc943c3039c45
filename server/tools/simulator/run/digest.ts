/**
 * The hash and the size of a message. Both come from its `sortedKey`, so that they depend only on its contents, but
 * that text is never built.
 */
import type { EventObject } from 'xstate'
import { isOpaque } from '../../../common/util/instances.js'
import type { CanonicalValues } from '../../../engine/confinement/index.js'
import { imul, mix } from '../../../engine/interning/index.js'

const codeOf = (letter: string): number => letter.charCodeAt(0)
const [quote, backslash, comma, colon, arrow, space, zero] = [...'"\\,:> 0'].map(codeOf)
const [openList, closeList, openObject, closeObject] = [...'[]{}'].map(codeOf)
const [firstPrintable, firstSurrogate] = [0x20, 0xd800]

/** FNV-1a, as in `textHashes`. */
export class Digest {
  /** Length of the text of the latest message. */
  size = 0
  #hash = 0

  constructor(readonly values: CanonicalValues) {}

  /** The hash of `${from}>${to} ${sortedKey}`. @param isCopy is it that of a `PassingEnvelope`? If not, it is canonical. */
  of(from: number, to: number, message: EventObject, isCopy = false): number {
    this.#hash = 0x811c9dc5 | 0
    this.#digits(from)
    this.#letter(arrow)
    this.#digits(to)
    this.#letter(space)
    this.size = 0
    if (isCopy) this.#fields(message as never)
    else this.#value(message)
    return mix(this.#hash)
  }

  #value(value: unknown): void {
    if (typeof value === 'string') this.#string(value)
    else if (typeof value === 'number' && !Object.is(value, -0)) this.#number(value)
    else if (typeof value !== 'object' || value === null || isOpaque(value)) this.#other(value)
    else if (Array.isArray(value)) this.#list(value)
    else if (Object.getPrototypeOf(value) === Object.prototype) this.#fields(value as Record<string, unknown>)
    else this.#other(value)
  }

  #number(value: number): void {
    if (value >= 0 && (value | 0) === value) this.#digits(value)
    else this.#text(`${value}`)
  }

  #digits(whole: number): void {
    if (whole >= 10) this.#digits((whole / 10) | 0)
    this.#letter(zero + (whole % 10))
  }

  #other(value: unknown): void {
    this.#text(this.values.of(value).sortedKey)
  }

  #list(list: readonly unknown[]): void {
    this.#letter(openList)
    for (let at = 0; at < list.length; at++) {
      if (at > 0) this.#letter(comma)
      if (list[at] !== undefined || at in list) this.#value(list[at])
      else this.#text('hole')
    }
    this.#letter(closeList)
  }

  #fields(fields: Record<string, unknown>): void {
    const names = sortedKeysOf(fields)
    this.#letter(openObject)
    for (let at = 0; at < names.length; at++) {
      if (at > 0) this.#letter(comma)
      this.#string(names[at])
      this.#letter(colon)
      this.#value(fields[names[at]])
    }
    this.#letter(closeObject)
  }

  /** As JSON. */
  #string(text: string): void {
    let hash = next(this.#hash, quote)
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at)
      const mayBeEscaped = code < firstPrintable || code >= firstSurrogate || code === quote || code === backslash
      if (mayBeEscaped) {
        this.#text(JSON.stringify(text))
        return
      }
      hash = next(hash, code)
    }
    this.#hash = next(hash, quote)
    this.size += text.length + 2
  }

  #text(text: string): void {
    let hash = this.#hash
    for (let at = 0; at < text.length; at++) hash = next(hash, text.charCodeAt(at))
    this.#hash = hash
    this.size += text.length
  }

  #letter(code: number): void {
    this.#hash = next(this.#hash, code)
    this.size++
  }
}

const next = (hash: number, code: number): number => imul(hash ^ code, 0x01000193)

/** For longer lists, `sort` is faster than insertion. */
const maxInserted = 12

function sortedKeysOf(fields: object): string[] {
  const names = Object.keys(fields)
  if (names.length > maxInserted) return names.sort()
  for (let at = 1; at < names.length; at++) {
    const name = names[at]
    let place = at
    for (; place > 0 && names[place - 1] > name; place--) names[place] = names[place - 1]
    names[place] = name
  }
  return names
}
