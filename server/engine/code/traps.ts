/** Proxies whose traps also see what `util.inspect` and `util.format` read. These two avoid traps on purpose. */
import { inspect } from 'node:util'

/** Up to Node.js 24 they unwrap only the outermost proxy. Later versions unwrap all. */
export const inspectSkipsAllTraps = inspect(new Proxy(new Proxy({ a: 1 }, { ownKeys: () => [] }), {})).includes('a')

export function withTraps<T extends object>(object: T, traps: ProxyHandler<NoInfer<T>>): T {
  const trapped = new Proxy<T>(object, traps)
  if (!inspectSkipsAllTraps) return new Proxy(trapped, {})
  return mirror(
    () => trapped,
    (key) => Reflect.get(trapped, key),
  )
}

let closedMirrors = 0

/** Counts the mirrors that were found not to be extensible. From then on, `util.inspect` reads them unnoticed. */
export const countClosedMirrors = (): number => closedMirrors

/** A target of our own needs no second proxy: `util.inspect` calls this member of it on the proxy. */
function copyMembers(this: object): object {
  return Object.assign(Array.isArray(this) ? [] : {}, this)
}

/**
 * An object like `current()`, whose values all come from `get`, also those in its descriptors. Its target is blank,
 * because a proxy may not replace the values of a frozen one. But a proxy may call a property fixed, or itself frozen,
 * only if its target is so. Therefore the target gets whatever has been asked about.
 *
 * @param onInspect is called before any use but reading a member. After it, `current()` must stay the same.
 */
export function mirror<T extends object>(
  current: () => T,
  get: (key: string | symbol) => unknown,
  onInspect?: () => unknown,
): T {
  const target: Record<string | symbol, unknown> = Array.isArray(current()) ? ([] as never) : {}
  target[inspect.custom] = copyMembers
  /** The values that the target can no longer change. */
  let fixed: Map<string | symbol, unknown> | undefined
  const inspected = (): T => {
    onInspect?.()
    return current()
  }
  const valueAt = (key: string | symbol): unknown => {
    const value = get(key)
    return fixed?.has(key) ? fixed.get(key) : value
  }
  const describe = (key: string | symbol, isCopied = false): PropertyDescriptor | undefined => {
    const found = Reflect.getOwnPropertyDescriptor(inspected(), key)
    if (!found) return undefined
    const getter = found.get && (Reflect.getOwnPropertyDescriptor(target, key)?.get ?? (() => get(key)))
    const routed = { ...found, ...(getter ? { get: getter } : { value: valueAt(key) }) }
    if (isCopied || !found.configurable) Object.defineProperty(target, key, routed)
    if (!found.configurable && found.writable === false) (fixed ??= new Map()).set(key, routed.value)
    return routed
  }
  const isExtensible = (): boolean => {
    const real = inspected()
    if (Reflect.isExtensible(real)) return true
    if (!Reflect.isExtensible(target)) return false
    closedMirrors++
    delete target[inspect.custom]
    for (const key of Reflect.ownKeys(real)) describe(key, true)
    Object.preventExtensions(Object.setPrototypeOf(target, Reflect.getPrototypeOf(real)))
    return false
  }
  return new Proxy(target as T, {
    get: (_, key) => valueAt(key),
    has: (_, key) => key in inspected(),
    ownKeys: () => Reflect.ownKeys(inspected()),
    getOwnPropertyDescriptor: (_, key) => describe(key),
    getPrototypeOf: () => Reflect.getPrototypeOf(inspected()),
    isExtensible,
    preventExtensions: () => Reflect.preventExtensions(inspected()) && !isExtensible(),
    set: (_, key, value, receiver) => Reflect.set(inspected(), key, value, receiver),
    defineProperty: (_, key, property) => Reflect.defineProperty(inspected(), key, property) && Boolean(describe(key)),
    deleteProperty: (_, key) => Reflect.deleteProperty(inspected(), key) && Reflect.deleteProperty(target, key),
  })
}
