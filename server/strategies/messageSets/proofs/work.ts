/** A long computation. It yields often, so that it can wait for its turn or be interrupted. */
export type Resumable<Result = void> = Generator<void, Result>

/** What each kind of operation costs, in the unit of `workOf`. */
const workPerOperation = { localStep: 40, call: 3, clause: 2, tuple: 0.1, watch: 0.03, edge: 0.01, word: 0.002 }
const workBetweenPauses = 1000

/** Measures effort by counting operations, which, unlike time, gives the same result on every computer. */
export class WorkMeter {
  work = 0
  #workAtNextPause = 0

  count(kind: keyof typeof workPerOperation, times = 1): void {
    this.work += workPerOperation[kind] * times
  }

  /** Whether it is time to yield. For loops whose iterations cost less than a `yield`. */
  isPauseDue(): boolean {
    if (this.work < this.#workAtNextPause) return false
    this.#workAtNextPause = this.work + workBetweenPauses
    return true
  }
}

/** Thrown to leave a property to the other searches. While tables are being recorded, it applies to all properties. */
export class ProofAbandoned extends Error {}

/** Wraps an error of `within` that ends the check. Other errors in a proof may come from unreachable steps. */
export class BoundFailure extends Error {}
