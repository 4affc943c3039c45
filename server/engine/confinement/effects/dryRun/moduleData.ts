/**
 * The constants, enums and tables of modules in a dry run. They count as they are in this process, as for a guard. But
 * a falsy value or an empty table may be a blank that the application fills, so it stays unknown.
 */
import { types } from 'node:util'
import { exportOf, isObject, isPlainObject, propertyOf } from '../../../code/objects.js'
import { fieldOf, isUnknown, Unknown, unknown } from './values.js'

export class ModuleData {
  /** Has the run read any of it? */
  isUsed = false
  /** Has a table lacked a key? Then `undefined` may be more than a client that the model leaves out. */
  hasMissed = false

  /** @param isKnown if not, it serves only to find helpers */
  constructor(readonly isKnown: boolean) {}

  /** The value of a variable. */
  of(value: unknown): unknown {
    return this.isKnown && isUnknown(value) && value.here && !isObject(value.here) ? this.#used(value.here) : value
  }

  /** @param isComputed true for `table[key]`. A field that the code names may be one that the application adds. */
  member({ here, global }: Unknown, key: unknown, isComputed: boolean): unknown {
    const name = String(key)
    if (global) return new Unknown(undefined, `${global}.${name}`)
    if (!isObject(here) || types.isProxy(here)) return unknown
    // Compiled modules export through getters.
    if (Object.hasOwn(here, '__esModule')) return this.of(new Unknown(exportOf(here as never, name)))
    const value = fieldOf(here, name)
    if (!this.isKnown || !(Array.isArray(here) || isPlainObject(here))) return new Unknown(value)
    if (isComputed && !propertyOf(here, name)) return this.#missing(key, Object.keys(here).length)
    const isFirstOfEnum = value === 0 && fieldOf(here, '0') === name
    return isFirstOfEnum ? this.#used(0) : this.of(new Unknown(value))
  }

  /** The result of `get` or `has` on a map or a set; `unknown` for any other call. */
  lookUp({ here }: Unknown, method: unknown, key: unknown): unknown {
    const prototype = types.isMap(here) ? Map.prototype : types.isSet(here) ? Set.prototype : undefined
    if (!this.isKnown || !prototype || Object.getPrototypeOf(here) !== prototype || isObject(key)) return unknown
    const size = Reflect.get(prototype, 'size', here)
    const has = Reflect.apply(prototype.has, here, [key])
    if (method === 'has') return size > 0 ? this.#used(has) : unknown
    if (method !== 'get' || !types.isMap(here)) return unknown
    return has ? this.of(new Unknown(Map.prototype.get.call(here, key))) : this.#missing(key, size)
  }

  /** The items of an array; `undefined` for any other value. */
  items({ here }: Unknown): unknown[] | undefined {
    if (!this.isKnown || types.isProxy(here) || !Array.isArray(here) || here.length === 0) return undefined
    if (Object.getPrototypeOf(here) !== Array.prototype) return undefined
    return this.#used(Array.from({ length: here.length }, (_, at) => this.of(new Unknown(fieldOf(here, String(at))))))
  }

  /** Nobody files anything under a nullish key. */
  #missing(key: unknown, size: number): unknown {
    if (key != null && size === 0) return unknown
    this.hasMissed = true
    return this.#used(undefined)
  }

  #used<T>(value: T): T {
    this.isUsed = true
    return value
  }
}
