/** Predicates of properties. A predicate that does not look at the network runs once for each configuration. */
import { truthOf } from '../../protocols/model/results.js'
import { evaluate, grown, StateFunction, type Views } from '../semantics/index.js'

/** Known value of a predicate in a configuration. */
export const Known = { nothing: 0, true: 1, false: 2, dependsOnNetwork: 3 } as const

/** A predicate on states, with its known values by configuration. */
export class StatePredicate {
  #known = new Uint8Array(1024)
  readonly #function: StateFunction<boolean>

  constructor(
    readonly name: string,
    readonly views: Views,
    readonly predicate: (state: never) => boolean,
  ) {
    this.#function = new StateFunction(views, predicate, truthOf)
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
    this.views.forget()
    const value = this.views.valueOf(this, locals, () => evaluate(this.name, () => this.#function.at(locals, network)))
    this.#known[configuration] = this.views.networkRead ? Known.dependsOnNetwork : value ? Known.true : Known.false
    return value
  }
}
