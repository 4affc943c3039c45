/**
 * Renames inputs that name nodes, and their budgets. The inputs of a role and a type are renamed if each has a
 * counterpart for every renaming, with the same `max` and `when`. Otherwise their ids are constants, which is symmetric
 * only if machines and properties ignore them.
 */
import type { EventObject } from 'xstate'
import { getOrMake } from '../../../common/util/collections.js'
import type { Model } from '../../semantics/index.js'
import type { Permutation, SymmetricNodes } from './symmetricNodes.js'

/** The methods of `Renaming` that work on plain values. */
interface ValueRenamer {
  value(value: unknown, to: Permutation): unknown
  nodesIn(value: unknown): number[]
}

/** The finite budget of an input whose declaration mentions nodes. */
interface NamedBudget {
  readonly input: number
  readonly slot: number
  readonly nodes: readonly number[]
}

export class RenamedInputs {
  readonly budgets: readonly NamedBudget[]
  /** For each input, the symmetric nodes that its event names. */
  readonly named: readonly (readonly number[])[]
  /** Indexes of the inputs that name nodes, by {@link #keyOf}. An input may be declared several times. */
  readonly #inputsByKey: ReadonlyMap<string, number[]>
  readonly #isRenamed: readonly boolean[]
  /** Cache of renamed inputs, keyed by the input and the new names of its nodes. */
  readonly #renamedInputCache = new Map<string, number>()

  constructor(
    readonly model: Model,
    { generators }: SymmetricNodes,
    readonly values: ValueRenamer,
  ) {
    const { inputs, environment } = model
    this.named = inputs.map(({ event }) => values.nodesIn(event))
    const naming = [...inputs.keys()].filter((input) => this.named[input].length > 0)
    this.#inputsByKey = Map.groupBy(naming, (input) => this.#keyOf(input))
    const kindOf = (input: number): string => `${inputs[input].role} ${inputs[input].event.type}`
    const asymmetric = new Set(
      naming.filter((input) => generators.some((to) => this.#findRenamedInput(input, to) === undefined)).map(kindOf),
    )
    this.#isRenamed = this.named.map(({ length }, input) => length > 0 && !asymmetric.has(kindOf(input)))
    this.budgets = naming
      .map((input) => ({ input, slot: inputs[input].budget, nodes: values.nodesIn(inputs[input].declared.event) }))
      .filter(
        ({ input, slot, nodes }) =>
          this.#isRenamed[input] && nodes.length > 0 && environment.at(environment.initial, slot) > 0,
      )
  }

  /** Index of the input that `input` becomes under the renaming `to`. */
  of(input: number, to: Permutation): number {
    if (!this.#isRenamed[input]) return input
    const key = `${input} ${this.named[input].map((node) => to[node])}`
    return getOrMake(this.#renamedInputCache, key, () => this.#findRenamedInput(input, to) as number)
  }

  /** Renames the event of an input. @param id id of the node that receives the input */
  event(id: string, event: EventObject, to: Permutation): EventObject {
    const { inputs, nodes } = this.model
    const role = nodes.find((node) => node.id === id)?.role
    const own = inputs.findIndex((input) => input.role === role && input.event === event)
    return inputs[this.of(own, to)].event
  }

  /** Whether the input mentions a node, but lacks a counterpart under some renaming. */
  isAsymmetric(input: number): boolean {
    return this.named[input].length > 0 && !this.#isRenamed[input]
  }

  /** Returns the environment's state with each input's remaining budget moved to its renamed counterpart. */
  environment(environment: number, to: Permutation): number {
    if (this.budgets.length === 0) return environment
    const moves = this.budgets.map(({ input, slot }) => [slot, this.model.inputs[this.of(input, to)].budget] as const)
    return this.model.environment.moved(environment, moves)
  }

  #findRenamedInput(input: number, to: Permutation): number | undefined {
    const equal = this.#inputsByKey.get(this.#keyOf(input)) as number[]
    return this.#inputsByKey.get(this.#keyOf(input, to))?.[equal.indexOf(input)]
  }

  /** Comparison key for an input. @param to renaming to apply first */
  #keyOf(input: number, to?: Permutation): string {
    const { inputs, values } = this.model
    const { role, event, when, declared } = inputs[input]
    const events = [event, declared.event]
    const { name } = values.of(to ? this.values.value(events, to) : events)
    return JSON.stringify([role, event.type, declared.max, inputs.findIndex((other) => other.when === when), name])
  }
}
