/** Reads the places in a context at which `Growth` measures sizes. */
import { isPlainObject } from '../../code/objects.js'

/** The step of a path that leads to each entry of a list. */
export const eachEntry = '[]'

/** `log[].term` has the steps `log`, `[]` and `term`. */
export const stepsOf = (path: string): string[] => path.match(/\[\]|[^.[]+/g) ?? []

/** The values at the end of some steps. Where an object on the way is missing, the value is `undefined`. */
export const valuesAt = (context: unknown, steps: readonly string[]): unknown[] =>
  steps.reduce<unknown[]>(
    (values, step) =>
      values.flatMap((value) => (step !== eachEntry ? [Object(value)[step]] : Array.isArray(value) ? value : [])),
    [context],
  )

/** Is the number anywhere in a message? */
export function carries(message: unknown, number: number, depth = 4): boolean {
  if (typeof message !== 'object' || message === null) return message === number
  return depth > 0 && Object.values(message).some((part) => carries(part, number, depth - 1))
}

/** The number of values in a context, down to some depth. The parts of an instance do not count. */
export function sizeOf(value: unknown, depth = 6): number {
  if (typeof value !== 'object' || value === null || depth === 0) return 1
  let size = 1
  if (Array.isArray(value)) for (let at = 0; at < value.length; at++) size += sizeOf(value[at], depth - 1)
  else if (value instanceof Set || value instanceof Map) size += value.size
  else if (isPlainObject(value)) for (const key in value) size += sizeOf(value[key as never], depth - 1)
  return size
}

/** A run ends once a context has so many values, and so many times those of its start. Each step is slow by then. */
const overgrown = { values: 1000, factor: 10 }

/** @param size see {@link sizeOf} */
export const isOvergrown = (size: number, first: number): boolean =>
  size > Math.max(overgrown.values, overgrown.factor * first)
