import { ProtocolError } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { TupleTree } from '../../interning/index.js'
import { Judge } from '../../properties/index.js'
import {
  type CodedAction,
  type Model,
  RoleViews,
  type StateVectors,
  type StepTest,
  type Successor,
  Successors,
  stepsFrom,
  type VectorPair,
} from '../../semantics/index.js'
import { ContentOrder, faultCost } from '../leastPaths.js'
import { exceedsInFlight, type Limits } from '../limits.js'
import { PropertyTest } from './propertyTest.js'

/** How a counterexample or witness ends: with a last step, or with none if the last state is deadlocked. */
export interface RunEnding {
  readonly last: Successor | undefined
}

/**
 * Finds the last step of a counterexample or witness. It has its own tables, because the search has ended. States in
 * which a machine or predicate throws are skipped: the search may never have reached them.
 */
export class RunEndings {
  readonly test: PropertyTest
  /** State views that no other property uses, so that they record exactly what this property reads. */
  readonly views: RoleViews
  readonly configurations: TupleTree
  readonly #successors: Successors
  readonly #boundEvaluator: Judge | undefined

  constructor(
    readonly model: Model,
    readonly limits: Limits,
    property: string,
  ) {
    this.views = new RoleViews(model)
    this.test = new PropertyTest(property, new Judge(model, this.views), this.views)
    this.configurations = new TupleTree(model.width)
    this.#successors = new Successors(model)
    this.#boundEvaluator = model.protocol.within && new Judge(model)
  }

  /** The first step from a state, in {@link firstStep} order, that completes a counterexample or witness, if any. */
  from(state: VectorPair, step = firstStep): RunEnding | undefined {
    const [successors, before] = [this.#successors, this.numbered(state)]
    const { isAboutDeadlocks } = this.test
    return unlessFailing(() => {
      const last = step(
        successors,
        state,
        (action) => !isAboutDeadlocks && this.judge(before, action, successors) === 'decides',
      )
      const isEnd = isAboutDeadlocks
        ? !successors.progress && this.test.isDecidedByDeadlock(before)
        : last !== undefined
      return isEnd ? { last } : undefined
    })
  }

  /** Evaluates the property on a step. @returns `undefined` if the successor is out of bounds or a predicate throws */
  judge(before: StateVectors, action: CodedAction, successor: VectorPair): 'decides' | 'harmless' | undefined {
    const after = this.numbered(successor)
    return unlessFailing(() => {
      if (!this.#isWithin(after)) return undefined
      return this.test.isDecidedBy(before, action, after) ? 'decides' : 'harmless'
    })
  }

  /** Pairs a state with the interned id of its configuration. The vectors are not copied. */
  numbered({ configuration: locals, network }: VectorPair): StateVectors {
    return { configuration: this.configurations.intern(locals), locals, network }
  }

  #isWithin({ configuration, locals, network }: StateVectors): boolean {
    return !exceedsInFlight(this, network) && (this.#boundEvaluator?.inside(configuration, locals, network) ?? true)
  }
}

/** Calls `work`. @returns `undefined` if a machine or predicate throws */
export const unlessFailing = <T>(work: () => T): T | undefined => unlessThrown(work, ProtocolError)

/** The first wanted step from a state, in {@link ContentOrder}. Steps that are not faults are preferred. */
export function firstStep(successors: Successors, state: VectorPair, isWanted: StepTest): Successor | undefined {
  const sorted = new ContentOrder(successors.model).sorted(stepsFrom(successors, state, isWanted))
  return sorted.find(({ action }) => faultCost(action.kind) === 0) ?? sorted[0]
}
