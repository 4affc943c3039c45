/**
 * Finds real clients among what code can reach. A client may queue a command and send it after the step, when no guard
 * is in place. So such code must not run at all.
 *
 * A client holds a socket, a worker, a port or a child process. A lazy one holds none yet, so it is known by its code:
 * something that has state, and can open one of these. Code without state can only try at once, which the guard blocks.
 */
import { types } from 'node:util'
import { closuresOfCheck } from '../../code/closures.js'
import { type AnyFunction, isFunction, isNative, nodesIn, referencesOf, sourceOf } from '../../code/functions.js'
import { internalsOf, privateFieldsOf, privateMethodsOf, variablesOf } from '../../code/inspector.js'
import { hasBuiltinMethods, isObject, isPlainObject, neverRuns } from '../../code/objects.js'
import { isStandIn } from '../../code/standIns.js'
import { type AnyNode, descendantsOf, memberOf, memoize, nameOf, targetsOf } from '../../code/syntax.js'
import { skipSuspects } from '../effects/suspects.js'
import { channelKindOf } from '../effects/worldGuard.js'
import { hidesState } from '../values/instances/classes.js'
import { ImpureError } from '../values/purity.js'
import { capturesThis, receiversOf } from './arrows.js'
import { OrmParts, realClientPackageOf } from './clientPackages.js'
import { accessorsOf, classWith, contentsOf, isWalked, prototypesOf } from './contents.js'
import { destructured, globalsNamedBy, makerOf, type Origin, parentsIn, pointingTo, type Use, usesOf } from './uses.js'

export interface RealClient {
  readonly origin: Origin
  /** Such as "holds a socket". */
  readonly does: string
  /** Its package, if that is a known one. */
  readonly from?: string | undefined
}

/** @param cure what to do about it */
export const realClientError = ({ origin, does }: RealClient, cure: string): Error =>
  pointingTo(
    origin,
    new ImpureError(
      `it uses "${origin.variable}", which ${does}. A real client may queue a command and send it later, so a check ` +
        `runs no code that can reach one. ${cure}`,
      skipSuspects('has side effects'),
    ),
  )

export interface ClientRules {
  /** Variables whose changes nobody watches. For them, it is enough that they can make an HTTP request. */
  readonly ignore?: readonly string[]
  /** Does the check run this expression of the user's function? Default: yes. */
  readonly isRun?: (node: AnyNode, user: AnyFunction) => boolean
}

/** How the search has reached a value. */
interface Way {
  readonly origin: Origin | undefined
  /** The origin of the first thing with state on the way. */
  readonly holder?: Origin
  readonly isInPackage?: boolean
  readonly isIgnored?: boolean
}

/** In a package, functions that mention these come first, and only they lead on to the rest of the package. */
const mentionsConnection = /connect|socket|stream|\bWorker\b/i

/** Limit on the other functions of packages, because the inspector is slow. */
const maxOtherFunctions = 150

/** Scripts of Node.js whose functions open a connection, or start a worker or a process. */
const connecting = /^node:(net|tls|_tls_wrap|dgram|child_process|internal\/(tls\/wrap|http2\/core|worker))$/
/** Their functions that leave nothing open. */
const harmless = /^(is|get|set|create(Server|SecureContext))|^exec|Sync$|Server$/

export class ClientSearch {
  /** The functions of the user that the search has met. */
  readonly functions: AnyFunction[] = []
  readonly #seen = new Map<object, Way>()
  readonly #first: object[] = []
  readonly #later: object[] = []
  readonly #arrows: AnyFunction[] = []
  readonly #ormParts = new OrmParts()
  #found: RealClient | undefined

  constructor(
    readonly rules: ClientRules = {},
    readonly closures = closuresOfCheck(),
  ) {}

  /** @param origin names the roots, unless they are the functions that a check runs */
  find(roots: Iterable<unknown>, origin?: Origin): RealClient | undefined {
    for (const root of roots) this.#follow(root, { origin })
    return this.#search()
  }

  /** Can a function that reads an ignored variable send its contents? */
  findSending(reader: AnyFunction, origin: Origin): RealClient | undefined {
    this.#follow(reader, { origin, holder: origin, isIgnored: true })
    return this.#search()
  }

  #search(): RealClient | undefined {
    let others = 0
    while (!this.#found) {
      const value = this.#first.pop() ?? (others++ < maxOtherFunctions ? this.#later.shift() : undefined)
      if (value) this.#visit(value, this.#seen.get(value) as Way)
      else if (!this.#followReceivers()) break
    }
    return this.#found
  }

