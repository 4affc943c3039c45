/** What a function takes from outside: variables, exports, globals, modules that it loads itself, and `this`. */

import { isBuiltin } from 'node:module'
import { types } from 'node:util'
import { givenTo } from '../../../protocols/model/actions/action.js'
import { heedingRefusals } from '../../../protocols/model/refusal.js'
import { type Closures, closuresOfCheck } from '../../code/closures.js'
import { builtinName } from '../../code/effects/builtins.js'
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
} from '../../code/functions.js'
import {
  type Closure,
  closureOf,
  isOfYarn,
  isOurBundle,
  scopeWith,
  urlOf,
  type Variables,
} from '../../code/inspector.js'
import { exportOf, isModule, isOfXState } from '../../code/objects.js'
import { isOfEngine, positionIn, stackAt } from '../../code/scripts.js'
import { isModelledStorage } from '../../code/standIns.js'
import {
  type AnyNode,
  assignedBy,
  childrenOf,
  descendantsOf,
  memoize,
  nameOf,
  stringOf,
  targetsOf,
} from '../../code/syntax.js'
import { getOrMake } from '../../wire/collections.js'
import { unlessThrown } from '../../wire/errors.js'

/** Who has written a function. XState counts as a part of the engine. */
export interface Maker {
  readonly kind: 'host' | 'engine' | 'package' | 'user'
  /** The name of the package, or the URL of the script. */
  readonly name: string
}

const makers = new WeakMap<AnyFunction, Maker>()

/** @param closure saves a call of the inspector */
export function makerOf(value: AnyFunction, closure?: Closure): Maker {
  return getOrMake(makers, value, (): Maker => {
    if (isNative(value)) return { kind: 'host', name: '' }
    if (givenTo(value) || isOfXState(value)) return engine
    return makerIn(closure ?? closuresOfCheck().of(value))
  })
}

/** Is it the code of the user, or of a package? */
export const isOfAuthor = (value: AnyFunction): boolean => ['user', 'package'].includes(makerOf(value).kind)

const engine: Maker = { kind: 'engine', name: '' }

function makerIn({ scopes, script = '' }: Closure): Maker {
  if (scopes.some(isOurBundle)) return engine
  const url = urlOf(script)
  if (url.startsWith('node:') || isOfYarn(script)) return { kind: 'host', name: url }
  const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(url)?.[1]
  if (isOfEngine(url) || name === 'xstate' || name === 'protocol-notebook') return engine
  return name ? { kind: 'package', name } : { kind: 'user', name: url }
}

/** The scopes between a function and the top level of its file. */
export const innerScopes = ({ scopes }: Closure): readonly Variables[] => scopes.slice(0, scopes.findIndex(isOurBundle))

