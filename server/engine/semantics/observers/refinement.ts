import type { AnyMachineSnapshot, AnyStateMachine, EventObject, StateValue } from 'xstate'
import { type AbstractState, ProtocolError } from '../../../../protocols/model/index.js'
import { propertyError } from '../../../../protocols/model/refusal.js'
import { getOrMake } from '../../../common/util/collections.js'
import { errorMessage } from '../../../common/util/errors.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import { restartFor } from '../../confinement/restart.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { Coverage } from '../coverage.js'
import { PureMachine } from './pureMachine.js'

interface Abstract {
  readonly snapshot: AnyMachineSnapshot
  /** Id of the first state that differs from this one only in the order of Sets, Maps and keys. */
  readonly first: number
  /** Cached successors of this abstract state (see {@link Refinement.steps}); `undefined` until they are needed. */
  steps?: ReadonlyMap<number, EventObject>
}

/**
 * Abstract machine of a `refines(spec, mapping)` property: its numbered states, and the steps between them. A state is
 * a state value and a context. Machines with history states are refused, because a mapping cannot return a history.
 */
export class Refinement {
  /** Id of the machine's initial state. */
  readonly initial: number
  readonly #machine: PureMachine
  readonly #all: Abstract[] = []
  readonly #numbers = new Map<string, number>()
  /** {@link Abstract.first}, by the state's order-independent key. */
  readonly #firsts = new Map<string, number>()

  /**
   * @param events events that the machine may take
   * @param ids ids of the protocol's nodes
   * @throws ProtocolError if the machine has history states, invokes actors, or fails at its start
   */
  constructor(
    readonly property: string,
    spec: AnyStateMachine,
    readonly events: readonly EventObject[],
    readonly values: CanonicalValues,
    ids: readonly string[],
    readonly coverage: Coverage,
  ) {
    const name = `abstract machine of "${property}"`
    this.#machine = new PureMachine(name, spec, values, ids, coverage.otherIds)
    const history = stateNodes(this.#machine.machine.root).find(({ type }) => type === 'history')
    if (history) {
      throw new ProtocolError(
        `${name}: "${history.path.join('.')}" is a history state, which map cannot return. Remember the state in the context instead.`,
      )
    }
    coverage.judging(name, this.#machine.machine, this.#machine.substitutions)
    const { snapshot } = this.#machine.start(undefined)
    this.initial = this.#intern(snapshot)
  }

  /**
   * Id of the abstract state that a mapping returns.
   *
   * @throws ProtocolError if the machine has no such state
   */
  place(mapped: AbstractState<StateValue, object> | undefined): number {
    if (typeof mapped !== 'object' || mapped === null || mapped.value === undefined) {
      throw propertyError(this.property, `: its map must return { value, context }.`)
    }
    try {
      return this.#intern(this.#resolved(mapped.value, mapped.context ?? {}))
    } catch (error) {
      if (restartFor(error, 'order')) throw error
      const fault = errorMessage(error)
      throw propertyError(this.property, `: its map returns no state of the abstract machine. ${fault}`, {
        cause: error,
      })
    }
  }

  /**
   * The id shared by all states that differ only in the order of Sets, Maps and keys. Comparisons use this id; the
   * states themselves keep their orders, because the machine may read them.
   */
  unordered(state: number): number {
    return this.#all[state].first
  }

  /** The successors of an abstract state, as {@link unordered} ids, each with the first event that leads to it. */
  steps(state: number): ReadonlyMap<number, EventObject> {
    const abstract = this.#all[state]
    abstract.steps ??= this.#compute(abstract.snapshot)
    return abstract.steps
  }

  /** The abstract state as a trace shows it. */
  shown(state: number): { value: unknown; context: unknown } {
    const { value, context } = this.#all[state].snapshot
    return { value, context }
  }

  #compute(snapshot: AnyMachineSnapshot): ReadonlyMap<number, EventObject> {
    const steps = new Map<number, EventObject>()
    if (snapshot.status !== 'active') return steps
    for (const event of this.events) {
      const after = this.unordered(this.#intern(this.#machine.step(snapshot, event, `on "${event.type}"`).snapshot))
      if (!steps.has(after)) steps.set(after, event)
    }
    return steps
  }

  #intern({ value, context }: AnyMachineSnapshot): number {
    const canonical = this.values.of([value, context])
    return getOrMake(this.#numbers, canonical.name, () => {
      const { sortedKey } = canonical
      const first = getOrMake(this.#firsts, sortedKey, () => this.#all.length)
      if (this.#all.length > 0) this.coverage.testedObservers.add(this.property)
      // Resolve the state again, so that the snapshot is the same whether the machine or the mapping reached it first.
      return this.#all.push({ snapshot: this.#resolved(value, this.values.of(context).value), first }) - 1
    })
  }

  #resolved(value: unknown, context: unknown): AnyMachineSnapshot {
    return this.#machine.machine.resolveState({ value, context, historyValue: {} } as never) as AnyMachineSnapshot
  }

  /** Records for the coverage that a state of the protocol maps to this abstract state. */
  reached(state: number): void {
    this.coverage.visited(this.#all[state].snapshot._nodes)
  }
}
