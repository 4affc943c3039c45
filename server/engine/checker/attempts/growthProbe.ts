/** The growth probe: random runs that look for unbounded values, which breadth-first search is too shallow to see. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { type GrowthFinder, type GrowthFindings, loadGrowthFinder, unknownGrowth } from '../../search/index.js'
import type { Model } from '../../semantics/index.js'
import type { AttemptClock } from './clock.js'
import { isIgnorableError } from './ignorableErrors.js'

/** `catchUp` stops after `records` new maxima of a value. A value still rising gets `climbing` turns of work. */
const catchUpLimits = { records: 100, climbing: 100 }

/** Work limit of the growth probe, in multiples of `thresholds.portion`. More runs rarely show anything new. */
export const maxGrowthProbeTurns = 250

export class GrowthProbe {
  rises: GrowthFindings = unknownGrowth
  /** Makes the random runs. `undefined` before the first run. */
  finder: GrowthFinder | undefined
  #hasFailed = false

  constructor(readonly protocol: Protocol) {}

  get work(): number {
    return this.finder?.work ?? 0
  }

  /** True if further runs would show nothing new, or the probe has failed. */
  get isDone(): boolean {
    return this.#hasFailed || this.finder?.isDone === true
  }

  step(clock: AttemptClock, work: number): Promise<void> {
    return this.run(clock, (finder) => finder.run(work))
  }

  /** Gives the probe the work that it did not get because the search hit a limit early. */
  async catchUp(clock: AttemptClock, maxWork: number, portion: number): Promise<void> {
    const needsMore = () => this.work < Math.max(maxWork, this.rises.isClimbing ? catchUpLimits.climbing * portion : 0)
    for (
      let before = -1;
      needsMore() && !this.isDone && this.work > before && this.rises.records <= catchUpLimits.records;
    ) {
      before = this.work
      await this.step(clock, portion)
    }
  }

  /** A model whose tables contain the growing values (see `GrowthFinder.tables`); `undefined` if the probe failed. */
  async tables(clock: AttemptClock): Promise<Model | undefined> {
    let model: Model | undefined
    await this.run(clock, function* (finder) {
      model = finder.tables()
      yield
    })
    return model
  }

  /** Runs `work` on the growth finder. If user code hangs or throws, the probe stops, but keeps its results. */
  async run(clock: AttemptClock, work: (finder: GrowthFinder) => Iterable<void>): Promise<void> {
    if (this.#hasFailed) return
    const loaded = await loadGrowthFinder()
    const run = () => this.#runAndKeepFindings((this.finder ??= new loaded.GrowthFinder(this.protocol)), work)
    await clock.runProbe({ bytes: 0, isSpeculative: true, run }, true).catch((error) => {
      if (!isIgnorableError(error)) throw error
      this.#hasFailed = true
    })
  }

  *#runAndKeepFindings(finder: GrowthFinder, work: (finder: GrowthFinder) => Iterable<void>): Iterable<void> {
    yield* work(finder)
    this.rises = finder.rises
  }
}
