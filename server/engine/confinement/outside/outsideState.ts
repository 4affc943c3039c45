/**
 * Watches state that no state of the model holds, such as a variable of a module. A change would leak from one explored
 * run into others. All that some functions and objects lead to is read once, and later compared.
 */

import { Stream } from 'node:stream'
import { types } from 'node:util'
import { getOrMake } from '../../../common/wire/collections.js'
import { type AnyFunction, isFunction, mayContain, nodesIn } from '../../code/functions.js'
import {
  areSame,
  classWith,
  constructorsOf,
  contentsOf,
  hidesState,
  isWalked,
  restorerOf,
} from '../../code/graph/contents.js'
import { graphOfCheck } from '../../code/graph/graph.js'
import { isDescribed, makerOf } from '../../code/graph/makers.js'
import type { Origin } from '../../code/graph/summary.js'
import { type Code, isOfNode, type Vertex } from '../../code/graph/vertex.js'
import { privateFieldsOf } from '../../code/inspector.js'
import { originalOf, wrapperNames } from '../../code/standIns.js'
import { assignedBy, nameOf } from '../../code/syntax.js'
import type { Follow } from '../../code/walk.js'

/** How far objects are watched: their own properties, all that properties lead to, or closures as well. */
export type Depth = 'surface' | 'properties' | 'closures'

/** By object, or by function and variable. */
export type Changed = WeakMap<object, Set<string>>

export interface WatchRules {
  /** Default: `closures`. */
  readonly depth?: Depth
  /** Names of variables that are left out. */
  readonly ignore?: readonly string[]
  /** @returns what to watch in place of an object, or `undefined` to leave it out */
  readonly select?: (value: object) => object | undefined
  /** Through how many closures the top-level variables of packages are watched. Most are harmless caches. Default: 0. */
  readonly packageDepth?: number
  /** What has changed once. A later check would start from the changed value, and might see no further change. */
  readonly changed?: Changed
}

interface Reading {
  readonly owner: object
  /** The variable, if `owner` is the function that uses it. */
  readonly variable: string
  readonly origin: Origin
  readonly first: readonly unknown[]
  readonly read: () => readonly unknown[]
  /** Does `read` ask the inspector? */
  readonly isSlow?: boolean
  readonly restore?: () => void
  readonly isCache?: boolean | undefined
}

/** How a walk has reached a value. Without an origin, it is on its way to the user's code, and watches nothing. */
interface Way {
  readonly origin: Origin | undefined
  readonly closures: number
  /** Has it led into the workings of a package, where a change is most likely a harmless cache? */
  readonly isCache?: boolean | undefined
}

const refused: Changed = new WeakMap()

export class OutsideState {
  /** Names of what cannot be read or lies beyond the limits, and of packages whose variables are left out. */
  readonly unwatched = new Set<string>()
  readonly reached = new Set<object>()
  readonly #readings: Reading[] = []
  readonly #changed: Changed

  constructor(readonly rules: WatchRules = {}) {
    this.#changed = rules.changed ?? refused
  }

  /** Does the code assign a variable of a closure? */
  get watchesVariables(): boolean {
    return this.#readings.some(({ variable, isSlow }) => variable && isSlow)
  }

  /** @param origin names the roots. Without it, only what their code uses is watched. */
  add(roots: readonly unknown[], origin?: Origin): this {
    const first: Way = { origin, closures: 0 }
    const unread = graphOfCheck().query<Way>(roots, {
      visit: (vertex, follow, way = first) => this.#visit(vertex, follow, way),
    })
    for (const { way = first } of unread) this.#leaveOut(way)
    return this
  }

  /**
   * The origins of what has changed, in this check or in an earlier one.
   * @param isQuick leaves out what only the inspector can read
   */
  changes(isQuick = false): Origin[] {
    return this.#changesIn(this.#readings, isQuick)
  }

  /** Like {@link changes}, but without the caches that packages keep for themselves. */
  changesOfUser(): Origin[] {
    return this.#changesIn(this.#readings.filter(({ isCache }) => !isCache))
  }

  #changesIn(readings: readonly Reading[], isQuick = false): Origin[] {
    const origins: Origin[] = []
    for (const { owner, variable, origin, first, read, isSlow } of readings) {
      if (!this.#changed.get(owner)?.has(variable) && ((isQuick && isSlow) || areSame(read(), first))) continue
      getOrMake(this.#changed, owner, () => new Set()).add(variable)
      origins.push(origin)
    }
    return origins
  }

  /** Takes all changes back, so that nothing sends what a queue has got. A part of them would leave objects broken. */
  undo(): void {
    const differing = this.#readings.filter(({ first, read }) => !areSame(read(), first))
    if (differing.every(({ restore }) => restore)) for (const { restore } of differing) restore?.()
  }

  #visit(vertex: Vertex, follow: Follow<Way>, way: Way): void {
    const { value } = vertex
    const { depth = 'closures', select } = this.rules
    const selected = originalOf(select ? select(value) : value)
    if (selected !== value) return void follow(selected, way)
    if (this.reached.has(value) || wrapperNames.has(value)) return
    this.reached.add(value)
    if (depth === 'surface') return void this.#watchContents(value, way)
    if (depth === 'closures' && vertex.orm) {
      this.unwatched.add(vertex.orm.orm)
      for (const part of vertex.orm.holds) follow(part, way)
      return
    }
    if (depth === 'closures' && isFunction(value)) this.#visitCode(value, vertex.code, follow, way)
    this.#visitObject(vertex, follow, way.isCache || !isToolOfPackage(value) ? way : { ...way, isCache: true })
  }

