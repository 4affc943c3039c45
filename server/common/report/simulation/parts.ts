/** Packs JSON values with structural sharing: equal subvalues are stored once. */
import { getOrMake } from '../../util/collections.js'

/** A primitive, or an array or object whose members are indices of earlier parts. */
type Part = string | number | boolean | null | readonly number[] | { readonly [key: string]: number }
export type Parts = readonly Part[]

export class Packing {
  readonly parts: Part[] = []
  /** Indices by JSON text. Looking up the whole text is faster than traversing a known value. */
  readonly #indices = new Map<string, number>()

  /** Adds a value with its parts. @returns its index */
  add(value: unknown): number {
    const text = JSON.stringify(value)
    return getOrMake(this.#indices, text, () => {
      const part = mapped(value, (inner) => this.add(inner)) as Part
      return this.parts.push(part) - 1
    })
  }
}

/** Returns the value at each index. Equal values are the same object. */
export function unpacked(parts: Parts): unknown[] {
  const values: unknown[] = []
  for (const part of parts) values.push(mapped(part, (index) => values[index as number]))
  return values
}

/** Maps the members of an array or object. Primitives are returned unchanged. */
function mapped(value: unknown, change: (part: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(change)
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, change(part)]))
}
