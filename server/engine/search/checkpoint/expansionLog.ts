import { ProtocolError } from '../../../../protocols/model/index.js'
import { now } from '../../confinement/index.js'
import { mixPair, PairMemo } from '../../interning/index.js'
import type { Step, SuccessorSink, VectorPair } from '../../semantics/index.js'
import { unlessFailing } from '../contentRuns/endings.js'
import { StepMismatch } from '../core/journal.js'
import type { DirectExpander } from '../directExpander.js'
import { Spool } from '../storage/recordFiles.js'
import { pairIn } from '../vectorPairs.js'
import { CheckMismatch, type Resumable, type SavedSearch } from './fileFormat.js'

/** Logged in place of the successor count if a replay must recompute the expansion. */
const recomputeMarker = -1

/**
 * Checkpoints a {@link DirectExpander} search as a log of its expansions. The search is deterministic, so replaying the
 * log rebuilds its store, schedule and reductions.
 * Most expansions only hit cached steps. For these the log lists the new states, which a replay adds without computing
 * successors. The others are recomputed, which interns the same values again, and a checksum verifies that the machines
 * still behave the same.
 * An entry is `recomputeMarker, checksum` or `successors, checksum, new states`. Each new state is encoded as a diff
 * from its predecessor: `index, value, ..., -1`.
 */
export class ExpansionLog implements Resumable, SuccessorSink {
  readonly #log: Spool
  /** Offsets in the log, in words: of the next entry to replay, and of the end of the restored entries. */
  #replayOffset = 0
  #replayEndOffset = 0
  #checksum = 0
  /** Whether the checkpoint has this protocol's digest. If not, every logged expansion is recomputed and compared. */
  #hasSameDigest = true
  readonly #seenSteps = new Set<Step>()
  /** The (local state, environment state) pairs expanded so far. The environment holds fault budgets and partitions. */
  readonly #expandedPairs = new PairMemo()
  /** Component vectors of the state being expanded, and of one of its successors. */
  readonly #parentVector: Int32Array
  readonly #childVector: Int32Array
  readonly #childPair: VectorPair

  constructor(readonly expander: DirectExpander) {
    const { model } = expander.search
    this.#log = new Spool(expander.store.files, 1)
    this.#parentVector = new Int32Array(model.width + model.nodes.length)
    this.#childVector = this.#parentVector.slice()
    this.#childPair = pairIn(model, this.#childVector)
    expander.log = this
  }

  save(): SavedSearch {
    return { scalars: {}, arrays: [this.#log] }
  }

  restore({ arrays: [log, ...others] }: SavedSearch, hasSameDigest = true): void {
    if (others.length > 0) throw new CheckMismatch()
    this.#hasSameDigest = hasSameDigest
    for (const piece of log.pieces()) this.#log.push(piece)
    this.#replayEndOffset = log.length
  }

  *judgeAgain(): Generator<void, void> {
    while (this.#replayOffset < this.#replayEndOffset && !this.expander.search.run(now, 0)) yield
  }

  expand(state: number): void {
    const { successors, model } = this.expander.search
    this.#parentVector.set(successors.configuration)
    this.#parentVector.set(successors.network, model.width)
    this.#checksum = state
    // Add the inputs' `when` conditions to the checksum: they read the whole state, so no cached step covers them.
    for (let input = 0; input < model.inputs.length; input++) {
      if (!model.inputs[input].when) this.#addToChecksum([1])
      for (const condition of model.conditions.numbersOf(input))
        this.#addToChecksum([Number(unlessFailing(() => successors.meetsCondition(condition)) ?? 2)])
    }
    if (this.#replayOffset < this.#replayEndOffset) this.#replayEntry()
    else this.#log.push(this.#computeEntry())
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { configuration, network, progress } = this.expander.search.successors
    this.#addToChecksum([kind, a, b, Number(progress)])
    this.#addToChecksum(configuration)
    this.#addToChecksum(network)
    if (step && !this.#seenSteps.has(step)) {
      this.#seenSteps.add(step)
      this.#addToChecksum([step.observations, Number(step.handled), Number(step.silent), ...step.sent])
    }
    return this.expander.successor(kind, a, b, step)
  }

  #computeEntry(): number[] {
    const { search } = this.expander
    const { generated, judge, model } = search
    const { size } = search.states
    const [checksum, novelty, judgesSteps] = [this.#checksum, this.#uncachedWorkCount(), judge.judgesSteps]
    const environment = this.#parentVector[model.nodes.length]
    for (const local of this.#parentVector.subarray(0, model.nodes.length))
      if (this.#expandedPairs.get(local, environment) < 0) this.#expandedPairs.add(local, environment, 0)
    this.#computeSuccessors()
    const choosesActions = search.reducers.some(({ report }) => report?.partialOrder)
    if (this.#uncachedWorkCount() !== novelty || judgesSteps || choosesActions || !search.successors.progress)
      return [recomputeMarker, this.#checksum]
    const entry = [search.generated - generated, checksum, search.states.size - size]
    for (let state = size; state < search.states.size; state++) {
      search.readState(state, this.#childPair.configuration, this.#childPair.network)
      for (let at = 0; at < this.#childVector.length; at++)
        if (this.#childVector[at] !== this.#parentVector[at]) entry.push(at, this.#childVector[at])
      entry.push(-1)
    }
    return entry
  }

  #replayEntry(): void {
    const { search } = this.expander
    const read = () => this.#log.at(this.#replayOffset++)
    try {
      if (!this.#hasSameDigest) {
        this.#verifyEntry(read)
        return
      }
      const [successors, checksum] = [read(), read()]
      if (successors === recomputeMarker) this.#computeSuccessors()
      if (checksum !== this.#checksum && !search.stopped) throw new StepMismatch()
      if (successors === recomputeMarker) return
      search.generated += successors
      for (let left = read(); left > 0 && !search.stopped; left--) {
        this.#childVector.set(this.#parentVector)
        for (let at = read(); at >= 0; at = read()) this.#childVector[at] = read()
        if (!this.expander.admitRecorded(this.#childPair)) throw new StepMismatch()
      }
    } catch (error) {
      // The protocol must have changed, because no checkpoint is written after a machine or predicate has failed.
      throw error instanceof ProtocolError ? new StepMismatch() : error
    }
  }

  #verifyEntry(read: () => number): void {
    const entry = this.#computeEntry()
    const expected = this.#log.at(this.#replayOffset) === recomputeMarker ? [recomputeMarker, this.#checksum] : entry
    if (!this.expander.search.stopped && expected.some((word) => word !== read())) throw new StepMismatch()
  }

  #computeSuccessors(): void {
    const { search } = this.expander
    this.expander.expandLoaded(this)
    this.#addToChecksum([search.states.size, search.outside, search.judge.judgesSteps ? 1 : 0])
  }

  /** A counter that increases whenever an expansion misses a cache or excludes a successor. */
  #uncachedWorkCount(): number {
    const { model, outside, cutByInFlight } = this.expander.search
    const { localStates, mailboxes, queues } = model
    const flags = Number(queues?.hasOverflowed ?? 0) + Number(localStates.table.timerLists.ties.found)
    const values = localStates.all.length + mailboxes.size
    return PairMemo.additions + localStates.computed + this.#seenSteps.size + values + flags + outside + cutByInFlight
  }

  #addToChecksum(words: ArrayLike<number>): void {
    for (let at = 0; at < words.length; at++) this.#checksum = mixPair(this.#checksum, words[at]) | 0
  }
}
