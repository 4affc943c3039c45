import type { Finding } from '../../../engine/properties/index.js'
import type { CoreExpander } from '../../../engine/search/core/coreExpander.js'
import { field } from '../../../engine/search/core/coreMemory.js'
import { type InterningJournal, StepMismatch } from '../../../engine/search/core/journal.js'
import type { Reduction } from '../../../engine/search/parts.js'
import { pairIn } from '../../../engine/search/vectorPairs.js'
import type { VectorPair } from '../../../engine/semantics/index.js'
import type { AmpleSetAssumptions } from '../assumptions.js'
import type { AmpleSetCatalogue } from './catalogue.js'
import { LevelSampler } from './levelSampler.js'

const readers = ['bound', 'properties'] as const

/**
 * Partial-order reduction in the core. Ample sets are proved in TypeScript (`../ampleSets.ts`), each for a whole region
 * of states, so few are needed, and the core only tests which one applies.
 * A level has three phases. Only the second is parallel, and nothing that affects ample sets changes during it. So each
 * level has the same states for any number of threads.
 *
 * 1. {@link LevelSampler} adds ample sets to the {@link AmpleSetCatalogue}.
 * 2. The core expands the states.
 * 3. New reads and links take effect. States whose ample sets they invalidate are re-expanded in full.
 */
export class CorePartialOrder implements Reduction {
  readonly report = { partialOrder: { reduced: 0 } }
  readonly finishesLevels = true
  readonly #sampler: LevelSampler
  readonly #journalWriters: Record<'reads' | 'revision', ReturnType<InterningJournal['registerKind']>>
  /** The current level, as a half-open range of states. */
  #levelRange = { from: 0, to: 0 }
  /** The unfinished sampling of the current level for new ample sets; `undefined` once that is done. */
  #sampling: Iterator<void, void> | undefined
  /** Whether states are being expanded again because their ample sets turned out to be unsound. */
  #isReexpanding = false

  constructor(
    readonly expander: CoreExpander,
    readonly assumptions: AmpleSetAssumptions,
    readonly catalogue: AmpleSetCatalogue,
  ) {
    const { search } = expander
    const { journal } = expander.store.moves
    const names = Object.keys(search.model.protocol.properties)
    this.#sampler = new LevelSampler(search, catalogue, assumptions, journal)
    this.#journalWriters = {
      reads: journal.registerKind((words) => assumptions.note(readers[words[0]], pairIn(search.model, words, 1))),
      revision: journal.registerKind(([invalidated, ...decided]) => {
        this.#invalidateUnsoundSets(decided.map((index) => ({ property: names[index], state: 0 })))
        if (catalogue.invalidatedChecksum !== invalidated) throw new StepMismatch()
      }),
    }
  }

  get isBusy(): boolean {
    return (
      this.expander.store.moves.journal.words !== undefined && (this.#isReexpanding || this.#sampling !== undefined)
    )
  }

  begin(): void {
    this.assumptions.applyNewFacts(this.expander.search.findings)
  }

  noteBound(state: VectorPair): void {
    if (this.assumptions.note('bound', state)) this.#journalWriters.reads([0], state.configuration, state.network)
  }

  noteProperties(state: VectorPair): void {
    if (this.assumptions.note('properties', state)) this.#journalWriters.reads([1], state.configuration, state.network)
  }

  advance(to: number): boolean {
    const { expander } = this
    const { cursor, store } = expander
    if (cursor === this.#levelRange.to) {
      this.#levelRange = { from: cursor, to: store.size }
      this.catalogue.beginLevel(store.size)
      this.#sampling = this.#sampler.of(cursor, store.size)
    }
    if (this.#sampling) {
      // Given an empty range, the expander only repacks the stored states.
      if (!expander.isConsistent || store.memory.get(field.layoutOverflow)) expander.advance(cursor, cursor)
      else if (this.#sampling.next().done) this.#sampling = undefined
    } else if (this.#isReexpanding) this.#reexpandNextState(to)
    // Use one thread: without an index, the cycle proviso tests whether a state is new, which would be racy.
    else if (!store.isIndexed) expander.advance(to, cursor)
    else return false
    return true
  }

  /** Fully expands the next state whose ample set may have turned out unsound. */
  #reexpandNextState(to: number): void {
    const { expander } = this
    const { core } = expander.store.memory
    if (expander.isConsistent) expander.cursor = core.nextInvalidatedState(expander.cursor, to)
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
    const { from, to } = this.#levelRange
    const { partialOrder } = this.report
    const { search, store } = expander
    // A level at the depth limit is not expanded.
    if (expander.cursor !== to) return
    if (!this.#isReexpanding) partialOrder.reduced += store.memory.core.countReduced(from, to)
    if (search.stopped) return
    const first = this.#invalidateUnsoundSets(search.findings)
    const names = Object.keys(search.model.protocol.properties)
    this.#journalWriters.revision(
      [this.catalogue.invalidatedChecksum],
      search.findings.map(({ property }) => names.indexOf(property)),
    )
    this.#isReexpanding = first !== undefined
    if (first !== undefined) expander.cursor = first
    else if (!search.done) this.assumptions.ampleSets.assertWorthwhile(partialOrder.reduced, this.#sampler.followed, to)
  }

  /** Invalidates ample sets that new reads or links make unsound. @returns the first state that may have used any */
  #invalidateUnsoundSets(findings: readonly Finding[]): number | undefined {
    const { assumptions } = this
    return this.catalogue.invalidate(
      assumptions.applyNewFacts(findings) ? (ample) => !assumptions.isAmpleSetStillSound(ample) : undefined,
    )
  }

  save(): readonly number[] {
    const { from, to } = this.#levelRange
    const { sampleSize, followed } = this.#sampler
    return [
      from,
      to,
      this.report.partialOrder.reduced,
      sampleSize,
      followed,
      ...this.catalogue.reduced.lengthAndCapacity,
    ]
  }

  /** Restores the counters. Replaying the journal then finds and proves the ample sets again. */
  restore([from, to, reduced, sampleSize, followed, ...room]: readonly number[]): void {
    this.#levelRange = { from, to }
    this.report.partialOrder.reduced = reduced
    Object.assign(this.#sampler, { sampleSize, followed })
    this.catalogue.restore(room)
    this.#sampling = this.catalogue.summaries.updating()
  }
}
