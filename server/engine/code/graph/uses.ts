/** What a function takes from outside: variables, exports, globals, and modules that it loads itself. */
import { isBuiltin } from 'node:module'
import { types } from 'node:util'
import { heedingRefusals } from '../../../../protocols/model/refusal.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { rowOf } from '../../../common/util/globals.js'
import { builtinName } from '../effects/builtins.js'
import {
  type AnyFunction,
  isFunction,
  isNative,
  mayContain,
  nodesIn,
  type Reference,
  referencesOf,
  sourceOf,
  syntaxOf,
  wordsIn,
} from '../functions.js'
import { closureOf, scopeWith, type Variables } from '../inspector.js'
import { exportOf, isModule, isObject, isPlainObject, propertyOf } from '../objects.js'
import { isModelledStorage, isStandIn } from '../standIns.js'
import { type AnyNode, descendantsOf, memberOf, nameOf, stringOf } from '../syntax.js'
import { hasState, isLeaf } from './contents.js'
import { makerOf } from './makers.js'
import { parentsIn, writesIn } from './summary.js'

/** An edge from a function to a value. */
export interface Use {
  /** As the user knows it: an export or a global has its own name. */
  readonly variable: string
  readonly value: unknown
  /** What the function gets hold of: of `app.prices.round(n)`, only `round`. */
  readonly parts: readonly UsedValue[]
  /** The expression that has the value, if the function's syntax shows it. */
  readonly node?: AnyNode | undefined
  /** The scope that declares the variable; `undefined` for a global. */
  readonly scope: Variables | undefined
  /** Is it declared at the top level of the function's file? */
  readonly isOfFile?: boolean
  /** Reads the present values, if the function may replace them. */
  readonly read?: () => readonly unknown[]
  /** Replaces the value of a global or of an export, which is a property. */
  readonly write?: ((value: unknown) => void) | undefined
  /** Does `read` ask the inspector? */
  readonly isSlow?: boolean
  /** Of `require('./db')`: gives the exports. It may run that file, so it is only for code that will run anyway. */
  readonly load?: () => readonly unknown[]
}

export interface UsedValue {
  readonly name: string
  readonly value: unknown
  /** Is it a function that is called here, and not passed on? */
  readonly isCalled?: boolean
}

export const heldAs = (name: string, value: unknown): Use => ({
  variable: name,
  value,
  parts: [{ name, value }],
  scope: {},
})

export function useOf(user: AnyFunction, reference: Reference, scopes: readonly Variables[]): Use {
  const { name, member, node } = reference
  const scope = scopeWith(name, scopes)
  const parent = parentsIn(user).get(node)
  const held = scope?.[name]
  if (scope ? held === globalThis : name === 'globalThis' || name === 'global') {
    const named = { name: member, member: parent ? memberAfter(parent, user) : '', node: parent }
    const use = member ? globalUse(user, named) : allGlobals(user, reference, scopes)
    return scope ? { ...use, scope, parts: [...use.parts, { name, value: held }] } : use
  }
  if (!scope) return globalUse(user, reference)
  const parts = partsUsed(held, reference, user)
  const use = { variable: name, value: held, parts, node, scope, isOfFile: scope === scopes.at(-1) }
  if (isFunction(held) && isLoader(name, held)) {
    const specifier = parent?.type === 'CallExpression' && parent.arguments[0] && stringOf(parent.arguments[0])
    if (!specifier) return { ...use, load: () => [] }
    return { ...use, variable: specifier, node: parent, load: () => loaded(user, held, specifier) }
  }
  if (isModule(name, held)) {
    if (!member) return { ...use, read: () => Object.keys(held).map((each) => exportOf(held, each)) }
    const read = () => [exportOf(held, member)]
    const isVariable = types.isModuleNamespaceObject(held) || propertyOf(held, member)?.get
    const write = isVariable ? undefined : writerOf(held, member)
    return { ...use, variable: member, value: read()[0], node: parent, read, write }
  }
  // Of a library that is one function, such as `_`, only the member is used.
  const part = parts[0]?.value
  if (isFunction(held) && parts.length === 1 && part !== held && isFunction(part) && makerOf(part).kind === 'package')
    return { ...use, value: part, node: parent }
  const { assigned } = writesIn(user)
  const isAssigned = node ? assigned.has(node) : !syntaxOf(user) || [...assigned].some((each) => nameOf(each) === name)
  // The inspector is slow, so it is asked again only about what the code assigns.
  return isAssigned ? { ...use, read: () => [scopeWith(name, closureOf(user).scopes)?.[name]], isSlow: true } : use
}

