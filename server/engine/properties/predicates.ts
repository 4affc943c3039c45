/** Predicates of properties. One that does not look at the network runs at most once for each configuration. */
import type { Action } from '../../../protocols/model/index.js'
import { finished, truthOf } from '../../../protocols/model/results.js'
import { getOrMake } from '../../common/util/collections.js'
import { evaluate, NotPlainError } from '../confinement/index.js'
import { grown } from '../interning/index.js'
import { continuesStep, StateFunction, type StateVectors, type Views } from '../semantics/index.js'
import { ValuesByFacts } from './valuesByFacts.js'

/** Known value of a predicate in a configuration. */
export const Known = { nothing: 0, true: 1, false: 2, dependsOnNetwork: 3 } as const

/** A predicate on states, with its known values by configuration. */
export class StatePredicate {
  #known = new Uint8Array(1024)
  readonly #function: StateFunction<boolean>
  readonly byFacts: ValuesByFacts

  constructor(
    readonly name: string,
    readonly views: Views,
    readonly predicate: (state: never) => boolean,
  ) {
    this.#function = new StateFunction(views, predicate, truthOf)
    this.byFacts = new ValuesByFacts(name, this.#function, (locals, network) => this.computedAt(locals, network))
  }

  known(configuration: number): number {
    return configuration < this.#known.length ? this.#known[configuration] : Known.nothing
  }

  /** Value in all states with this configuration; `undefined` if it is unknown, or depends on the network. */
  knownValue(configuration: number): boolean | undefined {
    const known = this.known(configuration)
    return known === Known.true ? true : known === Known.false ? false : undefined
  }

  /** Clears the cached values when configurations are renumbered. */
  forget(): void {
    this.#known.fill(Known.nothing)
  }

  /**
   * Value in a state.
   *
   * @param configuration id of the state's configuration
   * @param locals vector of the configuration
   * @param network vector of the network
   */
  at(configuration: number, locals: Int32Array, network: Int32Array): boolean {
    if (configuration >= this.#known.length) this.#known = grown(this.#known, configuration)
    const known = this.#known[configuration]
    if (known === Known.true) return true
    if (known === Known.false) return false
    const value = this.byFacts.at(locals, network)
    this.#known[configuration] = this.views.networkRead ? Known.dependsOnNetwork : value ? Known.true : Known.false
    return value
  }

  /** Like {@link at}, without the known values. */
  computedAt(locals: Int32Array, network: Int32Array): boolean {
    this.views.forget()
    return this.views.valueOf(this, locals, () => evaluate(this.name, () => this.#function.at(locals, network)))
  }

  /** Value in a given view, without the safeguards of {@link StateFunction}. */
  computedIn(view: object): boolean {
    return evaluate(this.name, () => truthOf(this.predicate(view as never)))
  }
}

/** A property that judges each step. */
export interface StepRule {
  readonly name: string
  allows(before: StateVectors, after: StateVectors, action: Action): boolean
  /** The same for given views, without the safeguards of {@link StateFunction}. */
  allowsIn(before: object, after: object, action: Action): boolean
}

/** A `step` property. */
export class StepPredicate implements StepRule {
  readonly #function: StateFunction<boolean>

  constructor(
    readonly name: string,
    views: Views,
    readonly predicate: (...args: never[]) => unknown,
  ) {
    this.#function = new StateFunction(views, predicate, truthOf)
  }

  allows(before: StateVectors, after: StateVectors, action: Action): boolean {
    if (continuesStep(action)) return true
    const states = [
      [before.locals, before.network],
      [after.locals, after.network],
    ] as const
    return evaluate(this.name, () => this.#function.over(states, action))
  }

  allowsIn(before: object, after: object, action: Action): boolean {
    const args = [before, after, action] as never[]
    return continuesStep(action) || evaluate(this.name, () => truthOf(this.predicate(...args)))
  }
}

// Value of a function of the state, for properties that compare values of different states.

/** The id shared by `undefined`, `null` and `false`, which count as no value. */
export const noValue = 0

export class StateValue {
  /** Cached value ids, by configuration. */
  readonly #known = new ConfigurationCache()
  readonly #function: StateFunction<number>

  /**
   * @param name name of the property
   * @param numbers ids of the values so far, by serialised form. That form is the same in every table, so several
   *   tables can share the map.
   */
  constructor(
    readonly name: string,
    readonly views: Views,
    readonly value: (state: never) => unknown,
    readonly numbers = new Map<string, number>(),
  ) {
    this.#function = new StateFunction(views, value, (result) => this.#numberOf(result))
  }

  /** Id of the value in all states with this configuration; `undefined` if it is unknown, or depends on the network. */
  known(configuration: number): number | undefined {
    return this.#known.get(configuration)
  }

  /**
   * Id of the value in a state; {@link noValue} if there is none. Equal values have equal ids, whatever the order of
   * their Sets, Maps and keys.
   */
  at(configuration: number, locals: Int32Array, network: Int32Array): number {
    const known = this.known(configuration)
    if (known !== undefined) return known
    const number = this.computedAt(locals, network)
    if (!this.views.networkRead) this.#known.set(configuration, number)
    return number
  }

  computedAt(locals: Int32Array, network: Int32Array): number {
    this.views.forget()
    return evaluate(this.name, () => this.#function.at(locals, network))
  }

  computedIn(view: object): number {
    return evaluate(this.name, () => this.views.model.values.unnoted(() => this.#numberOf(this.value(view as never))))
  }

  #numberOf(value: unknown): number {
    if (value === undefined || value === null || value === false) return noValue
    const key = this.#keyOf(finished(value))
    return getOrMake(this.numbers, key, () => this.numbers.size + 1)
  }

  #keyOf(value: unknown): string {
    try {
      return this.views.model.values.of(value).sortedKey
    } catch (error) {
      if (!(error instanceof NotPlainError)) throw error
      throw new Error(`${error.message}. Return the id of a node instead of the node.`)
    }
  }
}

/** Stands for a configuration that has no id. Nothing is cached for it. */
export const noConfiguration = -1

/** Caches a non-negative integer for each configuration. Results that depend on the network must not be stored. */
export class ConfigurationCache {
  /** Each value plus 1; 0 if it is unknown. */
  #values = new Int32Array(1024)

  get(configuration: number): number | undefined {
    const stored =
      configuration !== noConfiguration && configuration < this.#values.length ? this.#values[configuration] : 0
    return stored > 0 ? stored - 1 : undefined
  }

  set(configuration: number, value: number): void {
    if (configuration === noConfiguration) return
    if (configuration >= this.#values.length) this.#values = grown(this.#values, configuration)
    this.#values[configuration] = value + 1
  }

  clear(): void {
    this.#values.fill(0)
  }
}
