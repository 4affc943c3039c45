/**
 * The dependency graph of a history (Adya, "Weak consistency", 1999), as far as its reads reveal it (Kingsbury and
 * Alvaro, "Elle", 2020). Its nodes are moves, so every cycle violates the isolation level that made the moves.
 */
import type { IsolationLevel } from '../../../../protocols/model/index.js'
import { bisect } from '../../../common/util/collections.js'
import type { AtomicSteps, Moves, Task } from '../../semantics/index.js'
import { Graph } from './graph.js'
import { type Access, isWrite, type Transaction, type Version } from './transaction.js'

/** Why one transaction comes before another. */
export interface Dependency {
  /** The second one overwrote what the first wrote, read it, overwrote what the first read, or began after its end. */
  readonly kind: 'write-write' | 'write-read' | 'read-write' | 'real-time'
  /** The read, if the kind has one. Else a write of the key. `undefined` for real time. */
  readonly step?: Access
}

export interface Arrow extends Dependency {
  readonly from: Transaction
  readonly to: Transaction
}

const realTime: Dependency = { kind: 'real-time' }
const kinds: readonly Dependency['kind'][] = ['write-write', 'write-read', 'read-write', 'real-time']

export class Dependencies {
  /** By node. Further nodes are hubs, which connect many moves to many others with few edges. */
  readonly #moves: (AtomicSteps & { readonly transaction: Transaction })[] = []
  readonly #graph = new Graph<Dependency>()
  readonly #commits = new Map<Transaction, number>()
  readonly #level: IsolationLevel
  /** A lost update is a cycle, whichever of its two writes came first. */
  #lostUpdate: Arrow[] | undefined

