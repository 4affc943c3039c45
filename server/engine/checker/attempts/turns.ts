/** Cooperative scheduling: runs an attempt as a coroutine that does one portion of work per turn. */
import type { CheckReport } from '../../../common/report/report.js'
import { type Search, workOf } from '../../search/index.js'
import type { Attempt, WorkAllowance } from './attempt.js'

/** A search that pauses by state count pauses again once that count has grown by this factor. */
export const stateGrowthBetweenPauses = 1.25

/** Decides when a search pauses, and does other work during the pause. */
export interface PauseHandler {
  /** See {@link Search.pauseAbove}. */
  pauseAbove(search: Search): number
  /** Called whenever the search pauses, even at another handler's request. @returns `true` to stop the search */
  onPause(search: Search, searched: Attempt): Promise<boolean>
}

/** Runs an attempt and its child attempts as a coroutine, which alternates with the caller of `runTurn`. */
export class Turns implements WorkAllowance {
  work = 0
  /** Set once the attempt has finished without an error. */
  report: CheckReport | undefined
  hasEnded = false
  /** The attempt's current search, while it is waiting for its next turn. */
  search: Search | undefined
  mayFinish = true
  readonly attempt: Attempt
  /** The budget of the enclosing attempt, which is charged for this work too. */
  readonly #parentBudget: WorkAllowance | undefined
  #allowedWork = 0
  #isStopped = false
  #resumeAttempt: (() => void) | undefined
  #currentTurnPromise!: { resolve(): void; reject(error: unknown): void }

  /**
   * @param isHarmless selects the errors that end only this attempt, rather than the check
   * @param run what the attempt does. Default: a single search.
   */
  constructor(
    attempt: Attempt,
    readonly isHarmless: (error: unknown) => boolean,
    readonly run = attempt.checker.search,
  ) {
    this.#parentBudget = attempt.turns
    this.attempt = { ...attempt, turns: this }
  }

  get isStopped(): boolean {
    return this.#isStopped || this.#parentBudget?.isStopped === true
  }

  get workLeft(): number {
    return Math.min(this.#allowedWork - this.work, this.#parentBudget?.workLeft ?? Number.POSITIVE_INFINITY)
  }

  /** Starts or resumes the attempt, and resolves after about `thresholds.portion` units of work. */
  runTurn(): Promise<void> {
    this.#allowedWork = this.work + this.attempt.thresholds.portion
    return new Promise((resolve, reject) => {
      this.#currentTurnPromise = { resolve, reject }
      if (this.#resumeAttempt) this.#resumeAttempt()
      else
        this.#runToEnd().then(
          () => this.#currentTurnPromise.resolve(),
          (error) => this.#currentTurnPromise.reject(error),
        )
    })
  }

  /** Stops a waiting attempt, which then reports what it has found so far. */
  async stop(): Promise<void> {
    if (this.hasEnded) return
    this.#isStopped = true
    await this.runTurn()
  }

  async spend(work: number, search = this.search): Promise<void> {
    this.work += work
    this.search = search
    await this.#parentBudget?.spend(work)
    if (this.isStopped || this.work < this.#allowedWork) return
    await new Promise<void>((resume) => {
      this.#resumeAttempt = resume
      this.#currentTurnPromise.resolve()
    })
  }

  async #runToEnd(): Promise<void> {
    try {
      this.report = await this.run(this.attempt)
    } catch (error) {
      if (!this.isHarmless(error)) throw error
    } finally {
      this.hasEnded = true
      this.search = undefined
    }
  }
}

/** Returns the unfinished coroutine in `all`, or starts a new coroutine and appends it. */
export function unfinishedOrNewTurns<T extends Turns>(all: T[], begin: () => T): T {
  if (all.every(({ hasEnded }) => hasEnded)) all.push(begin())
  return all.at(-1)!
}

/** A pause handler that charges a search's work to the attempt's budget, and waits for the next turn. */
export function pauseHandlerFor(turns: WorkAllowance, { options, thresholds }: Attempt): PauseHandler {
  // The remaining kinds of search can pause only between two BFS levels, so they pause by state count.
  const countsWork = Boolean(options.task || options.takesTurns)
  let nextSize = thresholds.first / 2
  let counted = 0
  return {
    pauseAbove: () => (turns.isStopped ? 0 : countsWork ? counted + turns.workLeft : nextSize),
    async onPause(search) {
      nextSize = search.states.size * stateGrowthBetweenPauses
      const [before, now] = [counted, search.schedule.work ?? workOf(search.countsNow())]
      counted = now
      // The count starts at 0 again if the search has restarted.
      await turns.spend(now < before ? now : now - before, search)
      return turns.isStopped
    },
  }
}
