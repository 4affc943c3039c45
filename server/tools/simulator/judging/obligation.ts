/** The waits of one liveness property for its goal in a run. Times are in microseconds. */
export class Obligation {
  /** Start of the current wait; `undefined` if there is none. */
  since: number | undefined

  /** @param met the waits that succeeded, which the instances of a `forEach` share */
  constructor(readonly met = { longest: -1 }) {}

  meet(now: number): void {
    if (this.since !== undefined) this.met.longest = Math.max(this.met.longest, now - this.since)
    this.since = undefined
  }

  /**
   * Does the current wait leave the whole property undecided? Under load, every run ends during some wait. So a wait is
   * only left out if the run has seen one as long succeed, and could have seen the deadline pass.
   */
  isInDoubt(now: number, deadline: number): boolean {
    return this.since !== undefined && (deadline > now || now - this.since > this.met.longest)
  }
}

/** A property whose deadline has not passed at the end of a run. */
export interface OpenDeadline {
  readonly name: string
  readonly isInDoubt: boolean
}
