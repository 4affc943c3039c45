/**
 * In a host's process, code may have kept a built-in that reads the order of a collection while it had no patch, as
 * `const clone = structuredClone` does. This file lists what cannot hold one. All else may.
 */
import { types } from 'node:util'
import { isProtocol } from '../../../../protocols/model/index.js'
import { builtinName, exportedName, isHarmlessInNode } from '../../../code/effects/builtins.js'
import { type AnyFunction, isFunction, isNative, referencesOf, syntaxOf } from '../../../code/functions.js'
import { patchesOfBuiltIns } from '../../../code/hiddenParts.js'
import {
  type Closure,
  closureOf,
  isOfYarn,
  isOurBundle,
  privateFieldsOf,
  scopeWith,
  urlOf,
} from '../../../code/inspector.js'
import { isMachine, propertyOf, xstateMembers } from '../../../code/objects.js'
import { capturedBy, walk } from '../../../code/walk.js'
import { knownGlobals, rowOf } from '../../../wire/globals.js'

const maxValues = 20_000
const maxFunctions = 500

/** Stands for parts that cannot be read. */
const unseen = {}

/** Native classes whose instances hold nothing but their fields and items. A `WeakMap` or a promise is not among them. */
const readableClass =
  /^(Object|(Async)?Function|\w*Array|ArrayBuffer|DataView|Set|Map|WeakSet|Date|RegExp|\w*Error|Boolean|Number|String|NumberFormat|DateTimeFormat|Collator)$/

/** Node's modules that neither give back what they were given earlier, nor copy a collection without the patches. */
const harmlessModule =
  /^node:(internal\/)?(abort_controller|assert|child_process|crypto|deps\/undici|event_target|events|fs|https?|net|os|per_context|perf|process|timers|util|v8)\b/

/** Besides those of the table. A check refuses or replaces them. */
const otherGlobals = `fetch Headers Request Response Event EventTarget Blob FormData localStorage sessionStorage
  setImmediate clearImmediate`.split(/\s+/)
const harmlessOfProcess = /^(env|cwd|pid|platform|stdout|stderr|hrtime|nextTick|exit|kill)$/

/**
 * Might the code of a protocol call one of the `readers`? Only `false` is conclusive.
 *
 * @param readers the built-ins that read orders, without their patches
 */
export function mayKeepReader(protocol: object, readers: ReadonlySet<unknown>): boolean {
  let functions = 0
  let isFound = false
  try {
    const additions = patchesOfBuiltIns().flatMap(([name, value]) =>
      // Fake timers have their own `Date`. Our own patches hold the readers.
      name.startsWith('Date.') || (isFunction(value) && makerOf(closureOf(value)) === 'us') ? [] : [value],
    )
    const reached = walk(
      [protocol, ...additions],
      (value, follow) => {
        isFound ||= value === unseen || readers.has(value) || (isFunction(value) && functions++ > maxFunctions)
        if (!isFound) for (const part of partsOf(value)) follow(part)
      },
      maxValues,
    )
    return isFound || reached.length === maxValues
  } catch {
    return true
  }
}

function partsOf(value: object): unknown[] {
  if (types.isProxy(value) || value === globalThis || value === process) return [unseen]
  if (isFunction(value)) return partsOfFunction(value)
  // A search calls neither of these two.
  if (isProtocol(value)) return Object.values({ ...value, with: undefined, picture: undefined })
  if (isMachine(value)) return [value.config, value.implementations]
  const maker: unknown = Object.getOwnPropertyDescriptor(value, 'constructor')?.value
  if (isFunction(maker) && maker.prototype === value) {
    if (isNative(maker)) return readableClass.test(maker.name) ? [] : [unseen]
    // Node's own classes of collections have copies of the readers, for their own instances.
    if (makerOf(closureOf(maker)) === 'Node.js') return []
  }
  // Their members are looked up at each call.
  if (builtinName(value) || value === crypto || value === performance) return []
  const prototype = Object.getPrototypeOf(value)
  const isPlain = prototype === null || [Object, Array, Set, Map].some((each) => each.prototype === prototype)
  return [
    prototype,
    ...(ArrayBuffer.isView(value) ? [] : membersOf(value, Reflect.ownKeys(value))),
    ...(types.isSet(value) || types.isMap(value) ? value : []),
    ...(isPlain ? [] : privateFieldsOf(value).flat()),
  ]
}

