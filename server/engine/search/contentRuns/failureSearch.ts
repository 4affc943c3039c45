import { ProtocolError } from '../../../../protocols/model/index.js'
import { restartFor } from '../../confinement/index.js'
import { Judge } from '../../properties/index.js'
import {
  type CodedAction,
  copyOf,
  type Model,
  mapSteps,
  type StateVectors,
  type Step,
  Successors,
  type VectorPair,
  Views,
} from '../../semantics/index.js'
import { ContentOrder } from '../leastPaths.js'
import type { ShownRun } from '../parts.js'
import { TableStore } from '../storage/tableStore.js'
import { pairOf, pathTo } from '../vectorPairs.js'
import { PropertyTest } from './propertyTest.js'
import { runOf } from './runs.js'

/** An unhandled error, a deadlock or a step that breaks an invariant. */
export interface FoundFailure {
  readonly property: string
  /** The local state id of each node in the failing state. */
  readonly locals: Int32Array
  /** The failing step and the local states before it; `undefined` for a deadlock or a failing initial state. */
  readonly last?:
    | { readonly action: CodedAction; readonly step: Step | undefined; readonly before: Int32Array }
    | undefined
  makeRun(): ShownRun
}

interface FailureSearchOptions {
  /** Names of the properties to test: invariants, and properties about unhandled errors or deadlocks. */
  readonly names: readonly string[]
  /** Whether to merge states that differ only by a shift in time or in their growing counters. */
  readonly isRelative: boolean
  readonly maxStates: number
  /** The error that aborted the check, if any. This search ends at the first step that throws the same error. */
  readonly error?: Error
  onFailure(failure: FoundFailure): void
}

/**
 * Re-explores a check's states breadth-first and reports every failure, shallowest first. It uses no reduction and
 * orders steps by content, so its traces do not depend on how the check searched.
 */
export class FailureSearch {
  isComplete = false
  runToError: ShownRun | undefined
  readonly #store: TableStore
  readonly #judge: Judge
  readonly #stepOrder: ContentOrder
  readonly #invariantTests: readonly PropertyTest[]
  readonly #deadlockTests: readonly PropertyTest[]

  constructor(
    readonly model: Model,
    readonly task: FailureSearchOptions,
  ) {
    const views = new Views(model)
    this.#store = new TableStore(new Successors(model), task.isRelative ? model.relative : undefined)
    this.#judge = new Judge(model, views)
    this.#stepOrder = new ContentOrder(model)
    const tests = task.names.map((name) => new PropertyTest(name, this.#judge, views))
    this.#invariantTests = tests.filter((test) => !test.isAboutDeadlocks)
    this.#deadlockTests = tests.filter((test) => test.isAboutDeadlocks)
  }

  /** True after an aborted check, since this search may then take steps that the check never reached. */
  get isSpeculative(): boolean {
    return this.task.error !== undefined
  }

  get bytes(): number {
    return this.#store.bytes + this.model.bytes
  }

  /** Runs the search, and yields after each state. */
  *run(): Generator<void, void> {
    try {
      this.#addInitialStates()
      let state = 0
      for (; state < Math.min(this.#store.size, this.task.maxStates) && !this.runToError; state++)
        yield this.#expandCatchingErrors(state)
      this.isComplete = state === this.#store.size
    } catch (error) {
      // A machine or predicate may throw in a state that the check never had to visit.
      if (!(error instanceof ProtocolError || restartFor(error, 'order'))) throw error
    }
  }

  #addInitialStates(): void {
    const { successors } = this.#store
    for (const start of successors.starts) {
      successors.initialise(start)
      this.#addIfWithinBound(copyOf(successors), -1)
    }
    for (let state = 0; state < this.#store.size; state++) {
      const initial = this.#store.numbered(pairOf(this.#store, state))
      for (const test of this.#invariantTests) if (test.isDecidedAt(initial)) this.#report(test, state, initial)
    }
  }

  #expandCatchingErrors(state: number): void {
    try {
      this.#expand(state)
    } catch (error) {
      if (!this.task.error || !(error instanceof ProtocolError)) throw error
      if (error.message === this.task.error.message) this.runToError = this.#runTo(state, '')
    }
  }

  #expand(state: number): void {
    const { successors } = this.#store
    const { relative, timerBudgets } = this.model
    const before = this.#store.numbered(pairOf(this.#store, state))
    this.#store.load(state)
    const steps = mapSteps(successors, (action, step) =>
      !this.task.isRelative || relative!.isInside(successors) ? [{ action, step, pair: copyOf(successors) }] : [],
    ).flat()
    if (!successors.progress && timerBudgets.overdrawn(before.locals).length === 0) {
      for (const test of this.#deadlockTests) if (test.isDecidedByDeadlock(before)) this.#report(test, state, before)
    }
    for (const { action, step, pair } of this.#stepOrder.sorted(steps)) {
      const after = this.#addIfWithinBound(pair, state)
      if (!after) continue
      for (const test of this.#invariantTests) {
        if (test.property.kind === 'noUnhandledError' && !step?.failure) continue
        if (test.isDecidedAt(after) && !test.isDecidedAt(before))
          this.#report(test, state, after, { action, step, before: before.locals })
      }
    }
  }

  #addIfWithinBound(pair: VectorPair, from: number): StateVectors | undefined {
    const state = this.#store.numbered(pair)
    if (!this.#judge.inside(state.configuration, state.locals, state.network)) return undefined
    this.#store.add(pair, from)
    return state
  }

  #report(
    { name: property }: PropertyTest,
    state: number,
    { locals }: StateVectors,
    last?: FoundFailure['last'],
  ): void {
    this.task.onFailure({ property, locals, last, makeRun: () => this.#runTo(state, property, last?.action) })
  }

  #runTo(state: number, property: string, last?: CodedAction): ShownRun {
    const path = pathTo(this.#store, state).map((each) => pairOf(this.#store, each))
    return runOf({ model: this.model, limits: {}, shortest: false }, path, { property, last })
  }
}
