/**
 * Real time for the programs that run machines. While a machine runs, `pure()` makes the global clock and timers throw.
 * These are the originals.
 */
import { inTask } from './handlers/microtasks.js'
import { pure } from './values/purity.js'

/** The present moment, in milliseconds. The argument tells these calls from the user's: see values/keptSources.ts. */
export const now: () => number = Function.prototype.bind.call(performance.now, performance, 'engine')
const later = setImmediate

/** Lets the process handle other events, such as an abort. */
export const pause = (): Promise<void> => new Promise((resolve) => void later(resolve))

/** Time between two pauses of long work, in milliseconds. */
export const slice = 40

/** Does long work in slices of real time, with a pause after each. Several pieces of work can share the slices. */
export class Slices {
  #end = now() + slice

  /** @param between called after each pause; if it throws, the work ends with this error */
  constructor(readonly between: () => void = () => {}) {}

  /**
   * Does the work in an environment without clock and randomness.
   *
   * @param work advances by one step each time `next` is called
   */
  async run<T>(work: Iterator<unknown, T>): Promise<T> {
    for (;;) {
      if (now() >= this.#end) {
        await pause()
        this.between()
        this.#end = now() + slice
      }
      const last = await inTask(() =>
        pure(() => {
          for (;;) {
            const step = work.next()
            if (step.done || now() >= this.#end) return step
          }
        }),
      )
      if (last.done) return last.value
    }
  }
}