const membersOf = (owner: object, keys: readonly PropertyKey[]): unknown[] =>
  keys.flatMap((key) => Object.values(Object.getOwnPropertyDescriptor(owner, key)!))

function partsOfFunction(value: AnyFunction): unknown[] {
  if (exportedName(value)) return []
  if (isNative(value)) {
    const name = builtinName(value)
    if (name) return name === 'Function' ? [unseen] : []
    // That of another realm is the prototype of Node's own functions under Jest.
    const isFunctionPrototype = !isFunction(Object.getPrototypeOf(value))
    return closureOf(value).bound?.flat() ?? (isFunctionPrototype ? [] : [unseen])
  }
  const isOfXState = 'check' in value || ('resolve' in value && 'type' in value)
  const isGenerator = types.isGeneratorFunction(value)
  const keys = Reflect.ownKeys(value).filter(
    (key) => !(isOfXState && xstateMembers.has(key)) && !(isGenerator && key === 'prototype'),
  )
  const isClass = syntaxOf(value)?.type === 'ClassExpression'
  return [
    ...(isGenerator ? [] : [Object.getPrototypeOf(value)]),
    ...membersOf(value, keys),
    ...(isClass ? privateFieldsOf(value).flat() : []),
    ...variablesOf(value),
  ]
}

/** The values of the variables that a function takes from outside. */
function variablesOf(value: AnyFunction): unknown[] {
  const references = referencesOf(value)
  if (references.length === 0) return []
  const closure = closureOf(value)
  const { scopes, script } = closure
  if (makerOf(closure)) {
    // These use their own modules harmlessly. But a function that they have made holds what it was made from.
    const inner = scopes.slice(0, scopes.some(isOurBundle) ? scopes.findIndex(isOurBundle) : -1)
    return references.map(({ name }) => scopeWith(name, inner)?.[name])
  }
  if (urlOf(script ?? '').startsWith('node:')) return [unseen]
  const globals = references.filter(({ name }) => !scopeWith(name, scopes))
  return [
    ...capturedBy(value).map(([, part]) => part),
    ...globals.flatMap(({ name, member }) => partsOfGlobal(name, member)),
  ]
}

function partsOfGlobal(name: string, member = ''): unknown[] {
  if (name === 'globalThis' || name === 'global') return member ? partsOfGlobal(member) : [unseen]
  if (name === 'process') return harmlessOfProcess.test(member) ? [] : [unseen]
  const valuesOf = (owner: object, key: string): unknown[] => Object.values(propertyOf(owner, key) ?? {})
  if (!rowOf(name)) return valuesOf(globalThis, name)
  const isHarmless =
    name !== 'Function' && (knownGlobals.has(name) || rowOf(name)?.caching || otherGlobals.includes(name))
  if (!isHarmless) return [unseen]
  // The program may have added a member.
  return member && !rowOf(`${name}.${member}`) ? valuesOf(Object(Reflect.get(globalThis, name)), member) : []
}

/** The folder of our modules, if they are not bundled. */
let home: string | undefined

/** Who has written a function; `undefined` unless its functions are known to be harmless. */
function makerOf({ script, scopes }: Closure): 'us' | 'XState' | 'Node.js' | undefined {
  if (scopes.some(isOurBundle)) return 'us'
  if (script === undefined) return undefined
  const url = urlOf(script)
  if (isHarmlessInNode(url) || harmlessModule.test(url) || isOfYarn(script)) return 'Node.js'
  if (url.includes('/node_modules/xstate/')) return 'XState'
  home ??= urlOf(closureOf(makerOf).script!).replace(/server\/semantics\/values\/reruns\/\w+\.js$/, '')
  return url.startsWith(`${home}server/`) || url.startsWith(`${home}protocols/`) ? 'us' : undefined
}
