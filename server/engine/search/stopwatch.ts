import { cpuUsage } from '../code/analysisTime.js'
import { now } from '../confinement/index.js'
import type { CheckOptions } from './options.js'

/**
 * Measures the time since a check or one of its searches began. The thread that runs a check works all the time, so on
 * an idle host its CPU time is the elapsed time, however many threads help it.
 */
export class Stopwatch {
  readonly #cpuAtStart = cpuUsage()

  constructor(readonly startedAtMs = now()) {}

  get seconds(): number {
    return (now() - this.startedAtMs) / 1000
  }

  /** The time that counts towards a limit. A default limit counts CPU time, so that a busy host changes no verdict. */
  countedFor({ seconds }: Pick<CheckOptions, 'seconds'>): number {
    if (seconds !== undefined) return this.seconds
    const { user, system } = cpuUsage(this.#cpuAtStart)
    return (user + system) / 1e6
  }
}
