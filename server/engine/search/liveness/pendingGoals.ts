/** Tracks which liveness goals are pending along a run. */

import type { JudgedStates } from '../../properties/index.js'
import type { VectorPair } from '../../semantics/index.js'
import { goalsOf, isPendingAfter, type LivenessGoal } from './goals.js'

/** The indices of the goals that are pending. */
export type PendingGoals = readonly number[]

export class GoalTracker {
  /** All liveness goals. Their state tests take a configuration id. */
  readonly all: readonly LivenessGoal[]
  /** Whether any goal has read the messages in flight. */
  readsMessages = false
  #currentState: VectorPair

  constructor(readonly search: JudgedStates) {
    const { model, judge } = search
    const holds = (name: string, predicate: (state: never) => boolean) => {
      const test = judge.predicate(name, predicate)
      return this.#trackingReads(test, (id) => test.knownValue(id))
    }
    const numberOf = (name: string, read: (state: never) => unknown) => {
      const value = judge.value(name, read)
      return this.#trackingReads(value, (id) => value.known(id))
    }
    this.#currentState = search.successors
    this.all = goalsOf(model, holds, numberOf, () => this.#currentState.configuration)
  }

  /**
   * The goals pending after a run enters a state. A goal that must hold forever stays pending from any bad state until
   * {@link afterWaiting}.
   *
   * @param id id of the state's configuration
   * @param before returns the state before the step
   */
  after(pending: PendingGoals, state: VectorPair, id: number, before: () => VectorPair): PendingGoals {
    let next = pending
    for (let index = 0; index < this.all.length; index++) {
      const { forbidden } = this.all[index]
      const { valueIn } = forbidden
      const was = pending.includes(index)
      const earlier = valueIn && !was ? valueIn(this.#loadState(before())) : undefined
      this.#currentState = state
      const is = isPendingAfter(forbidden, was, id, earlier !== undefined && valueIn!(id) !== earlier)
      if (is !== was) next = is ? [...next, index].sort((a, b) => a - b) : next.filter((each) => each !== index)
    }
    return next
  }

  afterWaiting(pending: PendingGoals, state: VectorPair): PendingGoals {
    return pending.filter((index) => this.all[index].forbidden.visiting?.(this.#loadState(state)) ?? true)
  }

  /** Whether repeating these states forever would violate a pending goal. */
  isViolatedByLoop({ forbidden: { among, visiting, valueIn } }: LivenessGoal, loop: readonly VectorPair[]): boolean {
    const valuesOf = <T>(test: (id: number) => T) => new Set(loop.map((state) => test(this.#loadState(state))))
    if (!visiting) return !valuesOf(among).has(false)
    return valuesOf(visiting).has(true) || (valueIn !== undefined && valuesOf(valueIn).size > 1)
  }

  #loadState(state: VectorPair): number {
    this.#currentState = state
    return this.search.configurations.intern(state.configuration)
  }

  /** Wraps a state function to track reads of messages. @param known the result, if it needs no messages */
  #trackingReads<T>(
    of: { at(id: number, locals: Int32Array, network: Int32Array): T },
    known: (id: number) => unknown,
  ) {
    return (id: number): T => {
      const value = of.at(id, this.#currentState.configuration, this.#currentState.network)
      this.readsMessages ||= known(id) === undefined
      return value
    }
  }
}
