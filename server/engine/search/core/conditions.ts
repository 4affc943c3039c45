import { type Model, NodeReads, Successors } from '../../semantics/index.js'
import { field } from './coreMemory.js'
import type { CoreStore } from './coreStore.js'

/** Results of a condition; must match assembly/tables/conditions.ts. */
export const answers = { false: 1, true: 2 } as const
/** The cache is cleared once it exceeds both `minEntries` entries and one entry per `statesPerEntry` states. */
const memoSize = { minEntries: 1 << 15, statesPerEntry: 16 }

/** A condition's read set: the parts of a state that it has read so far. */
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
  readonly #views: NodeReads
  readonly #state: Successors
  readonly #reads: readonly ConditionReads[]
  readonly #memo: number
  readonly #block: number

  constructor(
    readonly model: Model,
    readonly store: CoreStore,
  ) {
    const { memory } = store
    this.#views = new NodeReads(model)
    this.#state = new Successors(model, this.#views)
    // In a timed model, conditions can also read whether the network is stable, which is in the environment.
    this.#reads = model.conditions.all.map(() => ({ parts: new Set(model.clock ? [model.nodes.length] : []) }))
    this.#memo = memory.createMemo()
    this.#block = memory.allocateWords(1 + model.conditions.count)
    memory.put(this.#block, this.#memo)
    memory.set(field.conditions, this.#block)
  }

  /** See `judgeCondition` in assembly/imports.ts. */
  judge(condition: number): number {
    const { parts } = this.#reads[condition]
    this.store.components.readShown(this.#state.configuration, this.#state.network)
    this.#views.forget()
    this.#views.read = parts
    const answer = this.#state.meetsCondition(condition) ? answers.true : answers.false
    if (this.#views.networkRead) this.#noteNetwork(parts)
    if (!this.#isFull) this.#remember(condition, answer)
    return answer
  }

  /** Empties the memo if it is full. Single-threaded. */
  makeRoom(): void {
    if (this.#isFull) this.store.memory.core.clearMemo(this.#memo)
  }

  get #isFull(): boolean {
    const entries = this.store.memory.at(this.#memo)
    return entries > memoSize.minEntries && entries > this.store.size / memoSize.statesPerEntry
  }

  #noteNetwork(parts: Set<number>): void {
    const { nodes, width } = this.model
    parts.add(this.store.components.count)
    for (const [node, { breaksOff }] of nodes.entries()) {
      if (this.#views.contentsRead) parts.add(width + node)
      // Messages that a node holds back in the middle of a step count as in flight.
      if (breaksOff) parts.add(node)
    }
  }

  #remember(condition: number, answer: number): void {
    const { memory, components } = this.store
    const { parts, address } = this.#publishReads(condition)
    const shown = memory.core.shownAddress()
    const valueIn = (part: number) =>
      part < components.count ? memory.at(shown + 4 * part) : part === components.count ? this.#state.inFlight() : 0
    for (let at = 0, branch = address; at < parts.length && !memory.isCrowded; at += 2) {
      const first = valueIn(parts[at])
      const second = valueIn(parts[at + 1])
      const known = memory.core.memoGet(this.#memo, branch, first, second)
      // Branch ids are odd, so that none equals the address of a trie's root.
      const next = known || (at + 2 === parts.length ? answer : 2 * memory.at(this.#memo) + 1)
      if (!known) memory.memoSet(this.#memo, branch, first, second, next)
      branch = next
    }
  }

  /** Publishes a condition's read set if it has grown. The old list stays, because other threads may be reading it. */
  #publishReads(condition: number): NonNullable<ConditionReads['published']> {
    const reads = this.#reads[condition]
    if (reads.published?.size === reads.parts.size) return reads.published
    const { memory, components } = this.store
    const parts = [...reads.parts]
    while (parts.length === 0 || parts.length % 2 !== 0) parts.push(components.count + 1)
    const address = memory.store([parts.length, ...parts])
    Atomics.store(memory.words, (this.#block >>> 2) + 1 + condition, address)
    reads.published = { size: reads.parts.size, parts, address }
    return reads.published
  }
}
