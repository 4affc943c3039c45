/**
 * Reduces every isolation level to serializability, by splitting transactions into atomic moves (for snapshot
 * isolation: Biswas and Enea, "On the complexity of checking transactional consistency", 2019).
 */
import { type IsolationLevel, ProtocolError } from '../../../../../protocols/model/index.js'
import { getOrMake } from '../../../../common/util/collections.js'
import type { Sequential } from '../../linearizability/sequential.js'
import type { Step } from './transactions.js'

/** A part of the object, such as a key, as an automaton whose states are numbers. */
export interface PartAutomaton {
  readonly initial: number
  /**
   * @param steps what one move does with this part
   * @param isLocked true if no other transaction can write the part before this move
   */
  changeOf(steps: readonly Step[], isLocked: boolean): Change
}

/** What a move does with one part. */
export interface Change {
  readonly part: PartAutomaton
  /** Possible states afterwards. Empty if the move does not fit. */
  next(state: number): readonly number[]
  /** True if making the change as soon as it fits never excludes a solution. */
  readonly isSafe: boolean
}

/** Steps of one transaction that take effect at one moment. */
export interface AtomicSteps {
  readonly steps: readonly Step[]
  readonly changes: readonly Change[]
}

/** Splits the transactions of one history into moves. */
export class Moves {
  readonly #locks = new Map<string, Lock>()

  constructor(
    readonly level: IsolationLevel,
    readonly single: Sequential,
    readonly partOf: (key: string) => PartAutomaton,
  ) {}

  /**
   * The moves of a transaction. The last one is its commit, which comes after the others. Those read keys that the
   * transaction has not written yet: all from one snapshot, or under read committed each at a moment of its own.
   *
   * @throws ProtocolError if the level needs to know the write set, and the specification does not provide it
   */
  of(steps: readonly Step[]): AtomicSteps[] {
    const { level } = this
    if (level === 'serializable' || level === 'strictlySerializable') return [this.#move(steps)]
    const written = new Set<string>()
    const [early, late]: Step[][] = [[], []]
    for (const step of steps) {
      if (!step.access && level === 'snapshotIsolation') throw this.#unknownAccess(step)
      if (step.access !== 'read') written.add(step.key)
      ;(step.isAnswered && !written.has(step.key) ? early : late).push(step)
    }
    if (level === 'readCommitted') return [...early.map((step) => this.#move([step])), this.#move(late)]
    // Locks from the snapshot to the commit keep concurrent transactions from writing the same key.
    const locks = [...written].map((key) => this.#lockOf(key))
    const all = (change: 'pass' | 'acquire' | 'release') => locks.map((lock) => lock[change])
    if (early.length === 0 || late.length === 0) return [this.#move(steps, all('pass'))]
    return [this.#move(early, all('acquire')), this.#move(late, all('release'), true)]
  }

  #move(steps: readonly Step[], locks: readonly Change[] = [], isLocked = false): AtomicSteps {
    const changes = [...byKey(steps)].map(([key, some]) => this.partOf(key).changeOf(some, isLocked))
    return { steps, changes: changes.concat(locks) }
  }

  #lockOf(key: string): Lock {
    return getOrMake(this.#locks, key, () => new Lock())
  }

  #unknownAccess({ operation }: Step): ProtocolError {
    const { values, spec } = this.single
    return new ProtocolError(
      `${values.of(this.single.operationAt(operation)).key} of "${spec.name}" is neither a pure read nor a pure write. Use register(), kvMap() or listMap(), add accessOf to the specification, or check serializable instead.`,
    )
  }
}

/** Groups steps by their keys, and keeps their order. */
export function byKey<S extends Step>(steps: readonly S[]): Map<string, S[]> {
  return Map.groupBy(steps, (step) => step.key)
}

const [free, held] = [0, 1]

class Lock implements PartAutomaton {
  readonly initial = free
  readonly pass = this.changeOf()
  readonly acquire: Change = { part: this, next: (state) => (state === free ? [held] : []), isSafe: false }
  readonly release: Change = { part: this, next: () => [free], isSafe: true }

  /** Acquires the lock and releases it at once. */
  changeOf(): Change {
    return { part: this, next: (state) => (state === free ? [free] : []), isSafe: true }
  }
}

/** A part of which nothing is known but what the specification computes. */
export class SpecifiedPart implements PartAutomaton {
  readonly initial: number

  constructor(readonly single: Sequential) {
    this.initial = single.initial
  }

  changeOf(steps: readonly Step[]): Change {
    const { single } = this
    const results = steps.map(({ isAnswered, result }) => (isAnswered ? single.result(result) : undefined))
    const next = (before: number) =>
      steps.reduce(
        (states, step, index) => [...new Set(states.flatMap((state) => this.#after(state, step, results[index])))],
        [before],
      )
    return { part: this, next, isSafe: steps.every(({ access }) => access === 'read') }
  }

  #after(state: number, { operation, access }: Step, result: number | undefined): number[] {
    const { single } = this
    const fitting = single.outcomes(state, operation).filter((one) => result === undefined || one.result === result)
    if (access === 'read' && fitting.some((one) => !single.areAlike(one.state, state)))
      throw single.moreThan('read', operation)
    return fitting.map((one) => one.state)
  }
}
