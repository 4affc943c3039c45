/**
 * Refuses code that changes something outside its node, such as a variable of its module. No state of the model holds
 * that, so it would leak from one run into others. All that the code can reach is compared after each of its steps.
 */

import { AsyncLocalStorage } from 'node:async_hooks'
import { Stream } from 'node:stream'
import { types } from 'node:util'
import type { UserCode } from '../../../protocols/model/roles/asyncRuntime.js'
import { type AnyFunction, isFunction, isNative, mayContain, nodesIn, referencesOf } from '../../code/functions.js'
import { closureOf, isOfYarn, isOurBundle, privateFieldsOf, scopeWith, urlOf } from '../../code/inspector.js'
import { exportOf, isModule } from '../../code/objects.js'
import { positionIn, stackAt } from '../../code/scripts.js'
import { isModelledStorage } from '../../code/standIns.js'
import { type AnyNode, assignedBy, descendantsOf, memoize, nameOf, targetsOf } from '../../code/syntax.js'
import { type Follow, walk } from '../../code/walk.js'
import { hidesState } from '../values/instances/classes.js'
import { areSame, contentsOf, isWalked } from '../values/instances/hiddenState.js'
import { ImpureError } from '../values/purity.js'
import { originalOf } from './knownMembers.js'

/** The variable of the user's code that leads to a value, and the function that uses it. */
interface Origin {
  readonly variable: string
  readonly user: AnyFunction
}

interface Reading {
  readonly owner: object
  readonly origin: Origin
  readonly read: () => readonly unknown[]
  readonly first: readonly unknown[]
}

/** How far a client is watched: its own properties, all that properties lead to, or closures as well. */
export type Reach = 'surface' | 'properties' | 'closures'

interface WatchedClient {
  readonly roots: readonly unknown[]
  readonly origin: Origin
  readonly reach: Reach
  skips(value: object): boolean
}

/** What has changed once. A later check would start from the changed value, and might see no further change. */
const changed = new WeakMap<object, string>()

export class OutsideState {
  /** Unreadable objects, and the packages that the code calls. Most variables of their modules are harmless caches. */
  readonly unwatched = new Set<string>()
  readonly reached = new Set<object>()
  /** Does the code assign a variable of a closure? */
  watchesVariables = false
  readonly #readings: Reading[] = []

  /** @param client is watched in place of the code's functions */
  constructor(
    readonly code: UserCode,
    readonly client?: WatchedClient,
  ) {
    const { roots = code.functions, reach = 'closures' } = client ?? {}
    walk<Origin>(roots, (value, follow, origin = client?.origin) => {
      if (originalOf(value) !== value) return follow(originalOf(value), origin)
      if (client?.skips(value)) return
      this.reached.add(value)
      if (origin && reach === 'surface') return void this.#watch(value, origin, () => contentsOf(value))
      if (isUnreadable(value)) return void this.unwatched.add(origin?.variable ?? 'a Proxy')
      if (!isWalked(value) || value instanceof AsyncLocalStorage) return
      if (isFunction(value) && reach === 'closures' && !this.#visitClosure(value, follow, origin)) return
      if (origin) this.#visitObject(value, follow, origin)
    })
  }

  /** @throws ImpureError if something has changed */
  check(): void {
    const found = this.#readings.filter(
      ({ owner, origin, read, first }) =>
        (isFunction(owner) ? changed.get(owner) === origin.variable : changed.has(owner)) || !areSame(read(), first),
    )
    if (found.length === 0) return
    for (const { owner, origin } of found) changed.set(owner, origin.variable)
    const { variable, user } = found[0].origin
    const error = this.client
      ? statefulClient(this.client.origin.variable, `changes "${variable}"`, variable)
      : new ImpureError(
          `it changes "${variable}"${user.name && ` (used in ${user.name})`}, which outlives the call, so a check cannot ` +
            'follow it. Keep it in the state of a service, or create it inside the handler. If it never affects what the ' +
            `code does, add the option ignore: ['${variable}'].`,
        )
    const isVariable = (node: AnyNode) => nameOf(node) === variable
    const change = nodesIn(user)
      .flatMap(targetsOf)
      .flatMap((target) => descendantsOf(target))
      .find(isVariable)
    throw Object.assign(error, { stack: error + stackAt(positionIn(user, change ?? nodesIn(user).find(isVariable))) })
  }

