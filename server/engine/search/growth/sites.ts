/** Reads the places in a context at which `Growth` measures sizes. */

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
