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

/** End of a run that decides a property: its last step, or no step if the last state is stuck. */
export interface Ending {
  readonly last: Successor | undefined
}

/**
 * Says in which states a run can end so that it decides a property. It has tables of its own, because the search has
 * ended. A machine or predicate may fail in a state that the search never reached; no run ends there.
 */
export class Endings {
  readonly test: PropertyTest
  /** State views used only by this property, so that they record exactly what it reads. */
  readonly views: RoleViews
  readonly configurations: TupleTree
  readonly #successors: Successors
  readonly #bound: Judge | undefined

  constructor(
    readonly model: Model,
    readonly limits: Limits,
    property: string,
  ) {
    this.views = new RoleViews(model)
    this.test = new PropertyTest(property, new Judge(model, this.views), this.views)
    this.configurations = new TupleTree(model.width)
    this.#successors = new Successors(model)
    this.#bound = model.protocol.within && new Judge(model)
  }

  /**
   * The first way to decide the property from a state, in the order of {@link firstStep}; `undefined` if there is none.
   */
  from(state: VectorPair, step = firstStep): Ending | undefined {
    const [successors, before] = [this.#successors, this.numbered(state)]
    const { isOfStuckStates } = this.test
    return unlessFailing(() => {
      const last = step(
        successors,
        state,
        (action) => !isOfStuckStates && this.judge(before, action, successors) === 'decides',
      )
      const isEnd = isOfStuckStates ? !successors.progress && this.test.isDecidedIn(before) : last !== undefined
      return isEnd ? { last } : undefined
    })
  }

  /** Judges a step. @returns `undefined` if the bound or a limit excludes the successor, or if a predicate fails */
  judge(before: StateVectors, action: CodedAction, successor: VectorPair): 'decides' | 'harmless' | undefined {
    const after = this.numbered(successor)
    return unlessFailing(() => {
      if (!this.#isWithin(after)) return undefined
      return this.test.isDecidedBy(before, action, after) ? 'decides' : 'harmless'
    })
  }

  /** Adds the interned number of its configuration to a state. The vectors are not copied. */
  numbered({ configuration: locals, network }: VectorPair): StateVectors {
    return { configuration: this.configurations.intern(locals), locals, network }
  }

  #isWithin({ configuration, locals, network }: StateVectors): boolean {
    return !exceedsInFlight(this, network) && (this.#bound?.inside(configuration, locals, network) ?? true)
  }
}

/** @returns `undefined` if a machine or predicate fails */
export const unlessFailing = <T>(work: () => T): T | undefined => unlessThrown(work, ProtocolError)

/** The first step out of a state that passes a test, in {@link ContentOrder}. Faults come last. */
export function firstStep(successors: Successors, state: VectorPair, isWanted: StepTest): Successor | undefined {
  const sorted = new ContentOrder(successors.model).sorted(stepsFrom(successors, state, isWanted))
  return sorted.find(({ action }) => faultCost(action.kind) === 0) ?? sorted[0]
}
