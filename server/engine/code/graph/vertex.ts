/** An object or a function of the graph. Its edges are read when a query first asks for them, without running its code. */
import { types } from 'node:util'
import { givenTo } from '../../../../protocols/model/actions/action.js'
import { isProtocol } from '../../../../protocols/model/index.js'
import { type AnyFunction, isFunction, isNative, type Reference, referencesOf } from '../functions.js'
import { type Closure, internalsOf, isOurBundle, privateFieldsOf, scopeWith } from '../inspector.js'
import { itemsHeldBy } from '../items.js'
import { kindOf } from '../nodeKind.js'
import { isMachine, isObject, isOfXState, isTrapped, ownKeysOf, untrapped, xstateMembers } from '../objects.js'
import { capturesThis, ThisOf } from './arrows.js'
import { clientPackageOf, type OrmPart, type OrmParts } from './clientPackages.js'
import type { Closures } from './closures.js'
import { classWith, hidesState, isLeaf } from './contents.js'
import { type Maker, makerOf } from './makers.js'
import { heldAs, type Use, type UsedValue, useOf } from './uses.js'

/** An edge from an object. `hidden`: what V8 keeps in a proxy, a `WeakMap`, a `WeakRef` or a promise. */
interface Edge {
  readonly kind: 'member' | 'accessor' | 'item' | 'private' | 'hidden' | 'prototype'
  readonly key?: PropertyKey
  readonly to: object
}

/** What a function takes from outside. Only one that takes something has a closure, and a bound one has no maker. */
export interface Code {
  readonly uses: readonly Use[]
  /** The globals that a function of the user or of a package names. */
  readonly globals: readonly Reference[]
  readonly closure?: Closure
  readonly maker?: Maker
}

const noCode: Code = { uses: [], globals: [] }

export class Vertex {
  /** Has an attempt to read its edges failed? */
  isUnreadable = false
  /** Set once {@link code} has been read. */
  maker: Maker | undefined
  #edges: readonly Edge[] | undefined
  #code: Code | undefined
  #orm: readonly [OrmPart | undefined] | undefined
  #client: readonly [string | undefined] | undefined

  constructor(
    readonly value: object,
    readonly closures: Closures,
    readonly ormParts: OrmParts,
  ) {}

