/** Checks a consistency model as operations arrive. */
import type { SequentialSpec } from '../../../../protocols/model/index.js'
import { firstResult } from '../../../common/util/collections.js'
import { pure } from '../../../engine/confinement/index.js'
import { type Violation, violationOf } from '../../../engine/history/index.js'
import { Linearizations, Sequential, sequentialOf, unexplained } from '../../../engine/semantics/index.js'
import type { LoggedOperation } from '../../../tools/replay/loggedOperations.js'

/** An operation whose response may not have been logged yet. */
export interface GrowingOperation extends Omit<LoggedOperation, 'invoked'> {
  /**
   * The process name under which the operation is pending. An earlier operation that is still pending in the same lane
   * will never get a response.
   */
  lane: string
  invoked: number
  responded?: number
  result?: unknown
  answered?: string
}

/** An incremental consistency checker, fed invocations and responses in order. A violation is final. */
export interface GrowingConsistency {
  called(operation: GrowingOperation): void
  answered(operation: GrowingOperation): Violation | undefined
  /** Takes back an operation that had no effect. Earlier responses may have depended on it. */
  failed(operation: GrowingOperation): Violation | undefined
  /** Called at the end of the log, to check the remaining operations. */
  ended(): Violation | undefined
}

export type JudgedKind = Parameters<typeof violationOf>[0]

const firstJudged = 64

/** Keeps all operations, and rechecks the history whenever it has doubled, which amortises the cost per operation. */
export class WholeHistory implements GrowingConsistency {
  readonly #operations: GrowingOperation[] = []
  readonly #failed = new Set<GrowingOperation>()
  #answers = 0
  #next = firstJudged

  constructor(
    readonly kind: JudgedKind,
    readonly spec: SequentialSpec,
    earlier: readonly GrowingOperation[] = [],
  ) {
    this.#operations.push(...earlier)
  }

  called(operation: GrowingOperation): void {
    this.#operations.push(operation)
  }

