/** Adds source locations to what a report says about growing values and large parts of the state. */
import { type Search, writerOf } from '../search/index.js'
import { placeOf } from '../traces/index.js'
import type { Growing } from '../wire/estimate.js'
import type { LargeParts } from '../wire/largeParts.js'

export function growingWithPlace(search: Search, growing: Growing | undefined): Growing | undefined {
  if (!growing?.site?.path) return growing
  // A path such as `log.entries` leads to a part of the key `log`.
  const [key] = growing.site.path.split(/[.[]/)
  return { ...growing, ...placeIn(search, growing.site.role, key) }
}

export function largeWithPlaces(search: Search, large: LargeParts | undefined): LargeParts | undefined {
  const parts = large?.parts.map((part) =>
    part.kind === 'context' ? { ...part, ...placeIn(search, part.role!, part.name) } : part,
  )
  return large && { ...large, parts: parts! }
}

function placeIn(search: Search, role: string, key: string): Pick<Growing, 'place' | 'at'> {
  const writer = writerOf(search, role, key)
  const place = writer && placeOf(stackIn(writer))
  return place ? { place: place.text, ...(place.at && { at: place.at }) } : {}
}

/** Captures a stack trace inside an author's function, by passing it an argument that throws when it is read. */
function stackIn(author: (given: object) => unknown): string | undefined {
  const fault = new Error()
  const read = () => {
    Error.captureStackTrace(fault, read)
    throw fault
  }
  try {
    author(new Proxy({}, { get: read }))
  } catch {
    return fault.stack
  }
  return undefined
}
