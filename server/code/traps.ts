/** Proxies whose traps also see what `util.inspect` and `util.format` read. These two avoid traps on purpose. */
import { inspect } from 'node:util'
import { leadsToInspect } from './digest.js'
import { memoize } from './syntax.js'

/** Up to Node.js 24 they unwrap only the outermost proxy. Later versions unwrap all. */
const inspectSkipsAllTraps = inspect(new Proxy(new Proxy({ a: 1 }, { ownKeys: () => [] }), {})).includes('a')

/** Might the code of a protocol read the target of two nested proxies without their traps? */
export const mayBypassTraps = memoize((protocol: object): boolean => inspectSkipsAllTraps && leadsToInspect([protocol]))

/** The proxy need not be frozen, even if the object is. */
export function withTraps<T extends object>(object: T, traps: ProxyHandler<NoInfer<T>>): T {
  const trapped = new Proxy<T>(object, traps)
  return inspectSkipsAllTraps ? behindBlank(trapped) : new Proxy(trapped, {})
}

/** Forwards to an object from a blank target, whose only member makes `util.inspect` copy the object. */
function behindBlank<T extends object>(object: T): T {
  const isList = Array.isArray(object)
  const blank = () => (isList ? [] : {}) as T
  return new Proxy(Object.assign(blank(), { [inspect.custom]: () => Object.assign(blank(), object) }), {
    get: (_, key, receiver) => Reflect.get(object, key, receiver),
    set: (_, key, value) => Reflect.set(object, key, value),
    has: (_, key) => Reflect.has(object, key),
    ownKeys: () => Reflect.ownKeys(object),
    getPrototypeOf: () => Reflect.getPrototypeOf(object),
    defineProperty: (_, key, property) => Reflect.defineProperty(object, key, property),
    deleteProperty: (_, key) => Reflect.deleteProperty(object, key),
    getOwnPropertyDescriptor(_, key) {
      const found = Reflect.getOwnPropertyDescriptor(object, key)
      // A proxy may report a property as fixed only if it is so in the target.
      return found && { ...found, ...(isList && key === 'length' ? { writable: true } : { configurable: true }) }
    },
  })
}
