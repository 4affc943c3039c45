/** The only functions that a dry run really calls. With the arguments that they get here, they run no user code. */
import { types } from 'node:util'
import { traitsOf } from '../../../../common/util/globals.js'
import { giveUp, isPrimitive, isUnknown, known, unknown, type Values } from './values.js'

// biome-ignore lint/suspicious/noExplicitAny: operators take primitives of any type
type Operand = any

export const binaryOperators: Readonly<Record<string, ((a: Operand, b: Operand) => unknown) | undefined>> = {
  '===': (a, b) => a === b,
  '!==': (a, b) => a !== b,
  // biome-ignore lint/suspicious/noDoubleEquals: this is that operator
  '==': (a, b) => a == b,
  // biome-ignore lint/suspicious/noDoubleEquals: this is that operator
  '!=': (a, b) => a != b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
}

/** Calls a global function after which a dry run goes on, if it computes from known primitives. */
export function callGlobal(name: string, args: unknown[], isNew: boolean): unknown {
  if (name === 'Array.isArray' && !isUnknown(args[0])) return Array.isArray(args[0])
  if (traitsOf(name).dryRun !== 'calls' || !args.every(isPrimitive)) return unknown
  const callee = name.split('.').reduce<Operand>((owner, key) => owner[key], globalThis)
  if (typeof callee !== 'function') return unknown
  return isNew ? Reflect.construct(callee, args) : callee(...args)
}

const testing = /^(filter|find(Last)?(Index)?|some|every)$/
const mapping = /^(forEach|map|reduce)$/

/** Prepares the call of a built-in method on data; `undefined` if a dry run does not make this call. */
export function methodCall(values: Values, self: unknown, key: string, args: unknown[]): (() => unknown) | undefined {
  const call = (prototype: object, receiver: unknown, given = args) => {
    const method = Reflect.get(prototype, key)
    if (typeof method !== 'function' || values.member(self, key) !== method) return undefined
    return () => Reflect.apply(method, receiver, given)
  }
  const arePrimitive = args.every(isPrimitive)
  if (isPrimitive(self)) return arePrimitive ? call(Object(self), self) : undefined
  if (arePrimitive && types.isSet(self) && key === 'has') return call(Set.prototype, self)
  if (arePrimitive && types.isMap(self) && (key === 'has' || key === 'get')) return call(Map.prototype, self)
  const items = Array.isArray(self) && values.isOwn(self) ? self : values.items(self)
  if (!items) return undefined
  if (key === 'push') return items === self ? call(Array.prototype, items) : giveUp()
  if (arePrimitive && /^(at|slice)$/.test(key)) return call(Array.prototype, items)
  if (arePrimitive && /^(includes|indexOf|join)$/.test(key) && items.every(isPrimitive))
    return call(Array.prototype, items)
  const [callback] = args
  if (typeof callback !== 'function' || !values.isOwn(callback)) return undefined
  if (testing.test(key)) return call(Array.prototype, items, [(...given: unknown[]) => known(callback(...given))])
  return mapping.test(key) ? call(Array.prototype, items) : undefined
}
