/** Selects stored states by content hash, so that the result does not depend on how the search numbered them. */

import type { Model, VectorPair } from '../../semantics/index.js'
import type { OrbitOperations } from '../core/coreJudging.js'
import { type CoreMemory, field } from '../core/coreMemory.js'
import type { CoreStore } from '../core/coreStore.js'
import { isOneOf } from '../vectorPairs.js'
import { ValueSummaries } from './valueSummaries.js'

/** Byte offsets in the catalogue block; must match assembly/order/catalogue.ts. */
export const catalogueOffset = { anchors: 0, levelEnd: 4, selected: 8, reduced: 12, values: 16 } as const
const statesPerYield = 1 << 15

export class ContentIndex {
  readonly memory: CoreMemory
  /** Content hashes and summaries of the values in states. The caller updates them when the search finds new values. */
  readonly summaries: ValueSummaries
  /** Address of the block through which the core finds the content hashes; see core/assembly/order/catalogue.ts. */
  protected readonly address: number
  readonly #selectedStatesAddress: number
  /** Address of the buffer that describes the target state of {@link possiblePredecessors} to the core. */
  readonly #targetStateAddress: number

  constructor(
    readonly model: Model,
    { memory, components }: CoreStore,
    readonly orbits?: OrbitOperations,
  ) {
    const address = memory.allocate(catalogueOffset.values + 4 * components.count)
    this.address = address
    this.memory = memory
    this.#selectedStatesAddress = memory.allocate(4 * statesPerYield)
    this.#targetStateAddress = memory.allocate(16 * components.count)
    this.summaries = new ValueSummaries(model, components, address + catalogueOffset.values, orbits)
    memory.put(address + catalogueOffset.selected, this.#selectedStatesAddress)
    memory.set(field.catalogue, address)
  }

  /** Returns a predicate that accepts any of `states`, up to symmetry. */
  isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean {
    return this.orbits?.isOneOf(states) ?? isOneOf(states)
  }

  /** Content hash of a state, excluding its observers, scaled to [0, 1). */
  unitHashOf(state: number): number {
    return this.memory.core.unitHashOf(state)
  }

  /** Sort key that prefers states with fewer faults: {@link unitHashOf} minus the remaining fault budget. */
  rankOf(state: number): number {
    return this.memory.core.rankOf(state)
  }

  /** The states numbered `from` to `to` whose {@link unitHashOf} is in [`low`, `high`), in hash order. Yields often. */
  sample(from: number, to: number, low: number, high: number): Generator<void, number[]> {
    return this.#select(from, to, (first, end) => this.memory.core.selectByUnitHash(first, end, low, high))
  }

  /**
   * States in a range that may be predecessors of a target, sorted by {@link unitHashOf}. Yields often.
   *
   * @param target any state of the model; the search need not have stored it
   */
  possiblePredecessors(from: number, to: number, { configuration, network }: VectorPair): Generator<void, number[]> {
    const { memory, summaries } = this
    const words = [...configuration, ...network].flatMap((value, component) => summaries.of(component, value))
    const hasClock = Number(this.model.clock !== undefined)
    return this.#select(from, to, (first, end) => {
      memory.write(this.#targetStateAddress, words)
      return memory.core.selectPossiblePredecessors(first, end, this.#targetStateAddress, hasClock)
    })
  }

  *#select(from: number, to: number, select: (first: number, end: number) => number): Generator<void, number[]> {
    const found: { state: number; fraction: number }[] = []
    for (let first = from; first < to; first += statesPerYield) {
      const count = select(first, Math.min(first + statesPerYield, to))
      for (let index = 0; index < count; index++) {
        const state = this.memory.at(this.#selectedStatesAddress + 4 * index)
        found.push({ state, fraction: this.unitHashOf(state) })
      }
      yield
    }
    return found.sort((a, b) => a.fraction - b.fraction).map(({ state }) => state)
  }
}
