/** Finds the line at which a step compares objects by identity. `===` cannot be intercepted, but reads can. */
import { instanceOf } from '../../../../common/util/instances.js'
import { keysIn } from '../orders.js'
import { isObject } from './parts.js'

/** Maximum number of property reads that are tested as the culprit, starting from the last. */
const maxReads = 500

/** A step whose result depends on which of several equal objects are the same object. */
export class IdentityError extends Error {
  override readonly name = 'IdentityError'

  /** @param path of one of the objects, such as `event.id` */
  constructor(path = 'an object') {
    super(
      `it compares ${path} with an equal object by identity, as ===, includes, indexOf and has do. A model cannot ` +
        'tell whether two equal objects are the same one. Compare their fields, or use a string or a number as the id.',
    )
  }
}

/**
 * The error for a step that depends on identities, with the stack of the last read that makes a difference. For this,
 * the step runs once for each read of a suspect object, and only that read gets another, equal object.
 *
 * @param otherFor returns an equal object for a doubtful one; otherwise `undefined`
 * @param isSame runs the step. Does it give the same result as before?
 */
export function identityError(
  context: object,
  event: object,
  otherFor: (object: object) => object | undefined,
  isSame: (context: object, event: object) => boolean,
): IdentityError {
  let reads = 0
  let swapped = -1
  let error = new IdentityError()
  const probe = (value: unknown, path: string): unknown => {
    if (!isObject(value) || value instanceof Set || value instanceof Map || instanceOf(value)) return value
    const made = Array.isArray(value) ? [] : {}
    for (const key of keysIn(value)) {
      const part = value[key as never] as unknown
      const place = Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`
      const other = isObject(part) ? otherFor(part) : undefined
      const usual = other ? part : probe(part, place)
      const get = () => {
        if (!other || reads++ !== swapped) return usual
        error = new IdentityError(place)
        Error.captureStackTrace(error, get)
        return other
      }
      Object.defineProperty(made, key, { get, enumerable: true })
    }
    return Object.freeze(made)
  }
  const probes = [probe(context, 'context'), probe(event, 'event')] as [object, object]
  if (!isSame(...probes)) return error
  const all = reads
  for (swapped = all - 1; swapped >= Math.max(0, all - maxReads); swapped--) {
    reads = 0
    if (!isSame(...probes)) return error
  }
  return new IdentityError()
}
