import { memoize } from '../../../engine/code/syntax.js'
import { grown } from '../../../engine/interning/index.js'
import type { ProofGoal } from './goals/classes.js'
import type { Lemma } from './proof.js'
import { none } from './tables/localSteps.js'
import { areMutuallyExclusive, isMessage, type NodeTable } from './tables/tables.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from './work.js'

/** Whether a node may receive a signal. `inCircle`: only after the node has sent a message of the circular wait. */
export const access = { denied: 0, free: 1, inCircle: 2 } as const

/** Asks whether the node has a path that receives only the allowed signals, sends all of `sends`, and ends in `end`. */
interface PathQuery {
  /** The `access` value of each signal. If any is `inCircle`, the path has to send one such message. */
  readonly access: Uint8Array
  readonly sends: readonly number[]
  /** The class of local states in which the path must end, or `none` for any class. */
  readonly end: number
}

/** A SAT assignment: which signals (messages and budget uses) occur, and the class in which each node ends. */
export interface RunGuess {
  readonly access: Uint8Array
  readonly ends: readonly number[]
}

/** A 32-bit mask has one bit per message that the path must send, and one for sending into a circular wait. */
const maxRequiredSends = 29
const circleBit = 1 << maxRequiredSends
/** Layout of a visit: a vertex and a mask, the previous visit of that vertex, and the visit and edge that led here. */
const visitField = { vertex: 0, mask: 1, previous: 2, parent: 3, edge: 4, count: 5 } as const
/** Limits one path search, which cannot be interrupted and may visit a vertex with exponentially many masks. */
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

/** Searches one node's transition table for paths that send and receive given messages. */
export class NodePathSearch {
  readonly table: NodeTable
  readonly outgoingMessages: readonly number[]
  readonly #incomingSignals: readonly number[]
  readonly #edgeIndex: EdgeIndex
  /** For each vertex: the offset of its latest visit in `#visits`, or `none`. */
  readonly #latestVisitAt: Int32Array
  readonly #classOf: Int32Array
  #visits: Int32Array = new Int32Array(1024)
  #visitsLength = 0
  #edgesVisited = 0
  /** This field and the next three describe the current `PathQuery`. */
  #accessBySignal: Uint8Array = new Uint8Array()
  readonly #maskByMessageList: Int32Array
  #fullMask = 0
  #endClass = none

  constructor(
    readonly goal: ProofGoal,
    readonly node: number,
    readonly meter: WorkMeter,
  ) {
    const { signals, nodes } = goal.tables
    this.table = nodes[node]
    const { locals, lists } = this.table
    this.outgoingMessages = signals.flatMap((signal, index) => (isMessage(signal) && signal.from === node ? index : []))
    this.#incomingSignals = signals.flatMap(({ to }, index) => (to === node ? index : []))
    this.#edgeIndex = indexOf(this.table)
    this.#latestVisitAt = new Int32Array(locals.length).fill(none)
    this.#maskByMessageList = new Int32Array(lists.length)
    this.#classOf = goal.classOf[node]
  }

  /** Restricts a guess to this node. Truncating `sends` is sound: if the weaker query fails, so does the full one. */
  queryOf({ access, ends }: RunGuess): PathQuery {
    const sends = this.outgoingMessages.filter((message) => access[message]).slice(0, maxRequiredSends)
    return { access, sends, end: ends[this.node] }
  }

