/**
 * Watches state that no state of the model holds, such as a variable of a module. A change would leak from one explored
 * run into others. All that some functions and objects lead to is read once, and later compared.
 */

import { Stream } from 'node:stream'
import { types } from 'node:util'
import { getOrMake } from '../../../common/util/collections.js'
import { type AnyFunction, isFunction, mayContain, nodesIn } from '../../code/functions.js'
import {
  areSame,
  classWith,
  constructorsOf,
  contentsOf,
  hidesState,
  isLargeBuffer,
  isWalked,
} from '../../code/graph/contents.js'
import { graphOfCheck } from '../../code/graph/graph.js'
import { isDescribed, makerOf } from '../../code/graph/makers.js'
import type { Origin } from '../../code/graph/summary.js'
import { type Code, isOfNode, type Vertex } from '../../code/graph/vertex.js'
import { privateFieldsOf } from '../../code/inspector.js'
import { originalOf, wrapperNames } from '../../code/standIns.js'
import { assignedBy, nameOf } from '../../code/syntax.js'
import type { Follow } from '../../code/walk.js'
import { type Cell, cellOfObject, isClosed, Slot } from './cells.js'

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
  /** Will changes be taken back? */
  readonly hasCells?: boolean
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
  /** What `read` reads; `undefined` if that cannot be set. An export may have none, and follow a variable. */
  readonly cells?: readonly Cell[] | undefined
  readonly isCache?: boolean | undefined
}

/** How a walk has reached a value. Without an origin, it is on its way to the user's code, and watches nothing. */
interface Way {
  readonly origin: Origin | undefined
  readonly closures: number
  /** Has the walk led into the workings of a package, where a change is most likely a harmless cache? */
  readonly isCache?: boolean | undefined
}

export interface Differences {
  /** Of one of them, and if possible of one that cannot be undone. `undefined` if there are none. */
  readonly origin: Origin | undefined
  readonly cells: readonly Cell[]
  /** Are all differences in cells? */
  readonly canUndo: boolean
}

const refused: Changed = new WeakMap()

export class OutsideState {
  /** Names of what cannot be read or lies beyond the limits, and of packages whose variables are left out. */
  readonly unwatched = new Set<string>()
  readonly reached = new Set<object>()
  /** Reads the variable with which each origin begins. */
  readonly roots = new Map<Origin, () => unknown>()
  readonly #readings: Reading[] = []
  readonly #changed: Changed
  readonly #withLargeBuffers = new Set<Origin>()

  constructor(
    readonly rules: WatchRules = {},
    readonly graph = graphOfCheck(),
  ) {
    this.#changed = rules.changed ?? refused
  }

  /** Does the code assign a variable of a closure? */
  get watchesVariables(): boolean {
    return this.#readings.some(({ variable, isSlow }) => variable && isSlow)
  }

