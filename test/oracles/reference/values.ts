/** Equality of plain values: two values are equal if their keys are equal strings. */

/**
 * Key of a plain value. The order of an object's keys and of the entries of a Map or Set makes no difference, see
 * {@link filled}. A key whose value is `undefined` differs from a missing key, and -0 differs from 0.
 */
export function keyOf(value: unknown): string {
  switch (typeof value) {
    case 'undefined':
      return 'undefined'
    case 'bigint':
      return `${value}n`
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value)
    case 'object':
      return keyOfObject(value)
    case 'string':
    case 'boolean':
      return JSON.stringify(value)
    default:
      throw new Error(`A ${typeof value} is no plain value.`)
  }
}

function keyOfObject(value: object | null): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return `[${value.map(keyOf).join()}]`
  if (value instanceof Set) return `Set(${[...value].map(keyOf).sort().join()})`
  const entries = value instanceof Map ? [...value] : Object.entries(value)
  const fields = entries.map(([key, field]) => `${keyOf(key)}:${keyOf(field)}`).sort()
  return value instanceof Map ? `Map(${fields.join()})` : `{${fields.join()}}`
}

let areOrdersKept = true

/**
 * Runs a function during which the Sets, Maps and objects of a machine are equal in whatever order they were filled.
 */
export function withoutOrders<T>(run: () => T): T {
  areOrdersKept = false
  try {
    return run()
  } finally {
    areOrdersKept = true
  }
}

/**
 * Makes the order in which Sets, Maps and objects were filled part of a value's key, because a machine that iterates
 * over them sees that order.
 */
export function filled(value: unknown): unknown {
  if (!areOrdersKept || typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return ['array', ...value.map(filled)]
  if (value instanceof Set) return ['Set', ...[...value].map(filled)]
  if (value instanceof Map) return ['Map', ...[...value].flat().map(filled)]
  return ['object', ...Object.entries(value).flat().map(filled)]
}

const keys = { withOrders: new WeakMap<object, string>(), withoutOrders: new WeakMap<object, string>() }

/** Key of an object that never changes. It is computed once with orders, and once without them. */
export function keptKey(owner: object, compute: () => string): string {
  const kept = areOrdersKept ? keys.withOrders : keys.withoutOrders
  const key = kept.get(owner) ?? compute()
  kept.set(owner, key)
  return key
}

/** Do two values have the same key, apart from orders? A trace of a check may not show orders that nothing reads. */
export const areAlike = <T>(a: T, b: T, key: (value: T) => string): boolean => withoutOrders(() => key(a) === key(b))