  #watch(owner: object, origin: Origin, read: Reading['read']): readonly unknown[] {
    const first = read()
    this.#readings.push({ owner, origin, read, first })
    return first
  }

  #visitObject(object: object, follow: Follow<Origin>, origin: Origin): void {
    for (const part of this.#watch(object, origin, () => contentsOf(object))) follow(part, origin)
    for (const { get, set } of Object.values(Object.getOwnPropertyDescriptors(object)))
      for (const accessor of [get, set]) follow(accessor, origin)
    const prototype = Object.getPrototypeOf(object)
    if (isFunction(object) && !types.isGeneratorFunction(object)) follow(object.prototype, origin)
    if (
      !types.isGeneratorFunction(object) &&
      !(prototype && Object.hasOwn(prototype, 'constructor') && isOfHost(prototype.constructor))
    )
      follow(prototype, origin)
    const ofClass = isFunction(object) ? (object.prototype ?? null) : prototype
    if (!hidesState(ofClass)) return
    const fields = () => privateFieldsOf(object).flat()
    if (fields().length > 0) for (const part of this.#watch(object, origin, fields)) follow(part, origin)
  }

  /** @returns false if the function belongs to Node.js or to us */
  #visitClosure(user: AnyFunction, follow: Follow<Origin>, reachedBy: Origin | undefined): boolean {
    const { scopes, bound, script } = closureOf(user)
    for (const part of bound ? [bound[0], bound[1], ...bound[2]] : [])
      follow(part, reachedBy ?? { variable: 'this', user })
    if (isOfHost(user)) return false
    const isOurs = scopes.some(isOurBundle) || isOfEngine(urlOf(script as string))
    const ofPackage = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(urlOf(script as string))?.[1]
    if (ofPackage && !isOurs) this.unwatched.add(ofPackage)
    const isForeign = isOurs || ofPackage !== undefined
    // The inner scopes of a package's function hold what the user has made with it, such as a limiter or a memo.
    const watched = isForeign ? scopes.slice(0, -1).filter((scope) => !isOurBundle(scope)) : scopes
    for (const { name, member, node } of referencesOf(user)) {
      const scope = scopeWith(name, watched)
      if (!scope && isForeign) continue
      const held = scope?.[name]
      const isGlobalObject = scope ? held === globalThis : name === 'globalThis' || name === 'global'
      const variable = member && (isGlobalObject || isModule(name, held)) ? member : name
      if (this.code.ignore.includes(variable)) continue
      const origin = (isForeign && reachedBy) || { variable, user }
      let values: readonly unknown[] = [held]
      if (isGlobalObject || !scope) values = this.#watch(user, origin, () => readGlobal(variable, member))
      else if (isModule(name, held)) {
        const names = member ? [member] : Object.keys(held)
        values = this.#watch(user, origin, () => names.map((each) => exportOf(held, each)))
      }
      // The inspector is slow, so it is asked again only about what the code assigns.
      else if (
        mayContain(user, (each) =>
          assignedBy(each).some((target) => (node ? target === node : nameOf(target) === name)),
        )
      ) {
        this.watchesVariables = true
        this.#watch(user, origin, () => [scopeWith(name, closureOf(user).scopes)?.[name]])
      }
      for (const value of values) follow(value, origin)
    }
    return true
  }
}

/** @param ignorable the name with which `ignore` allows it */
export const statefulClient = (service: string, does: string, ignorable: string): Error =>
  new ImpureError(
    `the client of ${service} keeps state: it ${does}. Each run gets a new client, so a check would miss what runs ` +
      'share through it. Keep that state in a service. If no run depends on what another leaves there, give ' +
      `fromAsync() the option ignore: ['${ignorable}'].`,
  )

/** Unless the engine is bundled, only their folder marks its functions, such as those that stand in for built-ins. */
function isOfEngine(url: string): boolean {
  const folder = /^(.*)handlers\/outsideState\.js$/.exec(urlOf(closureOf(isOfEngine).script as string))?.[1]
  return folder !== undefined && url.startsWith(folder)
}

const isUnreadable = (value: object): boolean =>
  types.isProxy(value) ||
  types.isPromise(value) ||
  value instanceof Stream ||
  Object.prototype.isPrototypeOf.call(iterators, value) ||
  types.isGeneratorObject(value)

const iterators: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()))

const isOfHost = memoize((value: AnyFunction): boolean => {
  if (isNative(value)) return true
  const { script } = closureOf(value)
  return urlOf(script ?? '').startsWith('node:') || isOfYarn(script)
})

/** Node's enumerable globals that a check replaces. */
const replacedGlobals = /^(Date|fetch|queueMicrotask|setTimeout|setInterval|setImmediate|performance|crypto)$/

/** The value of a global variable that a program has added. */
function readGlobal(name: string, member: string): unknown[] {
  if (name === 'globalThis' || name === 'global')
    return Object.keys(globalThis).flatMap((key) => (key === 'global' ? [] : readGlobal(key, '')))
  if (name === 'process' && member === 'env') return [JSON.stringify(process.env)]
  if (name === 'process' && /^(on|once|(add|prepend|prependOnce)Listener)$/.test(member))
    return process.eventNames().map((event) => process.listenerCount(event))
  const { value, enumerable } = Object.getOwnPropertyDescriptor(globalThis, name) ?? {}
  return enumerable && !isModelledStorage(name) && !replacedGlobals.test(name) ? [value] : []
}
