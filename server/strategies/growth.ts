import type { Attempt } from '../engine/checker/attempts/attempt.js'
import { maxProbePortions } from '../engine/checker/attempts/growthProbe.js'
import { type Status, Strategy } from '../engine/checker/attempts/portfolio/strategy.js'
import { isUnlimited } from '../engine/search/index.js'

/** Gives the growth probe its turns. It has no verdicts, but tells the other strategies what keeps growing. */
export class Growth extends Strategy {
  readonly verdicts = {}
  #isUrgent = false

  static override isRuledOut({ turns }: Attempt): boolean {
    return turns !== undefined
  }

  override get work(): number {
    return this.attempt.evidence.probe.work
  }

  /** Late pauses are rare, so the probe cannot wait until the time for an endless model is up. */
  override get isUrgent(): boolean {
    return this.#isUrgent
  }

  appliesTo({ search, awaits }: Status): boolean {
    const { evidence, thresholds, clock, options, protocol } = this.attempt
    this.#isUrgent = clock.isMain && clock.checkSeconds >= thresholds.endlessSeconds / 3 && isUnlimited(search, options)
    const isDone = evidence.probe.isDone || this.work >= maxProbePortions * thresholds.portion
    return !isDone && awaits(Object.keys(protocol.properties))
  }

  step(): Promise<void> {
    const { evidence, clock, thresholds } = this.attempt
    return evidence.probe.step(clock, thresholds.portion)
  }
}
