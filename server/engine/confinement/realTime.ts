/**
 * Real time for the programs that run machines. While a machine runs, `pure()` makes the global clock and timers throw.
 * These are the originals.
 */
import { inTask } from './effects/microtasks.js'
import { now, slice } from './timeouts.js'
import { pure } from './values/purity.js'

/** A module that is loaded on demand cannot keep the originals itself, because they may be replaced by then. */
export const realTimers = { setImmediate, setTimeout }

/** Lets the process handle other events, such as an abort. */
export const pause = (): Promise<void> => new Promise((resolve) => void realTimers.setImmediate(resolve))

/** Runs one slice of work: with a time limit, or without. See `Speculation`. */
export type SliceRunner = <T>(work: () => T) => T

export const unlimited: SliceRunner = (work) => work()

/** Does long work in slices of real time, with a pause after each. Several pieces of work can share the slices. */
export class Slices {
  #end = now() + slice

  /** @param between called after each pause; if it throws, the work ends with this error */
  constructor(
    readonly between: () => void = () => {},
    readonly runSlice = unlimited,
  ) {}

  /**
   * Does the work in an environment without clock and randomness.
   *
   * @param work advances by one step each time `next` is called
   */
  async run<T>(work: Iterator<unknown, T>): Promise<T> {
    const untilPause = () => {
      for (;;) {
        const step = work.next()
        if (step.done || now() >= this.#end) return step
      }
    }
    for (;;) {
      if (now() >= this.#end) {
        await pause()
        this.between()
        this.#end = now() + slice
      }
      const last = await inTask(() => pure(() => this.runSlice(untilPause)))
      if (last.done) return last.value
    }
  }
}
