/**
 * A counter that stays behind keeps states from repeating, because its distance to the others only grows. So all gaps
 * from some width on count as one of that width. They divide the numbers of a state into blocks.
 *
 * States that differ only in such gaps do the same, and their successors again differ only in such gaps, unless a step
 * puts a number into one: that may use up a narrower gap, but not a wider one. Such a step is cut. So each path of the
 * remaining graph is a run from any state that its first one stands for, and each loop can be repeated forever.
 */
import type { Growing } from '../../../../protocols/model/index.js'
import { type Block, blocksOf, noBlocks } from './blocks.js'
import type { EvenShifts } from './evenShifts.js'
import type { Displacement } from './movableNumbers.js'
import type { MovedParts, VectorPair } from './movedParts.js'

/** The counters of a search: `growing`, and what only a check itself may add to it. */
export interface Counters extends Growing {
  /** Is 0 a value like any other? Default: it stands for none. */
  readonly countsFromZero?: boolean
  /** Do states count as one that differ only in the messages to permanently crashed nodes? */
  readonly ignoresDeadLetters?: boolean
  /** The search sets `hasCut` when it leaves out a step. */
  readonly gaps?: { readonly width: number; hasCut: boolean }
  /** Set if the check has guessed the keys. A search notes a condition on them that has had only one result. */
  readonly guess?: { untaken?: string | undefined }
}

export class WideGaps {
  /** Those of the state whose successors are examined, the highest first. */
  #noted = noBlocks
  /** Has a noted state had a wide gap? Then a loop may begin sooner than the search can see. */
  areMet = false

  /** @param width of the narrowest gap that counts as wide */
  constructor(
    readonly parts: MovedParts,
    readonly shifts: EvenShifts,
    readonly width: number,
    readonly period: number,
  ) {}

  /** The blocks that have a wide gap above them, the highest first. */
  among(numbers: readonly number[]): readonly Block[] {
    return blocksOf(numbers, Math.max(...numbers), this.width)
  }

  in(state: VectorPair): readonly Block[] {
    const { least, most } = this.shifts.measure(state)
    return most - least < this.width ? noBlocks : this.among(this.parts.ofState(state))
  }

  /** Adds to an even shift what makes the wide gaps of a state as narrow as they can be. */
  closed(state: VectorPair, even: number): Displacement {
    const blocks = this.in(state)
    const excess = ({ gap }: Block) => Math.floor((gap - this.width) / this.period) * this.period
    return (number) => blocks.reduce((by, block) => (number > block.latest ? by - excess(block) : by), even)
  }

  /** Could one of the results of a step have leapt over a wide gap? @param given the numbers that the step can see */
  mayLeap(given: readonly number[], results: readonly number[]): boolean {
    return results.some((result) => !given.some((number) => number <= result && result < number + this.width))
  }

  note(state: VectorPair): void {
    this.#noted = this.in(state)
    this.areMet ||= this.#noted.length > 0
  }

  /**
   * Is the step from the noted state to this one cut? So is one that ends a block above a gap: a loop could form that
   * block again with the same numbers, and fairness would take their messages for new ones.
   */
  cuts(successor: VectorPair): boolean {
    const noted = this.#noted
    if (noted.length === 0) return false
    const numbers = this.parts.ofState(successor)
    const hasNumber = (above: number, below: number) => numbers.some((number) => above < number && number < below)
    return noted.some(({ latest, gap }, index) => {
      const end = (noted[index - 1]?.latest ?? Number.POSITIVE_INFINITY) + 1
      return hasNumber(latest, latest + gap) || !hasNumber(latest, end)
    })
  }
}
