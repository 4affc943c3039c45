/** Random runs that look for values that keep growing. A breadth-first search is seldom deep enough to see them. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { type GrowthFinder, loadGrowthFinder, type Rises, unknownRises } from '../../search/index.js'
import type { Model } from '../../semantics/index.js'
import type { AttemptClock } from './clock.js'
import { isIgnorableError } from './ignorableErrors.js'

/** The probe after a limit ends once a value has risen so often. While it only climbs, it may do so many portions. */
const catchUpLimits = { records: 100, climbing: 100 }

/** After so many portions of work, more runs would show nothing new. */
export const maxProbePortions = 250

export class GrowthProbe {
  rises: Rises = unknownRises
  /** `undefined` before the first run. */
  finder: GrowthFinder | undefined
  #hasFailed = false

  constructor(readonly protocol: Protocol) {}

  get work(): number {
    return this.finder?.work ?? 0
  }

  /** Would further runs show nothing new? */
  get isDone(): boolean {
    return this.#hasFailed || this.finder?.isDone === true
  }

  step(clock: AttemptClock, work: number): Promise<void> {
    return this.run(clock, (finder) => finder.run(work))
  }

  /** Catches up after a search that was too short for it. */
  async complete(clock: AttemptClock, maxWork: number, portion: number): Promise<void> {
    const needsMore = () => this.work < Math.max(maxWork, this.rises.isClimbing ? catchUpLimits.climbing * portion : 0)
    for (
      let before = -1;
      needsMore() && !this.isDone && this.work > before && this.rises.records <= catchUpLimits.records;
    ) {
      before = this.work
      await this.step(clock, portion)
    }
  }

  /** See `GrowthFinder.tables`. @returns `undefined` if the probe has failed */
  async tables(clock: AttemptClock): Promise<Model | undefined> {
    let model: Model | undefined
    await this.run(clock, function* (finder) {
      model = finder.tables()
      yield
    })
    return model
  }

  /** The runs may meet code that never ends. Their model is then lost, and what they have shown stays. */
  async run(clock: AttemptClock, work: (finder: GrowthFinder) => Iterable<void>): Promise<void> {
    if (this.#hasFailed) return
    const loaded = await loadGrowthFinder()
    const run = () => this.#run((this.finder ??= new loaded.GrowthFinder(this.protocol)), work)
    await clock.runProbe({ bytes: 0, isSpeculative: true, run }, true).catch((error) => {
      if (!isIgnorableError(error)) throw error
      this.#hasFailed = true
    })
  }

  *#run(finder: GrowthFinder, work: (finder: GrowthFinder) => Iterable<void>): Iterable<void> {
    yield* work(finder)
    this.rises = finder.rises
  }
}
