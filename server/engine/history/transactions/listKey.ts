import { countIn } from '../../../common/util/collections.js'
import type { Change, TransactionStep as Step } from '../../semantics/index.js'
import type { Shape } from './shapes.js'
import {
  type Access,
  type BadRead,
  byTransaction,
  isCommitted,
  isWrite,
  markSeen,
  type TracedKey,
  type Version,
} from './transaction.js'

const listOf = (read: Step): readonly unknown[] => read.result as readonly unknown[]

/**
 * A key whose writes append to a list. Every read must be a prefix of the longest one, which therefore shows the order
 * of the appends. The state of the part counts the reads and appends along that list.
 */
export class ListKey implements TracedKey {
  readonly initial = 0
  readonly #initialItems: readonly unknown[]
  #longest: readonly unknown[]
  /** Appends of transactions that may have committed, by the id of their value. */
  readonly #appends = new Map<number, Access[]>()
  /** The first append of each of these transactions. */
  readonly #firsts = new Set<Access>()
  /** For an append, the next one of its transaction. */
  readonly #next = new Map<Access, Access>()
  /** Reads, each with the length that the list had before the appends of its own transaction. */
  readonly #reads = new Map<Access, number>()
  /** The appends of the longest list after its initial items; `undefined` if a repeated value hides them. */
  #order: Access[] | undefined = []
  /** By the length of the list: the state in which it has just got this length. */
  readonly #states: number[] = []
  /** By the state after all reads of one length: that length. */
  readonly #lengths = new Map<number, number>()

  constructor(
    readonly shape: Shape,
    readonly steps: readonly Access[],
  ) {
    this.#initialItems = shape.initial as readonly unknown[]
    this.#longest = this.#initialItems
  }

  trace(): BadRead | undefined {
    const bad = this.#collect() ?? this.#traceLongest() ?? this.#intermediateRead()
    if (bad) return bad
    const counts = new Int32Array(this.#longest.length + 1)
    for (const read of this.#reads.keys()) counts[listOf(read).length]++
    for (let length = this.#initialItems.length, state = 0; length < counts.length; length++) {
      this.#states[length] = state
      this.#lengths.set(state + counts[length], length)
      state += counts[length] + 1
    }
    return undefined
  }

  versions(): Version[] {
    const order = this.#order
    if (!order) return []
    const seen = new Set(order)
    const unseen = [...this.#firsts].filter((append) => isCommitted(append) && !seen.has(append))
    const versions = [undefined, ...order].map((write, at) => ({
      write,
      reads: [] as Access[],
      later: at < order.length ? [order[at]] : unseen,
    }))
    for (const [read, length] of this.#reads) versions[length - this.#initialItems.length].reads.push(read)
    return versions
  }

  changeOf(steps: readonly Step[]): Change {
    const next = (before: number): number[] => {
      let state: number | undefined = before
      for (const step of steps) {
        state = this.#after(state, step)
        if (state === undefined) return []
      }
      return [state]
    }
    return { part: this, next, isSafe: this.#order !== undefined || !steps.some(isWrite) }
  }

  #after(state: number, step: Step): number | undefined {
    if (!isWrite(step)) {
      const { length } = listOf(step)
      const isCurrent = state >= this.#states[length] && !(state >= this.#states[length + 1])
      return isCurrent ? state + 1 : undefined
    }
    const length = this.#lengths.get(state)
    if (length === undefined) return undefined
    if (length === this.#longest.length) return state
    return this.shape.areEqual(this.#longest[length], this.shape.valueOf(step)) ? state + 1 : undefined
  }

  /** Collects the appends and the reads, and checks each read against its own transaction. */
  #collect(): BadRead | undefined {
    const { shape } = this
    for (const steps of byTransaction(this.steps)) {
      if (steps[0].transaction.status === 'failed') continue
      const own: unknown[] = []
      let last: Access | undefined
      for (const step of steps) {
        if (isWrite(step)) {
          if (last) this.#next.set(last, step)
          else this.#firsts.add(step)
          last = step
          own.push(shape.valueOf(step))
          const id = shape.idOf(own.at(-1))
          if (!this.#appends.get(id)?.push(step)) this.#appends.set(id, [step])
          continue
        }
        const list = step.result
        if (!Array.isArray(list) || !shape.hasItems(list, this.#initialItems)) return { fault: 'garbage', step }
        const before = list.length - own.length
        if (last && (before < this.#initialItems.length || !shape.hasItems(list, own, before)))
          return { fault: 'missed own', step, other: last }
        this.#reads.set(step, before)
      }
    }
    return undefined
  }

  #traceLongest(): BadRead | undefined {
    const reads = [...this.#reads.keys()]
    if (reads.length === 0) return undefined
    const longest = reads.reduce((one, other) => (listOf(other).length > listOf(one).length ? other : one))
    this.#longest = listOf(longest)
    const diverged = reads.find((read) => !this.shape.hasItems(this.#longest, listOf(read)))
    if (diverged)
      return (
        this.#unwritten(diverged) ?? this.#unwritten(longest) ?? { fault: 'diverged', step: diverged, other: longest }
      )
    // Blame the first read that shows the fault.
    if (this.#unwritten(longest)) return this.#unwritten(reads.find((read) => this.#unwritten(read))!)
    for (const id of new Set(this.#idsOf(longest))) markSeen(this.#appends.get(id)!, true)
    const sources = this.#idsOf(longest).map((id) => this.#appends.get(id)!)
    this.#order = sources.every(({ length }) => length === 1) ? sources.flat() : undefined
    const seen = new Set<Access>()
    for (const append of this.#order ?? []) {
      seen.add(append)
      const other = this.#firsts.has(append) ? undefined : this.#before(append)
      if (other && !seen.has(other)) return { fault: 'torn', step: longest, other }
    }
    return undefined
  }

  #before(append: Access): Access | undefined {
    return append.transaction.steps.find((step) => this.#next.get(step) === append)
  }

  #idsOf(read: Access): number[] {
    return listOf(read)
      .slice(this.#initialItems.length)
      .map((item) => this.shape.idOf(item))
  }

  /** Does a read have an item more often than it can have been committed? */
  #unwritten(step: Access): BadRead | undefined {
    const { shape } = this
    const counts = new Map<number, number>()
    for (const id of this.#idsOf(step)) {
      const count = countIn(counts, id)
      if (count <= (this.#appends.get(id)?.length ?? 0)) continue
      const other = this.steps.find(
        (one) => one.transaction.status === 'failed' && shape.idOf(shape.valueOf(one)) === id,
      )
      return other ? { fault: 'aborted', step, other } : { fault: count > 1 ? 'duplicate' : 'garbage', step }
    }
    return undefined
  }

  #intermediateRead(): BadRead | undefined {
    for (const [step, length] of this.#reads) {
      const other = this.#order?.[length - this.#initialItems.length - 1]
      if (other?.transaction === step.transaction) return { fault: 'saw own', step, other }
      if (other && this.#next.has(other)) return { fault: 'intermediate', step, other }
    }
    return undefined
  }
}
