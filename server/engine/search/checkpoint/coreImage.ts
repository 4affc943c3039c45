import { restartFor } from '../../confinement/index.js'
import { type Finding, propertyOf } from '../../properties/index.js'
import type { CoreSearch } from '../assemble.js'
import { judgesSuccessors } from '../core/coreJudging.js'
import { type CoreMemory, field, isOutOfMemory } from '../core/coreMemory.js'
import { StepMismatch } from '../core/journal.js'
import type { SearchCounts } from '../parts.js'
import { isOneOf, pairOf } from '../vectorPairs.js'
import { arrayOf, CheckMismatch, type Resumable, type SavedSearch, wordsOf } from './fileFormat.js'

/** Fields of the core's header that hold the memory layout and the limits. A checkpoint must have the same values. */
const layoutAndLimitFields = [
  field.componentCount,
  field.configurationWidth,
  field.nodeCount,
  field.observerCount,
  field.messageBytes,
  field.mailboxMoves,
  field.checksDeadlock,
  field.hasWithin,
  field.maxStates,
  field.maxInFlight,
]
/** Header fields that point to optional tables. */
const optionalTableFields = [field.stepCache, field.symmetry]

const layoutAndLimitsOf = (memory: CoreMemory): string =>
  [
    ...layoutAndLimitFields.map((offset) => memory.get(offset)),
    ...optionalTableFields.map((offset) => memory.get(offset) !== 0),
  ].join()

const statesPerYield = 1024

/** The part of a checkpoint that is saved as JSON. The field names belong to the file format. */
interface SavedSearchJson {
  readonly cursor: number
  readonly level: number
  readonly levelEnds: number[]
  readonly whole: SearchCounts | undefined
  readonly findings: readonly Finding[]
  /** Successor counts: total, excluded by `within`, and over the in-flight limit. Initial states are not counted. */
  readonly counts: readonly number[]
  readonly room: readonly (readonly number[])[]
  readonly reductions?: readonly (readonly number[])[]
}

/** Checkpoints a WebAssembly search as a memory image, plus the journal that maps its ids back to values. */
export class CoreImage implements Resumable {
  readonly #initialCounts: SearchCounts
  #savedFindings: readonly Finding[] = []
  /** Whether the saved search may have skipped deadlocks or successors, because it checked other properties. */
  #mayHaveSkippedWork = false

  /** @param search must not have expanded a state yet */
  constructor(readonly search: CoreSearch) {
    this.#initialCounts = search.countsNow()
    search.store.moves.journal.words = []
  }

