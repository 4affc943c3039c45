import { type Model, NodeReads, Successors } from '../../semantics/index.js'
import { field } from './coreMemory.js'
import type { CoreStore } from './coreStore.js'

/** Results of a condition; must match assembly/tables/conditions.ts. */
export const answers = { false: 1, true: 2, excused: 3 } as const
/** The result cache is cleared once it exceeds both `minEntries` entries and one entry per `statesPerEntry` states. */
const memoLimit = { minEntries: 1 << 15, statesPerEntry: 16 }

/** A `when` condition's read set: the indexes of the state components that it has read so far. */
interface ConditionReads {
  readonly parts: Set<number>
  /** The read set as last published to the core, and its address. */
  published?: { readonly size: number; readonly parts: readonly number[]; readonly address: number }
}

/**
 * Evaluates the inputs' `when` conditions for the core. A result holds in all states that agree on what the condition
 * has read, so the core caches it by those parts; see assembly/tables/conditions.ts.
 */
export class CoreConditions {
  readonly #readTracker: NodeReads
  readonly #state: Successors
  readonly #readSets: readonly ConditionReads[]
  readonly #resultMemo: number
  readonly #rootAddress: number

  constructor(
    readonly model: Model,
    readonly store: CoreStore,
  ) {
    const { memory } = store
    this.#readTracker = new NodeReads(model)
    this.#state = new Successors(model, this.#readTracker)
    // In a timed model, a condition can also read whether the network is stable, which the environment's state holds.
    this.#readSets = model.conditions.all.map(() => ({ parts: new Set(model.clock ? [model.nodes.length] : []) }))
    this.#resultMemo = memory.createMemo()
    this.#rootAddress = memory.allocateWords(1 + model.conditions.count)
    memory.put(this.#rootAddress, this.#resultMemo)
    memory.set(field.conditions, this.#rootAddress)
  }

  /** See `judgeCondition` in assembly/imports.ts. */
  judge(condition: number): number {
    const { parts } = this.#readSets[condition]
    this.store.components.readShown(this.#state.configuration, this.#state.network)
    this.#readTracker.forget()
    this.#readTracker.read = parts
    const answer = this.#state.meetsCondition(condition) ? answers.true : answers.false
    if (this.#readTracker.networkRead) this.#addNetworkReads(parts)
    if (!this.#isMemoFull) this.#cacheResult(condition, answer)
    return answer
  }

  /** Empties the cache of condition results if it is full. Single-threaded. */
  makeRoom(): void {
    if (this.#isMemoFull) this.store.memory.core.clearMemo(this.#resultMemo)
  }

  get #isMemoFull(): boolean {
    const entries = this.store.memory.at(this.#resultMemo)
    return entries > memoLimit.minEntries && entries > this.store.size / memoLimit.statesPerEntry
  }

  #addNetworkReads(parts: Set<number>): void {
    const { nodes, width } = this.model
    parts.add(this.store.components.count)
    for (const [node, { breaksOff }] of nodes.entries()) {
      if (this.#readTracker.contentsRead) parts.add(width + node)
      // Messages that a node holds back in the middle of a step count as in flight.
      if (breaksOff) parts.add(node)
    }
  }

  #cacheResult(condition: number, answer: number): void {
    const { memory, components } = this.store
    const { parts, address } = this.#publishReadSet(condition)
    const shown = memory.core.shownAddress()
    const valueIn = (part: number) =>
      part < components.count ? memory.at(shown + 4 * part) : part === components.count ? this.#state.inFlight() : 0
    for (let at = 0, branch = address; at < parts.length && !memory.mustEndRound; at += 2) {
      const first = valueIn(parts[at])
      const second = valueIn(parts[at + 1])
      const known = memory.core.memoGet(this.#resultMemo, branch, first, second)
      // Ids of inner trie nodes are odd, so that they cannot equal the address that identifies a trie's root.
      const next = known || (at + 2 === parts.length ? answer : 2 * memory.at(this.#resultMemo) + 1)
      if (!known) memory.memoSet(this.#resultMemo, branch, first, second, next)
      branch = next
    }
  }

  /** Writes a condition's read set to the core if it has grown. The old copy stays, as workers may be reading it. */
  #publishReadSet(condition: number): NonNullable<ConditionReads['published']> {
    const reads = this.#readSets[condition]
    if (reads.published?.size === reads.parts.size) return reads.published
    const { memory, components } = this.store
    const parts = [...reads.parts]
    while (parts.length === 0 || parts.length % 2 !== 0) parts.push(components.count + 1)
    const address = memory.store([parts.length, ...parts])
    Atomics.store(memory.words, (this.#rootAddress >>> 2) + 1 + condition, address)
    reads.published = { size: reads.parts.size, parts, address }
    return reads.published
  }
}