function memberAfter(node: AnyNode, user: AnyFunction): string {
  const parent = parentsIn(user).get(node)
  return parent ? memberOf(parent) : ''
}

/** Of `const { round } = prices`, too, only `round` is used, unless the function writes to it, as to a queue. */
function partsUsed(value: unknown, reference: Reference, user: AnyFunction): UsedValue[] {
  const whole = { name: reference.name, value }
  const parent = parentsIn(user).get(reference.node)
  if (parent?.type !== 'VariableDeclarator' || parent.id.type !== 'ObjectPattern')
    return [partUsed(whole, reference, user)]
  const written = [...writesIn(user).through.keys()].map((node) => node && nameOf(node))
  const isWritten = descendantsOf(parent.id).some((node) => nameOf(node) && written.includes(nameOf(node)))
  const parts = parent.id.properties.map((member) => nameOf(member) && memberUsed(whole, nameOf(member), false))
  return !isWritten && parts.every(isObject) ? (parts as UsedValue[]) : [whole]
}

function partUsed(whole: UsedValue, { member, node }: Reference, user: AnyFunction): UsedValue {
  const parents = parentsIn(user)
  const isCallee = (at: AnyNode | undefined): boolean => {
    const parent = parents.get(at)
    // A compiler writes `(0, module.f)()`.
    return parent?.type === 'SequenceExpression'
      ? isCallee(parent)
      : parent?.type === 'CallExpression' && parent.callee === at
  }
  let [used, at] = [whole, node]
  for (let key = member; key; key = at ? memberAfter(at, user) : '') {
    const next = parents.get(at)
    const part = memberUsed(used, key, !next || isCallee(next))
    // What is written into an object with methods may be read by any of them.
    if (
      !part ||
      (writesIn(user).through.has(next) && !isModule(used.name, used.value) && hasState(used.value as object))
    )
      break
    used = part
    at = next
  }
  return { ...used, isCalled: isFunction(used.value) && isCallee(at) }
}

/** `undefined` if code that names this member may use all of its owner, as a method does. */
function memberUsed({ name, value: owner }: UsedValue, key: string, isCalled: boolean): UsedValue | undefined {
  if (!isObject(owner) || types.isProxy(owner) || isStandIn(owner) || isLeaf(owner)) return undefined
  if (isModule(name, owner)) return { name: key, value: exportOf(owner, key) }
  const own = Object.getOwnPropertyDescriptor(owner, key)
  // A namespace with a tag, such as `Temporal.Now`, is recognised as a whole.
  if (!own || own.get || own.set || Object.hasOwn(owner, Symbol.toStringTag)) return undefined
  const isClass = !isCalled && /^[A-Z]/.test(key)
  return isFunction(own.value) && !isClass && needsItsOwner(own.value, owner)
    ? undefined
    : { name: key, value: own.value }
}

/** Might a member use the object on which it is called? That of an instance may share a closure with the others. */
function needsItsOwner(member: AnyFunction, owner: object): boolean {
  if (!isFunction(owner) && !isPlainObject(owner)) return true
  if (isNative(member)) return types.isProxy(member) || Boolean(builtinName(member)?.includes('.prototype.'))
  if (!/\b(this|super)\b/.test(sourceOf(member))) return false
  // The members of a library that is one function, such as `_`, are made to be called without it.
  const isLibrary = isFunction(owner) && !sourceOf(owner).startsWith('class') && makerOf(member).kind === 'package'
  return !isLibrary || mayContain(member, (node) => node.type === 'ThisExpression' && !isPassedOn(node, member))
}

/** As in `wrapped.apply(this, args)`. */
function isPassedOn(node: AnyNode, user: AnyFunction): boolean {
  const parent = parentsIn(user).get(node)
  return parent?.type === 'CallExpression' && /^(apply|call)$/.test(nameOf(parent.callee))
}

