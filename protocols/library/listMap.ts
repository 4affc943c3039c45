import type { SequentialSpec } from '../model/index.js'
import { unknownOperation } from './unknownOperation.js'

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
