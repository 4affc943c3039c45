/**
 * Budget for shrinking a violation. It counts steps rather than time, so that a campaign finds the same causes on every
 * machine. Only cancellation by the user ends it early.
 */
export class Effort {
  spent = 0
  /** Number of steps in the smallest run so far. */
  smallest: number | undefined
  isStopped = false
  #sinceSmaller = 0

  /** @param property that is violated @param limit maximum number of steps that are tried */
  constructor(
    readonly property: string,
    readonly limit: number,
  ) {}

  /** Counts steps that were tried. */
  spend(steps: number): void {
    this.spent += steps
    this.#sinceSmaller += steps
  }

  /** Called when a run with this number of steps shows the same violation. */
  found(steps: number): void {
    if (steps < (this.smallest ?? Number.POSITIVE_INFINITY)) this.#sinceSmaller = 0
    this.smallest = steps
  }

  /** Stops shrinking. The smallest run so far is the result. */
  stop(): void {
    this.isStopped = true
  }

  get isOver(): boolean {
    return this.isStopped || this.spent >= this.limit
  }

  /** Have so many steps been tried without success that more attempts are hardly worth it? */
  get isHopeless(): boolean {
    return this.isOver || this.#sinceSmaller > Math.max(leastTried, triedPerStep * (this.smallest ?? 0))
  }
}

/** Shrinking tries at least this many steps before it gives up: enough to remove each step of a 100-step run, twice. */
const leastTried = 20_000
const triedPerStep = 30
