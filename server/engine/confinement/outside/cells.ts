/** The places outside of the model that can be given their contents back: objects, variables and private fields. */
import { types } from 'node:util'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { type AnyFunction, isFunction, referencesOf, sourceOf } from '../../code/functions.js'
import { areSame } from '../../code/graph/contents.js'
import type { Origin } from '../../code/graph/summary.js'
import { evaluatingInCalls, isDebuggerAttached } from '../../code/inspector.js'
import { itemsHeldBy, refill } from '../../code/items.js'
import { ownKeysOf, partsOf } from '../../code/objects.js'
import { tryBriefly } from '../timeouts.js'
import { during } from '../values/running.js'

export type Contents = readonly unknown[]

export interface Cell {
  /** The object, or a function that uses the variable. */
  readonly owner: object
  /** The name of the variable or of the private field; empty for the properties and items of an object. */
  readonly name: string
  readonly origin: Origin
  readonly first: Contents
  get(): Contents
  set(contents: Contents): void
}

const [writable, enumerable, configurable, accessor] = [1, 2, 4, 8]
/** A key, its attributes, its value or getter, and its setter. */
const perProperty = 4

/** Whether it is extensible, the number of its properties, these in their order, and then its items or its time. */
export function shapeOf(object: object, keys = ownKeysOf(object)): Contents {
  // A loop, because every stretch of a check reads all cells twice, and `flatMap` is slow.
  const shape: unknown[] = [Object.isExtensible(object), keys.length]
  for (const key of keys) {
    const own = Object.getOwnPropertyDescriptor(object, key)!
    const kind = 'get' in own ? accessor : writable * Number(own.writable)
    const attributes = kind + enumerable * Number(own.enumerable) + configurable * Number(own.configurable)
    shape.push(key, attributes, own.get ?? own.value, own.set)
  }
  const items = types.isDate(object) ? [object.getTime()] : itemsHeldBy(object)
  return items.length > 0 ? shape.concat(items) : shape
}

/** @param shape result of {@link shapeOf} */
export function reshape(object: object, [isExtensible, count, ...parts]: Contents): void {
  const keys = ownKeysOf(object)
  const moved = keys.findIndex((key, at) => at >= Number(count) || key !== parts[perProperty * at])
  // A key comes back to its place only if all later ones are added again.
  if (moved >= 0) for (const key of keys.slice(moved)) Reflect.deleteProperty(object, key)
  const end = perProperty * Number(count)
  for (let at = 0; at < end; at += perProperty) {
    const [key, attributes, value, set] = parts.slice(at, at + perProperty) as [PropertyKey, number, never, never]
    const has = (attribute: number): boolean => (attributes & attribute) !== 0
    const held = has(accessor) ? { get: value, set } : { value, writable: has(writable) }
    Reflect.defineProperty(object, key, { ...held, enumerable: has(enumerable), configurable: has(configurable) })
  }
  if (types.isDate(object)) object.setTime(parts[end] as number)
  else refill(object, parts.slice(end))
  if (!isExtensible) Object.preventExtensions(object)
}

/** `undefined` if its contents are not all in its properties and items. */
export function cellOfObject(owner: object, origin: Origin): Cell | undefined {
  const { isArrayBufferView, isAnyArrayBuffer, isProxy, isWeakMap, isWeakSet } = types
  const isOpaque = [isArrayBufferView, isAnyArrayBuffer, isProxy, isWeakMap, isWeakSet].some((is) => is(owner))
  if (isOpaque || owner instanceof WeakRef) return undefined
  const get = () => shapeOf(owner)
  return { owner, name: '', origin, first: get(), get, set: (shape) => reshape(owner, shape) }
}

type Accessors = readonly [get: (owner: object) => unknown, set: (owner: object, value: unknown) => void]

const opened = new WeakMap<object, Map<string, Accessors>>()

