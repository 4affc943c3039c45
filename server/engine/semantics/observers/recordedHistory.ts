import { isDeepStrictEqual } from 'node:util'
import type { EventObject } from 'xstate'
import {
  type IsolationLevel,
  type NodeId,
  type Property,
  ProtocolError,
  type WeakPromise,
} from '../../../../protocols/model/index.js'
import { propertyError } from '../../../../protocols/model/refusal.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { Agreements } from '../consistency/agreements.js'
import { Histories } from '../consistency/histories.js'
import { isIsolationLevel, sequentialOf } from '../consistency/transactions/transactions.js'
import type { Coverage } from '../coverage.js'
import { Linearizations, unexplained } from '../linearizability/linearizations.js'
import type { Sequential } from '../linearizability/sequential.js'
import type { Observer, ObserverContent } from './observer.js'

/** An observation that belongs to the history of operations. */
type HistoryObservation =
  | { readonly type: 'invoke'; readonly process: string; readonly operation: unknown }
  | { readonly type: 'respond'; readonly process: string; readonly result: unknown }
  /** The operation certainly did not take effect. */
  | { readonly type: 'fail'; readonly process: string }

/** Does the observation say that an operation did not take effect? */
export const isFailedResponse = (event: EventObject): boolean =>
  event.type === 'respond' && 'failed' in event && event.failed === true

/**
 * The invocation or response that an observation stands for; `undefined` if it is another kind of observation. Users
 * make them with `invoke` and `respond` of the library, or with XState's `emit` in the same form.
 *
 * @param from node that made the observation
 * @throws ProtocolError if the process is not a string, or if an invocation has no operation
 */
export function historyObservation(event: EventObject, from: NodeId): HistoryObservation | undefined {
  if (event.type !== 'invoke' && event.type !== 'respond') return undefined
  const { process = from } = event as EventObject & { process?: unknown }
  if (typeof process !== 'string') {
    throw new ProtocolError(`${from} emits "${event.type}" with a process that is not a string.`)
  }
  if (event.type === 'respond') {
    if (isFailedResponse(event)) return { type: 'fail', process }
    return { type: 'respond', process, result: (event as { result?: unknown }).result }
  }
  if (!('operation' in event)) {
    throw new ProtocolError(`${from} emits "invoke" without an operation: use invoke(operation).`)
  }
  return { type: 'invoke', process, operation: event.operation }
}

/** Judges recorded operations. If this fails, the error names the property. */
export function namingProperty<T>(property: string, judge: () => T): T {
  try {
    return judge()
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error
    throw propertyError(property, `: ${error.message}`, { cause: error })
  }
}

/** A consistency model for the operations that nodes record, such as `linearizable(spec)`. */
export type OperationsProperty = Extract<
  Property<never>,
  { kind: 'linearizable' | 'eventuallyConsistent' | WeakPromise | IsolationLevel }
>

function growingHistory(kind: OperationsProperty['kind'], sequential: Sequential, mayFail: boolean): GrowingHistory {
  if (kind === 'linearizable' || kind === 'strictlySerializable') return new Linearizations(sequential)
  return kind === 'eventuallyConsistent' ? new Agreements(sequential) : new Histories(kind, sequential, mayFail)
}

/** Observer that checks recorded operations against a consistency model. */
export class RecordedHistory implements Observer {
  readonly initial: number
  readonly #history: GrowingHistory
  readonly #sequential: Sequential
  /** `undefined` once the property is known to be at risk, and for isolation levels, which may allow stale reads. */
  #staleReads: StaleReads | undefined

  /**
   * @param ids ids of the nodes, by node index
   * @param mayFail false if no operation fails
   */
  constructor(
    readonly property: string,
    promise: OperationsProperty,
    readonly ids: readonly NodeId[],
    values: CanonicalValues,
    mayFail: boolean,
    readonly coverage: Coverage,
  ) {
    this.#sequential = sequentialOf(promise, values)
    this.#history = growingHistory(promise.kind, this.#sequential, mayFail)
    this.initial = this.#history.initial
    if (isIsolationLevel(promise.kind)) return
    const own = sequentialOf(promise)
    this.#staleReads = new StaleReads(growingHistory(promise.kind, own, mayFail), own)
  }

