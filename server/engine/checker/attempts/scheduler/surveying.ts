/** Gives the random runs that look for growth their turns. */
import type { Protocol } from '../../../../../protocols/model/index.js'
import { loadSurveyor, type Rises, type Surveyor, unknownRises } from '../../../search/index.js'
import type { Model } from '../../../semantics/index.js'
import type { Attempt, Proposals } from '../attempt.js'
import { isHarmless } from '../extraSearches.js'

/** The survey after a limit ends once a value has risen so often. While it only climbs, it may do so many portions. */
const afterLimit = { records: 100, climbing: 100 }

export class Surveying {
  rises: Rises = unknownRises
  /** `undefined` before the first turn. */
  surveyor: Surveyor | undefined
  #make: (() => Surveyor) | undefined
  #hasFailed = false

  constructor(readonly protocol: Protocol) {}

  get work(): number {
    return this.surveyor?.work ?? 0
  }

  /** Would further turns show nothing new? */
  get isDone(): boolean {
    return this.#hasFailed || this.surveyor?.isDone === true
  }

  takeTurn({ thresholds }: Attempt): Proposals<void> {
    return this.probe((surveyor) => surveyor.run(thresholds.portion))
  }

  /** Catches up after a search that was too short for it. */
  *complete(maxWork: number, portion: number): Proposals<void> {
    const isOwed = () => this.work < Math.max(maxWork, this.rises.isClimbing ? afterLimit.climbing * portion : 0)
    for (
      let before = -1;
      isOwed() && !this.isDone && this.work > before && this.rises.records <= afterLimit.records;
    ) {
      before = this.work
      yield* this.probe((surveyor) => surveyor.run(portion))
    }
  }

  /** See `Surveyor.tables`. @returns `undefined` if the survey has failed */
  *tables(): Proposals<Model | undefined> {
    let model: Model | undefined
    yield* this.probe(function* (surveyor) {
      model = surveyor.tables()
      yield
    })
    return model
  }

  /** The runs may meet code that never ends. Their model is then lost, and what they have shown stays. */
  *probe(work: (surveyor: Surveyor) => Iterable<void>): Proposals<void> {
    if (this.#hasFailed) return
    if (!this.#make) yield { load: () => this.#load() }
    try {
      yield { probe: { bytes: 0, isSpeculative: true, run: () => this.#run(work) }, hasGrace: true }
    } catch (error) {
      if (!isHarmless(error)) throw error
      this.#hasFailed = true
    }
  }

  async #load(): Promise<void> {
    const loaded = await loadSurveyor()
    this.#make = () => new loaded.Surveyor(this.protocol)
  }

  *#run(work: (surveyor: Surveyor) => Iterable<void>): Iterable<void> {
    const surveyor = (this.surveyor ??= this.#make!())
    yield* work(surveyor)
    this.rises = surveyor.rises
  }
}
