/** Gives the core a content hash and a summary of each value that a state component takes. */

import { sumOf } from '../../../common/util/collections.js'
import { faultBudgets, type Model, slot, statesText } from '../../semantics/index.js'
import type { ComponentIds } from '../core/componentIds.js'
import { CoreIntArray } from '../core/coreIntArray.js'
import type { OrbitOperations } from '../core/coreJudging.js'
import { NumberedTexts } from '../reductions/numbered.js'
import { ValueHashes } from './valueHashes.js'

const valuesPerYield = 256

export class ValueSummaries {
  /** For each component, four words for each value; see core/assembly/order/catalogue.ts. */
  readonly #summaries: readonly CoreIntArray[]
  /** For each component, how many of its values have been written to the core. */
  readonly #writtenCounts: number[]
  readonly #environmentClasses = new NumberedTexts()
  readonly #classIdByEnvironment: number[] = []
  readonly #hashes: ValueHashes
  /** For each envelope, a hash of its message that ignores node ids. */
  readonly #symmetricHashes: (number | undefined)[] = []

  /**
   * @param address where to store the pointer to each component's values
   * @param orbits if given, summaries are invariant under renaming of nodes
   */
  constructor(
    readonly model: Model,
    readonly components: ComponentIds,
    address: number,
    readonly orbits?: OrbitOperations,
  ) {
    this.#summaries = components.kinds.map(
      (_, component) => new CoreIntArray(components.memory, address + 4 * component),
    )
    this.#hashes = new ValueHashes(model)
    this.#writtenCounts = components.kinds.map(() => 0)
  }

  /** Writes the content hashes and summaries of all new values into the core's memory. */
  update(): void {
    for (const _ of this.updating());
  }

  /** Like {@link update}, but yields often. */
  *updating(): Generator<void, void> {
    const { components } = this
    for (const [component, values] of this.#summaries.entries()) {
      while (this.#writtenCounts[component] < components.valueCount(component)) {
        const number = this.#writtenCounts[component]++
        for (const [at, word] of this.of(component, components.modelIdOf(component, number)).entries())
          values.set(4 * number + at, word)
        if (number % valuesPerYield === valuesPerYield - 1) yield
      }
    }
  }

  /** The core's four words for a value: model id, hash (two words), summary. @param value its id in the model */
  of(component: number, value: number): readonly number[] {
    const { nodes, width } = this.components
    // Observer states get no hash: their lists are sorted by interned ids, which depend on thread timing.
    if (component > nodes && component < width) return [value, 0, 0, 0]
    const hash = this.#hashes.of(component, value)
    if (component < nodes) return [value, ...hash, this.#untimedHash(value)]
    if (component >= width) return [value, ...hash, this.#mailboxBloomFilter(value)]
    const faultsLeft = sumOf(faultBudgets, (budget) => this.model.environment.at(value, budget.slot))
    return [this.classOf(value), ...hash, faultsLeft]
  }

  /**
   * Equivalence class of an environment state: the active network partition, and which budgets are exhausted. Nothing
   * else in the environment affects an ample set.
   */
  classOf(environment: number): number {
    this.#classIdByEnvironment[environment] ??= this.#environmentClasses.of(
      this.model.environment
        .contentOf(environment)
        .map((left, at) => (at === slot.partition ? left : Math.sign(left)))
        .join(),
    )
    return this.#classIdByEnvironment[environment]
  }

  /** Hash of the parts of a local state that a tick does not change; 0 if there is neither a clock nor symmetry. */
  #untimedHash(local: number): number {
    const { localStates, values, clock } = this.model
    const { chart, context } = localStates.all[local]
    if (this.orbits) return this.orbits.symmetricHashOf([chart && statesText(chart._nodes), context])
    if (!clock) return 0
    return values.of(context).a ^ values.of(chart && statesText(chart._nodes)).b
  }

  /** 32-bit Bloom filter of a mailbox's messages, ignoring their deadlines. */
  #mailboxBloomFilter(mailbox: number): number {
    const { mailboxes, envelopes } = this.model
    let bits = 0
    for (let position = 0; position < mailboxes.count(mailbox); position++)
      bits |= 1 << this.#bloomBitOf(envelopes.all[mailboxes.at(mailbox, position)].content)
    return bits
  }

  #bloomBitOf(envelope: number): number {
    if (!this.orbits) return this.#hashes.ofEnvelope(envelope)[0]
    return (this.#symmetricHashes[envelope] ??= this.orbits.symmetricHashOf(this.model.envelopes.all[envelope].sent))
  }
}
