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
  readonly #words: Spool
  /** Position of the next entry to replay, and the end of the restored entries. */
  #next = 0
  #end = 0
  #checksum = 0
  /** If the protocol's digest differs, the logged states are not trusted, and every expansion is recomputed. */
  #hasSameDigest = true
  readonly #steps = new Set<Step>()
  /** Pairs of a local state and an environment state (remaining budgets, active partition) already expanded. */
  readonly #expanded = new PairMemo()
  /** Components of the expanded state, and of one of its successors. */
  readonly #parent: Int32Array
  readonly #child: Int32Array
  readonly #childPair: VectorPair

  constructor(readonly expander: DirectExpander) {
    const { model } = expander.search
    this.#words = new Spool(expander.store.files, 1)
    this.#parent = new Int32Array(model.width + model.nodes.length)
    this.#child = this.#parent.slice()
    this.#childPair = pairIn(model, this.#child)
    expander.log = this
  }

  save(): SavedSearch {
    return { scalars: {}, arrays: [this.#words] }
  }

  restore({ arrays: [log, ...others] }: SavedSearch, hasSameDigest = true): void {
    if (others.length > 0) throw new CheckMismatch()
    this.#hasSameDigest = hasSameDigest
    for (const piece of log.pieces()) this.#words.push(piece)
    this.#end = log.length
  }

  *judgeAgain(): Generator<void, void> {
    while (this.#next < this.#end && !this.expander.search.run(now, 0)) yield
  }

  expand(state: number): void {
    const { successors, model } = this.expander.search
    this.#parent.set(successors.configuration)
    this.#parent.set(successors.network, model.width)
    this.#checksum = state
    // Checksum the inputs' `when` conditions too: they read the whole state, so cached steps do not cover them.
    for (let input = 0; input < model.inputs.length; input++) {
      if (!model.inputs[input].when) this.#mix([1])
      for (const condition of model.conditions.numbersOf(input))
        this.#mix([Number(unlessFailing(() => successors.meetsCondition(condition)) ?? 2)])
    }
    if (this.#next < this.#end) this.#replay()
    else this.#words.push(this.#computeEntry())
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { configuration, network, progress } = this.expander.search.successors
    this.#mix([kind, a, b, Number(progress)])
    this.#mix(configuration)
    this.#mix(network)
    if (step && !this.#steps.has(step)) {
      this.#steps.add(step)
      this.#mix([step.observations, Number(step.handled), Number(step.silent), ...step.sent])
    }
    return this.expander.successor(kind, a, b, step)
  }

  #computeEntry(): number[] {
    const { search } = this.expander
    const { generated, judge, model } = search
    const { size } = search.states
    const [checksum, novelty, judgesSteps] = [this.#checksum, this.#uncachedWork(), judge.judgesSteps]
    const environment = this.#parent[model.nodes.length]
    for (const local of this.#parent.subarray(0, model.nodes.length))
      if (this.#expanded.get(local, environment) < 0) this.#expanded.add(local, environment, 0)
    this.#compute()
    const choosesActions = search.reducers.some(({ report }) => report?.partialOrder)
    if (this.#uncachedWork() !== novelty || judgesSteps || choosesActions || !search.successors.progress)
      return [recomputeMarker, this.#checksum]
    const entry = [search.generated - generated, checksum, search.states.size - size]
    for (let state = size; state < search.states.size; state++) {
      search.readState(state, this.#childPair.configuration, this.#childPair.network)
      for (let at = 0; at < this.#child.length; at++)
        if (this.#child[at] !== this.#parent[at]) entry.push(at, this.#child[at])
      entry.push(-1)
    }
    return entry
  }

  #replay(): void {
    const { search } = this.expander
    const read = () => this.#words.at(this.#next++)
    try {
      if (!this.#hasSameDigest) {
        this.#verifyEntry(read)
        return
      }
      const [successors, checksum] = [read(), read()]
      if (successors === recomputeMarker) this.#compute()
      if (checksum !== this.#checksum && !search.stopped) throw new StepMismatch()
      if (successors === recomputeMarker) return
      search.generated += successors
      for (let left = read(); left > 0 && !search.stopped; left--) {
        this.#child.set(this.#parent)
        for (let at = read(); at >= 0; at = read()) this.#child[at] = read()
        if (!this.expander.admitRecorded(this.#childPair)) throw new StepMismatch()
      }
    } catch (error) {
      // The protocol must have changed, because no checkpoint is written after a machine or predicate has failed.
      throw error instanceof ProtocolError ? new StepMismatch() : error
    }
  }

  #verifyEntry(read: () => number): void {
    const entry = this.#computeEntry()
    const expected = this.#words.at(this.#next) === recomputeMarker ? [recomputeMarker, this.#checksum] : entry
    if (!this.expander.search.stopped && expected.some((word) => word !== read())) throw new StepMismatch()
  }

  #compute(): void {
    const { search } = this.expander
    this.expander.expandLoaded(this)
    this.#mix([search.states.size, search.outside, search.judge.judgesSteps ? 1 : 0])
  }

  /** A counter that increases whenever an expansion misses a cache or excludes a successor. */
  #uncachedWork(): number {
    const { model, outside, cutByInFlight } = this.expander.search
    const { localStates, mailboxes, queues } = model
    const flags = Number(queues?.hasOverflowed ?? 0) + Number(localStates.table.timerLists.ties.found)
    const values = localStates.all.length + mailboxes.size
    return PairMemo.additions + localStates.computed + this.#steps.size + values + flags + outside + cutByInFlight
  }

  #mix(words: ArrayLike<number>): void {
    for (let at = 0; at < words.length; at++) this.#checksum = mixPair(this.#checksum, words[at]) | 0
  }
}
