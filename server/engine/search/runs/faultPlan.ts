/** The inputs and faults of a storm, at moments that are drawn beforehand. Chance alone would spend small budgets early. */
import type { Random } from '../random.js'
import type { ExternalEventSource } from './eventSources.js'
import { type Rates, windows } from './rates.js'
import type { World } from './world/world.js'

/** A plan has at most so many events of one kind, and uses all of a budget with this probability. */
const budgetUse = { most: 5, whole: 0.7 }

export class FaultPlan {
  /** The earliest comes last. */
  readonly #events: { readonly source: ExternalEventSource; readonly at: number }[] = []

  /** @param length of the storm, in steps of machines */
  constructor(
    readonly world: World,
    readonly random: Random,
    sources: readonly ExternalEventSource[],
    { eventTiming }: Rates,
    length: number,
  ) {
    const drawIn = ([from, to]: readonly number[]) => Math.floor(length * (from + (to - from) * random.unit()))
    const [common, span] = [drawIn(random.oneOf(windows.fault)), random.oneOf([1, 2, world.model.nodes.length])]
    for (const source of sources) {
      const window = random.oneOf<readonly number[]>(source.isFault ? windows.fault : windows.input)
      const most = Math.min(world.budgetLeft(source.budget!), budgetUse.most)
      for (let left = random.draw(budgetUse.whole) ? most : random.below(most + 1); left > 0; left--) {
        // An input mostly comes before the faults that leave it half done.
        const near = common + span * random.unit() - (source.isFault ? 0 : span / 2)
        this.#events.push({ source, at: eventTiming === 'together' ? near : drawIn(window) })
      }
    }
    this.#events.sort((one, other) => other.at - one.at)
  }

  /**
   * Takes the earliest event that is due. One that cannot happen yet is put off.
   *
   * @param isIdle is there nothing else to do, so that all are due?
   */
  takeNext(now: number, isIdle: boolean, take: (source: ExternalEventSource) => boolean): boolean {
    const events = this.#events
    for (let left = events.length; left > 0 && (isIdle || events.at(-1)!.at <= now); left--) {
      const { source } = events.pop()!
      if (!source.isPossible()) continue
      if (take(source)) return true
      const at = Math.max(now, isIdle ? (events[0]?.at ?? 0) : 0) + 1 + this.random.below(this.world.model.nodes.length)
      events.splice(events.findLastIndex((each) => each.at > at) + 1, 0, { source, at })
    }
    return false
  }
}
