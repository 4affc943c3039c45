/**
 * Patches of the host's built-ins. The library runs inside other people's processes, so patches are in place only while
 * something needs them. User code runs in {@link withPatches}, which is all that soundness needs. Long work also holds
 * the patches, only to save installing them for each slice.
 */

import { withCleanup } from '../../../protocols/model/cleanups.js'
import { asOneCheck } from '../code/perCheck.js'
import { originals } from '../code/standIns.js'
import { namedImport, type Slot } from './namedImports.js'

/** A change of a built-in. Outside of checked code it must act like the original, because anyone may keep it. */
export interface Patch {
  /** False if it is not installed, or if something else has replaced it since, such as a spy. */
  isInPlace(): boolean
  install(): void
  /** Called only while it is in place, so that it never undoes another party's change. */
  remove(): void
}

export type Method = (this: unknown, ...args: unknown[]) => unknown

type Owner = Record<PropertyKey, unknown>

/** Sets a property without calling a setter. @returns a function that restores the property exactly */
export function swap(owner: object, key: PropertyKey, value: unknown): () => void {
  const before = Object.getOwnPropertyDescriptor(owner, key)
  if (before?.writable) {
    ;(owner as Owner)[key] = value
    return () => {
      ;(owner as Owner)[key] = before.value
    }
  }
  Object.defineProperty(owner, key, { value, configurable: true, writable: true })
  return () => void (before ? Object.defineProperty(owner, key, before) : Reflect.deleteProperty(owner, key))
}

/**
 * Patches that wrap the functions under these keys, as far as the host has them. Of one of Node's modules, they also
 * wrap the named imports.
 *
 * @param wrap called once for each function, so a wrapper keeps its identity from check to check
 */
export function wrapping<F extends object>(owner: object, keys: readonly PropertyKey[], wrap: (real: F) => F): Patch[] {
  const wrappers = new WeakMap<F, F>()
  const reals = new WeakMap<F, F>()
  const wrapperOf = (real: F): F => {
    const wrapper = wrappers.get(real) ?? wrap(real)
    wrappers.set(real, wrapper)
    reals.set(wrapper, real)
    originals.set(wrapper, real)
    return wrapper
  }
  const patchOf = (key: PropertyKey): Patch => {
    const restorers = new WeakMap<F, () => void>()
    const current = () => (owner as Owner)[key] as F
    return {
      isInPlace: () => restorers.has(current()),
      install() {
        const real = current()
        if (typeof real !== 'function') return
        const wrapper = wrapperOf(real)
        restorers.set(wrapper, swap(owner, key, wrapper))
      },
      remove: () => restorers.get(current())?.(),
    }
  }
  return keys.filter((key) => key in owner).flatMap((key) => [patchOf(key), importPatch(owner, key, wrapperOf, reals)])
}

/** An import has its own value, which a spy on the module does not change. */
function importPatch<F extends object>(
  owner: object,
  key: PropertyKey,
  wrapperOf: (real: F) => F,
  reals: WeakMap<F, F>,
): Patch {
  let found: { readonly slot: Slot | undefined } | undefined
  const slot = () => (found ??= { slot: namedImport(owner, key) }).slot
  const current = () => slot()?.get() as F
  return {
    isInPlace: () => typeof current() !== 'function' || reals.has(current()),
    install: () => slot()?.set(wrapperOf(current())),
    remove: () => void (reals.has(current()) && slot()?.set(reals.get(current()))),
  }
}

/** Like {@link wrapping}, for the getter of a property, if the host has it. */
export function wrappingGetter<F extends (this: unknown) => unknown>(
  owner: object,
  key: PropertyKey,
  wrap: (real: F) => F,
): Patch {
  const current = () => Object.getOwnPropertyDescriptor(owner, key)?.get as F | undefined
  const reals = new WeakMap<F, F>()
  return {
    isInPlace: () => !current() || reals.has(current()!),
    install() {
      const wrapper = wrap(current()!)
      reals.set(wrapper, current()!)
      Object.defineProperty(owner, key, { get: wrapper })
    },
    remove: () => void (current() && Object.defineProperty(owner, key, { get: reals.get(current()!) })),
  }
}

const needed: Patch[] = []
/** Patches that stay until the last hold ends. */
const installed = new Set<Patch>()
let holds = 0
let isInside = false
let areKept = false

/** Adds patches to those of {@link withPatches}. Inside of it, they take effect at once. */
export function addPatches(patches: readonly Patch[]): void {
  needed.push(...patches)
  if (isInside) install()
}

/** Is this code running inside {@link withPatches}? */
export const isPatched = (): boolean => isInside

/** Runs synchronous work with all patches in place. */
export function withPatches<T>(work: () => T): T {
  if (isInside) return work()
  const leave = enterPatches()
  return withCleanup(work, leave)
}

/** Like {@link withPatches}, for a callback that only hooks surround. @returns the function to call at its end */
export function enterPatches(): () => void {
  if (isInside) return () => {}
  const displaced = install()
  holds++
  isInside = true
  return () => {
    isInside = false
    // Two copies of the engine would otherwise wrap each other's wrappers without end.
    remove(displaced)
    release()
  }
}

/** Runs asynchronous work. Patches that it installs stay until it has ended, and so has all work that overlaps it. */
export async function withLastingPatches<T>(work: () => Promise<T>): Promise<T> {
  holds++
  try {
    return await work()
  } finally {
    release()
  }
}

/** Like {@link withLastingPatches}, for work that counts as one check. */
export const holdingPatches = <T>(work: () => Promise<T>): Promise<T> => withLastingPatches(() => asOneCheck(work))

/** Installs the patches permanently. Only for a process or thread of our own. */
export function keepPatches(): void {
  areKept = true
  holds++
  install()
}

export const arePatchesKept = (): boolean => areKept

function release(): void {
  if (--holds > 0) return
  remove([...installed])
  installed.clear()
}

/** @returns the patches that had been installed before, and that something had replaced */
function install(): Patch[] {
  const missing = needed.filter((patch) => !patch.isInPlace())
  const displaced = missing.filter((patch) => installed.has(patch))
  for (const patch of missing) patch.install()
  // This includes a wrapper that a spy has put back after the last hold.
  if (installed.size < needed.length) for (const patch of needed) installed.add(patch)
  return displaced
}

function remove(patches: readonly Patch[]): void {
  for (const patch of patches) if (patch.isInPlace()) patch.remove()
}
