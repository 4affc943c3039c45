/** The ids, random numbers and choices that a piece of a step gets. What it makes may keep them out of sight. */
import { defer, unwind } from '../../../protocols/model/cleanups.js'

let drawn: (string | number)[] | undefined

export function noteDraw<T extends string | number>(value: T): T {
  drawn?.push(value)
  return value
}

export function withDraws<T>(work: () => T): { result: T; draws: readonly (string | number)[] } {
  const outer = drawn
  const draws: (string | number)[] = []
  drawn = draws
  const level = defer(() => {
    drawn = outer
    outer?.push(...draws)
  })
  try {
    return { result: work(), draws }
  } finally {
    unwind(level)
  }
}
