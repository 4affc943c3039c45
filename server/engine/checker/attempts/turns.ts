/** Both sides of an attempt that runs only when it is given a turn. */
import type { CheckReport } from '../../../common/report/report.js'
import { type Search, workOf } from '../../search/index.js'
import type { Attempt, WorkAllowance } from './attempt.js'

/** A search that pauses by its size does so again when it has grown by this factor. */
export const pauseFactor = 1.25

/** What runs while a search pauses. */
export interface PauseHandler {
  /** See {@link Search.pauseAbove}. */
  pauseAbove(search: Search): number
  /** The search has paused, perhaps for somebody else. @returns `true` if it need not go on */
  onPause(search: Search, searched: Attempt): Promise<boolean>
}

/** An attempt that takes turns, with all that it derives. Only the giver or the attempt runs at any time. */
export class Turns implements WorkAllowance {
  work = 0
  /** Present if it has ended without an error. */
  report: CheckReport | undefined
  hasEnded = false
  /** The attempt's latest search, as long as that search waits. */
  search: Search | undefined
  mayFinish = true
  readonly attempt: Attempt
  /** The turns of the giver, which count this work too. */
  readonly #outer: WorkAllowance | undefined
  #allowedWork = 0
  #isStopped = false
  #resume: (() => void) | undefined
  #caller!: { resolve(): void; reject(error: unknown): void }

  /**
   * @param isHarmless does an error end only this attempt, and not the check?
   * @param run what the attempt does. Default: one search.
   */
  constructor(
    attempt: Attempt,
    readonly isHarmless: (error: unknown) => boolean,
    readonly run = attempt.checker.search,
  ) {
    this.#outer = attempt.turns
    this.attempt = { ...attempt, turns: this }
  }

  get isStopped(): boolean {
    return this.#isStopped || this.#outer?.isStopped === true
  }

  get workLeft(): number {
    return Math.min(this.#allowedWork - this.work, this.#outer?.workLeft ?? Number.POSITIVE_INFINITY)
  }

  /** Begins or continues the attempt, for about one portion of work. */
  runTurn(): Promise<void> {
    this.#allowedWork = this.work + this.attempt.thresholds.portion
    return new Promise((resolve, reject) => {
      this.#caller = { resolve, reject }
      if (this.#resume) this.#resume()
      else
        this.#runToEnd().then(
          () => this.#caller.resolve(),
          (error) => this.#caller.reject(error),
        )
    })
  }

  /** Ends the attempt if it is waiting. It then reports what it has found. */
  async stop(): Promise<void> {
    if (this.hasEnded) return
    this.#isStopped = true
    await this.runTurn()
  }

  async spend(work: number, search = this.search): Promise<void> {
    this.work += work
    this.search = search
    await this.#outer?.spend(work)
    if (this.isStopped || this.work < this.#allowedWork) return
    await new Promise<void>((resume) => {
      this.#resume = resume
      this.#caller.resolve()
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

/** The attempt that waits. If there is none, a new one is added. */
export function currentOrNew<T extends Turns>(all: T[], begin: () => T): T {
  if (all.every(({ hasEnded }) => hasEnded)) all.push(begin())
  return all.at(-1)!
}

/** The pauses in which one search of an attempt pays for its work, and waits for its next turn. */
export function pauseHandlerFor(turns: WorkAllowance, { options, thresholds }: Attempt): PauseHandler {
  // Other searches can only pause between two levels.
  const countsWork = Boolean(options.task || options.takesTurns)
  let nextSize = thresholds.first / 2
  let counted = 0
  return {
    pauseAbove: () => (turns.isStopped ? 0 : countsWork ? counted + turns.workLeft : nextSize),
    async onPause(search) {
      nextSize = search.states.size * pauseFactor
      const [before, now] = [counted, search.schedule.work ?? workOf(search.countsNow())]
      counted = now
      // A search that has begun again counts from 0.
      await turns.spend(now < before ? now : now - before, search)
      return turns.isStopped
    },
  }
}