  answered(): Violation | undefined {
    if (++this.#answers < this.#next) return undefined
    this.#next *= 2
    return this.ended()
  }

  failed(operation: GrowingOperation): Violation | undefined {
    this.#failed.add(operation)
    return this.answered()
  }

  ended(): Violation | undefined {
    const operations = this.#operations.filter((operation) => !this.#failed.has(operation))
    return pure(() => violationOf(this.kind, sequentialOf(this), operations, [...this.#failed]))
  }
}

/** The operations on one partition of an object, such as a key, since a point at which its state was known. */
interface Era {
  readonly spec: SequentialSpec
  readonly operations: GrowingOperation[]
}

/** Maximum number of pending operations for which all linearizations are tracked. */
const maxOpen = 8
/** Number of operations after which the earlier ones are forgotten, as soon as the state of the object is certain. */
const eraLength = 100
/** Maximum number of partitions of the object, such as keys, whose operations are kept. */
const maxParts = 2000

/** Checks linearizability at each response. Keeps only the latest operations on each partition of the object. */
export class GrowingLinearizability implements GrowingConsistency {
  readonly #parts = new Map<string, Part>()
  /** Partitions evicted from `#parts`, each reduced to a specification that starts in its last state. */
  readonly #idle = new Map<string, SequentialSpec>()
  #keys: Sequential
  #calls = 0

  constructor(readonly spec: SequentialSpec) {
    this.#keys = new Sequential(spec)
  }

  called(operation: GrowingOperation): void {
    // Replace the table of interned values periodically, or it would keep every key ever seen.
    if (++this.#calls % 10_000 === 0) this.#keys = new Sequential(this.spec)
    this.#partOf(operation).called(operation)
  }

  answered(operation: GrowingOperation): Violation | undefined {
    return this.#partOf(operation).answered(operation)
  }

  failed(operation: GrowingOperation): Violation | undefined {
    return this.#partOf(operation).failed(operation)
  }

  ended(): Violation | undefined {
    return firstResult(this.#parts.values(), (part) => part.ended())
  }

  #partOf({ operation }: GrowingOperation): Part {
    const key = pure(() => this.#keys.keyOf(operation))
    const part = this.#parts.get(key) ?? new Part(this.#idle.get(key) ?? this.spec)
    // Reinsert the key, so that the map stays in least-recently-used order.
    this.#parts.delete(key)
    this.#parts.set(key, part)
    this.#idle.delete(key)
    if (this.#parts.size > maxParts) this.#rest()
    return part
  }

  /** Evicts the operations of the least recently used partition. */
  #rest(): void {
    const [[key, part]] = this.#parts
    const certain = part.certain()
    this.#parts.delete(key)
    if (certain) this.#idle.set(key, certain)
    else this.#parts.set(key, part)
  }
}

class Part implements GrowingConsistency {
  /** The previous era, kept so that the explanation of a violation can cite its operations. */
  #before: Era | undefined
  #now: Era
  #history: Linearizations
  #state: number
  /** Calls and responses of this era, each with the state before it, so that a failed call can be taken back. */
  #events: { readonly operation: GrowingOperation; readonly isCall: boolean; readonly before: number }[] = []
  readonly #open = new Set<string>()
  /** Fallback checker, used once there are too many linearizations to track. */
  #whole: WholeHistory | undefined

  constructor(spec: SequentialSpec) {
    this.#now = { spec, operations: [] }
    this.#history = historyOf(spec)
    this.#state = this.#history.initial
  }

  called(operation: GrowingOperation): void {
    if (this.#whole) {
      this.#whole.called(operation)
      return
    }
    this.#now.operations.push(operation)
    this.#open.add(operation.lane)
    if (this.#open.size > maxOpen) this.#whole = new WholeHistory('linearizable', this.#now.spec, this.#now.operations)
    else this.#take(operation, true)
  }

  answered(operation: GrowingOperation): Violation | undefined {
    if (this.#whole) return this.#whole.answered()
    this.#open.delete(operation.lane)
    this.#take(operation, false)
    if (this.#state === unexplained) return this.#reason()
    if (this.#now.operations.length >= eraLength) this.#beginEra()
    return undefined
  }

  failed(operation: GrowingOperation): Violation | undefined {
    if (this.#whole) return this.#whole.failed(operation)
    this.#open.delete(operation.lane)
    this.#now.operations.splice(this.#now.operations.lastIndexOf(operation), 1)
    const [call, ...later] = this.#events.splice(this.#events.findLastIndex((event) => event.operation === operation))
    this.#state = call.before
    for (const event of later) {
      this.#take(event.operation, event.isCall)
      if (this.#state === unexplained) return this.#reason()
    }
    return undefined
  }

  ended(): Violation | undefined {
    return this.#whole?.ended()
  }

  #take(operation: GrowingOperation, isCall: boolean): void {
    const before = this.#state
    this.#events.push({ operation, isCall, before })
    this.#state = pure(() =>
      isCall
        ? this.#history.invoke(before, operation.lane, operation.operation)
        : this.#history.respond(before, operation.lane, operation.result),
    )
  }

  /** A specification that starts in the current state; `undefined` if that is ambiguous or an operation is pending. */
  certain(): SequentialSpec | undefined {
    if (this.#whole || this.#open.size > 0) return undefined
    if (this.#state === this.#history.initial) return this.#now.spec
    const [part] = this.#history.content(this.#state) as Set<
      [unknown, Map<string, unknown>, Set<[unknown, unknown, Map<unknown, number>]>]
    >
    const [, waiting, possible] = part
    const [[initial, , abandoned]] = possible
    return waiting.size === 0 && possible.size === 1 && abandoned.size === 0
      ? { ...this.#now.spec, initial }
      : undefined
  }

  #beginEra(): void {
    const spec = this.certain()
    if (!spec) return
    this.#before = this.#now
    this.#events = []
    this.#now = { spec, operations: [] }
    this.#history = historyOf(spec)
    this.#state = this.#history.initial
  }

  /** Explains why the operations are not linearizable, citing those of the previous era if necessary. */
  #reason(): Violation | undefined {
    const { spec, operations } = this.#now
    const eras = this.#before ? [{ ...this.#before, operations: [...this.#before.operations, ...operations] }] : []
    return firstResult([...eras, { spec, operations }], (era) => {
      const sequential = new Sequential(era.spec)
      return pure(() => violationOf('linearizable', sequential, era.operations))
    })
  }
}

const historyOf = (spec: SequentialSpec): Linearizations => new Linearizations(new Sequential(spec))
