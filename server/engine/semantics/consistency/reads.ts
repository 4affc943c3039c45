/**
 * Consistency models that constrain what each process reads. Each process may see the writes in its own order. That
 * order respects each writer's program order, and every read returns the latest write before it.
 *
 * Written values are unique, so each read identifies the write that it read from. Ordering constraints are then derived
 * to a fixed point: any other write before a read also precedes the write that it read from. An order exists if the
 * constraints have no cycle. (Bouajjani, Enea, Guerraoui, Hamza, "On verifying causal consistency", POPL 2017, for
 * causal memory; the other models demand less.)
 */
import type { Recorded, Sequential } from '../linearizability/sequential.js'
import { type Access, accessesOf, atStart } from './accesses.js'

/** The ordering constraints on an operation that do not depend on the results of reads. */
export interface OrderConstraint {
  /**
   * Name of the operation's chain, a sequence whose order must be preserved. `undefined` if the operation need not
   * precede any other.
   */
  readonly chain?: string | undefined
  /** Name of another chain: the latest operation in it so far comes before this one. */
  readonly after?: string | undefined
  /** True for a read that must return the latest write ordered before it. */
  readonly isJudged?: boolean
}

/** Returns the constraints on an operation as the process `reader` sees it; `undefined` if it is irrelevant there. */
export type ConstraintOf = (
  reader: string,
  operation: Recorded,
  access: Access,
  index: number,
) => OrderConstraint | undefined

/** Does every process see the writes in an order that the consistency model allows? */
export function areReadsExplained(
  sequential: Sequential,
  operations: readonly Recorded[],
  constraintOf: ConstraintOf,
): boolean {
  const accesses = accessesOf(sequential, operations)
  if (!accesses) return false
  const readers = new Set(operations.flatMap(({ process }, at) => (accesses[at].source === undefined ? [] : [process])))
  /** A write without a response matters only if a read has seen it. */
  const seen = new Set(accesses.map(({ source }) => source))
  return [...readers].every((reader) => {
    const seats = operations.map((operation, at) =>
      operation.result === undefined && !seen.has(at) ? undefined : constraintOf(reader, operation, accesses[at], at),
    )
    return new Ordering(accesses, seats).exists()
  })
}

interface Place {
  /** Index of the totally ordered sequence (chain) that contains the operation; -1 if none does. */
  readonly chain: number
  readonly position: number
  /** Operations of other chains that come before it. */
  readonly before: number[]
  /** Vector clock: for each chain, how many of its operations are ordered at or before this one. */
  readonly clock: Int32Array
}

/** Order that the operations must have, as vector clocks over the chains. */
class Ordering {
  readonly #chains: readonly (readonly number[])[]
  readonly #places = new Map<number, Place>()
  readonly #judged: readonly number[]

  constructor(
    readonly accesses: readonly Access[],
    seats: readonly (OrderConstraint | undefined)[],
  ) {
    this.#judged = seats.flatMap((constraint, index) => (constraint?.isJudged ? [index] : []))
    const names = new Set(seats.flatMap((constraint) => (constraint?.chain === undefined ? [] : [constraint.chain])))
    const chains = new Map([...names].map((name, chain) => [name, { chain, indices: [] as number[] }]))
    this.#chains = [...chains.values()].map(({ indices }) => indices)
    seats.forEach((constraint, index) => {
      if (!constraint) return
      const { source = atStart } = accesses[index]
      const latest = constraint.after === undefined ? undefined : chains.get(constraint.after)?.indices.at(-1)
      const before = [...(latest === undefined ? [] : [latest]), ...(source === atStart ? [] : [source])]
      const clock = new Int32Array(names.size)
      const own = constraint.chain === undefined ? undefined : chains.get(constraint.chain)
      if (own) clock[own.chain] = own.indices.push(index)
      const { chain, indices } = own ?? { chain: -1, indices: [] }
      this.#places.set(index, { chain, position: indices.length - 1, before, clock })
    })
  }

  exists(): boolean {
    do this.#spread()
    while (this.#learn())
    return !this.#isCircular && !this.#judged.some((read) => this.#isOutdated(read))
  }

  /** Propagates the vector clocks, which makes the order transitive. */
  #spread(): void {
    for (let changes = true; changes;) {
      changes = false
      for (const { chain, position, before, clock } of this.#places.values()) {
        const last = position > 0 ? [this.#chains[chain][position - 1]] : []
        for (const earlier of [...last, ...before]) {
          this.#placeOf(earlier).clock.forEach((count, other) => {
            if (count <= clock[other]) return
            clock[other] = count
            changes = true
          })
        }
      }
    }
  }

  /**
   * Orders every other write that precedes a read before the write that it read from.
   *
   * @returns true if this added a constraint
   */
  #learn(): boolean {
    let isNew = false
    for (const read of this.#judged) {
      const { source = atStart } = this.accesses[read]
      if (source === atStart) continue
      const { before, clock } = this.#placeOf(source)
      for (const write of this.#writesBefore(read)) {
        const { chain, position } = this.#placeOf(write)
        if (write === source || clock[chain] > position) continue
        before.push(write)
        isNew = true
      }
    }
    return isNew
  }

  /** Does the read return the initial value, although a write precedes it? */
  #isOutdated(read: number): boolean {
    return this.accesses[read].source === atStart && this.#writesBefore(read).length > 0
  }

  /** The last write of each chain that comes before a read and concerns the same part of the object. */
  #writesBefore(read: number): number[] {
    const { clock } = this.#placeOf(read)
    const { key } = this.accesses[read]
    return this.#chains.flatMap((indices, chain) => {
      for (let at = clock[chain] - 1; at >= 0; at--) {
        const { isRead, key: other } = this.accesses[indices[at]]
        if (!isRead && other === key) return [indices[at]]
      }
      return []
    })
  }

  get #isCircular(): boolean {
    return [...this.#places.values()].some(({ chain, position, before }) =>
      before.some((earlier) => this.#placeOf(earlier).clock[chain] > position),
    )
  }

  #placeOf(index: number): Place {
    return this.#places.get(index) as Place
  }
}
