import { memoize } from '../../../engine/code/syntax.js'
import { grown } from '../../../engine/interning/index.js'
import type { ProofGoal } from './goals/classes.js'
import type { Lemma } from './proof.js'
import { none } from './tables/localSteps.js'
import { areMutuallyExclusive, isMessage, type NodeTable } from './tables/tables.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from './work.js'

/** Whether a node may receive a signal. `inCircle`: only after it has itself sent a message with this mark. */
export const access = { denied: 0, free: 1, inCircle: 2 } as const

/** Asks whether the node has a path that receives only the allowed signals, sends all of `sends`, and ends in `end`. */
interface PathQuery {
  /** By signal. If some are in a circle, the path has to send one of them. */
  readonly access: Uint8Array
  readonly sends: readonly number[]
  /** A class, or `none` for any. */
  readonly end: number
}

/** What the solver proposes: the `access` to each signal, and a class for each node. */
export interface RunGuess {
  readonly access: Uint8Array
  readonly ends: readonly number[]
}

/** A mask has one bit for each required message that was sent, and one for the circle. */
const maxRequiredSends = 29
const circleBit = 1 << maxRequiredSends
/** Layout of a visit: a vertex and a mask, the previous visit of that vertex, and the visit and edge that led here. */
const visitField = { vertex: 0, mask: 1, previous: 2, parent: 3, edge: 4, count: 5 } as const
/** Bounds one search, which cannot be interrupted and may have exponentially many masks. */
const maxEdgesPerSearch = 200_000_000

interface EdgeIndex {
  /** By signal: the source, target, message list and index of each edge, flattened for speed. */
  readonly byCause: readonly (readonly number[] | undefined)[]
  /** By vertex: its first edge that is not a self-loop. */
  readonly firstMoves: Int32Array
}

/** Memoised, because most goals share their tables. */
const indexOf = memoize(({ causes, sources, targets, sent, firstEdges }: NodeTable): EdgeIndex => {
  const byCause: number[][] = []
  const firstMoves = firstEdges.slice()
  for (let edge = 0; edge < causes.length; edge++) {
    if (sources[edge] === targets[edge]) firstMoves[sources[edge]]++
    if (causes[edge] === none) continue
    byCause[causes[edge]] ??= []
    byCause[causes[edge]].push(sources[edge], targets[edge], sent[edge], edge)
  }
  return { byCause, firstMoves }
})

/** Answers path queries about one node by searching its table. */
export class NodePathSearch {
  readonly table: NodeTable
  readonly outgoing: readonly number[]
  /** The signals that the node can receive. */
  readonly #incoming: readonly number[]
  readonly #index: EdgeIndex
  /** By vertex: its latest visit. */
  readonly #latest: Int32Array
  readonly #classOf: Int32Array
  #visits: Int32Array = new Int32Array(1024)
  #top = 0
  #edgesVisited = 0
  /** The current query. `#masks` is indexed by message list. */
  #access: Uint8Array = new Uint8Array()
  readonly #masks: Int32Array
  #fullMask = 0
  #end = none

  constructor(
    readonly goal: ProofGoal,
    readonly node: number,
    readonly meter: WorkMeter,
  ) {
    const { signals, nodes } = goal.tables
    this.table = nodes[node]
    const { locals, lists } = this.table
    this.outgoing = signals.flatMap((signal, index) => (isMessage(signal) && signal.from === node ? index : []))
    this.#incoming = signals.flatMap(({ to }, index) => (to === node ? index : []))
    this.#index = indexOf(this.table)
    this.#latest = new Int32Array(locals.length).fill(none)
    this.#masks = new Int32Array(lists.length)
    this.#classOf = goal.classOf[node]
  }

  /** This node's part of a guess. Dropping required messages is safe: a "no" is still correct. */
  queryOf({ access, ends }: RunGuess): PathQuery {
    const sends = this.outgoing.filter((message) => access[message]).slice(0, maxRequiredSends)
    return { access, sends, end: ends[this.node] }
  }

