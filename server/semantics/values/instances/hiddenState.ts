/**
 * Detects mutation of opaque constants. Such a constant is shared by all states, so a change would leak into states to
 * which it does not belong. Its contents are therefore compared after each step: properties, items, private fields, and
 * the variables that its functions close over.
 */
import { Stream } from 'node:stream'
import { inspect, types } from 'node:util'
import { type AnyFunction, isFunction, mayContain } from '../../../code/functions.js'
import { type NamedValue, privateFieldsOf } from '../../../code/inspector.js'
import { type AnyNode, assignedBy, memberOf, nameOf, textOf } from '../../../code/syntax.js'
import { capturedBy, type Follow, walk } from '../../../code/walk.js'
import { opaqueName } from '../../../wire/text/instances.js'
import { entriesIn, itemsIn } from '../orders.js'
import { constructorsOf, hidesState, isBytes } from './classes.js'
import { engineName } from './opaque.js'

/** Limits on the walk through one constant, which may lead into a large package. The nearest parts come first. */
const maxWalked = { closures: 2, functions: 100, parts: 20_000 }
/** V8's inspector is consulted after every step up to this count, and then after one step in 16. */
const maxInspected = 5000

/** Contents of one object, and how to read them again. */
interface Reading {
  readonly parts: readonly unknown[]
  readonly read: () => readonly unknown[]
  readonly needsInspector: boolean
}

export class HiddenChange extends Error {}

export class HiddenState {
  readonly #constants: { readonly name: string; readonly readings: readonly Reading[] }[] = []
  readonly #seen = new Set<object>()
  #steps = 0

  add(constant: unknown): void {
    const readings = readingsOf([constant], this.#seen)
    if (readings.length > 0) this.#constants.push({ name: opaqueName(constant) as string, readings })
  }

  /** @throws HiddenChange if a constant has changed */
  check(): void {
    if (this.#constants.length === 0) return
    const inspects = this.#steps++ < maxInspected || this.#steps % 16 === 0
    const isAsBefore = ({ parts, read, needsInspector }: Reading) =>
      (needsInspector && !inspects) || areSame(read(), parts)
    const changed = this.#constants.find(({ readings }) => !readings.every(isAsBefore))
    if (!changed) return
    throw new HiddenChange(
      `it changes something inside of [${changed.name}]. All states share this object, so a check cannot follow the ` +
        'change. Keep that data in the context, or give the machine an immutable stub.',
    )
  }
}

/** All objects reachable from the given constants. */
export function objectsIn(constants: readonly unknown[]): ReadonlySet<object> {
  const seen = new Set<object>()
  readingsOf(constants, seen)
  return seen
}

const isOfThis = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' ? isOfThis(node.object) : node.type === 'ThisExpression'

/** `sort` and the like are missing, because they mostly work on a copy. */
const resizers = new Set(
  'push pop shift unshift splice set add delete clear getOrInsert getOrInsertComputed'.split(' '),
)

/** Is it a change of a member of `this`, or a call that changes a collection? */
const isChange = (node: AnyNode): boolean =>
  node.type === 'CallExpression' ? resizers.has(memberOf(node.callee)) : assignedBy(node).some(isOfThis)

const isOwnCall = (node: AnyNode): boolean =>
  node.type === 'CallExpression' && textOf(node.callee) === `this.${nameOf(node.callee)}`

const changing = new WeakMap<AnyFunction, boolean>()

/** May a call of this method change what its owner holds, as far as its source shows? */
export function mayChangeState(method: AnyFunction, owner: object): boolean {
  if (!changing.has(method)) {
    const others = mayContain(method, isOwnCall) ? constructorsOf(Object.getPrototypeOf(owner)) : []
    const changes = [method, ...others].some((each) => mayContain(each, isChange))
    changing.set(method, changes || mayAssign(method, capturedBy(method)))
  }
  return changing.get(method) as boolean
}

export const areSame = (one: readonly unknown[], other: readonly unknown[]): boolean =>
  one.length === other.length && one.every((part, i) => Object.is(part, other[i]))

/** @param seen objects to skip. The visited ones are added to it. */
function readingsOf(constants: readonly unknown[], seen: Set<object>): Reading[] {
  const readings: Reading[] = []
  let functions = 0
  let followed = constants.length
  /** @param closures number of closures that were crossed to reach the object */
  const visit = (object: object, follow: Follow<number>, closures = 0): void => {
    if (!isWalked(object) || seen.has(object)) return
    seen.add(object)
    const parts = contentsOf(object)
    // Skip objects whose contents differ from read to read, as a Proxy's may.
    if (!areSame(parts, contentsOf(object))) return
    readings.push({ parts, read: () => contentsOf(object), needsInspector: false })
    for (const part of parts) if (followed++ < maxWalked.parts) follow(part, closures)
    if (isFunction(object) && (closures >= maxWalked.closures || functions++ >= maxWalked.functions)) return
    const hidden = hiddenIn(object)
    for (const part of hidden.flat())
      if (followed++ < maxWalked.parts) follow(part, closures + Number(isFunction(object)))
    // The inspector is slow, so it is asked again only about what the code assigns.
    const code = isFunction(object) ? [object] : constructorsOf(Object.getPrototypeOf(object))
    if (code.some((each) => mayAssign(each, hidden)))
      readings.push({ parts: hidden.flat(), read: () => hiddenIn(object).flat(), needsInspector: true })
  }
  walk(constants, visit)
  return readings
}

/** Is this a machine, or one of its states? XState fills their caches as they are used. */
const isOfMachine = (value: object): boolean =>
  (Object.hasOwn(value, 'implementations') && Object.hasOwn(value, 'root')) ||
  (Object.hasOwn(value, 'machine') && Object.hasOwn(value, 'transitions') && Object.hasOwn(value, 'config'))

/** Skips objects that the engine or the host changes by itself, for example when a machine prints. */
export const isWalked = (value: object): boolean =>
  !Object.hasOwn(value, engineName) &&
  !(value instanceof Stream) &&
  !isOfMachine(value) &&
  !types.isModuleNamespaceObject(value) &&
  ![globalThis, process, console].includes(value as never)

/** A shallow snapshot of an object's keys, values and items. Getters are not called, because that would run code. */
export function contentsOf(object: object): unknown[] {
  if (isBytes(object)) return [object.byteLength > maxWalked.parts ? '' : String(new Uint8Array(object))]
  const parts: unknown[] = []
  for (const key of Reflect.ownKeys(object)) {
    if (typeof object === 'function' && !Object.prototype.propertyIsEnumerable.call(object, key)) continue
    parts.push(key, Object.getOwnPropertyDescriptor(object, key)?.value)
  }
  if (types.isMap(object)) return parts.concat([...entriesIn(object)].flat())
  if (types.isSet(object)) return parts.concat([...itemsIn(object)])
  if (types.isWeakMap(object) || types.isWeakSet(object)) parts.push(inspect(object, { showHidden: true, depth: 1 }))
  if (types.isDate(object)) parts.push(object.getTime())
  return parts
}

/** Captured variables or private fields, which only V8's inspector sees. */
function hiddenIn(object: object): NamedValue[] {
  if (isFunction(object)) return capturedBy(object)
  return hidesState(Object.getPrototypeOf(object)) ? privateFieldsOf(object) : []
}

const mayAssign = (code: AnyFunction, hidden: readonly NamedValue[]): boolean =>
  hidden.length > 0 &&
  mayContain(code, (node) => assignedBy(node).some((target) => hidden.some(([name]) => name === nameOf(target))))