/** A variable of a closure, or a private field. Only code in its scope can assign it: see {@link openSlots}. */
export class Slot implements Cell {
  /** @param inspect reads it through the inspector */
  constructor(
    readonly owner: object,
    readonly name: string,
    readonly origin: Origin,
    readonly first: Contents,
    readonly inspect: () => Contents,
  ) {}

  get #accessors(): Accessors | undefined {
    return opened.get(this.owner)?.get(this.name)
  }

  get isOpen(): boolean {
    return this.#accessors !== undefined
  }

  get(): Contents {
    return this.#accessors ? [this.#accessors[0](this.owner)] : this.inspect()
  }

  set([value]: Contents): void {
    this.#accessors![1](this.owner, value)
  }

  /** Keeps the accessors, and takes its first value, if they are its own and not those of a namesake. */
  try(accessors: Accessors): void {
    const [get, set] = accessors
    const [before, mark] = [get(this.owner), {}]
    set(this.owner, mark)
    const isOwn = this.inspect()[0] === mark
    set(this.owner, isOwn ? this.first[0] : before)
    if (isOwn) getOrMake(opened, this.owner, () => new Map()).set(this.name, accessors)
  }
}

export const isClosed = (cell: Cell): cell is Slot => cell instanceof Slot && !cell.isOpen

/**
 * Runs code that has changed some slots once more. When it calls a function in the scope of one, the debugger makes a
 * getter and a setter there, and the slot gets its first value back. So the code takes the same way as before.
 *
 * @param functions all that the code can reach
 */
export function openSlots(slots: readonly Slot[], functions: readonly AnyFunction[], runAgain: () => void): void {
  const names = [...new Set(slots.map(({ name }) => name))]
  const expressionsIn = (user: AnyFunction): string[] =>
    names.flatMap((name) => {
      const isField = name.startsWith('#')
      // The user of a field may be a private method, which is called by another one.
      const isInScope = isField ? sourceOf(user).includes('#') : referencesOf(user).some((each) => each.name === name)
      const place = isField ? `$owner.${name}` : name
      return isInScope ? `['${name}', ($owner) => ${place}, ($owner, $value) => { ${place} = $value }]` : []
    })
  const take = (made: unknown): void => {
    const [name, ...accessors] = made as [string, ...Accessors]
    for (const slot of slots) {
      // The namesake may be a constant, an import, or the field of another class.
      if (slot.name === name && !slot.isOpen) unlessThrown(() => slot.try(accessors))
    }
  }
  const staticMethods = functions.flatMap((each) => partsOf(each).map(([part]) => part)).filter(isFunction)
  evaluatingInCalls(
    new Map([...functions, ...staticMethods].map((user) => [user, expressionsIn(user)])),
    take,
    runAgain,
  )
}

/**
 * Like {@link openSlots}, where no code can be run again. It calls the functions that use the slots, with empty
 * arguments. So it needs the guard against effects.
 *
 * @param all the cells that these calls may change. They keep their contents.
 */
export function openByCalls(wanted: readonly Cell[], all: readonly Cell[], functions: readonly AnyFunction[]): void {
  if (isDebuggerAttached()) return
  const slots = wanted.filter(isClosed)
  const usersOf = ({ name, owner }: Slot): AnyFunction[] =>
    name.startsWith('#') ? functions.filter((each) => sourceOf(each).includes(name)) : [owner as AnyFunction]
  const before = all.map((cell) => cell.get())
  const callAll = (): void => {
    for (const slot of slots)
      for (const user of usersOf(slot))
        if (!slot.isOpen) unlessThrown(() => Reflect.apply(user, {}, [{ context: {}, event: {} }]))
  }
  openSlots(slots, slots.flatMap(usersOf), () => during('isTentative', true, () => tryBriefly(callAll)))
  for (const [at, cell] of all.entries()) if (!isClosed(cell) && !areSame(cell.get(), before[at])) cell.set(before[at])
}
