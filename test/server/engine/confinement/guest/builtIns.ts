/** A snapshot of the host's built-ins: globals, Node's modules, their ESM bindings, and native bindings. */
import { builtinModules, createRequire } from 'node:module'

const require = createRequire(import.meta.url)

/** Loading these warns or has effects. */
const leftOut = /^(_|node:)|^(sys|domain|repl|punycode|wasi|trace_events|constants|module)$/
const names = builtinModules.filter((name) => !leftOut.test(name))
const bindingOf = (name: string): object => Reflect.get(process, 'binding')(name)

const roots: [string, unknown][] = [
  ['globalThis', globalThis],
  // Reading a global that Node.js loads lazily changes its descriptor.
  ...Object.getOwnPropertyNames(globalThis)
    .filter((name) => !name.endsWith('Storage'))
    .map((name): [string, unknown] => [name, Reflect.get(globalThis, name)]),
  ...names.map((name): [string, unknown] => [name, require(name)]),
  ...(await Promise.all(names.map(async (name): Promise<[string, unknown]> => [`import ${name}`, await import(name)]))),
  ...['fs', 'cares_wrap', 'spawn_sync'].map((name): [string, unknown] => [`binding ${name}`, bindingOf(name)]),
]

export type Snapshot = ReadonlyMap<string, readonly unknown[]>

/** Each function and accessor of the roots, of their classes and of these classes' prototypes. */
export function snapshot(): Snapshot {
  const found = new Map<string, unknown[]>([['Error.stackTraceLimit', [Error.stackTraceLimit]]])
  const visit = (path: string, owner: unknown, depth: number): void => {
    if (Object(owner) !== owner) return
    found.set(`prototype of ${path}`, [Object.getPrototypeOf(owner)])
    for (const key of Reflect.ownKeys(owner as object)) {
      // On a prototype, this native field holds arbitrary values.
      if (key === 'onread') continue
      const property = Object.getOwnPropertyDescriptor(owner, key)!
      const isFunction = typeof property.value === 'function'
      if (isFunction || !('value' in property)) found.set(`${path}.${String(key)}`, Object.values(property))
      if (depth > 0 && (isFunction || key === 'prototype')) visit(`${path}.${String(key)}`, property.value, depth - 1)
    }
  }
  for (const [name, root] of roots) visit(name, root, root === globalThis ? 0 : 2)
  return found
}

/** The paths at which the built-ins now differ from a snapshot. */
export function changesSince(before: Snapshot): string[] {
  const after = snapshot()
  const isSame = (path: string) => before.get(path)?.every((part, at) => part === after.get(path)?.[at])
  return [...new Set([...before.keys(), ...after.keys()])].filter((path) => !isSame(path))
}
