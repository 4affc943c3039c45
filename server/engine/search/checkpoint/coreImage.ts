import { restartFor } from '../../confinement/index.js'
import { type Finding, propertyOf } from '../../properties/index.js'
import type { CoreSearch } from '../assemble.js'
import { judgesSuccessors } from '../core/coreJudging.js'
import { type CoreMemory, field, isOutOfMemory } from '../core/coreMemory.js'
import { StepMismatch } from '../core/journal.js'
import type { SearchCounts } from '../parts.js'
import { isOneOf, pairOf } from '../vectorPairs.js'
import { arrayOf, CheckMismatch, type Resumable, type SavedSearch, wordsOf } from './fileFormat.js'

/** Header fields with the memory layout and the search limits. They must match the checkpoint's. */
const setupFields = [
  field.components,
  field.configuration,
  field.nodes,
  field.observers,
  field.messageBytes,
  field.mailboxMoves,
  field.judgesStuck,
  field.bounded,
  field.maxStates,
  field.maxInFlight,
]
/** Header fields that point to optional tables. */
const optionalTables = [field.steps, field.symmetry]

const setupOf = (memory: CoreMemory): string =>
  [
    ...setupFields.map((offset) => memory.get(offset)),
    ...optionalTables.map((offset) => memory.get(offset) !== 0),
  ].join()

const statesPerYield = 1024

/** These names are part of the file format. */
interface ImageScalars {
  readonly cursor: number
  readonly level: number
  readonly levelEnds: number[]
  readonly whole: SearchCounts | undefined
  readonly findings: readonly Finding[]
  /** Successor counts: total, outside `within`, and over the in-flight limit. Excludes initial states. */
  readonly counts: readonly number[]
  readonly room: readonly (readonly number[])[]
  readonly reductions?: readonly (readonly number[])[]
}

/** Checkpoints a WebAssembly search as a memory image, plus the journal that maps its ids back to values. */
export class CoreImage implements Resumable {
  readonly #initial: SearchCounts
  #savedFindings: readonly Finding[] = []
  /** Whether the saved search may have skipped deadlocks or successors, because it checked other properties. */
  #mayHaveSkippedWork = false

  /** @param search must not have expanded a state yet */
  constructor(readonly search: CoreSearch) {
    this.#initial = search.countsNow()
    search.store.moves.journal.words = []
  }

  save(): SavedSearch {
    const { store, expander, schedule, reducers, findings, generated, outside, cutByInFlight } = this.search
    const { level, levelEnds, levelCounts: whole } = schedule
    const scalars: ImageScalars = {
      cursor: expander.cursor,
      level,
      levelEnds,
      whole,
      findings,
      room: store.moves.arraySizes,
      counts: [generated - this.#initial.generated, outside - this.#initial.outside, cutByInFlight],
      reductions: reducers.map((each) => each.save?.() ?? []),
    }
    const arrays = [Int32Array.from(store.moves.journal.words!), store.components.save(), store.memory.image()]
    return { scalars, arrays: arrays.map(wordsOf) }
  }

  restore(saved: SavedSearch, hasSameDigest = true): void {
    const { search } = this
    const { schedule, expander } = search
    const { cursor, level, levelEnds, whole, findings, counts } = saved.scalars as ImageScalars
    if (saved.arrays.length !== 3) throw new CheckMismatch()
    this.#restoreTables(saved)
    search.generated += counts[0]
    search.outside += counts[1]
    search.cutByInFlight = counts[2]
    Object.assign(schedule, { level, levelEnds: [...levelEnds], levelCounts: whole })
    if (schedule.depth > (search.limits.depth ?? Number.POSITIVE_INFINITY)) throw new CheckMismatch()
    // States at a depth limit were only probed, without recording moves or counting successors, so revisit them.
    const mayBeProbed = schedule.isAtDepthLimit || search.generated === whole?.generated
    expander.cursor = mayBeProbed ? (levelEnds.at(-2) ?? 0) : cursor
    const { memory } = search.store
    this.#mayHaveSkippedWork = (!hasSameDigest && search.judge.judgesStuck) || memory.get(field.stopped) !== 0
    memory.set(field.stopped, 0)
    // Only `noDeadlock` findings can be kept: all others depend on predicates, which may have changed.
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
    const { room, reductions = [] } = scalars as ImageScalars
    const { mailboxes, protocol } = search.model
    // These versions do not mark arrived messages, so resuming would miss deadlocks.
    if (version! < 8 && mailboxes.marksArrivals && protocol.timing.kind === 'asynchronous') throw new StepMismatch()
    const setup = setupOf(memory)
    const initial = Array.from({ length: store.size }, (_, state) => isOneOf([pairOf(search, state)]))
    const calls = arrayOf(journal)
    memory.restoreImage(image)
    if (version === 6) memory.core.migrateVersion6()
    if (setupOf(memory) !== setup) throw new CheckMismatch()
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
    if (!(yield* judging.judgeStored(0)) || (needsSuccessors && !(yield* this.#expandAgain())))
      throw new StepMismatch('is of another protocol: its `within` admits other states')
    // Partial-order reduction stops preserving a property once it is decided, so that finding must still stand.
    const isReopened = ({ property }: Finding) =>
      (propertyOf(model.protocol, property)?.decidedBy ?? 'state') === 'state' &&
      !findings.some((each) => each.property === property)
    if (reductions?.partialOrder && this.#savedFindings.some(isReopened))
      throw new StepMismatch('is of another protocol: a property has changed')
  }

  /**
   * Re-expands the states before the cursor. Skips those expanded with an ample set: they are not deadlocked, and their
   * actions are invisible to `within`.
   *
   * @returns `false` if a new state turns up
   */
  *#expandAgain(): Generator<void, boolean> {
    const { search } = this
    const { expander, store, generated, outside, cutByInFlight } = search
    const { cursor } = expander
    const { size, memory } = store
    const postpones = memory.get(field.postpones)
    memory.set(field.postpones, 0)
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
    memory.set(field.postpones, postpones)
    return true
  }
}
