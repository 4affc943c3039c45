/** Finds and replaces ids in values: whole or cut short, in either case, with or without dashes. */
import { isPlainObject } from '../../../code/objects.js'
import { isContainer } from '../../actors/refs.js'
import { partsOf, withParts } from '../identity/parts.js'
import { engineName } from '../instances/opaque.js'
import { keysIn } from '../orders.js'

/** The ways in which programs commonly write an id. */
export const spellingsOf = (id: string): string[] =>
  [id, id.replaceAll('-', '')].flatMap((text) => [text, text.toUpperCase(), text.toLowerCase()])

/** Replaces each prefix of `id` that has at least `minChars` characters with the same prefix of `other`. */
export function replaceId(text: string, id: string, other: string, minChars: number): string {
  const [olds, news] = [spellingsOf(id), spellingsOf(other)]
  let result = text
  for (const head of new Set(olds.map((old) => old.slice(0, minChars)))) {
    for (let at = result.indexOf(head); at >= 0; at = result.indexOf(head, at + head.length)) {
      const lengths = olds.map((old) => sharedLength(old, result.slice(at)))
      const length = Math.max(...lengths)
      result = result.slice(0, at) + news[lengths.indexOf(length)].slice(0, length) + result.slice(at + length)
    }
  }
  return result
}

function sharedLength(one: string, other: string): number {
  let length = 0
  while (length < one.length && one[length] === other[length]) length++
  return length
}

/** Deep-copies a value, and maps its strings and keys. An object that occurs twice does so in the copy, too. */
export function mapTexts<T>(value: T, change: (text: string) => string): T {
  const copies = new Map<object, object>()
  const copy = (part: unknown): unknown => {
    if (typeof part === 'string') return change(part)
    if (typeof part !== 'object' || part === null || engineName in part || !isContainer(part)) return part
    if (copies.has(part)) return copies.get(part)
    // Ends a cycle, which is refused when the step is recorded.
    copies.set(part, part)
    const parts = partsOf(part).map(copy)
    const made = isPlainObject(part)
      ? Object.fromEntries(keysIn(part).map((key, index) => [change(key), parts[index]]))
      : withParts(part, parts)
    copies.set(part, made)
    return made
  }
  return copy(value) as T
}
