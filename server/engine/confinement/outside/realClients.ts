/**
 * Finds real clients among what code can reach. A client may queue a command and send it after the step, when no guard
 * is in place. So such code must not run at all.
 *
 * A client holds a socket, a worker, a port or a child process. A lazy one holds none yet, so it is known by its code:
 * something that has state, and can open one of these. Code without state can only try at once, which the guard blocks.
 */
import { types } from 'node:util'
import { type AnyFunction, isFunction, isNative, nodesIn, referencesOf, sourceOf } from '../../code/functions.js'
import { channelKindOf } from '../../code/graph/channels.js'
import { realClientPackageOf } from '../../code/graph/clientPackages.js'
import { classWith, hasState, isWalked } from '../../code/graph/contents.js'
import { graphOfCheck } from '../../code/graph/graph.js'
import { isDescribed, makerOf } from '../../code/graph/makers.js'
import { type Origin, pointingTo, writesIn } from '../../code/graph/summary.js'
import { opened, type Use } from '../../code/graph/uses.js'
import type { Code, Vertex } from '../../code/graph/vertex.js'
import { variablesOf } from '../../code/inspector.js'
import { isObject, isPlainObject } from '../../code/objects.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import type { Follow } from '../../code/walk.js'
import { ImpureError } from '../values/purity.js'
import { skipSuspects } from '../values/running.js'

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
  /** Is it enough to hold the means to settle a promise? Code that waits for it would run outside of the guard. */
  readonly refusesResolvers?: boolean
  /** Does the check run this expression of the user's function? Default: yes. */
  readonly isRun?: (node: AnyNode, user: AnyFunction) => boolean
}

/** How the search has reached a value. */
interface Way {
  readonly origin?: Origin
  /** The origin of the first thing with state on the way. */
  readonly holder?: Origin
  readonly isInPackage?: boolean
  readonly isIgnored?: boolean
}

/** In a package, functions that mention these are always read, and only they lead on to the rest of the package. */
const mentionsConnection = (value: object): boolean =>
  isFunction(value) && /connect|socket|stream|\bWorker\b/i.test(sourceOf(value))

/** Scripts of Node.js whose functions open a connection, or start a worker or a process. */
const connecting = /^node:(net|tls|_tls_wrap|dgram|child_process|internal\/(tls\/wrap|http2\/core|worker))$/
/** The functions of those scripts that leave nothing open. */
const harmless = /^(is|get|set|create(Server|SecureContext))|^exec|Sync$|Server$/

export class ClientSearch {
  /** The user's functions that the search has encountered. */
  readonly functions = new Set<AnyFunction>()
  #found: RealClient | undefined

  constructor(
    readonly rules: ClientRules = {},
    readonly graph = graphOfCheck(),
  ) {}

  /** @param first its origin names the roots, unless they are the functions that a check runs */
  find(roots: Iterable<unknown>, first: Way = {}): RealClient | undefined {
    this.graph.query<Way>(roots, {
      visit: (vertex, follow, way = first) => {
        this.#visit(vertex, follow, way)
        return this.#found !== undefined
      },
      // The same code means more if it belongs to something with state.
      isStronger: (way = first, earlier = first) =>
        Boolean((way.holder && !earlier.holder) || (way.isIgnored && !earlier.isIgnored)),
      isExempt: mentionsConnection,
    })
    return this.#found
  }

