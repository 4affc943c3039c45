/** A collection whose ids a service counts up is compared like a table with a sequence. */
import { types } from 'node:util'
import { partsOf } from '../../../engine/confinement/index.js'
import { entriesOf } from './terms.js'

type Row = { readonly id: number }

const keyedIn = (collection: object): (readonly [unknown, unknown])[] =>
  types.isMap(collection) ? [...Map.prototype.entries.call(collection)] : entriesOf(collection)

export function rowsIn(collection: unknown): readonly unknown[] {
  if (typeof collection !== 'object' || collection === null) return []
  if (Array.isArray(collection)) return partsOf(collection)
  const entries = keyedIn(collection)
  // Any other key says something that its row does not.
  return entries.every(([key, row]) => String(key) === String(Object(row).id)) ? entries.map(([, row]) => row) : []
}

/**
 * The rows, if the greatest `id` is their number, or if a counter of the service has passed it. Other ids may have come
 * from the requests, and must be equal.
 */
export function countedRowsIn(collection: unknown, initial: object, state: object): readonly Row[] | undefined {
  const rows = rowsIn(collection) as readonly Row[]
  if (rows.length === 0 || !rows.every((row) => Number.isInteger(Object(row).id))) return undefined
  // Any other order of a list is data.
  if (Array.isArray(collection) && rows.some(({ id }, at) => at > 0 && id < rows[at - 1].id)) return undefined
  const last = Math.max(...rows.map(({ id }) => id))
  const hasPassed = ([key, start]: readonly [string, unknown]): boolean => {
    const now = Reflect.get(state, key)
    return (
      typeof start === 'number' && /id|next|last|seq|count/i.test(key) && start < now && start <= last && last <= now
    )
  }
  return last === rows.length || entriesOf(initial).some(hasPassed) ? rows : undefined
}
