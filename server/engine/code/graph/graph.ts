/**
 * All that the user's code can get hold of, as one graph for each check. An analysis is a query on it, which chooses the
 * edges to follow. A query that hits the limit is notified, and answers conservatively.
 */
import type { Protocol } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isFunction } from '../functions.js'
import { inOneSession } from '../inspector.js'
import { isObject, neverRuns } from '../objects.js'
import { perCheck } from '../perCheck.js'
import { inspect, isStandIn } from '../standIns.js'
import type { Follow } from '../walk.js'
import { isThisOf, receiversOf, type ThisOf } from './arrows.js'
import { OrmParts } from './clientPackages.js'
import { closuresOfCheck } from './closures.js'
import { Vertex } from './vertex.js'

/** The limit of each query. That on functions is for those of packages and of Node.js: the user's own are all read. */
export const max = { functions: 500, values: 200_000 }

/** A `Way` is the query's note on how it has reached a value. */
interface Query<Way> {
  /** @returns `true` to end the query */
  visit(vertex: Vertex, follow: Follow<Way>, way: Way | undefined): unknown
  /** Must a value be visited again, because this way means more than the earlier one? */
  isStronger?(way: Way | undefined, earlier: Way | undefined): boolean
  /** Is this function exempt from the limit? */
  isExempt?(value: object): boolean
}

/** What a query has left unread, such as a large package. */
interface Unread<Way> {
  readonly name: string
  readonly way: Way | undefined
}

export class CodeGraph {
  readonly #ormParts = new OrmParts()
  readonly #vertices = new WeakMap<object, Vertex>()

  constructor(readonly closures = closuresOfCheck()) {}

  at(value: object): Vertex {
    return getOrMake(this.#vertices, value, () => new Vertex(value, this.closures, this.#ormParts))
  }

  /** Visits the roots and what the query follows, the nearest first. It does not enter actors whose bodies never run. */
  query<Way = never>(roots: Iterable<unknown>, query: Query<Way>): Unread<Way>[] {
    const seen = new Map<object, Step<Way>>()
    const queue: Step<Way>[] = []
    const unread: Unread<Way>[] = []
    const add = (value: unknown, way?: Way, inside?: string): void => {
      if (!isObject(value) || isStandIn(value)) return
      if (seen.has(value) && !query.isStronger?.(way, seen.get(value)!.way)) return
      if (seen.size >= max.values) return void unread.push({ name: 'a large constant', way })
      seen.set(value, { value, way, inside })
      queue.push(seen.get(value)!)
    }
    const visitAll = (): void => {
      const arrows: Step<Way>[] = []
      let functions = 0
      for (const step of queue) {
        const { value, way, inside } = step
        const isLimited = isFunction(value) && !query.isExempt?.(value)
        if (isThisOf(value)) arrows.push(step)
        else if (isLimited && inside && functions >= max.functions) unread.push({ name: inside, way })
        else if (!neverRuns(value)) {
          const vertex = this.at(value)
          if (query.visit(vertex, (part, next) => add(part, next, packageAfter(vertex, inside)), way) === true) return
          if (isLimited && packageAfter(vertex)) functions++
          if (vertex.isUnreadable) unread.push({ name: isFunction(value) ? value.name || 'this' : 'an object', way })
        }
        if (step !== queue.at(-1) || arrows.length === 0) continue
        // These come last, because the `this` of an arrow function is most often among the objects already visited.
        const asked = arrows.splice(0)
        const found = receiversOf(
          asked.map((each) => (each.value as ThisOf).arrow),
          [...seen.keys()],
        )
        for (const [at, { value, way }] of asked.entries()) {
          if (found[at].length === 0) unread.push({ name: (value as ThisOf).arrow.name || 'this', way })
          for (const receiver of found[at]) add(receiver, way)
        }
      }
    }
    for (const root of roots) add(root)
    inspect(() => inOneSession(visitAll))
    return unread
  }
}

interface Step<Way> {
  readonly value: object
  readonly way: Way | undefined
  /** The package through which the way leads. */
  readonly inside: string | undefined
}

/** The package in which a way is after it has passed a value. */
function packageAfter({ maker }: Vertex, before?: string): string | undefined {
  if (maker?.kind === 'user') return undefined
  return maker?.kind === 'package' || maker?.kind === 'host' ? (before ?? maker.name) : before
}

export const graphOfCheck = perCheck(() => new CodeGraph())

/**
 * The query that follows all edges, except into the code of clients and ORMs.
 *
 * @param visit may `skip` the parts of a value, or `stop` the query
 * @returns the names of what was left unread
 */
export function visitReached(
  roots: readonly unknown[],
  visit: (vertex: Vertex) => 'skip' | 'stop' | undefined,
): string[] {
  const packages: string[] = []
  const unread = graphOfCheck().query(roots, {
    visit(vertex, follow) {
      const { orm: ofOrm, client } = vertex
      const name = ofOrm?.orm ?? client
      const next = visit(vertex)
      if (name) packages.push(name)
      if (next) return next === 'stop'
      for (const part of ofOrm?.holds ?? []) follow(part)
      if (name) return
      for (const part of vertex.parts) follow(part.value)
      for (const { to } of vertex.edges) follow(to)
    },
  })
  return [...new Set([...packages, ...unread.map(({ name }) => name)])]
}

/** Might the roots lead to a value that passes the test? Only `false` is conclusive. */
export function mayReach(roots: readonly unknown[], isSought: (vertex: Vertex) => boolean): boolean {
  let isFound = false
  const unread = visitReached(roots, (vertex) => ((isFound = isSought(vertex)) ? 'stop' : undefined))
  return isFound || unread.length > 0
}

const ofOptions = Symbol('code of the options')

/** A protocol that also leads to some options of a call, whose functions get its values. */
export const withCodeOf = (protocol: Protocol, options: unknown): Protocol =>
  ({ ...protocol, [ofOptions]: options }) as Protocol
