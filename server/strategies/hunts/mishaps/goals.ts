/** The liveness properties that a single fair run can violate, and whether a run has left them pending. */
import { instancesOf } from '../../../../protocols/model/forEach.js'
import type { Fairness } from '../../../../protocols/model/index.js'
import { fairnessFor, propertiesOf } from '../../../engine/properties/index.js'
import { FairLabels } from '../../../engine/search/liveness/fairLabels.js'
import { type Forbidden, forbiddenBy } from '../../../engine/search/liveness/forbidden.js'
import type { Search } from '../../../engine/search/search.js'
import type { VectorPair } from '../../../engine/semantics/index.js'

/** A liveness property, or one instance of its `forEach`. */
export interface Goal {
  readonly property: string
  readonly instance: number
  readonly fairness: Fairness
  readonly labels: FairLabels
  /** Its tests take the id of a configuration, and read the state that {@link Goals} is judging. */
  readonly forbidden: Forbidden
  readonly isOwedAtStart: boolean
}

/** The indices of the goals that are pending. */
export type Pending = readonly number[]

/** Does a state have to stay right, as for `stabilizes`? Other goals only have to be met. */
export const mustLast = ({ forbidden }: Goal): boolean => forbidden.visiting !== undefined

export class Goals {
  readonly all: readonly Goal[]
  /** Has a goal read the messages in flight? */
  readsMessages = false
  #state: VectorPair

  constructor(readonly search: Search) {
    const { model, judge } = search
    const { observers, protocol } = model
    this.#state = search.successors
    this.all = propertiesOf(protocol).flatMap(([name, property]) => {
      if (!property.demand || property.demand === 'possible') return []
      const observer = observers.all.findIndex((each) => each.property === name && each.mayPend)
      if (property.decidedBy === 'observations' && observer < 0) return []
      const holds = (predicate: (state: never) => boolean) => {
        const test = judge.predicate(name, predicate)
        return this.#reading(test, (id) => test.knownValue(id))
      }
      const numberOf = (read: (state: never) => unknown) => {
        const value = judge.value(name, read)
        return this.#reading(value, (id) => value.known(id))
      }
      const observed = {
        isPending: () => observers.pending(observer, this.#state.configuration),
        mistake: () => observers.mistake(observer, this.#state.configuration),
      }
      const fairness = fairnessFor(protocol, property)
      const labels = new FairLabels(model, fairness)
      return instancesOf(property).map((each, instance): Goal => {
        const forbidden = forbiddenBy(each, holds, numberOf, observed, () => false)
        return { property: name, instance, fairness, labels, forbidden, isOwedAtStart: property.demand === 'once' }
      })
    })
  }

  /** @param start one of `Successors.starts` */
  owedAt(start: number): Pending {
    const prefix = this.search.model.prefixRuns?.[start]
    return this.all.flatMap(({ property, instance, isOwedAtStart }, index) =>
      (prefix?.owes(property, instance) ?? isOwedAtStart) ? index : [],
    )
  }

  /**
   * The goals that are pending once a run has entered a state. One that {@link mustLast} is so from a wrong state on,
   * until {@link afterWaiting}.
   *
   * @param id of the state's configuration
   * @param before the state before the step
   */
  after(pending: Pending, state: VectorPair, id: number, before: () => VectorPair): Pending {
    let next = pending
    for (let index = 0; index < this.all.length; index++) {
      const goal = this.all[index]
      const { among, entered, visiting, valueIn } = goal.forbidden
      const was = pending.includes(index)
      this.#state = state
      const is = visiting
        ? was || visiting(id) || (valueIn !== undefined && valueIn(id) !== valueIn(this.#load(before())))
        : among(id) && (was || !entered || entered(id))
      if (is !== was) next = is ? [...next, index].sort((a, b) => a - b) : next.filter((each) => each !== index)
    }
    return next
  }

  afterWaiting(pending: Pending, state: VectorPair): Pending {
    return pending.filter((index) => this.all[index].forbidden.visiting?.(this.#load(state)) ?? true)
  }

  /** Would these states violate a pending goal if they repeated for ever? */
  isMissedIn({ forbidden: { among, visiting, valueIn } }: Goal, loop: readonly VectorPair[]): boolean {
    const valuesOf = <T>(test: (id: number) => T) => new Set(loop.map((state) => test(this.#load(state))))
    if (!visiting) return !valuesOf(among).has(false)
    return valuesOf(visiting).has(true) || (valueIn !== undefined && valuesOf(valueIn).size > 1)
  }

  #load(state: VectorPair): number {
    this.#state = state
    return this.search.configurations.intern(state.configuration)
  }

  /** @param known the value, if the configuration decides it */
  #reading<T>(of: { at(id: number, locals: Int32Array, network: Int32Array): T }, known: (id: number) => unknown) {
    return (id: number): T => {
      const value = of.at(id, this.#state.configuration, this.#state.network)
      this.readsMessages ||= known(id) === undefined
      return value
    }
  }
}