/** What `createRequire` returns may have any name. */
const isLoader = (name: string, value: AnyFunction): boolean =>
  name === 'require' ||
  name === '__import' ||
  (!types.isProxy(value) && ['resolve', 'cache', 'extensions'].every((key) => Object.hasOwn(value, key)))

/** The exports of a module, or any other value itself. */
export const opened = (value: unknown): unknown[] =>
  isModule('', value) ? Object.keys(value).map((name) => exportOf(value, name)) : [value]

/**
 * A file that `require` has not loaded yet is loaded now, because its first state would otherwise be lost.
 * @param load in a notebook, `import()` is a function that knows what is loaded
 */
function loaded(user: AnyFunction, load: AnyFunction, specifier: string): unknown[] {
  if (makerOf(user).kind !== 'user' && !isBuiltin(specifier)) return []
  const { loaded = load } = load as { loaded?: AnyFunction }
  return opened(unlessThrown(() => heedingRefusals(() => Reflect.apply(loaded, undefined, [specifier]))))
}

function globalUse(user: AnyFunction, reference: Reference): Use {
  const { name, member, node } = reference
  const read = () => readGlobal(name, member)
  const [value] = read()
  const parts = isObject(value)
    ? partsUsed(value, reference, user)
    : addedAs(reference).map((value) => ({ name: '', value }))
  const write = rowOf(name) || name === 'process' ? undefined : writerOf(globalThis, name)
  return { variable: name, value, parts, node, scope: undefined, read, write }
}

/** A property that is missing now is deleted again. */
function writerOf(owner: object, key: string): (value: unknown) => void {
  const isMissing = !Object.hasOwn(owner, key)
  return (value) =>
    void (isMissing && value === undefined ? Reflect.deleteProperty(owner, key) : Reflect.set(owner, key, value))
}

/** By `globalThis[key]`, a function means the globals whose keys it names, or has in its variables. */
function allGlobals(user: AnyFunction, { name, node }: Reference, scopes: readonly Variables[]): Use {
  const keys = referencesOf(user).map(({ name, member }) => {
    const held = scopeWith(name, scopes)?.[name]
    return member && isModule(name, held) ? exportOf(held, member) : held
  })
  const texts = [...wordsIn(user), ...nodesIn(user).map(stringOf)]
  const parts = addedGlobals()
    .filter((key) => keys.includes(key) || texts.includes(typeof key === 'symbol' ? (key.description ?? '') : key))
    .flatMap((key) => readGlobal(key, '').map((value) => ({ name: '', value })))
  const read = () => addedGlobals().flatMap((key) => readGlobal(key, ''))
  return { variable: name, value: undefined, parts, node, scope: undefined, read }
}

/** Node's enumerable globals that a check replaces. */
const replacedGlobals =
  /^(Date|fetch|queueMicrotask|setTimeout|setInterval|setImmediate|performance|crypto|structuredClone|global)$/

const isOfHostOrEngine = (key: symbol): boolean =>
  /^(Symbol|nodejs|undici|protocol-notebook)\b/.test(key.description ?? '')

const addedGlobals = (): (string | symbol)[] => [
  ...Object.keys(globalThis),
  ...Object.getOwnPropertySymbols(globalThis).filter((key) => !isOfHostOrEngine(key)),
]

/** The value of a global variable that a program has added. */
function readGlobal(key: string | symbol, member: string): unknown[] {
  if (key === 'process' && member === 'env') return [JSON.stringify(process.env)]
  if (key === 'process' && /^(on|once|(add|prepend|prependOnce)Listener)$/.test(member))
    return process.eventNames().map((event) => process.listenerCount(event))
  const { value, enumerable } = Object.getOwnPropertyDescriptor(globalThis, key) ?? {}
  if (typeof key !== 'string') return [value]
  return enumerable && !isModelledStorage(key) && !replacedGlobals.test(key) ? [value] : []
}

/** What a program has added in another way: with a getter, or as a member of a built-in global. */
function addedAs({ name, member }: Reference): unknown[] {
  const valuesOf = (owner: object, key: string): unknown[] =>
    isStandIn(owner) ? [] : Object.values(propertyOf(owner, key) ?? {})
  if (!rowOf(name)) return valuesOf(globalThis, name)
  return member && !rowOf(`${name}.${member}`) ? valuesOf(Object(Reflect.get(globalThis, name)), member) : []
}