  #leaveOut({ origin }: Way): void {
    if (origin) this.unwatched.add(origin.variable)
  }

  #watchContents(owner: object, { origin, isCache }: Way): readonly unknown[] {
    const read = () => contentsOf(owner)
    const first = read()
    // The contents of a Proxy may differ from read to read.
    if (types.isProxy(owner) && !areSame(read(), first)) return []
    const restore = origin && restorerOf(owner, first)
    if (origin) this.#readings.push({ owner, variable: '', origin, first, read, restore, isCache })
    return first
  }

  #visitObject(vertex: Vertex, follow: Follow<Way>, way: Way): void {
    const object = vertex.value
    const { origin, isCache } = way
    const isProxy = types.isProxy(object)
    const isUnread = !isProxy && isUnreadable(object)
    if (isProxy || isUnread) this.#leaveOut(way)
    if (isUnread || !isWalked(object) || isOfNode(object)) return
    // A step may have changed the contents since the graph has read them.
    for (const part of this.#watchContents(object, way)) follow(part, way)
    if (isProxy) return
    for (const { kind, key, to } of vertex.edges)
      if (kind === 'accessor' || kind === 'prototype' || key === 'prototype') follow(to, way)
    const prototype = isFunction(object) ? (object.prototype ?? null) : Object.getPrototypeOf(object)
    if (!hidesState(prototype)) return
    const read = () => privateFieldsOf(object).flat()
    const first = read()
    for (const part of first) follow(part, way)
    // Only the code of a class can assign its private fields.
    const assigns = (code: AnyFunction) =>
      mayContain(code, (node) => assignedBy(node).some((target) => first.includes(nameOf(target))))
    if (origin && first.length > 0 && constructorsOf(prototype).some(assigns))
      this.#readings.push({ owner: object, variable: '', origin, first, read, isSlow: true, isCache })
  }

  #visitCode(user: AnyFunction, { uses, maker }: Code, follow: Follow<Way>, way: Way): void {
    const { ignore = [], packageDepth = 0 } = this.rules
    // Only a notebook can tell what Node's own `import()` will give.
    if (!isDescribed(user) && importsIn(user) && makerOf(user).kind === 'user') this.unwatched.add('import()')
    const { kind, name = '' } = maker ?? {}
    if (kind === 'host') return
    const entersPackage = way.closures < packageDepth
    if (kind === 'package' && !entersPackage) this.unwatched.add(name)
    for (const { variable, value, scope, isOfFile, read, load, isSlow } of uses) {
      // The inner scopes of a package's function hold what the user has made with it, such as a limiter or a memo.
      if (kind === 'package' && (!scope || (isOfFile && !entersPackage))) continue
      if (ignore.includes(variable)) continue
      const isOwn = kind === 'user' && variable !== 'this'
      const origin = kind === 'engine' ? way.origin : (!isOwn && way.origin) || { variable, user }
      const first = load?.() ?? read?.() ?? [value]
      const isCache = kind !== 'user' && (way.isCache || (kind === 'package' && isOfFile))
      if (origin && read) this.#readings.push({ owner: user, variable, origin, first, read, isSlow, isCache })
      const closures = way.closures + 1
      for (const part of first)
        follow(part, { origin, closures, isCache: isCache || (kind === 'package' && isFunction(part)) })
    }
  }
}

/** An instance of a package's class, such as a schema. One with the method `set` stores the user's data. */
function isToolOfPackage(value: object): boolean {
  const prototype = isFunction(value) || types.isProxy(value) ? null : Object.getPrototypeOf(value)
  const made = prototype && !types.isProxy(prototype) && classWith(prototype)
  return Boolean(made) && makerOf(made).kind === 'package' && !('set' in value)
}

const importsIn = (user: AnyFunction): boolean => nodesIn(user).some(({ type }) => type === 'ImportExpression')

const iterators: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()))

const isUnreadable = (value: object): boolean =>
  types.isPromise(value) ||
  value instanceof Stream ||
  Object.prototype.isPrototypeOf.call(iterators, value) ||
  types.isGeneratorObject(value)
