/** `node:ffi` of Node.js 26 calls any function of a shared library, so it is intercepted as an addon is. */
import { builtinModules, createRequire } from 'node:module'
import { unlessThrown } from '../../../common/util/errors.js'
import { type AnyFunction, isFunction } from '../../code/functions.js'
import { type Method, swap, wrapping, wrappingGetter } from '../patches.js'

const name = 'node:ffi'

/** Calls `check` before each later use of the module, and of the functions that it finds from now on. */
export function interceptFfi(check: (what: string, addon: string) => void): void {
  const ffi = builtinModules.includes(name) ? unlessThrown(load) : undefined
  if (!ffi) return
  const before =
    <Args extends unknown[], Result>(call: (...args: Args) => Result) =>
    (...args: Args): Result => {
      check(`Calling ${name}`, name)
      return call(...args)
    }
  const traps: ProxyHandler<AnyFunction> = { apply: before(Reflect.apply), construct: before(Reflect.construct) }
  const guarded = (found: unknown): unknown =>
    isFunction(found)
      ? new Proxy(found, traps)
      : Object.fromEntries(Object.entries(found as object).map(([key, each]) => [key, guarded(each)]))
  const finding = (real: Method): Method =>
    function (...args) {
      return guarded(real.apply(this, args))
    }
  const { prototype } = ffi.DynamicLibrary as AnyFunction
  const patches = [
    ...wrapping(prototype, ['getFunction', 'getFunctions'], finding),
    wrappingGetter(prototype, 'functions', finding),
    ...wrapping<AnyFunction>(prototype, ['close'], (real) => new Proxy(real, traps)),
    ...wrapping<AnyFunction>(ffi, Object.keys(ffi), (real) => new Proxy(real, traps)),
  ]
  for (const patch of patches) if (!patch.isInPlace()) patch.install()
}

/** Without the warning that the module is experimental, because the program may not use it at all. */
function load(): Record<string, unknown> {
  const restore = swap(process, 'emitWarning', () => {})
  try {
    return createRequire(process.execPath)(name)
  } finally {
    restore()
  }
}
