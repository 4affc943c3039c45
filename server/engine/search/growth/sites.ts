/** Helpers for paths into a context, such as `log[].term`, at which `GrowthDetector` measures sizes. */
import { isPlainObject } from '../../code/objects.js'

/** The path segment that stands for every entry of a list. */
export const eachEntry = '[]'

/** Splits a path into segments: `log[].term` gives `log`, `[]` and `term`. */
export const pathSegmentsOf = (path: string): string[] => path.match(/\[\]|[^.[]+/g) ?? []

/** All values at a path. A missing object along the path gives `undefined`. */
export const valuesAt = (context: unknown, steps: readonly string[]): unknown[] =>
  steps.reduce<unknown[]>(
    (values, step) =>
      values.flatMap((value) => (step !== eachEntry ? [Object(value)[step]] : Array.isArray(value) ? value : [])),
    [context],
  )

/** Whether the number occurs in a message, at most `depth` levels deep. */
export function containsNumber(message: unknown, number: number, depth = 4): boolean {
  if (typeof message !== 'object' || message === null) return message === number
  return depth > 0 && Object.values(message).some((part) => containsNumber(part, number, depth - 1))
}

/** Counts the values in a context, down to `depth`. A class instance counts as one. */
export function sizeOf(value: unknown, depth = 6): number {
  if (typeof value !== 'object' || value === null || depth === 0) return 1
  let size = 1
  if (Array.isArray(value)) for (let at = 0; at < value.length; at++) size += sizeOf(value[at], depth - 1)
  else if (value instanceof Set || value instanceof Map) size += value.size
  else if (isPlainObject(value)) for (const key in value) size += sizeOf(value[key as never], depth - 1)
  return size
}

/** A run stops once a context's size exceeds `values` and `factor` times its initial size, as steps then get slow. */
const contextSizeLimit = { values: 1000, factor: 10 }

/** Whether a context is too large. @param size see {@link sizeOf} @param first the context's initial size */
export const isOvergrown = (size: number, first: number): boolean =>
  size > Math.max(contextSizeLimit.values, contextSizeLimit.factor * first)
