/** Lets the analyses recognise what stands in for the application around a machine. */
import { defer, unwind } from '../../../protocols/model/cleanups.js'
import { resumeClock, stopClock } from './analysisTime.js'

/** The stand-ins for `localStorage` and `sessionStorage`, with these names. */
export const storageNames = new Map<unknown, string>()

export const isStorageName = (name: string): boolean => name === 'localStorage' || name === 'sessionStorage'

/** Is this global a browser storage that the model keeps? The author may have defined another. */
export const isModelledStorage = (name: string): boolean =>
  storageNames.has(Object.getOwnPropertyDescriptor(globalThis, name)?.value)

/** Scopes that give a file the globals of a browser. For the analyses, their variables remain globals. */
export const globalScopes = new WeakSet<object>()

/** Values that only the application knows, such as the exports of a missing module. A step may not use them. */
export const placeholders = new WeakSet<object>()

export const isPlaceholder = (value: unknown): boolean => placeholders.has(value as object)

/** The functions through which imported files use their counters of ids. */
export const countFunctions = new WeakSet<object>()

/** Our wrappers of global functions, with the names of these: `Date.now`. */
export const wrapperNames = new Map<unknown, string>()

/** Property key under which engine-provided objects, such as `self`, carry their display name. */
export const engineName = Symbol('name')

/** What each of our wrappers of a built-in wraps. */
export const originals = new WeakMap<object, object>()

/** The value as it is while no patch is in place. */
export const originalOf = (value: unknown): unknown => originals.get(value as object) ?? value

/** Walks do not enter stand-ins, because looking at them would count as a use. */
export const isStandIn = (value: unknown): boolean =>
  isPlaceholder(value) || storageNames.has(value) || countFunctions.has(value as object)

let inspections = 0

export const isInspecting = (): boolean => inspections > 0

/** Runs an analysis. If it reaches a placeholder through the getter of an export, that does not count as a use. */
export function inspect<T>(analyse: () => T): T {
  if (inspections++ === 0) stopClock()
  const level = defer(() => {
    if (--inspections === 0) resumeClock()
  })
  try {
    return analyse()
  } finally {
    unwind(level)
  }
}