  #follow(value: unknown, way: Way): void {
    if (!isObject(value) || isStandIn(value)) return
    const before = this.#seen.get(value)
    // The same code means more if it belongs to something with state.
    if (before && (before.holder || !way.holder) && (before.isIgnored || !way.isIgnored)) return
    this.#seen.set(value, way)
    const kind = !types.isProxy(value) && channelKindOf(value)
    const from = !types.isProxy(value) && realClientPackageOf(value)
    if (kind) this.#report(way, `holds ${kind}`)
    else if (from) this.#report(way, `can open a connection with ${from}`, from)
    else if (way.isInPackage && isFunction(value) && !mentionsConnection.test(sourceOf(value))) this.#later.push(value)
    else if (isFunction(value)) this.#first.unshift(value)
    else this.#first.push(value)
  }

  #report({ origin, holder }: Way, does: string, from?: string): void {
    this.#found ??= { origin: holder ?? origin ?? { variable: 'this' }, does, from }
  }

  #followReceivers(): boolean {
    const arrows = this.#arrows.splice(0)
    for (const [at, receivers] of receiversOf(arrows, [...this.#seen.keys()]).entries()) {
      const way = this.#seen.get(arrows[at]) as Way
      const origin = way.origin ?? { variable: 'this', user: arrows[at] }
      for (const receiver of receivers) this.#follow(receiver, { ...way, origin })
    }
    return arrows.length > 0
  }

  #visit(value: object, way: Way): void {
    const held = { ...way, holder: way.holder ?? way.origin }
    const ofOrm = this.#ormParts.of(value)
    if (ofOrm) {
      for (const part of ofOrm.holds) this.#follow(part, held)
      return
    }
    if (types.isProxy(value)) {
      for (const part of internalsOf(value)) this.#follow(part, held)
      return
    }
    if (!isWalked(value) || neverRuns(value) || types.isPromise(value)) return
    if (isFunction(value) && !this.#visitFunction(value, way)) return
    const inner = hasState(value) ? held : way
    const contents = contentsOf(value)
    // Node's shared agent is no part of the code that names the module `http`.
    const parts = [...contents.filter((_, at) => contents[at - 1] !== 'globalAgent'), ...accessorsOf(value)]
    if (hidesState(isFunction(value) ? (value.prototype ?? null) : Object.getPrototypeOf(value)))
      parts.push(...privateFieldsOf(value).flat(), ...privateMethodsOf(value).flat())
    const made: unknown = !isFunction(value) && !isPlainObject(value) && classWith(Object.getPrototypeOf(value))
    const isInPackage = way.isInPackage || (isFunction(made) && makerOf(made).kind === 'package')
    // A package's object may hold callbacks of the user, which `#visitFunction` tells apart.
    for (const part of [...parts, ...prototypesOf(value)]) this.#follow(part, { ...inner, isInPackage })
  }

  /** @returns whether its properties matter */
  #visitFunction(user: AnyFunction, way: Way): boolean {
    if (!way.isInPackage) this.functions.push(user)
    if (capturesThis(user)) this.#arrows.push(user)
    if (!isNative(user) && referencesOf(user).length === 0) return true
    const uses = usesOf(user, this.closures)
    const { kind, name } = makerOf(user)
    if (kind === 'user') this.#followUses(user, uses, way)
    else if (kind !== 'host' || isNative(user)) this.#followForeignUses(user, uses, way)
    else if (/^node:https?$/.test(name)) this.#noteRequest(way)
    else if (way.holder && connecting.test(name) && !harmless.test(user.name))
      this.#report(way, 'can open a connection')
    if (uses.some(({ variable, scope }) => variable === 'fetch' && !scope)) this.#noteRequest(way)
    return kind !== 'host' || isNative(user)
  }

  #followUses(user: AnyFunction, uses: readonly Use[], way: Way): void {
    const { isRun = () => true, ignore = [] } = this.rules
    const run = uses.filter(({ node }) => way.holder || !node || isRun(node, user))
    const { written, replaced } = targetsIn(user)
    // As in `client ??= new Redis()`, the function may make the client itself, and keep it.
    const kept = run.find(({ node }) => replaced.has(node))
    for (const use of run) {
      const origin = { variable: variableOf(use), user }
      const holder = way.holder ?? (kept && { variable: kept.variable, user })
      const isIgnored = way.isIgnored || ignore.includes(use.variable)
      const isGlobalObject = use.variable === 'globalThis' || use.variable === 'global'
      const values = isGlobalObject
        ? globalsNamedBy(user, uses)
        : use.values.flatMap((each) => partsUsed(each, use, user))
      for (const value of values) this.#follow(value, { origin, holder, isIgnored })
      if (written.has(use.node)) this.#followReaders(use, { origin, holder: way.holder ?? origin, isIgnored })
    }
  }

  /** Of a function of a package or of the engine, or a bound one. */
  #followForeignUses(user: AnyFunction, uses: readonly Use[], way: Way): void {
    const { kind } = makerOf(user)
    const leadsOn = mentionsConnection.test(sourceOf(user))
    for (const use of uses) {
      if (!use.scope || (use.isOfFile && !leadsOn)) continue
      const origin = way.origin ?? (kind === 'engine' ? undefined : { variable: use.variable, user })
      // What a package's function has in an inner scope is the state of what the user has made with it.
      const holder = way.holder ?? (kind === 'package' && !use.isOfFile ? origin : undefined)
      const isInPackage = way.isInPackage || kind === 'package'
      for (const value of use.values) this.#follow(partUsed(value, use, user), { ...way, origin, holder, isInPackage })
    }
  }

  /** A variable that the code writes may be the queue of a socket beside it, or of a function that sends it. */
  #followReaders({ variable, scope }: Use, way: Way): void {
    for (const [, value] of variablesOf(scope ?? {})) {
      if (!isObject(value) || types.isProxy(value)) continue
      const isReader = isFunction(value) && referencesOf(value).some(({ name }) => name === variable)
      if (isReader || channelKindOf(value) === 'a socket') this.#follow(value, way)
    }
  }

  #noteRequest(way: Way): void {
    if (way.holder && way.isIgnored) this.#report(way, 'can make a request')
  }
}