  /** @param transactions those that may have committed, in the order of invocation */
  constructor(moves: Moves, transactions: readonly Transaction[], versions: Iterable<Version>) {
    const graph = this.#graph
    this.#level = moves.level
    for (const transaction of transactions) {
      const own = moves.of(transaction.steps)
      const commit = this.#moves.length + own.length - 1
      this.#commits.set(transaction, commit)
      for (const { steps, changes } of own) {
        this.#moves.push({ steps, changes, transaction })
        const node = graph.node()
        if (node !== commit) graph.edge(node, commit)
      }
    }
    for (const version of versions) this.#addVersion(version)
    if (this.#level === 'strictlySerializable')
      this.#addRealTime(transactions.filter(({ status }) => status === 'committed'))
  }

  /** The moves for a search, and the transaction that each one commits; `undefined` if there is a cycle. */
  tasks(): (Task & { readonly commits: Transaction | undefined })[] | undefined {
    const { targets } = this.#graph
    const order = this.#graph.sorted()
    if (this.#lostUpdate || order.length < targets.length) return undefined
    // A move is due when the first transaction that depends on it ends.
    const deadlines = new Float64Array(order.length)
    for (const node of order.toReversed()) {
      const own = this.#moves[node]?.transaction.recorded.responded ?? Number.POSITIVE_INFINITY
      deadlines[node] = targets[node].reduce((first, to) => Math.min(first, deadlines[to]), own)
    }
    order.sort((one, other) => Math.sign(deadlines[one] - deadlines[other]) || 0)
    const places = new Int32Array(order.length)
    for (const [place, node] of order.entries()) places[node] = place
    // A hub has no time of its own: it can be passed as soon as one of its successors has begun.
    const begins = new Float64Array(order.length)
    for (const node of order.toReversed()) {
      begins[node] =
        this.#moves[node]?.transaction.recorded.invoked ??
        targets[node].reduce((first, to) => Math.min(first, begins[to]), deadlines[node])
    }
    return order.map((node) => {
      const transaction: Transaction | undefined = this.#moves[node]?.transaction
      return {
        changes: this.#moves[node]?.changes ?? [],
        isRequired: transaction?.status !== 'possible',
        successors: targets[node].map((to) => places[to]),
        invoked: begins[node],
        deadline: deadlines[node],
        commits: transaction && this.#commits.get(transaction) === node ? transaction : undefined,
      }
    })
  }

  /** A short cycle, of the kinds of dependencies that the weakest levels forbid. Empty if there is none. */
  cycle(): Arrow[] {
    for (const last of kinds.keys()) {
      if (kinds[last] === 'read-write' && this.#lostUpdate) return this.#lostUpdate
      const edges = this.#graph.filtered(({ kind }) => kinds.indexOf(kind) <= last).cycle()
      if (!edges) continue
      const labelled = edges.filter(({ label }) => label)
      const ends = labelled.map(({ from }) => this.#moves[from].transaction)
      return shortened(
        labelled.map(({ label }, at) => ({ ...label!, from: ends[at], to: ends[(at + 1) % ends.length] })),
      )
    }
    return []
  }

  #addVersion({ write, reads, later }: Version): void {
    const graph = this.#graph
    if (write) {
      for (const read of reads) graph.edge(this.#nodeOf(write), this.#nodeOf(read), { kind: 'write-read', step: read })
      this.#addOverwrites(write, later)
    }
    // Above read committed, a transaction that reads a version and writes its key makes the next version.
    const updates = this.#level === 'readCommitted' ? [] : reads.filter((read) => ownWrite(read))
    const [update] = updates
    const rival = updates.find(({ transaction }) => transaction !== update.transaction)
    if (rival) this.#lostUpdate ??= [missing(update, rival), missing(rival, update)]
    if (update) {
      const next = ownWrite(update)!
      this.#addMisses(reads, [next])
      this.#addMisses([update], later, this.#nodeOf(next))
    } else this.#addMisses(reads, later)
  }

  #addOverwrites(write: Access, later: readonly Access[]): void {
    const label: Dependency = { kind: 'write-write', step: write }
    for (const other of later)
      if (other.transaction !== write.transaction) this.#graph.edge(this.#nodeOf(write), this.#beginOf(other), label)
  }

  /**
   * Reads come before the writes that they have not seen.
   *
   * @param update commit of the reader, if it writes the key: then its whole transaction comes first
   */
  #addMisses(reads: readonly Access[], writes: readonly Access[], update?: number): void {
    const graph = this.#graph
    let hub: number | undefined
    for (const read of reads) {
      const label: Dependency = { kind: 'read-write', step: read }
      if (writes.length > 1 && update === undefined) {
        if (hub === undefined) {
          hub = graph.node()
          for (const write of writes) graph.edge(hub, this.#nodeOf(write))
        }
        graph.edge(this.#nodeOf(read), hub, label)
        continue
      }
      for (const write of writes) {
        if (write.transaction === read.transaction) continue
        if (update === undefined) graph.edge(this.#nodeOf(read), this.#nodeOf(write), label)
        else graph.edge(update, this.#beginOf(write), label)
      }
    }
  }

  /** A chain of hubs, one for each invocation, stands for the quadratically many pairs that are ordered in time. */
  #addRealTime(transactions: readonly Transaction[]): void {
    const graph = this.#graph
    const hubs = transactions.map(() => graph.node())
    transactions.forEach((transaction, at) => {
      const node = this.#commits.get(transaction)!
      graph.edge(hubs[at], node)
      if (at > 0) graph.edge(hubs[at - 1], hubs[at])
      const { responded = Number.POSITIVE_INFINITY } = transaction.recorded
      const next = bisect(0, transactions.length, (other) => transactions[other].recorded.invoked > responded)
      if (next < hubs.length) graph.edge(node, hubs[next], realTime)
    })
  }

  #nodeOf(step: Access): number {
    let node = this.#commits.get(step.transaction)!
    if (!isWrite(step)) while (!this.#moves[node].steps.includes(step)) node--
    return node
  }

  /** The first move that must wait for earlier writers of the same key: under snapshot isolation, the snapshot. */
  #beginOf(write: Access): number {
    const commit = this.#nodeOf(write)
    const hasSnapshot =
      this.#level === 'snapshotIsolation' && this.#moves[commit - 1]?.transaction === write.transaction
    return hasSnapshot ? commit - 1 : commit
  }
}

/** A write of the same key by the same transaction. */
export const ownWrite = ({ transaction, key }: Access): Access | undefined =>
  transaction.steps.find((step) => step.key === key && isWrite(step))

const missing = (read: Access, other: Access): Arrow => ({
  kind: 'read-write',
  step: read,
  from: read.transaction,
  to: other.transaction,
})

/** Skips the transactions that only pass the cycle on along the writes of one key. */
function shortened(cycle: readonly Arrow[]): Arrow[] {
  const continues = (one: Arrow, next: Arrow) =>
    one.kind === 'write-write' && next.kind === 'write-write' && one.step?.key === next.step?.key
  const start = cycle.findIndex((arrow, at) => !continues(cycle.at(at - 1)!, arrow))
  const arrows: Arrow[] = []
  for (const arrow of [...cycle.slice(start), ...cycle.slice(0, start)]) {
    const last = arrows.at(-1)
    if (last && continues(last, arrow) && last.from !== arrow.to) arrows[arrows.length - 1] = { ...last, to: arrow.to }
    else arrows.push(arrow)
  }
  return arrows
}
