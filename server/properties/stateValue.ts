/** Value of a function of the state, for properties that compare values of different states. */
import { finished } from '../../protocols/model/results.js'
import { evaluate, NotPlainError, StateFunction, type Views } from '../semantics/index.js'
import { getOrMake } from '../wire/collections.js'
import { ConfigurationCache } from './configurationCache.js'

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
    this.views.forget()
    const number = evaluate(this.name, () => this.#function.at(locals, network))
    if (!this.views.networkRead) this.#known.set(configuration, number)
    return number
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