/** Might a member use the object on which it is called? */
export function needsItsOwner(member: unknown, owner: object): boolean {
  if (!isFunction(member)) return false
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

/** The variable of the user's code that leads to a value, and the function that uses it. */
export interface Origin {
  readonly variable: string
  readonly user?: AnyFunction
}

/** Makes an error point to where the variable is changed, or else used. */
export function pointingTo({ variable, user }: Origin, error: Error): Error {
  if (!user || isNative(user)) return error
  const isVariable = (node: AnyNode) => nameOf(node) === variable
  const changes = nodesIn(user)
    .flatMap(targetsOf)
    .flatMap((target) => descendantsOf(target))
  const place = positionIn(user, changes.find(isVariable) ?? nodesIn(user).find(isVariable))
  return Object.assign(error, { stack: error + stackAt(place) })
}

export interface Use {
  /** As the user knows it: an export or a global has its own name. */
  readonly variable: string
  readonly values: readonly unknown[]
  /** The expression that has these values, if the function's syntax shows it. */
  readonly node: AnyNode | undefined
  /** The scope that declares the variable; `undefined` for a global. */
  readonly scope: Variables | undefined
  /** Is it declared at the top level of the function's file? */
  readonly isOfFile: boolean
  /** Reads the values again, if the function may replace them. */
  readonly read?: () => readonly unknown[]
  /** Does `read` ask the inspector? */
  readonly isSlow?: boolean
}

/** @returns nothing for a function of the host, and no top-level variable of the engine */
export function usesOf(user: AnyFunction, closures: Closures): Use[] {
  const given = givenTo(user)
  if (given) return Object.entries(given).map(([name, value]) => heldAs(name, [value]))
  if (isNative(user)) return boundBy(user)
  // Many functions only read their arguments, which saves a call of the inspector.
  if (makers.get(user)?.kind === 'host' || isOfXState(user) || referencesOf(user).length === 0) return []
  const closure = closures.of(user)
  const { kind } = makerOf(user, closure)
  if (kind === 'host') return []
  const references = referencesOf(user).filter(({ name }) => kind !== 'engine' || scopeWith(name, innerScopes(closure)))
  return references.map((reference) => useOf(user, reference, closure.scopes))
}

const heldAs = (variable: string, values: unknown[]): Use => ({
  variable,
  values,
  node: undefined,
  scope: {},
  isOfFile: false,
})

const boundBy = memoize((user: AnyFunction): Use[] => {
  const { bound } = closureOf(user)
  return bound ? [heldAs('this', [bound[0], bound[1], ...bound[2]])] : []
})

function useOf(user: AnyFunction, { name, member, node }: Reference, scopes: readonly Variables[]): Use {
  const scope = scopeWith(name, scopes)
  const held = scope?.[name]
  const use = { variable: name, values: [held], node, scope, isOfFile: scope === scopes.at(-1) }
  const parent = node && parentsIn(user).get(node)
  if (isFunction(held) && isLoader(name, held)) {
    const specifier = parent?.type === 'CallExpression' && parent.arguments[0] && stringOf(parent.arguments[0])
    if (!specifier) return { ...use, values: [] }
    return { ...use, variable: specifier, values: exportsOf(user, held, specifier), node: parent }
  }
  const isGlobalObject = scope ? held === globalThis : name === 'globalThis' || name === 'global'
  const isMember = member !== '' && (isGlobalObject || isModule(name, held))
  const named = isMember ? { ...use, variable: member, node: parent } : use
  const rereading = (read: () => unknown[]): Use => ({ ...named, values: read(), read })
  if (isGlobalObject && !member) return rereading(() => addedGlobals().flatMap((key) => readGlobal(key, '')))
  if (isGlobalObject || !scope) return rereading(() => readGlobal(named.variable, member))
  if (isModule(name, held)) {
    const names = member ? [member] : Object.keys(held)
    return rereading(() => names.map((each) => exportOf(held, each)))
  }
  // Of a library that is one function, such as `_`, only the member is used.
  const part: unknown = isFunction(held) && !types.isProxy(held) && Object.getOwnPropertyDescriptor(held, member)?.value
  if (isFunction(part) && makerOf(part).kind === 'package' && !needsItsOwner(part, held as object))
    return { ...use, values: [part], node: parent }
  const assigned = assignedIn(user)
  const isAssigned = node ? assigned.has(node) : !syntaxOf(user) || [...assigned].some((each) => nameOf(each) === name)
  // The inspector is slow, so it is asked again only about what the code assigns.
  if (!isAssigned) return use
  return { ...use, read: () => [scopeWith(name, closureOf(user).scopes)?.[name]], isSlow: true }
}

const assignedIn = memoize((user: AnyFunction): ReadonlySet<AnyNode> => new Set(nodesIn(user).flatMap(assignedBy)))

/** What `createRequire` returns may have any name. */
const isLoader = (name: string, value: AnyFunction): boolean =>
  name === 'require' ||
  name === '__import' ||
  (!types.isProxy(value) && ['resolve', 'cache', 'extensions'].every((key) => Object.hasOwn(value, key)))

export const parentsIn = memoize(
  (user: AnyFunction): ReadonlyMap<AnyNode, AnyNode> =>
    new Map(nodesIn(user).flatMap((parent) => childrenOf(parent).map((child) => [child, parent] as const))),
)

/** The members that `const { a, b } = node` takes. `undefined` for any other use, which may need all of them. */
export function destructured(node: AnyNode | undefined, user: AnyFunction): AnyNode[] | undefined {
  const parent = node && parentsIn(user).get(node)
  if (parent?.type !== 'VariableDeclarator' || parent.init !== node || parent.id.type !== 'ObjectPattern')
    return undefined
  return parent.id.properties.every(nameOf) ? parent.id.properties : undefined
}

/**
 * What a `require` or an `import()` inside a function gives. A file that `require` has not loaded yet is loaded now,
 * because its first state would otherwise be lost.
 *
 * @param load in a notebook, `import()` is a function that knows what is loaded
 */
function exportsOf(user: AnyFunction, load: AnyFunction, specifier: string): unknown[] {
  if (makerOf(user).kind !== 'user' && !isBuiltin(specifier)) return []
  const { loaded = load } = load as { loaded?: AnyFunction }
  const exports = unlessThrown(() => heedingRefusals(() => Reflect.apply(loaded, undefined, [specifier])))
  return isModule('', exports) ? Object.keys(exports).map((name) => exportOf(exports, name)) : [exports]
}

/** Node's enumerable globals that a check replaces. */
const replacedGlobals =
  /^(Date|fetch|queueMicrotask|setTimeout|setInterval|setImmediate|performance|crypto|structuredClone|global)$/

const isOfHostOrEngine = (key: symbol): boolean =>
  /^(Symbol|nodejs|undici|protocol-notebook)\b/.test(key.description ?? '')

const addedGlobals = (): PropertyKey[] => [
  ...Object.keys(globalThis),
  ...Object.getOwnPropertySymbols(globalThis).filter((key) => !isOfHostOrEngine(key)),
]

/** The value of a global variable that a program has added. */
function readGlobal(key: PropertyKey, member: string): unknown[] {
  if (key === 'process' && member === 'env') return [JSON.stringify(process.env)]
  if (key === 'process' && /^(on|once|(add|prepend|prependOnce)Listener)$/.test(member))
    return process.eventNames().map((event) => process.listenerCount(event))
  const { value, enumerable } = Object.getOwnPropertyDescriptor(globalThis, key) ?? {}
  if (typeof key !== 'string') return [value]
  return enumerable && !isModelledStorage(key) && !replacedGlobals.test(key) ? [value] : []
}

/** Those globals that a function may mean by `globalThis[key]`: it names their keys, or has them in its variables. */
export function globalsNamedBy(user: AnyFunction, uses: readonly Use[]): unknown[] {
  const keys = new Set(uses.flatMap(({ values }) => values))
  const words = wordsIn(user)
  const strings = nodesIn(user).map(stringOf)
  const isNamed = (key: PropertyKey) =>
    keys.has(key) || (typeof key === 'symbol' ? strings.includes(key.description ?? '') : words.includes(String(key)))
  return addedGlobals()
    .filter(isNamed)
    .flatMap((key) => readGlobal(key, ''))
}
