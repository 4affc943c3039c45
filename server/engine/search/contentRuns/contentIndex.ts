/** Selects states of the core by their contents, in an order that is independent of how the search numbered them. */

import type { Model, VectorPair } from '../../semantics/index.js'
import type { Orbits } from '../core/coreJudging.js'
import { type CoreMemory, field } from '../core/coreMemory.js'
import type { CoreStore } from '../core/coreStore.js'
import { isOneOf } from '../vectorPairs.js'
import { ValueFacts } from './valueFacts.js'

/** Offsets of the words of the catalogue, in bytes; as in assembly/order/catalogue.ts. */
export const word = { anchors: 0, levelEnd: 4, selected: 8, reduced: 12, values: 16 } as const
/** Number of states that the core looks at between two yields. */
const stride = 1 << 15

export class ContentIndex {
  readonly memory: CoreMemory
  /**
   * Content hashes and summaries of the states' values. The caller must update them after the search finds new values.
   */
  readonly facts: ValueFacts
  /** Address of the block through which the core finds these hashes; see core/assembly/order/catalogue.ts. */
  protected readonly address: number
  readonly #selected: number
  /** Address of the buffer that describes the target state of {@link near} to the core. */
  readonly #target: number

  constructor(
    readonly model: Model,
    { memory, components }: CoreStore,
    readonly orbits?: Orbits,
  ) {
    const address = memory.allocate(word.values + 4 * components.count)
    this.address = address
    this.memory = memory
    this.#selected = memory.allocate(4 * stride)
    this.#target = memory.allocate(16 * components.count)
    this.facts = new ValueFacts(model, components, address + word.values, orbits)
    memory.put(address + word.selected, this.#selected)
    memory.set(field.catalogue, address)
  }

  /** Returns a test: is a state one of `states`, or symmetric to one of them? */
  isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean {
    return this.orbits?.isOneOf(states) ?? isOneOf(states)
  }

  /** Hash of the content of a state without its observers, from 0 to 1. */
  fractionOf(state: number): number {
    return this.memory.core.fractionOf(state)
  }

  /** Rank of a state: its {@link fractionOf}, minus the number of faults that its budgets still allow. */
  rankOf(state: number): number {
    return this.memory.core.rankOf(state)
  }

  /** States of a range whose {@link fractionOf} is from `low` to `high` (not included), sorted by it. Yields often. */
  sample(from: number, to: number, low: number, high: number): Generator<void, number[]> {
    return this.#select(from, to, (first, end) => this.memory.core.selectByFraction(first, end, low, high))
  }

  /**
   * States of a range from which one action may lead to a target, sorted by {@link fractionOf}. Yields often.
   *
   * @param target any state of the model; the search need not have stored it
   */
  near(from: number, to: number, { configuration, network }: VectorPair): Generator<void, number[]> {
    const { memory, facts } = this
    const words = [...configuration, ...network].flatMap((value, component) => facts.of(component, value))
    const hasClock = Number(this.model.clock !== undefined)
    return this.#select(from, to, (first, end) => {
      memory.write(this.#target, words)
      return memory.core.selectNear(first, end, this.#target, hasClock)
    })
  }

  *#select(from: number, to: number, select: (first: number, end: number) => number): Generator<void, number[]> {
    const found: { state: number; fraction: number }[] = []
    for (let first = from; first < to; first += stride) {
      const count = select(first, Math.min(first + stride, to))
      for (let index = 0; index < count; index++) {
        const state = this.memory.at(this.#selected + 4 * index)
        found.push({ state, fraction: this.fractionOf(state) })
      }
      yield
    }
    return found.sort((a, b) => a.fraction - b.fraction).map(({ state }) => state)
  }
}
