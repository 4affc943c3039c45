/** The fields of a context, and the conditions with which a bound detects that they have changed. */
import type { JsonValue } from '../../../common/util/json.js'
import { isIdentifier } from '../../../runtime/language/syntax.js'
import { written } from '../reading/code.js'

const maxDepth = 3

export interface Field {
  readonly path: readonly string[]
  /** A condition that is true if the field differs from the start. */
  readonly test: string
}

const fieldOf = (data: JsonValue | undefined, key: string): JsonValue | undefined =>
  data !== null && typeof data === 'object' ? (data as Record<string, JsonValue>)[key] : undefined

const accessOf = (path: readonly string[]): string => `context.${path.join('?.')}`

/** A condition that is true if a list, a set, a map or an object has changed its size. */
function sizeTest(path: readonly string[], initial: object): string {
  const text = accessOf(path)
  if (Array.isArray(initial)) return `(${text}?.length ?? 0) !== ${initial.length}`
  const [items] = Object.values(initial)
  return items ? `(${text}?.size ?? 0) !== ${items.length}` : `Object.keys(${text} ?? {}).length !== 0`
}

export function fieldsIn(initial: JsonValue, above: readonly string[] = []): Field[] {
  return Object.entries(initial ?? {}).flatMap(([name, value]): Field[] => {
    const path = [...above, name]
    if (!isIdentifier(name) || name.startsWith('$')) return []
    if (value === null || fieldOf(value, '$undefined')) return [{ path, test: `${accessOf(path)} != null` }]
    if (typeof value !== 'object') return [{ path, test: `${accessOf(path)} !== ${written(value)}` }]
    const [key] = Object.keys(value)
    if (Array.isArray(value) || key === undefined || key === '$set' || key === '$map')
      return [{ path, test: sizeTest(path, value) }]
    return path.length >= maxDepth || key.startsWith('$') ? [] : fieldsIn(value, path)
  })
}