  #report({ origin, holder }: Way, does: string, from?: string): void {
    this.#found ??= { origin: holder ?? origin ?? { variable: 'this' }, does, from }
  }

  #visit(vertex: Vertex, follow: Follow<Way>, way: Way): void {
    const { value } = vertex
    const isProxy = types.isProxy(value)
    const channel = !isProxy && channelKindOf(value)
    const from = !isProxy && realClientPackageOf(value)
    if (channel) return void this.#report(way, `holds ${channel}`)
    if (from) return void this.#report(way, `can open a connection with ${from}`, from)
    if (this.rules.refusesResolvers && !isProxy && !way.isInPackage && settlesPromise(vertex))
      return void this.#report(way, 'can settle a promise for which other code waits')
    const held = { ...way, holder: way.holder ?? way.origin }
    if (vertex.orm || isProxy) {
      for (const part of vertex.orm?.holds ?? vertex.edges.map(({ to }) => to)) follow(part, held)
      return
    }
    if (!isWalked(value) || types.isPromise(value)) return
    if (isFunction(value)) this.#visitCode(value, vertex.code, follow, way)
    const made = isFunction(value) || isPlainObject(value) ? undefined : classWith(Object.getPrototypeOf(value))
    const isInPackage = way.isInPackage || (made && makerOf(made).kind === 'package')
    const inner = { ...(hasState(value) ? held : way), isInPackage }
    // Node's shared agent is no part of the code that names the module `http`.
    for (const { kind, key, to } of vertex.edges) if (kind !== 'hidden' && key !== 'globalAgent') follow(to, inner)
  }

  #visitCode(user: AnyFunction, { uses, maker }: Code, follow: Follow<Way>, way: Way): void {
    if (!way.isInPackage && !isDescribed(user)) this.functions.add(user)
    const { kind, name = '' } = maker ?? {}
    const fetches = uses.some(({ variable, scope }) => variable === 'fetch' && !scope)
    if (way.holder && way.isIgnored && (fetches || /^node:https?$/.test(name))) this.#report(way, 'can make a request')
    if (kind === 'user') this.#followUses(user, uses, follow, way)
    else if (kind !== 'host') {
      for (const use of uses) {
        if (!use.scope || (use.isOfFile && !mentionsConnection(user))) continue
        const origin = way.origin ?? (kind === 'engine' ? undefined : { variable: use.variable, user })
        // What a package's function has in an inner scope is the state of what the user has made with it.
        const holder = way.holder ?? (kind === 'package' && !use.isOfFile ? origin : undefined)
        const isInPackage = way.isInPackage || kind === 'package'
        for (const value of valuesOf(use)) follow(value, { ...way, origin, holder, isInPackage })
      }
    } else if (way.holder && connecting.test(name) && !harmless.test(user.name))
      this.#report(way, 'can open a connection')
  }

  #followUses(user: AnyFunction, uses: readonly Use[], follow: Follow<Way>, way: Way): void {
    const { isRun = () => true, ignore = [] } = this.rules
    const run = uses.filter(({ node }) => way.holder || !node || isRun(node, user))
    const { through, replaced } = writesIn(user)
    // As in `client ??= new Redis()`, the function may make the client itself, and keep it.
    const kept = run.find(({ node }) => replaced.has(node))
    for (const use of run) {
      const origin = (use.variable === 'this' && way.origin) || { variable: variableOf(use), user }
      const holder = way.holder ?? (kept && { variable: kept.variable, user })
      const isIgnored = way.isIgnored || ignore.includes(use.variable)
      for (const value of valuesOf(use)) follow(value, { origin, holder, isIgnored })
      for (const value of through.has(use.node) ? readersOf(use) : [])
        follow(value, { origin, holder: way.holder ?? origin, isIgnored })
    }
  }
}

/** The `resolve` or `reject` of a promise, or a listener of `once` or `on` of `node:events`, which holds one. */
function settlesPromise({ value, code: { maker, closure } }: Vertex): boolean {
  if (!isFunction(value)) return false
  if (maker?.name === 'node:events') return Number(closure?.scopes.length) > 1
  return isNative(value) && !closure?.bound && value.name === '' && value.length === 1
}

const valuesOf = ({ load, parts }: Use): readonly unknown[] => load?.() ?? parts.flatMap(({ value }) => opened(value))

/** A variable that the code writes may be the queue of a socket beside it, or of a function that sends it. */
const readersOf = ({ variable, scope = {} }: Use): unknown[] =>
  variablesOf(scope).flatMap(([, value]) => {
    if (!isObject(value) || types.isProxy(value)) return []
    const isReader = isFunction(value) && referencesOf(value).some(({ name }) => name === variable)
    return isReader || channelKindOf(value) === 'a socket' ? [value] : []
  })

/** A compiler calls a default import `db_1.default`. */
function variableOf({ variable, node }: Use): string {
  const module = variable === 'default' && node?.type === 'MemberExpression' && node.object
  return module && module.type === 'Identifier' ? module.name.replace(/(_[cm]?[jt]s)?_\d+$/, '') : variable
}

/** As in `Array.from`. */
const isOfGlobalClass = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && /^[A-Z]/.test(nameOf(node.object)) && nameOf(node.object) in globalThis

function namesReadBy(node: AnyNode): string[] {
  if (node.type === 'ObjectPattern') return node.properties.map(nameOf)
  return isOfGlobalClass(node) ? [] : [memberOf(node)]
}

/** The functions that the roots lead to, up to the first one of each package. */
export function codeReachedBy(roots: readonly unknown[]): AnyFunction[] {
  const search = new ClientSearch()
  search.find(roots)
  return [...search.functions]
}

/** The functions of the user that the roots lead to. */
export const functionsReachedBy = (roots: readonly unknown[]): AnyFunction[] =>
  codeReachedBy(roots).filter((each) => makerOf(each).kind === 'user')

/**
 * Finds the members that some code reads, as in `row.owner` or `const { owner } = row`.
 * A function that reads only its arguments counts whoever has made it, which is slow to ask.
 */
export function membersReadBy(roots: readonly unknown[]): Set<string> {
  const own = codeReachedBy(roots).filter((each) => referencesOf(each).length === 0 || makerOf(each).kind === 'user')
  return new Set(own.flatMap((user) => nodesIn(user).flatMap(namesReadBy)))
}
