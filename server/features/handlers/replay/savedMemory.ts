/**
 * Memory as plain data: the cells that differ from how the check has found them, and the new objects that these lead to.
 * Objects are numbered in visiting order, so equal memories give equal data, with the same aliases and cycles.
 */
import { types } from 'node:util'
import type { SavedMemory, SavedPart } from '../../../../protocols/model/roles/asyncRuntime.js'
import { isOpaque } from '../../../common/util/instances.js'
import { classWith, hidesState, keysOf } from '../../../engine/code/graph/contents.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import { internalsOf } from '../../../engine/code/inspector.js'
import { type Cell, type Contents, reshape, shapeOf } from '../../../engine/confinement/outside/cells.js'
import { isWatchedForOrder } from '../../../engine/confinement/values/orders.js'

const classes = { Object, Array, Map, Set, Date, Error, TypeError, RangeError, SyntaxError }

/** The prototypes whose instances {@link shapeOf} describes completely. */
const bases = new Map<object | null, string>(Object.entries(classes).map(([name, made]) => [made.prototype, name]))

const hasIdentity = (value: unknown): boolean => Object(value) === value || typeof value === 'symbol'

class NoData extends Error {}

export class MemoryCodec {
  /** Of the cells, and of what has been there from the start. One counts only among those of the same variable. */
  readonly #names = new Map<unknown, string>()
  readonly #named = new Map<string, unknown>()

  constructor(cells: readonly Cell[]) {
    const counts = new Map<string, number>()
    for (const cell of cells) {
      const { variable } = cell.origin
      for (const each of [cell, cell.owner, ...cell.first]) {
        if (!hasIdentity(each) || this.#names.has(each)) continue
        counts.set(variable, (counts.get(variable) ?? 0) + 1)
        const name = `${variable} ${counts.get(variable)}`
        this.#names.set(each, name)
        this.#named.set(name, each)
      }
    }
  }

  /** `undefined` if they lead to something new that is more than data, such as a closure or a pending promise. */
  save(changed: readonly Cell[]): SavedMemory | undefined {
    const numbers = new Map<object, number>()
    const partOf = (value: unknown): SavedPart => {
      if (!hasIdentity(value)) return value as SavedPart
      if (this.#names.has(value)) return [this.#names.get(value)!]
      if (typeof value !== 'object') throw new NoData()
      if (!numbers.has(value!)) numbers.set(value!, numbers.size)
      return [numbers.get(value!)!]
    }
    try {
      const cells = changed.map((cell) => [this.#names.get(cell)!, ...cell.get().map(partOf)])
      const objects: SavedPart[][] = []
      // The map grows meanwhile.
      for (const object of numbers.keys()) objects.push(this.#describe(object).map(partOf))
      return { cells, objects }
    } catch (error) {
      if (error instanceof NoData) return undefined
      throw error
    }
  }

  /** Its kind, the prototype of the user's class if it has one, and its shape. For a promise, its state and result. */
  #describe(object: object): Contents {
    if (types.isProxy(object) || isOpaque(object)) throw new NoData()
    const prototype = Object.getPrototypeOf(object)
    if (prototype === Promise.prototype) {
      const [state, result] = internalsOf(object)
      // Settling the copy would call a method `then`.
      if (state === 'pending' || Object.keys(object).length > 0 || 'then' in Object(result)) throw new NoData()
      return [state, result]
    }
    const base = this.#baseOf(prototype)
    const kind = bases.get(base) ?? 'Object'
    const isError = kind.endsWith('Error')
    const tag = Object.prototype.toString.call(object)
    if (tag !== `[object ${isError ? 'Error' : kind}]` || hidesState(prototype)) throw new NoData()
    if (kind !== 'Object' && isWatchedForOrder(object)) throw new NoData()
    // A stack has paths, which are in no state.
    const keys = keysOf(object).filter((key) => !isError || key !== 'stack')
    return [kind, prototype === base && base ? undefined : prototype, ...shapeOf(object, keys)]
  }

  #baseOf(prototype: object | null): object | null {
    if (prototype === null || bases.has(prototype)) return prototype
    const made = this.#names.has(prototype) && classWith(prototype)
    if (!made || makerOf(made).kind !== 'user') throw new NoData()
    return this.#baseOf(Object.getPrototypeOf(prototype))
  }

  load({ cells, objects }: SavedMemory): void {
    const made: object[] = []
    const valueFor = (part: SavedPart): unknown => {
      if (!Array.isArray(part)) return part
      return typeof part[0] === 'string' ? this.#named.get(part[0]) : (made[part[0]] ??= make(objects[part[0]]))
    }
    const make = ([kind, second]: readonly SavedPart[]): object => {
      if (kind === 'fulfilled') return Promise.resolve(valueFor(second))
      if (kind === 'rejected') return handled(Promise.reject(valueFor(second)))
      const object = Reflect.construct(classes[kind as keyof typeof classes], kind === 'Date' ? [0] : [])
      return second === undefined ? object : Object.setPrototypeOf(object, valueFor(second) as object)
    }
    for (const [at, [kind, , ...shape]] of objects.entries())
      if (String(kind) in classes) reshape(valueFor([at]) as object, shape.map(valueFor))
    for (const [name, ...contents] of cells) (this.#named.get(name as string) as Cell).set(contents.map(valueFor))
  }
}

/** A rejection that nobody had handled has stopped the node. */
function handled(promise: Promise<unknown>): Promise<unknown> {
  promise.catch(() => {})
  return promise
}
