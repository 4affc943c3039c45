/**
 * Code may have kept a real clock or source of chance before our patches were there: `const { now } = Date`. Nothing can
 * replace it, so a call in a step is refused. Only a breakpoint notices that call. A debugger slows the process, so it is
 * set only if the protocol leads to such a function.
 */

import nodeCrypto from 'node:crypto'
import os from 'node:os'
import { types } from 'node:util'
import { clockOfNode, isProtocol, type Protocol } from '../../../protocols/model/index.js'
import { refusal } from '../../../protocols/model/refusal.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { creators, exportedName } from '../../code/effects/builtins.js'
import { type AnyFunction, isFunction, isNative, nodesIn, referencesOf } from '../../code/functions.js'
import { privateFieldsOf, watchCalls } from '../../code/inspector.js'
import { isMachine, isObject, itemsOf, propertyOf, xstateMembers } from '../../code/objects.js'
import { operandsOf } from '../../code/syntax.js'
import { capturedBy, walk } from '../../code/walk.js'
import { knownGlobals } from '../../wire/globals.js'
import { makerOf } from '../outside/uses.js'
import { addPatches, arePatchesKept, isPatched, type Patch } from '../patches.js'
import { realSources } from './hostSources.js'
import { hidesState } from './instances/classes.js'
import { guard, hostSources, ImpureError } from './purity.js'

const maxValues = 20_000
const maxFunctions = 500

/** Reading a closure is slow, and a function that is kept stays kept. */
const closures = new WeakMap<AnyFunction, readonly unknown[]>()

function closedOver(value: AnyFunction): readonly unknown[] {
  if (!closures.has(value)) closures.set(value, readClosure(value))
  return closures.get(value)!
}

/** False if each outside variable of a function is a global, an action creator, or only an operand. */
function mayPassOnSource(value: AnyFunction): boolean {
  const outside = referencesOf(value).filter(({ name }) => !knownGlobals.has(name) && !creators.has(name))
  if (outside.length === 0) return false
  const operators = nodesIn(value).filter(({ type }) => /^(Binary|Unary|Update)Expression$/.test(type))
  const operands = new Set<unknown>(operators.flatMap(operandsOf))
  return outside.some(({ node }) => !operands.has(node))
}

function readClosure(value: AnyFunction): unknown[] {
  const references = referencesOf(value)
  if (!isNative(value) && !mayPassOnSource(value)) return []
  const parts = capturedBy(value).flatMap(([name, part]) => {
    const members = references.flatMap((each) => (each.name === name ? each.member : []))
    // Of a library that is one function, such as `_`, only the members that the code names.
    const isLibrary = isFunction(part) && !types.isProxy(part) && members.length > 0 && !members.includes('')
    return isLibrary ? members.map((member) => propertyOf(part, member)?.value) : [part]
  })
  return parts.filter(isObject)
}

/** These are looked up when they are called, and lead to much of Node.js. */
const hosts = new Set<unknown>([globalThis, process, performance, crypto, Math, console, nodeCrypto, os])

/** Node.js keeps all sources for itself. */
const isOfNode = (value: AnyFunction): boolean =>
  referencesOf(value).some(({ name }) => !knownGlobals.has(name)) && makerOf(value).kind === 'host'

const isOpaque = (value: object): boolean =>
  types.isProxy(value) ||
  hosts.has(value) ||
  ArrayBuffer.isView(value) ||
  (isFunction(value) && (exportedName(value) !== undefined || isOfNode(value) || isOfTemporal(value.prototype)))

const tagOf = (value: unknown): unknown =>
  isObject(value) && !types.isProxy(value) && Object.getOwnPropertyDescriptor(value, Symbol.toStringTag)?.value

const isOfTemporal = (prototype: unknown): boolean => /^Temporal\./.test(String(tagOf(prototype)))

/** Is it the prototype of one of JavaScript's own classes? That of a date leads to `Date`, which no code has kept. */
function isOfLanguage(prototype: object | null): boolean {
  const maker: unknown = prototype && Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value
  return (
    prototype === null ||
    isOfTemporal(prototype) ||
    (isFunction(maker) && knownGlobals.has(maker.name) && isNative(maker))
  )
}

