import { ProtocolError } from '../../../protocols/model/index.js'
import { Judge } from '../../properties/index.js'
import {
  type CodedAction,
  type Model,
  type StateVectors,
  Successors,
  TupleTree,
  type VectorPair,
} from '../../semantics/index.js'
import { RoleViews } from '../core/roleViews.js'
import type { Limits } from '../limits.js'
import { firstStep, type Successor } from './firstStep.js'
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
  /** Views of the property alone, so that they show what it reads. */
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

  /** First ending from a state, in the order of {@link firstStep}; `undefined` if there is none. */
  from(state: VectorPair): Ending | undefined {
    const [successors, before] = [this.#successors, this.numbered(state)]
    const { isOfStuckStates } = this.test
    return unlessAtFault(() => {
      const last = firstStep(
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
    return unlessAtFault(() => {
      if (!this.#isWithin(after)) return undefined
      return this.test.isDecidedBy(before, action, after) ? 'decides' : 'harmless'
    })
  }

  /** A state with the number of its configuration. The vectors are no copies. */
  numbered({ configuration: locals, network }: VectorPair): StateVectors {
    return { configuration: this.configurations.intern(locals), locals, network }
  }

  #isWithin({ configuration, locals, network }: StateVectors): boolean {
    const { inFlight } = this.limits
    const { mailboxes } = this.model
    if (inFlight !== undefined && network.reduce((sum, each) => sum + mailboxes.count(each), 0) > inFlight) return false
    return this.#bound?.inside(configuration, locals, network) ?? true
  }
}

function unlessAtFault<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch (error) {
    if (error instanceof ProtocolError) return undefined
    throw error
  }
}
