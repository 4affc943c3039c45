/** Gives the random runs that look for growth their turns. */
import type { Protocol } from '../../../../../protocols/model/index.js'
import { loadSurveyor, type Rises, type Surveyor, unknownRises } from '../../../search/index.js'
import type { Attempt, Proposals } from '../attempt.js'
import { isHarmless } from '../extraSearches.js'

export class Surveying {
  rises: Rises = unknownRises
  /** `undefined` before the first turn. */
  surveyor: Surveyor | undefined
  #make: (() => Surveyor) | undefined
  #hasFailed = false

  /** @param mayOwn see {@link Surveyor} */
  constructor(
    readonly protocol: Protocol,
    readonly mayOwn = true,
  ) {}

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
    this.#make = () => new loaded.Surveyor(this.protocol, this.mayOwn)
  }

  *#run(work: (surveyor: Surveyor) => Iterable<void>): Iterable<void> {
    const surveyor = (this.surveyor ??= this.#make!())
    yield* work(surveyor)
    this.rises = surveyor.rises
  }
}
