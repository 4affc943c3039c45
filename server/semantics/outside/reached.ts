/**
 * All that the code of a protocol can get hold of. A check reads each object and function once, and its analyses only
 * judge the result. Where the walk gives up, it says so, and each analysis gives its cautious answer.
 */
import nodeCrypto from 'node:crypto'
import os from 'node:os'
import { types } from 'node:util'
import { givenTo } from '../../../protocols/model/actions/action.js'
import { isProtocol, type Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { type Closures, closuresOfCheck } from '../../code/closures.js'
import { builtinName, exportedName } from '../../code/effects/builtins.js'
import { type AnyFunction, isFunction, isNative, type Reference, referencesOf } from '../../code/functions.js'
import { type Closure, internalsOf, privateFieldsOf, scopeWith } from '../../code/inspector.js'
import {
  exportOf,
  isMachine,
  isModule,
  isObject,
  isOfXState,
  ownKeysOf,
  propertyOf,
  xstateMembers,
} from '../../code/objects.js'
import { perCheck } from '../../code/perCheck.js'
import { untrapped } from '../../code/readOnly.js'
import { inspect, isStandIn, originals } from '../../code/standIns.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import { walk } from '../../code/walk.js'
import { getOrMake } from '../../wire/collections.js'
import { rowOf } from '../../wire/globals.js'
import { hidesState } from '../values/instances/classes.js'
import { itemsHeldBy } from '../values/items.js'
import { capturesThis, receiversOf } from './arrows.js'
import { clientPackageOf, OrmParts } from './clientPackages.js'
import { classWith } from './contents.js'
import { destructured, innerScopes, type Maker, makerOf, needsItsOwner, parentsIn } from './uses.js'

/** The limit on functions is for those of packages and of Node.js. The user's own are all read. */
const max = { functions: 500, values: 200_000 }

/** An object or a function, and what it leads to. */
export interface Reached {
  readonly value: object
  readonly parts: readonly unknown[]
  /** The package of a client or an ORM, whose own code is not among the parts. */
  readonly unreadPackage?: string
  /** The class of the language or of Node.js from which it inherits directly. That is not among the parts. */
  readonly hostClass?: AnyFunction
  /** Of a function that is bound, or names something outside of itself. */
  readonly closure?: Closure
  readonly maker?: Maker
  readonly variables?: readonly Variable[]
  /** The globals that a function of the user or of a package names. */
  readonly globals?: readonly Reference[]
}

/** What a function uses from its closure: of `app.prices.round(n)`, only `round`. */
interface Variable {
  readonly name: string
  readonly value: unknown
  /** Is it a function that is called here, and not passed on? */
  readonly isCalled?: boolean
}

const reachedInCheck = perCheck(() => ({
  closures: closuresOfCheck(),
  all: new Map<object, Reached>(),
  ormParts: new OrmParts(),
  /** The `this` of arrow functions. Each may have taken a search of the heap. */
  receivers: new Set<object>(),
}))

/**
 * Visits all that the roots lead to, the nearest first.
 *
 * @param visit may `skip` the parts of a value, or `stop` the walk
 * @returns the names of what was left unread, such as a large package
 */
export function visitReached(
  roots: readonly unknown[],
  visit: (reached: Reached) => 'skip' | 'stop' | undefined,
): string[] {
  const known = reachedInCheck()
  const unread = new Set<string>()
  let functions = 0
  let isStopped = false
  const values = inspect(() =>
    walk<string>(
      roots,
      (value, follow, source) => {
        if (isStopped) return
        if (source && functions >= max.functions && isFunction(value)) return void unread.add(source)
        const reached = getOrMake(known.all, value, () => read(value, known))
        const { kind, name } = reached.maker ?? {}
        if (kind === 'package' || kind === 'host') functions++
        if (reached.parts.includes(unreadable)) unread.add(isFunction(value) ? value.name || 'this' : 'an object')
        if (reached.unreadPackage) unread.add(reached.unreadPackage)
        const next = visit(reached)
        isStopped = next === 'stop'
        const inside = kind === 'user' ? undefined : kind === 'package' || kind === 'host' ? (source ?? name) : source
        if (!next) for (const part of reached.parts) follow(part, inside)
      },
      max.values,
    ),
  )
  if (values.length === max.values) unread.add('a large constant')
  return [...unread]
}

/** Might the roots lead to a value that passes the test? Only `false` is conclusive. */
export function mayReach(roots: readonly unknown[], isSought: (reached: Reached) => boolean): boolean {
  let isFound = false
  const unread = visitReached(roots, (reached) => ((isFound = isSought(reached)) ? 'stop' : undefined))
  return isFound || unread.length > 0
}

const ofOptions = Symbol('code of the options')

/** A protocol that also leads to some options of a call, whose functions get its values. */
export const withCodeOf = (protocol: Protocol, options: unknown): Protocol =>
  ({ ...protocol, [ofOptions]: options }) as Protocol

/** Stands for parts that cannot be read. */
const unreadable = Symbol()

/** Their members are looked up at each call, and lead to much of Node.js. */
const hosts = new Set<unknown>([globalThis, process, performance, crypto, nodeCrypto, os])

/** Is it known without a look inside? */
const isLeaf = (value: object): boolean =>
  hosts.has(value) || originals.has(value) || Boolean(builtinName(value) ?? exportedName(value))

function read(value: object, { closures, all, receivers, ormParts }: ReturnType<typeof reachedInCheck>): Reached {
  if (isLeaf(value)) return { value, parts: [] }
  try {
    if (untrapped(value) !== value) return { value, parts: [untrapped(value)] }
    const ofOrm = ormParts.of(value)
    if (ofOrm) return { value, parts: ofOrm.holds, unreadPackage: ofOrm.orm }
    if (types.isProxy(value)) return { value, parts: internalsOf(value) }
    const client = clientPackageOf(value)
    if (client) return { value, parts: [], unreadPackage: client }
    if (!isFunction(value)) return readObject(value)
    const given = givenTo(value)
    if (given) return { value, parts: Object.values(given) }
    const code = readCode(value, closures)
    const selves = capturesThis(value) ? receiversOf([value], [...receivers, ...all.keys()])[0] : undefined
    for (const self of selves ?? []) receivers.add(self)
    // Node.js keeps its own state in the members of some functions, such as `require.cache`.
    const members = code.maker?.kind === 'host' && !isNative(value) ? { parts: [] } : readObject(value)
    const captured = [...(code.variables ?? []).map((each) => each.value), ...(code.globals ?? []).flatMap(addedAs)]
    const self = selves?.length === 0 ? [unreadable] : (selves ?? [])
    return { ...members, ...code, value, parts: [...captured, ...self, ...members.parts] }
  } catch {
    return { value, parts: [unreadable] }
  }
}

function readObject(value: object): Reached {
  // No step calls any of these three.
  if (isProtocol(value))
    return { value, parts: membersOf({ ...value, with: undefined, picture: undefined, prefix: undefined }) }
  if (isMachine(value)) {
    // The library has written all of their steps.
    const { handler, store } = asyncTraitsOf(value) ?? {}
    if (!handler && !store) return { value, parts: [value.config, value.implementations] }
    // The client of a driver leads to a whole database, but to no code of the user.
    const services = Object.values(handler?.services ?? {}).filter(({ modules }) => !modules)
    return { value, parts: [value.config.context, handler && { ...handler, services }] }
  }
  const prototype = Object.getPrototypeOf(value)
  const made = prototype && !types.isProxy(prototype) && classWith(prototype)
  const kind = made && made.prototype === prototype ? makerOf(made).kind : 'user'
  const hasPrivates = hidesState(isFunction(value) ? (value.prototype ?? null) : prototype)
  const parts = [
    ...(ArrayBuffer.isView(value) ? [] : membersOf(value)),
    ...(isHolder(value) ? internalsOf(value) : itemsHeldBy(value)),
    ...(hasPrivates ? privateFieldsOf(value).flat() : []),
    kind === 'host' || kind === 'engine' ? undefined : prototype,
  ]
  return { value, parts: parts.filter(isObject), hostClass: kind === 'host' ? made : undefined }
}

function membersOf(owner: object): unknown[] {
  const parts: unknown[] = []
  const isSkipped = (key: PropertyKey) =>
    key === 'prototype' ? types.isGeneratorFunction(owner) : xstateMembers.has(key) && isOfXState(owner)
  for (const key of ownKeysOf(owner)) {
    const { value, get, set } = Object.getOwnPropertyDescriptor(owner, key)!
    if (!isSkipped(key)) parts.push(value ?? get, set)
  }
  return parts
}

const isHolder = (value: object): boolean =>
  types.isWeakMap(value) || types.isPromise(value) || value instanceof WeakRef

function readCode(value: AnyFunction, closures: Closures): Omit<Reached, 'value' | 'parts'> {
  // Many functions only read their arguments, which saves a call of the inspector.
  if (isOfXState(value) || (referencesOf(value).length === 0 && !isNative(value))) return {}
  const closure = closures.of(value)
  if (closure.bound)
    return {
      closure,
      variables: [closure.bound[0], closure.bound[1], ...closure.bound[2]].map((value) => ({ name: '', value })),
    }
  const maker = makerOf(value, closure)
  // These use their own modules harmlessly. But a function that they have made holds what it was made from.
  const isTrusted = maker.kind === 'engine' || maker.kind === 'host'
  const scopes = isTrusted ? innerScopes(closure) : closure.scopes
  const variables: Variable[] = []
  const globals: Reference[] = []
  for (const reference of referencesOf(value)) {
    const scope = scopeWith(reference.name, scopes)
    if (scope) variables.push(...partsUsed(scope[reference.name], reference, value))
    else if (!isTrusted) globals.push(reference)
  }
  return { closure, maker, variables, globals }
}

/** Of `const { round } = prices`, too, only `round` is used. */
function partsUsed(held: unknown, reference: Reference, user: AnyFunction): Variable[] {
  const whole = { name: reference.name, value: held }
  const parts = destructured(reference.node, user)?.map((member) => memberUsed(whole, nameOf(member)))
  return parts?.every((part) => part !== undefined) ? parts : [partUsed(held, reference, user)]
}

function partUsed(held: unknown, { name, member, node }: Reference, user: AnyFunction): Variable {
  const parents = parentsIn(user)
  const above = (at: AnyNode | undefined) => at && parents.get(at)
  let used = { name, value: held }
  let at = node
  for (let key = member; key; ) {
    const part = memberUsed(used, key)
    if (!part) break
    used = part
    at = above(at)
    const outer = above(at)
    key = outer ? memberOf(outer) : ''
  }
  // A compiler writes `(0, module.f)()`.
  const callee = above(at)?.type === 'SequenceExpression' ? above(at) : at
  const call = above(callee)
  return { ...used, isCalled: isFunction(used.value) && call?.type === 'CallExpression' && call.callee === callee }
}

/** `undefined` if code that names this member may use all of its owner, as a method does. */
function memberUsed({ name, value: owner }: Variable, key: string): Variable | undefined {
  if (!isObject(owner) || types.isProxy(owner) || isStandIn(owner) || isLeaf(owner)) return undefined
  if (isModule(name, owner)) return { name: key, value: exportOf(owner, key) }
  const own = Object.getOwnPropertyDescriptor(owner, key)
  // A namespace with a tag, such as `Temporal.Now`, is recognised as a whole.
  const isWhole = !own || own.get || Object.hasOwn(owner, Symbol.toStringTag) || needsItsOwner(own.value, owner)
  return isWhole ? undefined : { name: key, value: own.value }
}

/** What a program has added as a global variable, or as a member of one. */
function addedAs({ name, member }: Reference): unknown[] {
  if (name === 'globalThis' || name === 'global') return member ? addedAs({ name: member, member: '' }) : []
  const valuesOf = (owner: object, key: string): unknown[] =>
    isStandIn(owner) ? [] : Object.values(propertyOf(owner, key) ?? {})
  if (!rowOf(name)) return valuesOf(globalThis, name)
  return member && !rowOf(`${name}.${member}`) ? valuesOf(Object(Reflect.get(globalThis, name)), member) : []
}