function partsOf(value: object): unknown[] {
  // A search calls neither of these two.
  if (isProtocol(value)) return Object.values({ ...value, with: undefined, picture: undefined })
  if (isMachine(value)) {
    const { handler, store } = asyncTraitsOf(value) ?? {}
    return store ? [] : handler ? [handler] : [value.config, value.implementations]
  }
  const prototype = Object.getPrototypeOf(value)
  const keys = Reflect.ownKeys(value).filter((key) => !isFunction(value) || !xstateMembers.has(key))
  return [
    ...keys.flatMap((key) => Object.values(Object.getOwnPropertyDescriptor(value, key)!)),
    ...(types.isSet(value) || types.isMap(value) ? itemsOf(value) : []),
    ...(isFunction(value) ? closedOver(value) : []),
    ...(isOfLanguage(prototype) ? [] : [prototype, ...(hidesState(prototype) ? privateFieldsOf(value).flat() : [])]),
  ]
}

/** These end the process, and call nothing that a guard could stop. A breakpoint would be too late. */
const fatal = new Map<unknown, string>(['abort', 'execve'].map((key) => [Reflect.get(process, key), key]))

function refuseFatal(key: string): never {
  const message = `process.${key} was kept in a variable or a field before the check began, so the check cannot stop it.`
  throw refusal(new ImpureError(`${message} Write \`process.${key}()\` where it is needed.`))
}

/** The real sources that a protocol leads to, and the clocks of imported polyfills. Deep in a package, it may miss one. */
function sourcesKeptBy(protocol: Protocol): object[] {
  const found: object[] = []
  let functions = 0
  walk(
    [protocol],
    (value, follow) => {
      if (fatal.has(value) && !arePatchesKept()) refuseFatal(fatal.get(value)!)
      if (realSources.has(value) || tagOf(value) === 'Temporal.Now') found.push(value)
      else if (!(isFunction(value) && functions++ >= maxFunctions) && !isOpaque(value))
        for (const part of partsOf(value)) follow(part)
    },
    maxValues,
  )
  return found
}

function refuseCall(source: unknown): void {
  if (!(clockOfNode in globalThis)) return
  const name = realSources.get(source)
  const call = name === 'Date' ? 'new Date()' : `${name}()`
  const error = new ImpureError(
    `${name} was kept in a variable or a field before the check began, so the check cannot replace it. ` +
      `Write \`${call}\` where it is needed. If a package has kept it, use that package outside of the machine.`,
  )
  // A breakpoint cannot throw.
  guard.noteRefusal(refusal(error))
}

/** Functions that stop the watch of each source. */
const watches = new Map<object, () => void>()
/** The sources that the protocols of the current work have kept. */
const wanted = new Set<object>()

const breakpoints: Patch = {
  isInPlace: () => watches.size === wanted.size,
  install() {
    for (const source of wanted) {
      // With arguments, `Date` reads no clock, and `performance.now` is called by the engine.
      const isBare = /^(Date|performance\.now)$/.test(realSources.get(source)!)
      if (!watches.has(source))
        watches.set(
          source,
          watchCalls(source, isBare ? 'arguments.length === 0' : '', () => refuseCall(source)),
        )
    }
  },
  remove() {
    for (const stop of watches.values()) stop()
    watches.clear()
    wanted.clear()
  },
}
addPatches([breakpoints])

const keptBy = new WeakMap<Protocol, readonly object[]>()

/** Until the patches are removed, no step uses a source that the protocol has kept without being noticed. */
export function watchKeptSources(protocol: Protocol): void {
  const kept = keptBy.get(protocol) ?? sourcesKeptBy(protocol)
  keptBy.set(protocol, kept)
  for (const source of kept) {
    if (realSources.has(source)) wanted.add(source)
    else hostSources.serveTemporal(source)
  }
  if (isPatched()) breakpoints.install()
}
