import type { EventObject } from 'xstate'
import { appendTo, getOrMake } from '../../../common/util/collections.js'
import { instanceOf, isOpaque } from '../../../common/util/instances.js'

/**
 * Compares plain values by their contents. Items of Maps and Sets are compared in order, because their order is
 * canonical here.
 */
export function same(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (isOpaque(a) || isOpaque(b) || Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (Array.isArray(a) && a.length !== (b as unknown[]).length) return false
  const instance = instanceOf(a)
  if (instance) return same(instance.fields, instanceOf(b)?.fields)
  if (a instanceof Map || a instanceof Set) return same([...a], [...(b as Iterable<unknown>)])
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>]
  const keys = Object.keys(left)
  return keys.length === Object.keys(right).length && keys.every((key) => key in right && same(left[key], right[key]))
}

/** A table whose keys are a role and the contents of an event. A run may have thousands of different requests. */
export class ByEvent<T> {
  readonly #buckets = new Map<string, { readonly role: string; readonly event: EventObject; readonly value: T }[]>()
  readonly #digests = new Map<EventObject, string>()

  /** The first value that was added for the {@link same} event. */
  get(role: string, event: EventObject): T | undefined {
    return this.#buckets.get(this.#digestOf(event))?.find((each) => each.role === role && same(each.event, event))
      ?.value
  }

  add(role: string, event: EventObject, value: T): void {
    appendTo(this.#buckets, this.#digestOf(event), { role, event, value })
  }

  #digestOf(event: EventObject): string {
    return getOrMake(this.#digests, event, () => digestOf(event, 0))
  }
}

const maxDigestDepth = 8

/** A text that is equal for the {@link same} values, and seldom for others. */
function digestOf(value: unknown, depth: number): string {
  if (typeof value !== 'object' || value === null) return String(value)
  if (depth === maxDigestDepth || isOpaque(value)) return ''
  const parts = instanceOf(value)?.fields ?? (value instanceof Map || value instanceof Set ? [...value] : value)
  return Object.entries(parts)
    .map(([key, part]) => `${key}:${digestOf(part, depth + 1)}`)
    .sort()
    .join()
}
