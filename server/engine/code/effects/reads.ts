/** What an analysed function reads outside of itself, in the terms in which writes are recorded. */
import { isObject, partsOf } from '../objects.js'
import { anyKey, fieldOf, type Key, type Thing, type Things, variableOf } from './things.js'

export class Reads {
  /** Maps each write that it would notice to the name of the variable that leads there. */
  readonly noticed = new Map<object | string, string>()
  /** The objects that it passes to code which is not analysed, with the expression that leads there. */
  readonly passed = new Map<object, string>()
  /** The objects in its result, each with the field of the result that leads there. */
  readonly returned = new Map<object, string>()
  readonly #names = new Map<Thing, string>()

  variable(name: string, value: Things): void {
    this.noticed.set(variableOf(name), name)
    this.#name(value, name)
  }

  /** @param parts the possible values of the member */
  member(of: Things, key: Key, parts: Things): void {
    for (const [object, path] of this.#objects(of, false)) {
      const writes = key === anyKey ? [object] : [fieldOf(object, key), fieldOf(object, anyKey)]
      for (const write of writes) this.noticed.set(write, path.split('.')[0])
      this.#name(parts, key === anyKey ? path : `${path}.${key}`)
    }
  }

  pass(things: Things): void {
    for (const [object, name] of this.#objects(things, true)) this.passed.set(object, name)
  }

  /** Other code gets the result, and may read any of it. */
  result(things: Things): void {
    this.pass(things)
    for (const thing of things) {
      const fields = thing.kind === 'made' ? thing.fields : []
      for (const [key, value] of fields)
        for (const [object, name] of this.#objects(value, true)) this.returned.set(object, key === anyKey ? name : key)
      for (const [object, name] of this.#objects([thing], false)) {
        // An object that is spread into the result only lends its parts.
        if (thing.kind === 'outer') this.returned.set(object, name)
        for (const [part, key] of partsOf(object)) this.returned.set(part, key)
      }
    }
  }

  #name(things: Things, name: string): void {
    for (const thing of things) if (!this.#names.has(thing)) this.#names.set(thing, name)
  }

  /** The outside objects among the things, and those that were spread into them. @param isDeep also those in fields */
  *#objects(things: Things, isDeep: boolean): Iterable<[object, string]> {
    const all = new Set(things)
    for (const thing of all) {
      if (thing.kind === 'outer' && isObject(thing.value)) yield [thing.value, this.#names.get(thing) ?? 'an object']
      if (thing.kind !== 'made') continue
      for (const part of [thing.bases, ...(isDeep ? thing.fields.values() : [])].flat()) all.add(part)
    }
  }
}
