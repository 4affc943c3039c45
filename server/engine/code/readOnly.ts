/** Lets the analyses recognise the values that states share. These are frozen, or behind a Proxy that traps writes. */

const targets = new WeakMap<object, object>()
let areUsed = false

/** Records a Proxy that passes reads on to its target, and refuses writes. @returns the Proxy */
export function noteTrapped<T extends object>(proxy: T, target: T): T {
  areUsed = true
  targets.set(proxy, target)
  return proxy
}

/** Has any such Proxy been made? */
export const areTrapsUsed = (): boolean => areUsed

export const isTrapped = (object: object): boolean => areUsed && targets.has(object)

/** The object behind the traps, for fast reading; any other value itself. */
export const untrapped = <T>(value: T): T => (areUsed && (targets.get(value as object) as T)) || value

export const isReadOnly = (value: unknown): boolean => Object.isFrozen(value) || isTrapped(value as object)
