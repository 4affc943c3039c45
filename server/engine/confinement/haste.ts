/** Work that goes on after an interruption, because the report needs it, gets a moment to finish, and then hurries. */
import { getOrMake, runToEnd } from '../../common/util/collections.js'
import { Slices } from './realTime.js'
import { now } from './timeouts.js'
import { pure } from './values/purity.js'

/** With the advice before it and the printing after it, the report comes within two seconds. */
export const interruptGraceMs = 700

const noticedAt = new WeakMap<AbortSignal, number>()

/** Is the grace after an interruption over? It begins when this is first asked about the aborted signal. */
export const isLateFor = (signal: AbortSignal | undefined): boolean =>
  signal?.aborted === true && now() >= getOrMake(noticedAt, signal, now) + interruptGraceMs

/** Work that yields often, and is told each time whether it is late. */
export type Hurriable<T> = Generator<undefined, T, boolean | undefined>

/** Does the work in slices. */
export function hurriedBy<T>(signal: AbortSignal | undefined, work: Hurriable<T>): Promise<T> {
  return new Slices().run({ next: () => work.next(isLateFor(signal)) })
}

/** Does the work without pauses. */
export const atOnce = <T>(work: Iterator<unknown, T>): T => pure(() => runToEnd(work))

/** Does the work in slices, and gives it up when it is late. */
export const unlessInterrupted = <T>(signal: AbortSignal | undefined, work: Iterator<unknown, T>) =>
  hurriedBy(signal, unlessLate(work))

/** @returns `undefined` if the work was given up, because it was late */
export function* unlessLate<T>(work: Iterator<unknown, T>): Hurriable<T | undefined> {
  while (!(yield)) {
    const step = work.next()
    if (step.done) return step.value
  }
  return undefined
}
