import type { Finding } from '../../../engine/properties/index.js'
import type { CoreExpander } from '../../../engine/search/core/coreExpander.js'
import { field } from '../../../engine/search/core/coreMemory.js'
import { type Journal, OtherSteps } from '../../../engine/search/core/journal.js'
import type { Reduction } from '../../../engine/search/parts.js'
import { pairIn } from '../../../engine/search/vectorPairs.js'
import type { VectorPair } from '../../../engine/semantics/index.js'
import type { Assumptions } from '../assumptions.js'
import type { Catalogue } from './catalogue.js'
import { LevelSampler } from './levelSampler.js'

const readers = ['bound', 'properties'] as const

/**
 * Partial-order reduction in the core. Ample sets are proved in TypeScript (`../ampleSets.ts`), each for a whole region
 * of states, so few are needed, and the core only tests which one applies.
 * A level has three phases. Only the second is parallel, and nothing that affects ample sets changes during it. So each
 * level has the same states for any number of threads.
 *
 * 1. {@link LevelSampler} adds ample sets to the {@link Catalogue}.
 * 2. The core expands the states.
 * 3. New reads and links take effect. States whose ample sets they invalidate are re-expanded in full.
 */
export class CorePartialOrder implements Reduction {
  readonly report = { partialOrder: { reduced: 0 } }
  readonly finishesLevels = true
  readonly #sampler: LevelSampler
  readonly #record: Record<'reads' | 'revision', ReturnType<Journal['kind']>>
  /** The current level, as a half-open range of states. */
  #level = { from: 0, to: 0 }
  /** Remaining work of sampling the level for ample sets (phase 1). */
  #preparation: Iterator<void, void> | undefined
  /** Are states being expanded again because their ample sets turned out unsound (phase 3)? */
  #isRepeating = false

  constructor(
    readonly expander: CoreExpander,
    readonly assumptions: Assumptions,
    readonly catalogue: Catalogue,
  ) {
    const { search } = expander
    const { journal } = expander.store.moves
    const names = Object.keys(search.model.protocol.properties)
    this.#sampler = new LevelSampler(search, catalogue, assumptions, journal)
    this.#record = {
      reads: journal.kind((words) => assumptions.note(readers[words[0]], pairIn(search.model, words, 1))),
      revision: journal.kind(([overturned, ...decided]) => {
        this.#revise(decided.map((index) => ({ property: names[index], state: 0 })))
        if (catalogue.overturnedChecksum !== overturned) throw new OtherSteps()
      }),
    }
  }

  get isBusy(): boolean {
    return (
      this.expander.store.moves.journal.words !== undefined && (this.#isRepeating || this.#preparation !== undefined)
    )
  }

  begin(): void {
    this.assumptions.haveChanged(this.expander.search.findings)
  }

  noteBound(state: VectorPair): void {
    if (this.assumptions.note('bound', state)) this.#record.reads([0], state.configuration, state.network)
  }

  noteProperties(state: VectorPair): void {
    if (this.assumptions.note('properties', state)) this.#record.reads([1], state.configuration, state.network)
  }

  advance(to: number): boolean {
    const { expander } = this
    const { cursor, store } = expander
    if (cursor === this.#level.to) {
      this.#level = { from: cursor, to: store.size }
      this.catalogue.beginLevel(store.size)
      this.#preparation = this.#sampler.of(cursor, store.size)
    }
    if (this.#preparation) {
      // Given an empty range, the expander only repacks the stored states.
      if (!expander.isConsistent || store.memory.get(field.outgrown)) expander.advance(cursor, cursor)
      else if (this.#preparation.next().done) this.#preparation = undefined
    } else if (this.#isRepeating) this.#repeat(to)
    // Use one thread: without an index, the cycle proviso tests whether a state is new, which would be racy.
    else if (!store.isIndexed) expander.advance(to, cursor)
    else return false
    return true
  }

  /** Fully expands the next state whose ample set may have turned out unsound. */
  #repeat(to: number): void {
    const { expander } = this
    const { core } = expander.store.memory
    if (expander.isConsistent) expander.cursor = core.nextOverturned(expander.cursor, to)
    const state = expander.cursor
    if (state === to) return
    expander.advance(state + 1, state)
    if (expander.cursor === state) return
    core.unmarkReduced(state)
    this.report.partialOrder.reduced--
  }

  /** @throws Restart if the reduction is not worth its cost */
  afterLevel(): void {
    const { expander } = this
    const { from, to } = this.#level
    const { partialOrder } = this.report
    const { search, store } = expander
    // A level at the depth limit is not expanded.
    if (expander.cursor !== to) return
    if (!this.#isRepeating) partialOrder.reduced += store.memory.core.countReduced(from, to)
    if (search.stopped) return
    const first = this.#revise(search.findings)
    const names = Object.keys(search.model.protocol.properties)
    this.#record.revision(
      [this.catalogue.overturnedChecksum],
      search.findings.map(({ property }) => names.indexOf(property)),
    )
    this.#isRepeating = first !== undefined
    if (first !== undefined) expander.cursor = first
    else if (!search.done) this.assumptions.ampleSets.assertWorth(partialOrder.reduced, this.#sampler.followed, to)
  }

  /** Applies the new reads and links. @returns the first state that may have used an invalidated ample set */
  #revise(findings: readonly Finding[]): number | undefined {
    const { assumptions } = this
    return this.catalogue.overturn(
      assumptions.haveChanged(findings) ? (ample) => !assumptions.areTrueFor(ample) : undefined,
    )
  }

  save(): readonly number[] {
    const { from, to } = this.#level
    const { sampleSize, followed } = this.#sampler
    return [from, to, this.report.partialOrder.reduced, sampleSize, followed, ...this.catalogue.reduced.room]
  }

  /** Restores the counters. Replaying the journal then finds and proves the ample sets again. */
  restore([from, to, reduced, sampleSize, followed, ...room]: readonly number[]): void {
    this.#level = { from, to }
    this.report.partialOrder.reduced = reduced
    Object.assign(this.#sampler, { sampleSize, followed })
    this.catalogue.restore(room)
    this.#preparation = this.catalogue.facts.updating()
  }
}