  get edges(): readonly Edge[] {
    return (this.#edges ??= this.#read(() => edgesOf(this.value)) ?? [])
  }

  /** The first read may take a call of the inspector. */
  get code(): Code {
    const { value } = this
    this.#code ??= (isFunction(value) && this.#read(() => codeOf(value, this.closures))) || noCode
    this.maker = this.#code.maker
    return this.#code
  }

  /** All that a function gets hold of through its variables. */
  get parts(): readonly UsedValue[] {
    return this.code.uses.flatMap(({ parts }) => parts)
  }

  /** Set if an ORM has made it. Queries then follow only what it holds. */
  get orm(): OrmPart | undefined {
    const { value } = this
    return (this.#orm ??= [this.#read(() => (isTrapped(value) ? undefined : this.ormParts.of(value)))])[0]
  }

  /** The package of a database client that has made it. */
  get client(): string | undefined {
    const { value } = this
    return (this.#client ??= [this.#read(() => (types.isProxy(value) ? undefined : clientPackageOf(value)))])[0]
  }

  /** The class of the language or of Node.js from which an object inherits directly. No edge leads there. */
  get hostClass(): AnyFunction | undefined {
    const { value } = this
    const made = types.isProxy(value) || isLeaf(value) ? undefined : classOf(value)
    return made && makerOf(made).kind === 'host' ? made : undefined
  }

  #read<T>(read: () => T): T | undefined {
    try {
      return isLeaf(this.value) ? undefined : read()
    } catch {
      this.isUnreadable = true
    }
  }
}

function codeOf(value: AnyFunction, closures: Closures): Code {
  const given = givenTo(value)
  if (given) return { uses: Object.entries(given).map((each) => heldAs(...each)), globals: [], maker: makerOf(value) }
  if (types.isProxy(value) || isOfXState(value)) return noCode
  const self = capturesThis(value) ? [heldAs('this', new ThisOf(value))] : []
  // Many functions only read their arguments, which saves a call of the inspector.
  if (referencesOf(value).length === 0 && !isNative(value)) return { uses: self, globals: [] }
  const closure = closures.of(value)
  const { bound, scopes } = closure
  if (bound)
    return { uses: [bound[0], bound[1], ...bound[2]].map((each) => heldAs('this', each)), globals: [], closure }
  const maker = makerOf(value, closure)
  // These use their own modules harmlessly. But a function that they have made holds what it was made from.
  const isTrusted = maker.kind === 'engine' || maker.kind === 'host'
  const inner = isTrusted ? scopes.slice(0, scopes.findIndex(isOurBundle)) : scopes
  const references = referencesOf(value).filter(({ name }) => !isTrusted || scopeWith(name, inner))
  const uses = [...references.map((reference) => useOf(value, reference, scopes)), ...self]
  return { uses, globals: references.filter(({ name }) => !scopeWith(name, inner)), closure, maker }
}

const edgesTo = (kind: Edge['kind'], values: readonly unknown[]): Edge[] =>
  values.filter(isObject).map((to) => ({ kind, to }))

function edgesOf(value: object): Edge[] {
  if (types.isProxy(value))
    return edgesTo('hidden', untrapped(value) === value ? internalsOf(value) : [untrapped(value)])
  // No step calls any of these three.
  if (isProtocol(value)) return membersOf({ ...value, with: undefined, picture: undefined, prefix: undefined })
  if (isMachine(value)) {
    const { userCode } = kindOf(value)
    return edgesTo('member', userCode ? [value.config.context, ...userCode] : [value.config, value.implementations])
  }
  if (isOfNode(value)) return []
  const prototype = Object.getPrototypeOf(value)
  const made = classOf(value)
  const isHolder = types.isWeakMap(value) || types.isPromise(value) || value instanceof WeakRef
  return [
    ...(ArrayBuffer.isView(value) ? [] : membersOf(value)),
    ...(isHolder ? edgesTo('hidden', internalsOf(value)) : edgesTo('item', itemsHeldBy(value))),
    ...(hidesState(isFunction(value) ? (value.prototype ?? null) : prototype)
      ? edgesTo('private', privateFieldsOf(value).flat())
      : []),
    ...(made && /^(host|engine)$/.test(makerOf(made).kind) ? [] : edgesTo('prototype', [prototype])),
  ]
}

/** Node.js keeps its own state in the members of some functions, such as `require.cache`. */
export const isOfNode = (value: object): boolean =>
  isFunction(value) &&
  !isNative(value) &&
  (Object.keys(value).length > 0 || (Object.hasOwn(value, 'prototype') && referencesOf(value).length > 0)) &&
  makerOf(value).kind === 'host'

/** The class from which an object inherits directly. */
function classOf(value: object): AnyFunction | undefined {
  const prototype = Object.getPrototypeOf(value)
  const made = prototype && !types.isProxy(prototype) ? classWith(prototype) : undefined
  return made?.prototype === prototype ? made : undefined
}

function membersOf(owner: object): Edge[] {
  const edges: Edge[] = []
  for (const key of ownKeysOf(owner)) {
    if (key === 'prototype' ? types.isGeneratorFunction(owner) : xstateMembers.has(key) && isOfXState(owner)) continue
    const { value, get, set } = Object.getOwnPropertyDescriptor(owner, key)!
    // V8 gives each error these accessors. They hold nothing, but the setter looks like the `resolve` of a promise.
    if (key === 'stack' && set && isNative(set) && set.name === '') continue
    if (isObject(value)) edges.push({ kind: 'member', key, to: value })
    else if (get || set) edges.push(...edgesTo('accessor', [get, set]))
  }
  return edges
}
