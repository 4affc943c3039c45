import type { SequentialSpec } from '../model/index.js'
import { unknownOperation } from './unknownOperation.js'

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
