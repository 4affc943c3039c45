/** Compares the protocol of a search with the one about which the search is to say something. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { unprepared } from '../../search/index.js'
import { isLoosened } from '../../semantics/index.js'

/** The fields on which no step depends. All others are compared, so a new field cannot be forgotten. */
const inertFields: readonly PropertyKey[] = ['declaredAt', 'name', 'identity', 'picture', 'with', 'properties']

/**
 * The declared fields in which a searched protocol differs from another. Variants share the fields that they do not
 * change, so these are compared by identity.
 */
export function changedFields(searched: Protocol, original: Protocol, declared: Protocol): PropertyKey[] {
  const fields = new Set([...Object.keys(declared), 'timers', 'prematureTimeouts']) as Set<keyof Protocol>
  const isKept = (field: keyof Protocol) => [original, unprepared(original)].some((of) => of[field] === searched[field])
  return [...fields].filter((field) => !inertFields.includes(field) && !isKept(field))
}

/** Does a search take all steps of the declared protocol? It may still truncate runs, merge states or refine the tick. */
export const hasStepsOf = (searched: Protocol, declared: Protocol): boolean =>
  !isLoosened(searched) &&
  changedFields(searched, declared, declared).every((field) => ['within', 'growing', 'timing'].includes(String(field)))