  /** @returns the edges of a path; `undefined` if there is none */
  find(query: PathQuery): number[] | undefined {
    if (!this.#pathExists(query)) return undefined
    const path: number[] = []
    for (let at = this.#visitsLength - visitField.count; at > 0; at = this.#visits[at + visitField.parent])
      path.push(this.#visits[at + visitField.edge])
    return path.reverse()
  }

  /** Generalises a query without a path into a lemma, by weakening the query for as long as it has no path. */
  *explain(refused: PathQuery): Resumable<Lemma> {
    let query = { ...refused, access: refused.access.slice() }
    if (!this.#pathExists({ ...query, end: none })) query.end = none
    for (const message of refused.sends.toReversed()) {
      const weaker = { ...query, sends: query.sends.filter((other) => other !== message) }
      if (!this.#pathExists(weaker)) query = weaker
      if (this.meter.isPauseDue()) yield
    }
    const { sends } = query
    this.#pathExists(query)
    const needs: number[] = []
    for (const signal of this.#incomingSignals) {
      if (query.access[signal] || sends.some((sent) => areMutuallyExclusive(this.goal.tables, sent, signal))) continue
      if (!this.#tryToAllow(signal)) needs.push(signal)
      if (this.meter.isPauseDue()) yield
    }
    const ends = new Set<number>()
    for (let at = visitField.count; at < this.#visitsLength; at += visitField.count)
      if (this.#visits[at + visitField.mask] === this.#fullMask)
        ends.add(this.#classOf[this.#visits[at + visitField.vertex]])
    return { node: this.node, sends, needs, ends: [...ends] }
  }

  #pathExists(query: PathQuery): boolean {
    const bits = new Int32Array(query.access.length)
    for (const message of this.outgoingMessages)
      if (query.access[message] === access.inCircle) bits[message] = circleBit
    for (const [index, message] of query.sends.entries()) bits[message] |= 1 << index
    this.table.lists.forEach((list, index) => {
      this.#maskByMessageList[index] = list.reduce((mask, message) => mask | bits[message], 0)
    })
    this.#fullMask = this.outgoingMessages.reduce((mask, message) => mask | bits[message], 0)
    this.#accessBySignal = query.access
    this.#endClass = query.end
    this.#truncateVisits(0)
    this.meter.count('call')
    return this.#addVisit(0, 0, none, none) || this.#searchFrom(0)
  }

  /** Resumes a failed search with one more signal allowed. If a path appears, denies it again and returns `false`. */
  #tryToAllow(signal: number): boolean {
    const top = this.#visitsLength
    this.#accessBySignal[signal] = access.free
    if (!this.#followEdgesReceiving(signal) && !this.#searchFrom(top)) return true
    this.#truncateVisits(top)
    this.#accessBySignal[signal] = access.denied
    return false
  }

  #followEdgesReceiving(signal: number): boolean {
    const edges = this.#edgeIndex.byCause[signal] ?? []
    this.#edgesVisited += edges.length / 4
    for (let i = 0; i < edges.length; i += 4) {
      const target = edges[i + 1]
      const gained = this.#maskByMessageList[edges[i + 2]]
      if (gained === 0 && target === edges[i]) continue
      for (let at = this.#latestVisitAt[edges[i]]; at !== none; at = this.#visits[at + visitField.previous])
        if (this.#addVisit(target, this.#visits[at + visitField.mask] | gained, at, edges[i + 3])) return true
    }
    return false
  }

  #searchFrom(first: number): boolean {
    let isFound = false
    for (let at = first; at < this.#visitsLength && !isFound; at += visitField.count) {
      isFound = this.#expandVisit(at)
      if (this.#edgesVisited > maxEdgesPerSearch) throw new ProofAbandoned('A node has too many paths.')
    }
    this.meter.count('edge', this.#edgesVisited)
    this.#edgesVisited = 0
    return isFound
  }

  #expandVisit(at: number): boolean {
    const { firstEdges, targets, causes, sent } = this.table
    const allowed = this.#accessBySignal
    const masks = this.#maskByMessageList
    const vertex = this.#visits[at + visitField.vertex]
    const mask = this.#visits[at + visitField.mask]
    const usable = mask & circleBit ? access.free | access.inCircle : access.free
    const firstMove = this.#edgeIndex.firstMoves[vertex]
    const end = firstEdges[vertex + 1]
    this.#edgesVisited += end - firstEdges[vertex]
    // A self-loop that sends a required message disables nothing, so take it without trying any alternative.
    for (let edge = mask === this.#fullMask ? firstMove : firstEdges[vertex]; edge < firstMove; edge++) {
      if (masks[sent[edge]] & ~mask && (causes[edge] === none || allowed[causes[edge]] & usable))
        return this.#addVisit(vertex, mask | masks[sent[edge]], at, edge)
    }
    for (let edge = firstMove; edge < end; edge++) {
      const isEnabled = causes[edge] === none || allowed[causes[edge]] & usable
      if (isEnabled && this.#addVisit(targets[edge], mask | masks[sent[edge]], at, edge)) return true
    }
    return false
  }

  /** Adds a visit, unless one to the same vertex has sent a superset. @returns whether the query is satisfied */
  #addVisit(vertex: number, mask: number, parent: number, edge: number): boolean {
    let visits = this.#visits
    for (let at = this.#latestVisitAt[vertex]; at !== none; at = visits[at + visitField.previous]) {
      if ((visits[at + visitField.mask] & mask) === mask) return false
      this.#edgesVisited++
    }
    const at = this.#visitsLength
    this.#visitsLength += visitField.count
    if (this.#visitsLength > visits.length) visits = this.#visits = grown(visits, this.#visitsLength)
    visits[at + visitField.vertex] = vertex
    visits[at + visitField.mask] = mask
    visits[at + visitField.previous] = this.#latestVisitAt[vertex]
    visits[at + visitField.parent] = parent
    visits[at + visitField.edge] = edge
    this.#latestVisitAt[vertex] = at
    return mask === this.#fullMask && (this.#endClass === none || this.#classOf[vertex] === this.#endClass)
  }

  #truncateVisits(top: number): void {
    while (this.#visitsLength > top) {
      this.#visitsLength -= visitField.count
      this.#latestVisitAt[this.#visits[this.#visitsLength + visitField.vertex]] =
        this.#visits[this.#visitsLength + visitField.previous]
    }
  }
}
