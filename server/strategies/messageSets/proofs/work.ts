/** A long computation. It yields often, so that it can wait for its turn or be interrupted. */
export type Resumable<Result = void> = Generator<void, Result>

/** What each kind of operation costs, in the unit of `workOf`. */
const costs = { localStep: 40, call: 3, clause: 2, tuple: 0.1, watch: 0.03, edge: 0.01, word: 0.002 }
const workBetweenPauses = 1000

/** Counts work, which, unlike time, is the same on every computer. */
export class WorkMeter {
  work = 0
  #nextPause = 0

  count(kind: keyof typeof costs, times = 1): void {
    this.work += costs[kind] * times
  }

  /** Whether it is time to yield. For loops whose iterations cost less than a `yield`. */
  isPauseDue(): boolean {
    if (this.work < this.#nextPause) return false
    this.#nextPause = this.work + workBetweenPauses
    return true
  }
}

/** Thrown to leave a property to the other searches; all properties, if the tables are not yet complete. */
export class ProofAbandoned extends Error {}

/** Wraps an error of `within` that ends the check. Other errors in a proof may come from unreachable steps. */
export class BoundFailure extends Error {}
