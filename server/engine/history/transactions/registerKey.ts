import { bisect, getOrMake } from '../../../common/util/collections.js'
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

/** A value of the register, with the steps that concern other transactions. */
interface Value {
  readonly isInitial: boolean
  /** Last writes of transactions that may have committed. */
  readonly writes: Access[]
  /** Reads by transactions that have not written the key yet. */
  readonly reads: Access[]
  /** State of the register when the value has just been written. */
  state: number
}

/**
 * State of a register whose value nobody will read. A value that is written once has a positive state for each of its
 * reads, and cannot be overwritten before the last one. A value that is written several times has one negative state.
 */
const spent = 0

const isUnique = ({ isInitial, writes }: Value): boolean => writes.length + Number(isInitial) === 1

/** A key whose writes replace its value. */
export class RegisterKey implements TracedKey {
  initial = spent
  readonly #values = new Map<number, Value>()
  /** The last write of each transaction, in the order of invocation. */
  readonly #writes: Access[] = []
  #isUnambiguous = true

  constructor(
    readonly shape: Shape,
    readonly steps: readonly Access[],
  ) {
    this.#values.set(shape.idOf(shape.initial), { isInitial: true, writes: [], reads: [], state: spent })
  }

  trace(): BadRead | undefined {
    const { shape } = this
    const reads: Access[] = []
    for (const steps of byTransaction(this.steps)) {
      let own: Access | undefined
      for (const step of steps) {
        if (isWrite(step)) own = step
        else if (!own) reads.push(step)
        else if (!shape.areEqual(step.result, shape.valueOf(own))) return { fault: 'missed own', step, other: own }
      }
      if (!own || own.transaction.status === 'failed') continue
      this.#writes.push(own)
      this.#valueOf(own).writes.push(own)
    }
    for (const read of reads) {
      const value = this.#valueOf(read)
      const isOwn = value.writes.length === 1 && value.writes[0].transaction === read.transaction
      if (!value.isInitial && (value.writes.length === 0 || isOwn)) return this.#unexplained(read)
      value.reads.push(read)
    }
    let free = 1
    for (const value of this.#values.values()) {
      if (value.reads.length === 0) continue
      markSeen(value.writes, !value.isInitial)
      value.state = isUnique(value) ? free : -free
      free += value.reads.length
      if (value.isInitial) this.initial = value.state
      if (!isUnique(value)) this.#isUnambiguous = false
    }
    return undefined
  }

  versions(inRealTime: boolean): Version[] {
    const committed = this.#writes.filter(isCommitted)
    const after = inRealTime ? firstWriteAfter(committed) : () => []
    return [...this.#values.values()]
      .filter((value) => value.reads.length > 0 && isUnique(value))
      .map(({ writes: [write], reads }) => ({ write, reads, later: write ? after(write) : committed }))
  }

  changeOf(steps: readonly Step[], isLocked: boolean): Change {
    const firstWrite = steps.findIndex(isWrite)
    const reads = (firstWrite < 0 ? steps : steps.slice(0, firstWrite)).map((read) => this.#valueOf(read))
    const write = steps.findLast(isWrite)
    const written = write && this.#valueOf(write).state
    const next = (before: number): number[] => {
      let state = before
      for (const { state: first, reads: all } of reads) {
        const end = first + all.length
        if (first < 0 ? state !== first : state < first || state >= end) return []
        if (first > 0) state = state + 1 === end ? spent : state + 1
      }
      if (written === undefined) return [state]
      return state > spent ? [] : [written]
    }
    // The only real choice is when to make a blind write that somebody reads.
    const isSafe = !write || (this.#isUnambiguous && (isLocked || reads.length > 0 || written === spent))
    return { part: this, next, isSafe }
  }

  #valueOf(step: Step): Value {
    const id = this.shape.idOf(isWrite(step) ? this.shape.valueOf(step) : step.result)
    return getOrMake(this.#values, id, () => ({ isInitial: false, writes: [], reads: [], state: spent }))
  }

  /** Why no other transaction has committed the value of a read. */
  #unexplained(step: Access): BadRead {
    const other = this.steps.find((one) => isWrite(one) && this.#valueOf(one) === this.#valueOf(step))
    if (!other) return { fault: 'garbage', step }
    if (other.transaction === step.transaction) return { fault: 'saw own', step, other }
    return { fault: other.transaction.status === 'failed' ? 'aborted' : 'intermediate', step, other }
  }
}

/**
 * Of the writes that began after a given one had ended, finds the one that ended first.
 *
 * @param writes in the order of invocation
 */
function firstWriteAfter(writes: readonly Access[]): (write: Access) => Access[] {
  const endOf = ({ transaction }: Access) => transaction.recorded.responded ?? Number.POSITIVE_INFINITY
  const first = [...writes]
  for (let at = first.length - 2; at >= 0; at--) if (endOf(first[at + 1]) < endOf(first[at])) first[at] = first[at + 1]
  return (write) => {
    const at = bisect(0, writes.length, (other) => writes[other].transaction.recorded.invoked > endOf(write))
    return first.slice(at, at + 1)
  }
}
