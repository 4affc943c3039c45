/** Value of a function of the state, for properties that compare values of different states. */
import { finished } from '../../protocols/model/results.js'
import { evaluate, NotPlainError, StateFunction, type Views } from '../semantics/index.js'

/** Number for `undefined`, `null` and `false`, which count as no value. */
export const noValue = 0

const unknown = -1
const dependsOnNetwork = -2

export class StateValue {
  /** Numbers of the values by configuration. */
  #known = new Int32Array(1024).fill(unknown)
  readonly #function: StateFunction<number>

  /**
   * @param name name of the property
   * @param numbers numbers of the values so far, by their texts. The text of a value is the same in every table, so
   *   several tables can share the numbers.
   */
  constructor(
    readonly name: string,
    readonly views: Views,
    readonly value: (state: never) => unknown,
    readonly numbers = new Map<string, number>(),
  ) {
    this.#function = new StateFunction(views, value, (result) => this.#numberOf(result))
  }

  /**
   * Number of the value in all states with this configuration; `undefined` if it is unknown, or depends on the network.
   */
  known(configuration: number): number | undefined {
    const known = configuration < this.#known.length ? this.#known[configuration] : unknown
    return known >= 0 ? known : undefined
  }

  /**
   * Number of the value in a state; {@link noValue} if there is none. Equal values have equal numbers, whatever the
   * order of their Sets, Maps and keys.
   */
  at(configuration: number, locals: Int32Array, network: Int32Array): number {
    const known = this.known(configuration)
    if (known !== undefined) return known
    this.views.forget()
    const number = evaluate(this.name, () => this.#function.at(locals, network))
    this.#remember(configuration, this.views.networkRead ? dependsOnNetwork : number)
    return number
  }

  #numberOf(value: unknown): number {
    if (value === undefined || value === null || value === false) return noValue
    const key = this.#keyOf(finished(value))
    let number = this.numbers.get(key)
    if (number === undefined) {
      number = this.numbers.size + 1
      this.numbers.set(key, number)
    }
    return number
  }

  #keyOf(value: unknown): string {
    try {
      return this.views.model.values.of(value).sortedKey
    } catch (error) {
      if (!(error instanceof NotPlainError)) throw error
      throw new Error(`${error.message}. Return the id of a node instead of the node.`)
    }
  }

  #remember(configuration: number, number: number): void {
    if (configuration >= this.#known.length) {
      const larger = new Int32Array(configuration * 2).fill(unknown)
      larger.set(this.#known)
      this.#known = larger
    }
    this.#known[configuration] = number
  }
}
