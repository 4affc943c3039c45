/**
 * Could a store that forgets every write violate a consistency model with these clients? At each response, this asks
 * what would follow if the result were that of the initial state. It has a history of its own, because checkpoints
 * rely on the ids of the search's.
 */
import { unlessThrown } from '../../../common/wire/errors.js'
import type { Agreements } from '../consistency/agreements.js'
import { type Linearizations, unexplained } from '../linearizability/linearizations.js'
import type { Sequential } from '../linearizability/sequential.js'

/** An incremental history checker whose states are ids. The violating state {@link unexplained} is absorbing. */
export type GrowingHistory = Pick<
  Linearizations,
  'initial' | 'invoke' | 'respond' | 'fail' | 'content' | 'renamed' | 'waitingOf'
> &
  Partial<Pick<Agreements, 'mistake' | 'ended' | 'hasRead'>>

export class StaleReads {
  /** Its own state for each state of the search's history. */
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