  after(state: number, node: number, observation: EventObject): number {
    const event = historyObservation(observation, this.ids[node])
    if (!event) return state
    return namingProperty(this.property, () => {
      if (event.type === 'invoke') {
        this.coverage.operation(event.operation, false)
        const waiting = state === unexplained ? undefined : this.#history.waitingOf(state, event.process)
        this.coverage.hasRepeatedOperation ||=
          waiting !== undefined && isDeepStrictEqual(this.#sequential.operationAt(waiting), event.operation)
        return this.#step(state, (history, at) => history.invoke(at, event.process, event.operation))
      }
      if (event.type === 'fail') return this.#step(state, (history, at) => history.fail(at, event.process))
      const next = this.#step(state, (history, at) => history.respond(at, event.process, event.result))
      this.#noteRisk(state, event.process)
      const answered = state === unexplained ? undefined : this.#history.waitingOf(state, event.process)
      if (answered !== undefined) this.coverage.operation(this.#sequential.operationAt(answered), true)
      return next
    })
  }

  #step(state: number, step: (history: GrowingHistory, state: number) => number): number {
    const next = step(this.#history, state)
    this.#staleReads?.follow(state, next, step)
    return next
  }

  #noteRisk(state: number, process: string): void {
    if (this.#staleReads && !unlessThrown(() => this.#staleReads!.mayViolate(state, process))) return
    this.#staleReads = undefined
    this.coverage.testedObservers.add(this.property)
  }

  ended(passed: readonly number[]): number {
    const last = passed[passed.length - 1]
    const next = this.#history.ended?.(passed) ?? last
    this.#staleReads?.follow(last, next, (_, twin) => twin)
    return next
  }

  violation(state: number): string | undefined {
    return state === unexplained ? 'The operations so far cannot be put into an order that explains them.' : undefined
  }

  get mayPend(): boolean {
    return this.#history.mistake !== undefined
  }

  mistake(state: number): number {
    return this.#history.mistake?.(state) ?? 0
  }

  content(state: number): ObserverContent {
    return { place: state === unexplained ? 'violated' : '', data: this.#history.content(state) }
  }

  renamed(state: number, rename: (value: unknown) => unknown): number {
    return this.#step(state, (history, at) => history.renamed(at, rename))
  }
}

/** An incremental history checker whose states are ids. The violating state {@link unexplained} is absorbing. */
type GrowingHistory = Pick<
  Linearizations,
  'initial' | 'invoke' | 'respond' | 'fail' | 'content' | 'renamed' | 'waitingOf'
> &
  Partial<Pick<Agreements, 'mistake' | 'ended' | 'hasRead'>>

/**
 * Could a store that forgets every write violate a consistency model with these clients? At each response, this asks
 * what would follow if the result were that of the initial state. It has a history of its own, because checkpoints
 * rely on the ids of the search's.
 */
class StaleReads {
  /** The state of this class's own history for each state of the search's history. */
  readonly #twins: Map<number, number | undefined>

  constructor(
    readonly history: GrowingHistory,
    readonly sequential: Sequential,
  ) {
    this.#twins = new Map([[history.initial, history.initial]])
  }

  /** Repeats a step that has led the search's history from one state to another. */
  follow(from: number, to: number, step: (history: GrowingHistory, state: number) => number): void {
    const twin = this.#twins.get(from)
    if (twin === undefined || this.#twins.has(to)) return
    const next = unlessThrown(() => step(this.history, twin))
    this.#twins.set(to, next)
  }

  /** Would a stale result for the waiting operation of a process be a violation? */
  mayViolate(state: number, process: string): boolean {
    const { history, sequential } = this
    const twin = this.#twins.get(state)
    if (twin === undefined) return false
    const operation = history.waitingOf(twin, process)!
    const stale = sequential.outcomes(sequential.initial, operation)
    // An operation such as an increment also shows by its own result that a retry has applied it twice.
    const repeated = stale.flatMap((outcome) => sequential.outcomes(outcome.state, operation))
    return [...stale, ...repeated].some(({ result }) => {
      const next = history.respond(twin, process, sequential.resultAt(result))
      // Only reads that go on can violate eventual consistency.
      return history.mistake ? history.mistake(next) > 0 && history.hasRead!(twin) : next === unexplained
    })
  }
}
