/** Equality of values of the judge and of the product. */
import type { Pending } from './judge.js'
import { textOf } from './term.js'

/** Are the values equal for every program that does not compare identities? */
export function same(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && same({ ...a }, { ...b })
  if (a instanceof Map) return b instanceof Map && same([...a], [...b])
  if (a instanceof Set) return b instanceof Set && same([...a], [...b])
  if (Array.isArray(b) || b instanceof Map || b instanceof Set) return false
  const keys = Object.keys(a)
  const others = Object.keys(b)
  if (keys.length !== others.length) return false
  return keys.every((key, i) => key === others[i] && same(a[key as never], b[key as never]))
}

/** Index of each timer in another list; `undefined` if the lists do not hold the same timers. */
export function placesOf(timers: readonly Pending[], among: readonly Pending[]): readonly number[] | undefined {
  if (timers.length !== among.length) return undefined
  const places: number[] = []
  for (const { event, id, to } of timers) {
    const isIt = (other: Pending, place: number) =>
      !places.includes(place) && other.id === id && other.to === to && same(other.event, event)
    places.push(among.findIndex(isIt))
  }
  return places.includes(-1) ? undefined : places
}

/** The value with its keys and items in a fixed order. */
export function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(sorted)
  if (value instanceof Map) return new Map(byText([...value].map(sorted) as [unknown, unknown][]))
  if (value instanceof Set) return new Set(byText([...value].map(sorted)))
  const keys = Object.keys(value).sort()
  return Object.fromEntries(keys.map((key) => [key, sorted(value[key as keyof typeof value])]))
}

const byText = <T>(items: T[]): T[] => items.sort((a, b) => (textOf(a) < textOf(b) ? -1 : 1))
