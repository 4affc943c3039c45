/** Replays variants of a counterexample, with fewer steps or in another order. */
import { unlessThrown } from '../../../common/util/errors.js'
import { briefTimeoutMs, withTimeout } from '../../confinement/index.js'
import { Judge } from '../../properties/index.js'
import { PropertyTest, TableStore } from '../../search/index.js'
import { type CodedAction, follow, Successors, type VectorPair, Views } from '../../semantics/index.js'
import type { Replayed } from './replayed.js'

/** The budget for all variants. It is a count rather than a time, so that a busy computer shows the same trace. */
const maxReplayedSteps = 50_000

export interface Variant {
  readonly path: readonly VectorPair[]
  /** The action between each state and the next. */
  readonly taken: readonly CodedAction[]
}

export class Variants {
  readonly successors: Successors
  /** Those of the counterexample itself. */
  readonly states: readonly VectorPair[]
  readonly test: PropertyTest
  readonly store: TableStore
  #replayedSteps = 0

  constructor(readonly replayed: Replayed) {
    const { model, property, states } = replayed
    this.successors = new Successors(model)
    this.states = states.map(({ locals, network }) => ({ configuration: locals, network }))
    this.test = new PropertyTest(property, new Judge(model), new Views(model))
    this.store = new TableStore(this.successors)
  }

  /**
   * Takes actions from the state `first`, skipping those that are impossible or leave `within`.
   * @returns `undefined` if the user's code throws, as it may in a state that the search has not reached
   * @throws if the budget is spent, or if that code does not end
   */
  judged<T>(first: number, actions: readonly CodedAction[], judge: (variant: Variant) => T): T | undefined {
    if (this.#replayedSteps > maxReplayedSteps) throw new RangeError('Too many steps were replayed.')
    this.#replayedSteps += actions.length
    return withTimeout(briefTimeoutMs, () => unlessThrown(() => judge(this.#variant(this.states[first], actions))))
  }

  #variant(start: VectorPair, actions: readonly CodedAction[]): Variant {
    const steps = [...follow(this.successors, start, actions, (state) => this.isInside(state))].flatMap(
      (next) => next ?? [],
    )
    return { path: [start, ...steps], taken: steps.map(({ action }) => action) }
  }

  isInside(state: VectorPair): boolean {
    return this.test.judge.inside(this.store.numbered(state).configuration, state.configuration, state.network)
  }

  isDecidedBy({ path, taken }: Variant, step: number): boolean {
    return this.test.isDecidedBy(this.store.numbered(path[step]), taken[step], this.store.numbered(path[step + 1]))
  }
}
