/** The fields of an event, by their paths: `term`, or `partition.leader` inside a plain object. */

const keysOf = (value: unknown): string[] => {
  const keys = value && Object.getPrototypeOf(value) === Object.prototype ? Object.keys(value) : []
  // A tagged value of JSON is a single one, and a key with a dot has no path.
  return keys.some((key) => /^\$|\./.test(key)) ? [] : keys
}

const pathsIn = (value: unknown, path: string): string[] => {
  const inner = keysOf(value).flatMap((key) => pathsIn(Object(value)[key], `${path}.${key}`))
  return inner.length > 0 ? inner : [path]
}

/** Paths of the user's own fields. Those that begin with `$` pair requests with replies. */
export const fieldsIn = (event: unknown): string[] =>
  Object.entries(Object(event)).flatMap(([key, value]) => (/^(type$|from$|\$)/.test(key) ? [] : pathsIn(value, key)))

export const fieldAt = (event: unknown, path: string): unknown =>
  path in Object(event) ? Object(event)[path] : path.split('.').reduce((part, key) => Object(part)[key], event)
