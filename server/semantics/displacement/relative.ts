import { EvenShifts } from './evenShifts.js'
import type { Displacement } from './movableNumbers.js'
import type { MovedParts, VectorPair } from './movedParts.js'

/**
 * Normalises the states of a protocol whose behaviour does not change when all times (or terms) are shifted together.
 * States with the same normal form behave alike.
 */
export abstract class Relative {
  abstract readonly parts: MovedParts
  #shifts: EvenShifts | undefined

  /** How far the times (or terms) of a state are ahead of those in its normal form. */
  abstract now(state: VectorPair): number

  /** The shift that moves the times (or terms) of a state to those of its normal form. */
  abstract toNormal(state: VectorPair): Displacement

  /** Distance by which {@link toNormal} shifts all numbers of a state; `undefined` if they may move differently. */
  abstract evenDistance(state: VectorPair): number | undefined

  get shifts(): EvenShifts {
    this.#shifts ??= new EvenShifts(this.parts)
    return this.#shifts
  }

  /** @param room vectors that may be used for the result */
  normal(state: VectorPair, room?: VectorPair): VectorPair {
    const by = this.evenDistance(state)
    return room && by !== undefined ? this.shifts.shift(state, by, room) : this.parts.state(state, this.toNormal(state))
  }

  /** Are the state's growing numbers, such as terms, no further apart than the protocol allows? */
  isInside(_state: VectorPair): boolean {
    return true
  }
}
