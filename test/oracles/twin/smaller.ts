/** Makes a term smaller by leaving out parts of it, as long as it still has a given property. */
import { Call } from './term.js'

/** @param shows returns whether a smaller term still has the property; an error counts as no */
export function smallest<T>(term: T, shows: (term: T) => boolean): T {
  let found = term
  // Candidates that have just failed mostly fail again, so they are tried again only at the end.
  for (let from = 0; ;) {
    const candidates = [...smallerThan(found)] as T[]
    const place = first(candidates, from, shows)
    if (place === undefined && from === 0) return found
    if (place !== undefined) found = candidates[place]
    from = place ?? 0
  }
}

function first<T>(candidates: readonly T[], from: number, shows: (term: T) => boolean): number | undefined {
  for (let place = from; place < candidates.length; place++) {
    try {
      if (shows(candidates[place])) return place
    } catch {
      // XState refuses the machine, because a necessary part is missing.
    }
  }
  return undefined
}

/** Terms without one part, or with a smaller part. The largest steps come first. */
function* smallerThan(term: unknown): Iterable<unknown> {
  if (typeof term === 'number' && term > 0) yield term >= 100 ? term - 100 : 0
  if (typeof term !== 'object' || term === null || term instanceof Map || term instanceof Set) return
  if (term instanceof Call) {
    yield* term.args.filter((arg) => arg instanceof Call)
    for (const args of smallerThan(term.args)) yield new Call(term.word, args as unknown[])
    return
  }
  if (Array.isArray(term)) {
    yield* term.map((_, index) => term.toSpliced(index, 1))
    for (const [index, part] of term.entries()) for (const less of smallerThan(part)) yield term.with(index, less)
    return
  }
  const entries = Object.entries(term)
  for (const [key] of entries) yield Object.fromEntries(entries.filter(([other]) => other !== key))
  for (const [key, part] of entries) for (const less of smallerThan(part)) yield { ...term, [key]: less }
}
