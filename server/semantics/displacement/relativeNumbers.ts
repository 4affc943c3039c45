/**
 * Abstracts from the absolute value of numbers that only grow, such as terms and ballots (`growing` in the library).
 * Machines only compare them with one another and raise them. So each state has a normal form, in which the least of
 * them is 1.
 */
import type { Growing } from '../../../protocols/model/index.js'
import { type Displacement, MovableNumbers } from './movableNumbers.js'
import { MovedParts, type Parts, type VectorPair } from './movedParts.js'
import { Relative } from './relative.js'

export class RelativeNumbers extends Relative {
  readonly parts: MovedParts

  constructor(
    readonly model: Parts,
    readonly growing: Growing,
  ) {
    super()
    // A term or ballot of 0 means "none", so it is never shifted.
    const numbers = new MovableNumbers((value) => value > 0, 0, new Set(growing.keys))
    this.parts = new MovedParts(model, numbers, false)
  }

  override now(state: VectorPair): number {
    return aheadBy(this.shifts.measure(state).least)
  }

  override evenDistance(state: VectorPair): number {
    return 0 - this.now(state)
  }

  override toNormal(state: VectorPair): Displacement {
    const now = this.now(state)
    return () => -now
  }

  override isInside(state: VectorPair): boolean {
    const { apart } = this.growing
    if (apart === undefined) return true
    const { least, most } = this.shifts.measure(state)
    return most - least <= apart
  }
}

/** How far the least number of a state is above 1. */
const aheadBy = (least: number): number => (least === Number.POSITIVE_INFINITY ? 0 : least - 1)
