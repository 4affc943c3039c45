import { ProtocolError } from '../../../protocols/model/index.js'
import { pure } from '../../semantics/index.js'
import type { CheckOptions, Ended } from '../options.js'
import { OtherSteps, type Search } from '../search.js'
import { CheckpointFile } from './checkpointFile.js'

/** Default interval between two checkpoints, in seconds. */
const defaultEvery = 60

/** A search that is saved, and the file that holds it. */
interface SavedTo {
  readonly search: Search
  readonly file: CheckpointFile
  /** Interval between two checkpoints, in seconds. */
  readonly every: number
  readonly signal: AbortSignal | undefined
}

/**
 * Checkpoints of a search: when they are written, and when the file is deleted. Does nothing if the check has no
 * checkpoint.
 */
export class Checkpoints {
  /** Wall time of the search at the last checkpoint, in seconds. */
  #last: number
  /** Wall time of the search when this check began to add to it, in seconds. */
  #resumedAt: number
  /** Are all states of the search judged? Otherwise the file stays as it is. */
  #isJudged: boolean

  private constructor(
    readonly saved: SavedTo | undefined,
    /** Wall time of the search before this process continued it, in seconds. */
    readonly seconds: number,
    /** Does the search continue from the file? Then {@link judgeAgain} has to come first. */
    readonly isResumed = false,
  ) {
    this.#resumedAt = this.#last = seconds
    this.#isJudged = !isResumed
  }

  /**
   * Creates the checkpoints of a search. If the file exists, the search continues from it.
   *
   * @throws ProtocolError if this kind of search cannot be saved, or if the file belongs to another check
   */
  static async of(search: Search, options: CheckOptions): Promise<Checkpoints> {
    const { checkpoint: wanted, signal } = options
    if (wanted === undefined) return new Checkpoints(undefined, 0)
    if (search.model.hasConditions) {
      throw new ProtocolError(
        'A checkpoint cannot hold inputs with a condition. Remove `checkpoint`, or `when` of the inputs.',
      )
    }
    if (search.model.queues) {
      throw new ProtocolError('A checkpoint cannot hold full queues. Remove `checkpoint`, or `capacity`.')
    }
    if (!search.keepJournal()) {
      throw new ProtocolError(
        search.model.times
          ? 'A checkpoint cannot hold the clocks that machines read (`skew` in the timing). Remove `checkpoint`.'
          : search.model.relative
            ? 'A checkpoint cannot hold numbers that only grow. Remove `checkpoint`, or `growing` of the protocol.'
            : 'A checkpoint needs a breadth-first search without reductions. Remove `checkpoint`, or remove `order` and `reductions`.',
      )
    }
    const { file: path, every } = typeof wanted === 'string' ? { file: wanted, every: defaultEvery } : wanted
    const file = new CheckpointFile(path, search.model, options, search.model.values.forgotten === undefined)
    const saved = await file.load()
    try {
      if (saved) pure(() => search.restore(saved))
    } catch (error) {
      if (!(error instanceof OtherSteps)) throw error
      throw file.fault('is of another protocol, or of an earlier version in which this protocol had other steps')
    }
    return new Checkpoints({ search, file, every, signal }, saved?.seconds ?? 0, saved !== undefined)
  }

  /**
   * Judges the states of the file again, because no digest shows that the predicates are the same. Pauses often.
   *
   * @throws ProtocolError if `within` admits other states than those of the file
   */
  *judgeAgain(): Generator<void, void> {
    if (!this.saved) return
    try {
      yield* this.saved.search.judgeAgain()
    } catch (error) {
      if (!(error instanceof OtherSteps)) throw error
      throw this.saved.file.fault('is of another protocol: its `within` admits other states')
    }
  }

  /** Notes that the search goes on, so that the time of reading and judging the file is not part of its limit. */
  resumeAt(seconds: number): void {
    this.#isJudged = true
    this.#resumedAt = this.#last = seconds
  }

  /** Does the check have a checkpoint? */
  get areWritten(): boolean {
    return this.saved !== undefined
  }

  /**
   * Converts a limit on the time of this check into a limit on the time of the whole search, earlier checks included.
   * In seconds.
   */
  until(seconds: number | undefined): number | undefined {
    return seconds === undefined ? undefined : seconds + this.#resumedAt
  }

  /** Writes a checkpoint if the last one is old enough. @param seconds wall time of the search */
  async writeIfDue(seconds: number): Promise<void> {
    if (!this.saved) return
    const { search, file, every, signal } = this.saved
    if (seconds < this.#last + every) return
    await file.store(search.save(), seconds, signal)
    this.#last = seconds
  }

  /** Deletes the file if the search is complete; writes a last checkpoint if a limit has ended the search. */
  async end(ended: Ended | undefined, seconds: number): Promise<void> {
    if (!this.saved) return
    const { search, file } = this.saved
    if (ended === undefined) await file.remove()
    // When memory runs out, the tables may be incomplete. So the checkpoint before stays.
    else if (ended !== 'memory') await file.store(search.save(), seconds)
  }

  /**
   * Writes a checkpoint of an interrupted search while the check returns its report. The search must not change after
   * this call.
   */
  writeInterrupted(seconds: number): void {
    if (this.#isJudged) this.saved?.file.storeLater(this.saved.search.save(), seconds)
  }
}
