/** Finds the shortest path to a state that satisfies a goal. */

import { plural } from '../../common/util/amounts.js'
import { evaluate, Slices } from '../../engine/confinement/index.js'
import { propertyOf, StatePredicate } from '../../engine/properties/index.js'
import { pairOf, pathTo, TableStore } from '../../engine/search/index.js'
import {
  actionOf,
  anyStep,
  type CodedAction,
  copyInto,
  copyOf,
  isFault,
  isSameState,
  type Model,
  type StateVectors,
  Successors,
  Views,
} from '../../engine/semantics/index.js'
import { type Moved, PropertyValues } from './propertyValues.js'

/** Number of states expanded between checks of the time slice. */
const stride = 64

/**
 * A breadth-first search that can start at any state. If the first state satisfies `within`, the search stays inside
 * it, as a check does.
 */
export class Reach {
  /** Actions that lead to the goal; `undefined` until a path is found. */
  path: readonly CodedAction[] | undefined
  /** Index in `starts` of the state in which `path` begins. */
  start = 0
  /** Were all reachable states searched? */
  complete = false
  readonly #states: TableStore
  /** `undefined` if the protocol has no `within`, or if the first state does not satisfy it. */
  readonly #within: StatePredicate | undefined
  /** Number of successors that `within` or a budget of timers cut off. */
  #outside = 0

  /**
   * @param starts states from which the search begins
   * @param faults may faults happen on the path?
   * @param maxStates largest number of distinct states to search
   */
  constructor(
    model: Model,
    readonly starts: readonly StateVectors[],
    readonly goal: Goal,
    readonly faults: boolean,
    readonly maxStates: number,
  ) {
    this.#states = new TableStore(new Successors(model))
    const { within } = model.protocol
    const bounds = within && new StatePredicate('within', new Views(model), within as (state: never) => boolean)
    for (const [index, start] of starts.entries()) {
      const configuration = this.#states.select({ configuration: start.locals, network: start.network })
      this.#states.addSelected(-1)
      if (bounds?.at(configuration, start.locals, start.network)) this.#within = bounds
      if (this.path || !goal.isAt({ ...start, configuration }, undefined)) continue
      this.path = []
      this.start = index
    }
  }

  /** Number of distinct states that were found. */
  get states(): number {
    return this.#states.size
  }

  /** Searches until the goal is reached, no states are left, a limit is hit, or the search is aborted. */
  async search(signal?: AbortSignal): Promise<void> {
    await new Slices().run(this.#run(signal))
  }

  /** Result of the search, in one sentence. */
  get text(): string {
    const { path, complete, states } = this
    if (path?.length === 0) return 'It is already true in this state.'
    const bound = this.#outside > 0 ? ' within the declared bound' : ''
    if (path) return `It takes ${plural(path.length, 'step')} from here, and no path is shorter${bound}.`
    const without = `${this.faults ? '' : ' without faults'}${bound}`
    return complete
      ? `It is false in every state that can be reached from here${without} (${plural(states, 'state')}).`
      : `It is false in the nearest states${without} (${plural(states, 'state')}). Other states were not searched.`
  }

  *#run(signal: AbortSignal | undefined): Generator<void, void> {
    for (let state = 0; this.path === undefined && this.states < this.maxStates && !signal?.aborted; state++) {
      if (state === this.#states.size) {
        this.complete = true
        return
      }
      this.#expand(state)
      if (state % stride === 0) yield
    }
  }

  #expand(state: number): void {
    const { successors } = this.#states
    const { model, configuration: locals, network } = successors
    const { goal } = this
    this.#states.load(state)
    this.#outside += model.timerBudgets.overdrawn(locals).length + (model.premature?.heldBack(successors).length ?? 0)
    const before = this.#states.numbered(copyOf(successors))
    let last: CodedAction | undefined
    successors.expand({
      successor: (kind, a, b) => {
        if (!this.faults && isFault(kind)) return true
        const configuration = this.#states.select(successors)
        if (this.#within && !this.#within.at(configuration, locals, network)) {
          this.#outside++
          return true
        }
        const isNew = this.#states.addSelected(state)
        if (!isNew && !goal.ofSteps) return true
        const moved = goal.ofSteps ? { before, action: actionOf(model, { kind, a, b }, before.locals[a]) } : undefined
        if (!goal.isAt({ configuration, locals, network }, moved)) return true
        last = { kind, a, b }
        return false
      },
    })
    if (last) this.path = [...this.#pathTo(state), last]
  }

  /** The path to a state. Only states are stored, so the action between two states is computed again. */
  #pathTo(state: number): CodedAction[] {
    const { successors } = this.#states
    const ids = pathTo(this.#states, state)
    // The start states have the lowest ids.
    this.start = ids[0]
    const states = ids.map((id) => pairOf(this.#states, id))
    return states.slice(1).map((after, at) => {
      const arrives = ({ kind }: CodedAction) => (this.faults || !isFault(kind)) && isSameState(successors, after)
      return anyStep(successors, states[at], arrives)!.action
    })
  }
}

/** Condition on a global state, in the form that properties receive. */
export type Condition = (state: never) => boolean

/** Goal as the user gives it: a condition, or the nearest violation of a property. */
export type GoalDescription = Condition | { readonly violated: string }

export interface Goal {
  /** Does the goal also depend on the step that leads to a state? */
  readonly ofSteps: boolean
  /** @param moved the step before the state, if the goal is `ofSteps`; `undefined` for the first state of the search */
  isAt(state: StateVectors, moved: Moved | undefined): boolean
}

/** Goal of a search for a state. */
export function goalOf(description: GoalDescription, model: Model): Goal {
  if (typeof description === 'function') {
    const views = new Views(model)
    return {
      ofSteps: false,
      isAt: ({ locals, network }) =>
        Boolean(evaluate('the condition', () => description(views.of(locals, network) as never))),
    }
  }
  // Predicates cache results by configuration id, and this search has its own ids, so the goal needs its own predicate.
  const properties = new PropertyValues(model)
  const successors = new Successors(model)
  const isStuck = ({ locals, network }: StateVectors) => {
    copyInto(successors, { configuration: locals, network })
    return successors.isStuck()
  }
  return {
    ofSteps: propertyOf(model.protocol, description.violated)!.decidedBy === 'step',
    isAt: (state, moved) => properties.isViolated(description.violated, state, () => isStuck(state), moved),
  }
}
