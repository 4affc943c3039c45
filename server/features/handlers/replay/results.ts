/** Turns what a handler returns or throws into data, which a state can hold. */
import { types } from 'node:util'
import { classNameOf, isOpaque } from '../../../common/util/instances.js'
import { isBytes, isPlainObject } from '../../../engine/code/objects.js'
import { changeableWith, hasItems, partsOf } from '../../../engine/confinement/values/identity/parts.js'
import { changeable, fieldsOf } from '../../../engine/confinement/values/instances/classes.js'
import { copyOfKeys, keysIn } from '../../../engine/confinement/values/orders.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'

/** Naming the global `Response` would load it. */
export const isResponse = (value: unknown): value is Response =>
  Object.prototype.toString.call(value) === '[object Response]'

/** What a caller of the route would get. */
export async function readResponse(response: Response): Promise<object> {
  const text = response.bodyUsed ? '' : await response.text()
  const isJson = text !== '' && /\bjson\b/.test(response.headers.get('content-type') ?? '')
  return {
    status: response.status,
    headers: Object.fromEntries(response.headers),
    body: isJson ? JSON.parse(text) : text,
  }
}

/**
 * Replaces the parts that are no data: a function, a promise or a cycle by a word, and an instance with hidden state by
 * its public fields. The report names them.
 *
 * @param isLasting did the object exist before the run? Then a state holds it as a constant.
 */
export function summarize(
  value: unknown,
  isLasting: (part: object) => boolean,
  above: readonly unknown[] = [],
): unknown {
  if (Object(value) !== value) return value
  const object = value as object
  if (isOpaque(object) || isLasting(object) || isBytes(object)) return value
  if (above.includes(value)) return noted('circular')
  if (typeof value === 'function') return noted('function')
  if (types.isPromise(value)) return noted('Promise')
  const inner = (part: unknown) => summarize(part, isLasting, [...above, value])
  if (hasItems(object)) {
    const items = partsOf(object).map(inner)
    return partsOf(object).every((item, at) => Object.is(item, items[at])) ? value : changeableWith(object, items)
  }
  const fields = (isPlainObject(object) ? object : fieldsOf(object)) as Record<string, unknown> | undefined
  if (!fields) {
    noted(classNameOf(object))
    const shown = inner(publicFieldsOf(object))
    return value instanceof Error ? Object.assign(new Error(value.message), { name: value.name }, shown) : shown
  }
  const parts = new Map(keysIn(fields).map((key) => [key, inner(fields[key])]))
  if ([...parts].every(([key, part]) => Object.is(part, fields[key]))) return value
  const fill = (keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, parts.get(key)]))
  return isPlainObject(object) ? copyOfKeys(object, fill) : changeable(object, fill([...parts.keys()]))
}

function noted(name: string): string {
  sourcesOfNode()?.substitutions.note({ kind: 'summarizedResults', names: [name] })
  return `[${name}]`
}

/** Its own fields, and the values of its getters that are no objects. Such a getter may make a new instance each time. */
function publicFieldsOf(instance: object): Record<string, unknown> {
  const fields: Record<string, unknown> = { ...instance }
  for (let owner = instance; owner && owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
    for (const [key, { get }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      try {
        const value: unknown = get?.call(instance)
        if (get && Object(value) !== value && key !== 'stack') fields[key] ??= value
      } catch {}
    }
  }
  return fields
}
