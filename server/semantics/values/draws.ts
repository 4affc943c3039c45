/** The ids, random numbers and choices that a piece of a step gets. What it makes may keep them out of sight. */

let drawn: (string | number)[] | undefined

export function noteDraw<T extends string | number>(value: T): T {
  drawn?.push(value)
  return value
}

export function withDraws<T>(work: () => T): { result: T; draws: readonly (string | number)[] } {
  const outer = drawn
  const draws: (string | number)[] = []
  drawn = draws
  try {
    return { result: work(), draws }
  } finally {
    drawn = outer
    outer?.push(...draws)
  }
}
