/**
 * Fairness when a stored state represents all states with shifted numbers (`growing` counters, clocks). The same
 * message may then carry different numbers in two stored states, and different messages the same numbers.
 * So each state gets a base: the lowest value that its smallest number has in any run. Labels identify messages and
 * timers by their numbers relative to this base. An edge either lands exactly on its target's base or above it, never
 * below. A loop with only the first kind of edge repeats the same messages. In any other loop the numbers grow forever,
 * so no numbered message stays or recurs, and an edge of the second kind discharges them all.
 * With a `horizon`, old timestamps may stay while the clocks advance. The numbers then form blocks separated by wide
 * gaps. The oldest block has the base, and an edge that moves the start of another block discharges that block and all
 * newer ones. The same goes for counters that lag behind (`WideGaps`).
 */
import { getOrMake } from '../../../common/util/collections.js'
import { mapSteps, type Relative, type VectorPair } from '../../semantics/index.js'
import type { Search } from '../search.js'
import type { EventNormaliser } from './fairLabels.js'

/** Offset between consecutive blocks of numbers in labels. It exceeds the width of any block. */
const blockDistance = 1e11
const statesPerYield = 256

/** Rounding makes a sum of times independent of the order of its terms. */
const roundToMicroseconds = (number: number): number => Math.round(1000 * number) / 1000

/** Maps the growing numbers and times of one stored state to the numbers that labels use. */
export interface ShiftFrame {
  readonly normalise: EventNormaliser
  /**
   * The blocks whose labels an edge discharges.
   *
   * @param after state after the edge, with its unshifted numbers
   * @param target the stored state that represents it
   */
  dischargedBlocks(after: VectorPair, target: number): readonly number[]
}

export class CounterBases {
  readonly #bases: Float64Array
  /** Largest number of blocks in a state. */
  #maxBlockCount = 1
  readonly #blockIndexesFrom: (readonly number[])[] = []
  /** Cached normalisers for states with a single block, by shift. */
  readonly #singleBlockNormalisers = new Map<number, EventNormaliser>()

  private constructor(
    readonly search: Search,
    readonly relative: Relative,
    size: number,
  ) {
    this.#bases = new Float64Array(size)
  }

  /**
   * Computes the bases. Yields often.
   *
   * @param size only states numbered below this get a base
   * @returns `undefined` if no message or timer has numbers that shift
   */
  static *of(search: Search, size = search.states.size): Generator<void, CounterBases | undefined> {
    const { relative, envelopes, localStates } = search.model
    if (!relative || !search.isRelative) return undefined
    const hasNumbers = ({ event }: { readonly event: object }) => relative.parts.numbers.in(event).length > 0
    if (!envelopes.all.some(hasNumbers) && !localStates.all.some(({ timers }) => timers.some(hasNumbers)))
      return undefined
    const shifts = new CounterBases(search, relative, size)
    yield* shifts.#findBases()
    return shifts
  }

  /** The {@link ShiftFrame} of a state. The search's `successors` must hold that state. */
  frameOf(state: number): ShiftFrame {
    const starts = this.#blockStartsOf(this.search.successors)
    const shift = roundToMicroseconds(this.#bases[state] - starts[0])
    const make = () => this.#normaliserFor(shift, starts.slice(1))
    return {
      normalise: starts.length > 1 ? make() : getOrMake(this.#singleBlockNormalisers, shift, make),
      dischargedBlocks: (after, target) => {
        const later = this.#blockStartsOf(after)
        const isKept = (block: number) =>
          block === 0 ? roundToMicroseconds(later[0] + shift) === this.#bases[target] : later[block] === starts[block]
        let first = 0
        while (first < this.#maxBlockCount && isKept(first)) first++
        return (this.#blockIndexesFrom[first] ??= Array.from(
          { length: this.#maxBlockCount - first },
          (_, index) => first + index,
        ))
      },
    }
  }

  /** @param later the starts of all blocks but the oldest */
  #normaliserFor(shift: number, later: readonly number[]): EventNormaliser {
    const { numbers } = this.relative.parts
    const blockOf = (number: number) => 1 + later.findLastIndex((start) => start <= number)
    const by = (number: number) => {
      const block = blockOf(number)
      return block > 0 ? block * blockDistance - later[block - 1] : shift
    }
    return (event) => {
      const own = numbers.in(event)
      return own.length === 0 ? undefined : { event: numbers.moved(event, by), block: blockOf(Math.max(...own)) }
    }
  }

  /** The smallest number in each block of a state, oldest block first. */
  #blockStartsOf(state: VectorPair): readonly number[] {
    const { least } = this.relative.shifts.measure(state)
    const starts = [least === Number.POSITIVE_INFINITY ? 1 : roundToMicroseconds(least)]
    const blocks = this.relative.blocksIn(state)
    for (let at = blocks.length - 1; at >= 0; at--) starts.push(roundToMicroseconds(blocks[at].latest + blocks[at].gap))
    return starts
  }

  /** Relaxes the bases, as in Bellman-Ford, until no edge leads below its target's base. */
  *#findBases(): Generator<void, void> {
    const { search } = this
    const bases = this.#bases
    /** Lower bound on the bases. Without it, a loop in which numbers decrease would lower the bases forever. */
    let lowest = Number.POSITIVE_INFINITY
    for (let state = 0; state < bases.length; state++) {
      if (state % statesPerYield === 0) yield
      search.load(state)
      const starts = this.#blockStartsOf(search.successors)
      bases[state] = starts[0]
      lowest = Math.min(lowest, starts[0])
      this.#maxBlockCount = Math.max(this.#maxBlockCount, starts.length)
    }
    const isOpen = new Uint8Array(bases.length).fill(1)
    let expanded = 0
    while (isOpen.includes(1)) {
      for (let state = isOpen.indexOf(1); state >= 0; state = isOpen.indexOf(1, state + 1)) {
        if (++expanded % statesPerYield === 0) yield
        isOpen[state] = 0
        search.load(state)
        const shift = bases[state] - this.#blockStartsOf(search.successors)[0]
        const edges = mapSteps(search.successors, () => [search.find(), this.#blockStartsOf(search.successors)[0]])
        for (const [target, least] of edges) {
          const base = roundToMicroseconds(least + shift)
          if (target < 0 || target >= bases.length || base >= bases[target] || base < lowest) continue
          bases[target] = base
          isOpen[target] = 1
        }
      }
    }
  }
}