  /** @returns the edges of a path; `undefined` if there is none */
  find(query: PathQuery): number[] | undefined {
    if (!this.#exists(query)) return undefined
    const path: number[] = []
    for (let at = this.#top - visitField.count; at > 0; at = this.#visits[at + visitField.parent])
      path.push(this.#visits[at + visitField.edge])
    return path.reverse()
  }

  /** Generalises a failed query into a lemma: requires as little, and allows as much, as keeps it failing. */
  *explain(refused: PathQuery): Resumable<Lemma> {
    let query = { ...refused, access: refused.access.slice() }
    if (!this.#exists({ ...query, end: none })) query.end = none
    for (const message of refused.sends.toReversed()) {
      const weaker = { ...query, sends: query.sends.filter((other) => other !== message) }
      if (!this.#exists(weaker)) query = weaker
      if (this.meter.isPauseDue()) yield
    }
    const { sends } = query
    this.#exists(query)
    const needs: number[] = []
    for (const signal of this.#incoming) {
      if (query.access[signal] || sends.some((sent) => areMutuallyExclusive(this.goal.tables, sent, signal))) continue
      if (!this.#tryToAllow(signal)) needs.push(signal)
      if (this.meter.isPauseDue()) yield
    }
    const ends = new Set<number>()
    for (let at = visitField.count; at < this.#top; at += visitField.count)
      if (this.#visits[at + visitField.mask] === this.#fullMask)
        ends.add(this.#classOf[this.#visits[at + visitField.vertex]])
    return { node: this.node, sends, needs, ends: [...ends] }
  }

  #exists(query: PathQuery): boolean {
    const bits = new Int32Array(query.access.length)
    for (const message of this.outgoing) if (query.access[message] === access.inCircle) bits[message] = circleBit
    for (const [index, message] of query.sends.entries()) bits[message] |= 1 << index
    this.table.lists.forEach((list, index) => {
      this.#masks[index] = list.reduce((mask, message) => mask | bits[message], 0)
    })
    this.#fullMask = this.outgoing.reduce((mask, message) => mask | bits[message], 0)
    this.#access = query.access
    this.#end = query.end
    this.#undo(0)
    this.meter.count('call')
    return this.#visit(0, 0, none, none) || this.#searchFrom(0)
  }

  /** Resumes a failed search with one more signal allowed, and undoes that if it leads to a path. */
  #tryToAllow(signal: number): boolean {
    const top = this.#top
    this.#access[signal] = access.free
    if (!this.#receive(signal) && !this.#searchFrom(top)) return true
    this.#undo(top)
    this.#access[signal] = access.denied
    return false
  }

  #receive(signal: number): boolean {
    const edges = this.#index.byCause[signal] ?? []
    this.#edgesVisited += edges.length / 4
    for (let i = 0; i < edges.length; i += 4) {
      const target = edges[i + 1]
      const gained = this.#masks[edges[i + 2]]
      if (gained === 0 && target === edges[i]) continue
      for (let at = this.#latest[edges[i]]; at !== none; at = this.#visits[at + visitField.previous])
        if (this.#visit(target, this.#visits[at + visitField.mask] | gained, at, edges[i + 3])) return true
    }
    return false
  }

  #searchFrom(first: number): boolean {
    let isFound = false
    for (let at = first; at < this.#top && !isFound; at += visitField.count) {
      isFound = this.#expand(at)
      if (this.#edgesVisited > maxEdgesPerSearch) throw new ProofAbandoned('A node has too many paths.')
    }
    this.meter.count('edge', this.#edgesVisited)
    this.#edgesVisited = 0
    return isFound
  }

  #expand(at: number): boolean {
    const { firstEdges, targets, causes, sent } = this.table
    const allowed = this.#access
    const masks = this.#masks
    const vertex = this.#visits[at + visitField.vertex]
    const mask = this.#visits[at + visitField.mask]
    const usable = mask & circleBit ? access.free | access.inCircle : access.free
    const firstMove = this.#index.firstMoves[vertex]
    const end = firstEdges[vertex + 1]
    this.#edgesVisited += end - firstEdges[vertex]
    // A step that only sends does no harm, so take it without trying any alternative.
    for (let edge = mask === this.#fullMask ? firstMove : firstEdges[vertex]; edge < firstMove; edge++) {
      if (masks[sent[edge]] & ~mask && (causes[edge] === none || allowed[causes[edge]] & usable))
        return this.#visit(vertex, mask | masks[sent[edge]], at, edge)
    }
    for (let edge = firstMove; edge < end; edge++) {
      const isEnabled = causes[edge] === none || allowed[causes[edge]] & usable
      if (isEnabled && this.#visit(targets[edge], mask | masks[sent[edge]], at, edge)) return true
    }
    return false
  }

  /** Adds a visit, unless an earlier one has sent at least as much. @returns whether it answers the query */
  #visit(vertex: number, mask: number, parent: number, edge: number): boolean {
    let visits = this.#visits
    for (let at = this.#latest[vertex]; at !== none; at = visits[at + visitField.previous]) {
      if ((visits[at + visitField.mask] & mask) === mask) return false
      this.#edgesVisited++
    }
    const at = this.#top
    this.#top += visitField.count
    if (this.#top > visits.length) visits = this.#visits = grown(visits, this.#top)
    visits[at + visitField.vertex] = vertex
    visits[at + visitField.mask] = mask
    visits[at + visitField.previous] = this.#latest[vertex]
    visits[at + visitField.parent] = parent
    visits[at + visitField.edge] = edge
    this.#latest[vertex] = at
    return mask === this.#fullMask && (this.#end === none || this.#classOf[vertex] === this.#end)
  }

  #undo(top: number): void {
    while (this.#top > top) {
      this.#top -= visitField.count
      this.#latest[this.#visits[this.#top + visitField.vertex]] = this.#visits[this.#top + visitField.previous]
    }
  }
}