  /** @param origin names the roots. Without it, only what their code uses is watched. */
  add(roots: readonly unknown[], origin?: Origin): this {
    const first: Way = { origin, closures: 0 }
    const unread = this.graph.query<Way>(roots, {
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
    const origins: Origin[] = []
    for (const { owner, variable, origin, first, read, isSlow } of this.#readings) {
      if (!this.#changed.get(owner)?.has(variable) && ((isQuick && isSlow) || areSame(read(), first))) continue
      getOrMake(this.#changed, owner, () => new Set()).add(variable)
      origins.push(origin)
    }
    return origins
  }

  get cells(): Cell[] {
    return this.#readings.flatMap(({ cells = [] }) => cells)
  }

  /** Leaves out the caches that packages keep for themselves, apart from lists, which may be queues. */
  get cellsOfUser(): Cell[] {
    return this.#readings.flatMap(({ cells = [], isCache, owner }) => (isCache && !Array.isArray(owner) ? [] : cells))
  }

  /** Can all that is watched be given its contents back? */
  get isRestorable(): boolean {
    return this.unwatched.size === 0 && this.#readings.every(({ cells }) => cells)
  }

  /** What differs now. Unlike {@link changes}, this is forgotten. */
  differences(): Differences {
    const differing = this.#readings.filter(
      ({ owner, variable, first, read }) => this.#changed.get(owner)?.has(variable) || !areSame(read(), first),
    )
    const cells = differing.flatMap(({ cells = [] }) => cells.filter((cell) => !areSame(cell.get(), cell.first)))
    const isLost = ({ owner, variable, cells }: Reading) => !cells || this.#changed.get(owner)?.has(variable)
    // Of an object with a large buffer, only a part is compared.
    const isPartial = ({ origin }: Reading) => this.#withLargeBuffers.has(origin)
    const lost = differing.find((each) => isLost(each) || isPartial(each))
    return { origin: (lost ?? differing[0])?.origin, cells, canUndo: !lost }
  }

  /** Takes all changes back, so that nothing sends what a queue has got. A part of them would leave objects broken. */
  undo({ cells, canUndo }: Differences): void {
    if (canUndo && !cells.some(isClosed)) for (const cell of cells) cell.set(cell.first)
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
    if (!origin) return first
    if (isLargeBuffer(owner)) this.#withLargeBuffers.add(origin)
    const cell = this.rules.hasCells && cellOfObject(owner, origin)
    this.#readings.push({ owner, variable: '', origin, first, read, cells: cell ? [cell] : undefined, isCache })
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
    const fields = privateFieldsOf(object)
    const first = fields.flat()
    for (const part of first) follow(part, way)
    // Only the code of a class can assign its private fields.
    const assigns = (code: AnyFunction) =>
      mayContain(code, (node) => assignedBy(node).some((target) => first.includes(nameOf(target))))
    if (!origin || first.length === 0 || !constructorsOf(prototype).some(assigns)) return
    const slots = fields.map(
      ([name, value], at) => new Slot(object, name, origin, [value], () => [privateFieldsOf(object)[at][1]]),
    )
    const read = () =>
      slots.some(isClosed) ? privateFieldsOf(object).flat() : slots.flatMap((slot) => [slot.name, ...slot.get()])
    // A class may have a field with the same name as one of its base.
    const cells = new Map(fields).size === fields.length ? slots : undefined
    this.#readings.push({ owner: object, variable: '', origin, first, read, cells, isSlow: true, isCache })
  }

  #visitCode(user: AnyFunction, { uses, maker }: Code, follow: Follow<Way>, way: Way): void {
    const { ignore = [], packageDepth = 0 } = this.rules
    // Only a notebook can tell what Node's own `import()` will give.
    if (!isDescribed(user) && importsIn(user) && makerOf(user).kind === 'user') this.unwatched.add('import()')
    const { kind, name = '' } = maker ?? {}
    if (kind === 'host') return
    const entersPackage = way.closures < packageDepth
    if (kind === 'package' && !entersPackage) this.unwatched.add(name)
    for (const { variable, value, scope, isOfFile, read, write, load, isSlow } of uses) {
      // The inner scopes of a package's function hold what the user has made with it, such as a limiter or a memo.
      if (kind === 'package' && (!scope || (isOfFile && !entersPackage))) continue
      if (ignore.includes(variable)) continue
      const isOwn = kind === 'user' && variable !== 'this'
      const origin = kind === 'engine' ? way.origin : (!isOwn && way.origin) || { variable, user }
      const first = load?.() ?? read?.() ?? [value]
      const isCache = kind !== 'user' && (way.isCache || (kind === 'package' && isOfFile))
      if (origin && !this.roots.has(origin)) this.roots.set(origin, () => (read?.() ?? first)[0])
      if (origin && read) {
        const reading = { owner: user, variable, origin, first, read, isSlow, isCache }
        this.#readings.push(withCell(reading, write))
      }
      const closures = way.closures + 1
      for (const part of first)
        follow(part, { origin, closures, isCache: isCache || (kind === 'package' && isFunction(part)) })
    }
  }
}

function withCell(reading: Reading, write: ((value: unknown) => void) | undefined): Reading {
  const { owner, variable: name, origin, first, read, isSlow } = reading
  if (write) return { ...reading, cells: [{ owner, name, origin, first, get: read, set: ([value]) => write(value) }] }
  if (!isSlow) return { ...reading, cells: [] }
  const slot = new Slot(owner, name, origin, first, read)
  return { ...reading, read: () => slot.get(), cells: [slot] }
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