  save(): SavedSearch {
    const { store, expander, schedule, reducers, findings, generated, outside, cutByInFlight } = this.search
    const { level, levelEnds, levelCounts: whole } = schedule
    const scalars: SavedSearchJson = {
      cursor: expander.cursor,
      level,
      levelEnds,
      whole,
      findings,
      room: store.moves.arraySizes,
      counts: [generated - this.#initialCounts.generated, outside - this.#initialCounts.outside, cutByInFlight],
      reductions: reducers.map((each) => each.save?.() ?? []),
    }
    const arrays = [Int32Array.from(store.moves.journal.words!), store.components.save(), store.memory.image()]
    return { scalars, arrays: arrays.map(wordsOf) }
  }

  restore(saved: SavedSearch, hasSameDigest = true): void {
    const { search } = this
    const { schedule, expander } = search
    const { cursor, level, levelEnds, whole, findings, counts } = saved.scalars as SavedSearchJson
    if (saved.arrays.length !== 3) throw new CheckMismatch()
    this.#restoreTables(saved)
    search.generated += counts[0]
    search.outside += counts[1]
    search.cutByInFlight = counts[2]
    Object.assign(schedule, { level, levelEnds: [...levelEnds], levelCounts: whole })
    if (schedule.depth > (search.limits.depth ?? Number.POSITIVE_INFINITY)) throw new CheckMismatch()
    // States at a depth limit were only tested for successors, with no moves or counts recorded, so expand them again.
    const mayBeProbed = schedule.isAtDepthLimit || search.generated === whole?.generated
    expander.cursor = mayBeProbed ? (levelEnds.at(-2) ?? 0) : cursor
    const { memory } = search.store
    this.#mayHaveSkippedWork = (!hasSameDigest && search.judge.judgesStuck) || memory.get(field.stopped) !== 0
    memory.set(field.stopped, 0)
    // Keep only the saved deadlock findings: all other findings depend on predicates, which may have changed.
    const deadlocks = (hasSameDigest ? findings : []).filter(({ property, state }) => {
      const { decidedBy, judges } = propertyOf(search.model.protocol, property)!
      return decidedBy === 'deadlock' && !judges && state < expander.cursor
    })
    this.#savedFindings = findings
    search.setFindings([...search.findings, ...deadlocks])
    search.afterFinding()
    expander.judging.updateFlags()
  }

  /** Restores the core's tables, and verifies that the model has the saved initial states and moves. */
  #restoreTables({ scalars, arrays: [journal, components, image], version }: SavedSearch): void {
    const { search } = this
    const { store } = search
    const { memory } = store
    const { room, reductions = [] } = scalars as SavedSearchJson
    const { mailboxes, protocol } = search.model
    // File versions before 8 do not mark which messages have arrived, so resuming from them would miss deadlocks.
    if (version! < 8 && mailboxes.marksArrivals && protocol.timing.kind === 'asynchronous') throw new StepMismatch()
    const setup = layoutAndLimitsOf(memory)
    const initial = Array.from({ length: store.size }, (_, state) => isOneOf([pairOf(search, state)]))
    const calls = arrayOf(journal)
    memory.restoreImage(image)
    if (version === 6) memory.core.migrateVersion6()
    if (layoutAndLimitsOf(memory) !== setup) throw new CheckMismatch()
    store.components.restore(arrayOf(components))
    const isInitial = (state: number) => state < store.size && search.isInitial(state)
    if (isInitial(initial.length) || !initial.every((is, state) => isInitial(state) && is(pairOf(search, state))))
      throw new StepMismatch()
    try {
      for (const [index, each] of search.reducers.entries()) each.restore?.(reductions[index])
      store.moves.restore(calls, room)
    } catch (error) {
      // A journal from another model holds meaningless ids, so replaying it can throw anything.
      throw restartFor(error, 'order') || isOutOfMemory(error) ? error : new StepMismatch()
    }
  }

  *judgeAgain(): Generator<void, void> {
    const { model, store, judge, expander, findings, reductions } = this.search
    const { judging } = expander
    this.search.border.forget()
    const needsSuccessors = this.#mayHaveSkippedWork || judgesSuccessors(model) || !(yield* judging.areStillOutside())
    store.memory.core.forgetJudgements(Number(model.protocol.within !== undefined && !needsSuccessors))
    judge.forget()
    if (!(yield* judging.judgeStored(0)) || (needsSuccessors && !(yield* this.#reexpandStates())))
      throw new StepMismatch('is of another protocol: its `within` admits other states')
    // Partial-order reduction stops preserving a property once it has a verdict, so each saved verdict must still hold.
    const isReopened = ({ property }: Finding) =>
      (propertyOf(model.protocol, property)?.decidedBy ?? 'state') === 'state' &&
      !findings.some((each) => each.property === property)
    if (reductions?.partialOrder && this.#savedFindings.some(isReopened))
      throw new StepMismatch('is of another protocol: a property has changed')
  }

  /**
   * Re-expands the states that the saved search had expanded. Skips states that were expanded with an ample set: those
   * are not deadlocked, and their actions cannot affect the `within` constraint.
   *
   * @returns `false` if a new state turns up
   */
  *#reexpandStates(): Generator<void, boolean> {
    const { search } = this
    const { expander, store, generated, outside, cutByInFlight } = search
    const { cursor } = expander
    const { size, memory } = store
    const postpones = memory.get(field.usesAmpleSets)
    memory.set(field.usesAmpleSets, 0)
    let next = 0
    for (const levelEnd of search.levelEnds) {
      while (next < Math.min(levelEnd, cursor) && !search.stopped) {
        const end = postpones ? next + 1 : Math.min(levelEnd, cursor)
        expander.cursor = postpones && memory.core.countReduced(next, end) ? end : next
        do expander.advance(Math.min(next + statesPerYield, end), end)
        while (!expander.isConsistent && !search.stopped)
        if (store.size > size || search.cutByStates) return false
        next = expander.cursor
        expander.cursor = cursor
        Object.assign(search, { generated, outside, cutByInFlight })
        yield
      }
    }
    memory.set(field.usesAmpleSets, postpones)
    return true
  }
}