/** Is it an instance, or an object whose methods use `this`? A prototype is only code. */
function hasState(value: object): boolean {
  if (isFunction(value) || hasBuiltinMethods(value) || Object.hasOwn(value, 'constructor')) return false
  return !isPlainObject(value) || contentsOf(value).some(isMethod)
}

/** By convention, the name of a constructor begins with a capital. */
const isMethod = (value: unknown): boolean =>
  isFunction(value) && !/^[A-Z]/.test(value.name) && /^(?!class\b).*\bthis\b/s.test(sourceOf(value))

/** An expression such as `a.b.c`, with `a.b` and `a`. */
const pathOf = (node: AnyNode): AnyNode[] =>
  node.type === 'MemberExpression' ? [node, ...pathOf(node.object)] : [node]

/** The expressions through which a function changes something, and those in which it stores a new value. */
const targetsIn = memoize((user: AnyFunction): Record<'written' | 'replaced', ReadonlySet<AnyNode | undefined>> => {
  const stores = nodesIn(user).filter(
    (node) => node.type === 'AssignmentExpression' && /^(\?\?|\|\|)?=$/.test(node.operator),
  )
  return {
    written: new Set(nodesIn(user).flatMap(targetsOf).flatMap(pathOf)),
    replaced: new Set(stores.flatMap(targetsOf).flatMap(pathOf)),
  }
})

/** Of `app.prices.round(n)`, only `app.prices` is used, or even only `round`. A method may use all of its object. */
function partUsed(value: unknown, { node, values }: Use, user: AnyFunction): unknown {
  let part = value
  let at = values.length === 1 && node ? parentsIn(user).get(node) : undefined
  for (
    ;
    at && memberOf(at) && isObject(part) && !types.isProxy(part) && !isStandIn(part);
    at = parentsIn(user).get(at)
  ) {
    const own = Object.getOwnPropertyDescriptor(part, memberOf(at))
    if (!own || !('value' in own) || (targetsIn(user).written.has(at) && hasState(part))) break
    if (isFunction(own.value) && !/^[A-Z]/.test(memberOf(at)) && (isMethod(own.value) || !isPlainObject(part))) break
    part = own.value
  }
  return part
}

/** The same for `const { prices, taxes } = app`, unless the function writes to one of these, as to a queue. */
function partsUsed(value: unknown, use: Use, user: AnyFunction): unknown[] {
  const members = use.values.length === 1 ? destructured(use.node, user) : undefined
  const isData = isObject(value) && !types.isProxy(value) && isPlainObject(value) && !hasState(value)
  if (!members || !isData) return [partUsed(value, use, user)]
  const written = [...targetsIn(user).written].map((node) => node && nameOf(node))
  const isWritten = members
    .flatMap((member) => descendantsOf(member))
    .some((node) => nameOf(node) && written.includes(nameOf(node)))
  const parts = members.map((member) => Object.getOwnPropertyDescriptor(value, nameOf(member)))
  return isWritten || parts.some((part) => part?.get) ? [value] : parts.map((part) => part?.value)
}

/** A compiler calls a default import `db_1.default`. */
function variableOf({ variable, node }: Use): string {
  const module = variable === 'default' && node?.type === 'MemberExpression' && node.object
  return module && module.type === 'Identifier' ? module.name.replace(/(_[cm]?[jt]s)?_\d+$/, '') : variable
}
