/** Schedules a fault phase's inputs and faults in advance. Drawing them step by step would spend budgets too early. */
import type { Random } from '../random.js'
import type { ExternalEventSource } from './eventSources.js'
import { type Rates, windows } from './rates.js'
import type { World } from './world/world.js'

/** At most `most` events of each kind are planned, and a budget is used in full with probability `whole`. */
const budgetUse = { most: 5, whole: 0.7 }

export class FaultPlan {
  /** The planned events, sorted so that the earliest is last. */
  readonly #plannedEvents: { readonly source: ExternalEventSource; readonly at: number }[] = []

  /** @param length the length of the fault phase, in machine steps */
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
        // Shift inputs earlier, so that the faults tend to interrupt the work that the inputs start.
        const near = common + span * random.unit() - (source.isFault ? 0 : span / 2)
        this.#plannedEvents.push({ source, at: eventTiming === 'together' ? near : drawIn(window) })
      }
    }
    this.#plannedEvents.sort((one, other) => other.at - one.at)
  }

  /**
   * Injects the earliest event that is due. An event that cannot happen yet is postponed.
   *
   * @param isIdle true if nothing else can happen, so that all events count as due
   */
  takeNext(now: number, isIdle: boolean, take: (source: ExternalEventSource) => boolean): boolean {
    const events = this.#plannedEvents
    for (let left = events.length; left > 0 && (isIdle || events.at(-1)!.at <= now); left--) {
      const { source } = events.pop()!
      if (!source.isPossible()) continue
      if (take(source)) return true
      const at = Math.max(now, isIdle ? (events[0]?.at ?? 0) : 0) + 1 + this.random.below(this.world.model.nodes.length)
      // In an idle phase most inputs are refused again and again, and each goes behind all others.
      if (isIdle) events.unshift({ source, at })
      else events.splice(events.findLastIndex((each) => each.at > at) + 1, 0, { source, at })
    }
    return false
  }
}
