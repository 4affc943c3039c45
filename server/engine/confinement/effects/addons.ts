/** Native addons reach the world without Node's functions, so each call into one is intercepted. */
import { createRequire } from 'node:module'
import { types } from 'node:util'
import { knownGlobals } from '../../../common/util/globals.js'
import { builtinName } from '../../code/effects/builtins.js'
import { type AnyFunction, isFunction, isNative } from '../../code/functions.js'
import { isObject, propertyOf } from '../../code/objects.js'

/**
 * Calls `check` before each later call into an addon. Of an addon that is already loaded, this misses the functions
 * that other code has taken from its exports.
 */
export function interceptAddons(check: (what: string, addon: string) => void): void {
  const intercept = (module: { exports: unknown }, path: string) => {
    const addon = new Addon(() => check(`Calling the native addon ${nameOf(path)}`, nameOf(path)))
    module.exports = addon.exported(module.exports)
  }
  for (const [path, module] of Object.entries(createRequire(process.execPath).cache)) {
    if (module && path.endsWith('.node')) intercept(module, path)
  }
  process.dlopen = new Proxy(process.dlopen, {
    apply(load, self, args) {
      const [module, path] = args
      check(`Loading the native addon ${nameOf(path)}`, nameOf(path))
      Reflect.apply(load, self, args)
      intercept(module, path)
    },
  })
}

let isSqliteIntercepted = false

/** Treats the SQLite of Node.js as an addon, once the program has loaded it. Loading it prints a warning. */
export function interceptSqlite(check: (what: string, addon: string) => void): void {
  const { moduleLoadList = [] } = process as { moduleLoadList?: readonly string[] }
  if (isSqliteIntercepted || !moduleLoadList.includes('NativeModule sqlite')) return
  isSqliteIntercepted = true
  const sqlite = createRequire(process.execPath)('node:sqlite')
  const addon = new Addon(() => check('Calling node:sqlite', 'node:sqlite'))
  for (const [key, value] of Object.entries(sqlite)) Reflect.set(sqlite, key, addon.exported(value))
}

/** The name of an addon's package, or else of its file. */
const nameOf = (path: string): string =>
  /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path.replaceAll('\\', '/'))?.[1] ?? path.replace(/.*[\\/]/, '')

class Addon {
  readonly #intercepted = new WeakMap<object, object>()
  readonly #lockedMethods = new WeakMap<object, readonly string[]>()

  constructor(readonly check: () => void) {}

  /** Intercepts a function, a class or a namespace. @returns the value to use in its place */
  exported(value: unknown): unknown {
    if (!isOfAddon(value) && !isNamespace(value)) return value
    const known = this.#intercepted.get(value)
    if (known) return known
    const members = Object.getOwnPropertyDescriptors(value)
    // Read-only members cannot be replaced, so their owner is copied.
    const isLocked = Object.values(members).some(({ writable, configurable }) => !writable && !configurable)
    const result = isOfAddon(value) ? this.#function(value) : isLocked ? {} : value
    this.#intercepted.set(value, result).set(result, result)
    for (const [key, member] of Object.entries(members)) {
      if (key === 'prototype') this.#interceptMethods(member.value)
      else if ('value' in member) member.value = this.exported(member.value)
      Reflect.defineProperty(result, key, member)
    }
    return result
  }

  /** A proxy of a bound function has no source, so the analysis of actions still takes it for native code. */
  #function(real: AnyFunction): object {
    const proxy: object = new Proxy(Function.prototype.bind.call(real, undefined), {
      apply: (_, self, args) => this.#call(() => Reflect.apply(real, self === proxy ? real : self, args)),
      construct: (_, args, newTarget) =>
        this.#call(() => Reflect.construct(real, args, newTarget === proxy ? real : newTarget)) as object,
    })
    return proxy
  }

  #call(call: () => unknown): unknown {
    this.check()
    const result = call()
    return types.isPromise(result) ? result.then((value) => this.#returned(value)) : this.#returned(result)
  }

  /** A result may have a class that the addon does not export, such as a prepared statement. */
  #returned(value: unknown): unknown {
    if (typeof value === 'function') return this.exported(value)
    if (!isObject(value) || Array.isArray(value) || ArrayBuffer.isView(value) || types.isProxy(value)) return value
    this.#interceptMethods(value)
    for (let at = Object.getPrototypeOf(value); isOfCustomClass(at); at = Object.getPrototypeOf(at)) {
      // Shadow the methods that cannot be replaced.
      for (const key of this.#interceptMethods(at)) {
        const method = propertyOf(value, key)?.value
        if (isOfAddon(method)) Reflect.defineProperty(value, key, { value: this.exported(method), configurable: true })
      }
    }
    return value
  }

  /** Replaces an object's own native methods. @returns the keys of those that are read-only */
  #interceptMethods(owner: unknown): readonly string[] {
    if (!isObject(owner)) return []
    const known = this.#lockedMethods.get(owner)
    if (known) return known
    const locked: string[] = []
    this.#lockedMethods.set(owner, locked)
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (isOfAddon(value) && !Reflect.defineProperty(owner, key, { value: this.exported(value) })) locked.push(key)
    }
    return locked
  }
}

const isOfAddon = (value: unknown): value is AnyFunction =>
  isFunction(value) &&
  !types.isProxy(value) &&
  isNative(value) &&
  !String(value.name).startsWith('bound ') &&
  builtinName(value) === undefined

const isNamespace = (value: unknown): value is object =>
  isObject(value) && Object.getPrototypeOf(value) === Object.prototype

/** False for the prototypes of JavaScript's own classes. */
const isOfCustomClass = (prototype: object | null): prototype is object =>
  prototype !== null && Object.hasOwn(prototype, 'constructor') && !knownGlobals.has(prototype.constructor.name)
