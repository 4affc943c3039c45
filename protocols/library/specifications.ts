/** The ready-made sequential specifications for `linearizable(spec)` and the other consistency models. */

import { agree } from '../model/agreement.js'
import type { SequentialSpec } from '../model/index.js'

/** Operations of a register. `read` returns the value; `write` returns `undefined`. */
export type RegisterOperation<Value> = { readonly type: 'read' } | { readonly type: 'write'; readonly value: Value }

/** Specification of a register: one value that can be read and overwritten. */
export const register = <Value>(
  initial: Value,
): SequentialSpec<Value, RegisterOperation<Value>, Value | undefined> => ({
  name: 'register',
  initial,
  apply(state, operation) {
    switch (operation.type) {
      case 'read':
        return { state, result: state }
      case 'write':
        return { state: operation.value, result: undefined }
      default:
        throw unknownOperation('register', operation, ['read', 'write'])
    }
  },
  accessOf: ({ type }) => type,
})

/**
 * Operations of a compare-and-set register. `compareAndSet` writes `value` only if the current value is `expected`, and
 * returns whether it did.
 */
export type CompareAndSetOperation<Value> =
  RegisterOperation<Value> | { readonly type: 'compareAndSet'; readonly expected: Value; readonly value: Value }

/** Sequential specification of a compare-and-set register. Values are compared structurally. */
export function compareAndSet<Value>(
  initial: Value,
): SequentialSpec<Value, CompareAndSetOperation<Value>, Value | boolean | undefined> {
  const plain = register(initial)
  return {
    name: 'compare-and-set register',
    initial,
    apply(state, operation) {
      switch (operation.type) {
        case 'read':
        case 'write':
          return plain.apply(state, operation)
        case 'compareAndSet':
          return agree([state, operation.expected])
            ? { state: operation.value, result: true }
            : { state, result: false }
        default:
          throw unknownOperation('compare-and-set register', operation, ['read', 'write', 'compareAndSet'])
      }
    },
    accessOf: ({ type }) => (type === 'compareAndSet' ? undefined : type),
  }
}

/**
 * Operations of a queue. `dequeue` removes and returns the oldest value, `undefined` if the queue is empty; `enqueue`
 * returns `undefined`.
 */
export type QueueOperation<Value> = { readonly type: 'enqueue'; readonly value: Value } | { readonly type: 'dequeue' }

/** Specification of a first-in, first-out queue, which starts with the values of `initial`. Default: empty. */
export const queue = <Value = unknown>(
  initial: readonly Value[] = [],
): SequentialSpec<readonly Value[], QueueOperation<Value>, Value | undefined> => ({
  name: 'queue',
  initial,
  apply(state, operation) {
    switch (operation.type) {
      case 'enqueue':
        return { state: [...state, operation.value], result: undefined }
      case 'dequeue':
        return { state: state.slice(1), result: state[0] }
      default:
        throw unknownOperation('queue', operation, ['enqueue', 'dequeue'])
    }
  },
})

/**
 * Operations of a log. `append` returns the index of the new entry, from 0; `read` returns the entries from an index
 * on.
 */
export type AppendOnlyLogOperation<Entry> =
  { readonly type: 'append'; readonly entry: Entry } | { readonly type: 'read'; readonly from: number }

/** Sequential specification of an append-only log that starts with the entries of `initial`. Default: empty. */
export const appendOnlyLog = <Entry = unknown>(
  initial: readonly Entry[] = [],
): SequentialSpec<readonly Entry[], AppendOnlyLogOperation<Entry>, number | readonly Entry[]> => ({
  name: 'log',
  initial,
  apply(state, operation) {
    switch (operation.type) {
      case 'append':
        return { state: [...state, operation.entry], result: state.length }
      case 'read':
        return { state, result: state.slice(operation.from) }
      default:
        throw unknownOperation('log', operation, ['append', 'read'])
    }
  },
})

/**
 * Operations of a map. `get` returns the value of the key, `undefined` if there is none; `put` and `delete` return
 * `undefined`.
 */
export type KvMapOperation<Value> =
  | { readonly type: 'get' | 'delete'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: Value }

/**
 * Sequential specification of a key-value map that starts with the entries of `initial`. Default: empty. Each key's
 * history is checked independently.
 */
export const kvMap = <Value = unknown>(
  initial: { readonly [key: string]: Value } = {},
): SequentialSpec<{ readonly [key: string]: Value }, KvMapOperation<Value>, Value | undefined> => ({
  name: 'map',
  initial,
  apply(state, operation) {
    const { key } = operation
    if (typeof key === 'object') throw new TypeError('The key of a map must be a string. Join its parts into one.')
    switch (operation.type) {
      case 'get':
        return { state, result: Object.hasOwn(state, key) ? state[key] : undefined }
      case 'put':
        if (!Object.hasOwn(operation, 'value')) throw new TypeError('This put has no `value`.')
        return { state: { ...state, [key]: operation.value }, result: undefined }
      case 'delete': {
        const { [key]: _, ...rest } = state
        return { state: rest, result: undefined }
      }
      default:
        throw unknownOperation('map', operation, ['get', 'put', 'delete'])
    }
  },
  keyOf: ({ key }) => (typeof key === 'number' ? String(key) : key),
  accessOf: ({ type }) => (type === 'get' ? 'read' : 'write'),
})

/** Operations of a map of lists. `get` returns the list of the key, `[]` if there is none; `append` returns `undefined`. */
export type ListMapOperation<Value> =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'append'; readonly key: string; readonly value: Value }

/**
 * Sequential specification of a map of append-only lists that starts with the entries of `initial`. Default: empty.
 * It is the best object for testing transactions: if appended values are unique, a read shows the order of all writes
 * of its key.
 *
 * @example strictlySerializable(listMap())
 */
export const listMap = <Value = unknown>(
  initial: { readonly [key: string]: readonly Value[] } = {},
): SequentialSpec<
  { readonly [key: string]: readonly Value[] },
  ListMapOperation<Value>,
  readonly Value[] | undefined
> => ({
  name: 'map of lists',
  initial,
  apply(state, operation) {
    const { key } = operation
    const list = Object.hasOwn(state, key) ? state[key] : []
    switch (operation.type) {
      case 'get':
        return { state, result: list }
      case 'append':
        return { state: { ...state, [key]: [...list, operation.value] }, result: undefined }
      default:
        throw unknownOperation('map of lists', operation, ['get', 'append'])
    }
  },
  keyOf: ({ key }) => key,
  accessOf: ({ type }) => (type === 'get' ? 'read' : undefined),
  isAppend: ({ type }) => type === 'append',
})

/**
 * @returns the error for an operation whose type the specification does not have; the message lists the types that it
 *   has
 */
function unknownOperation(object: string, operation: unknown, known: readonly string[]): Error {
  const type = (operation as { type?: unknown } | null | undefined)?.type
  return new Error(`A ${object} has no operation of type ${JSON.stringify(type)}; it has ${known.join(', ')}.`)
}
