/**
 * Abstracts from absolute time. Machines that read clocks keep times in their contexts and messages, and all of these
 * grow forever. If machines only add, subtract and compare times, then a state does the same as one in which all times
 * are later by the same amount. So each state has a normal form, in which the slowest clock has just started.
 *
 * With a `horizon` (see `Timing` in the library), a long gap between two times in the past counts as one of that
 * length. Times in the future stay exact, because the clocks will reach them.
 */
import { clockStart, isTime } from '../../../common/wording/times.js'
import { type Block, blocksOf } from '../displacement/blocks.js'
import { type Displacement, MovableNumbers } from '../displacement/movableNumbers.js'
import { MovedParts, type Parts, type VectorPair } from '../displacement/movedParts.js'
import { Relative } from '../displacement/relative.js'

/** Look-ups in `Math` are slow while `pure()` replaces `Math.random`. */
const { floor, min } = Math

/** Times on clocks, in milliseconds since the start. */
export const times = new MovableNumbers(isTime, clockStart)

export class RelativeTimes extends Relative {
  readonly parts: MovedParts

  /**
   * @param unit times are shifted by multiples of this many milliseconds, so that states with the same normal form
   *   differ only by the shift
   * @param horizon age in milliseconds beyond which times are not distinguished. Default: none
   */
  constructor(
    readonly model: Parts,
    readonly unit: number,
    readonly horizon = Number.POSITIVE_INFINITY,
  ) {
    super()
    this.parts = new MovedParts(model, times, true)
  }

  override toNormal(state: VectorPair): Displacement {
    const now = this.now(state)
    const first = -this.#whole(now)
    const blocks = this.blocksIn(state)
    if (blocks.length === 0) return () => first
    const closed = blocks.map(({ gap }) => this.#whole(gap - this.horizon))
    return (time) => {
      let by = first
      for (let at = 0; at < blocks.length && time <= blocks[at].latest; at++) by += closed[at]
      return by
    }
  }

  override blocksIn(state: VectorPair): readonly Block[] {
    return blocksOf(this.parts.ofState(state), this.now(state), this.horizon)
  }

  override evenDistanceFor(least: number, clock: number): number | undefined {
    return clock - least < this.horizon ? 0 - this.#whole(clock) : undefined
  }

  #whole(time: number): number {
    return floor(time / this.unit) * this.unit
  }

  override now({ configuration }: VectorPair): number {
    return this.slowestClock(configuration)
  }

  override slowestClock(configuration: Int32Array): number {
    const { all, nodes } = this.model.localStates
    let now = Number.POSITIVE_INFINITY
    for (let node = 0; node < nodes.length; node++) {
      if (!nodes[node].byzantine) now = min(now, all[configuration[node]].timerList.clock / 1000)
    }
    return now
  }
}
