/**
 * Fairness where a stored state stands for all states with shifted numbers (`growing`, clocks). One message may have
 * other numbers in two stored states, and two messages may have the same.
 *
 * So each state gets a base: the lowest value that its least number has in any run. Labels name messages and timers by
 * the numbers that they have on this base. An edge either keeps all numbers, or leads to numbers above the base of its
 * target; it never leads below it. So a loop without an edge of the second kind repeats the same messages. In any other
 * loop the numbers grow for ever, and no message with numbers stays or comes again: such an edge settles them all.
 *
 * With a `horizon`, old times may stay while the clocks go on. The numbers then fall into blocks with long gaps between
 * them. The oldest block has the base, and an edge that changes the start of another block settles this block and the
 * newer ones. The same goes for counters that stay behind (`WideGaps`).
 */
import { getOrMake } from '../../../common/util/collections.js'
import { mapSteps, type Relative, type VectorPair } from '../../semantics/index.js'
import type { Search } from '../search.js'
import type { Unshift } from './fairLabels.js'

/** Distance between the numbers of two blocks in labels. It is larger than any block. */
const blockDistance = 1e11
/** Number of states between two yields. */
const stride = 256

/** Rounds to microseconds, so that sums of times do not depend on their order. */
const rounded = (number: number): number => Math.round(1000 * number) / 1000

/** Maps the growing numbers and times of one stored state to the numbers that labels use. */
export interface Frame {
  readonly unshift: Unshift
  /**
   * Blocks that an edge settles.
   *
   * @param after state after the edge, with its real numbers
   * @param target number of the stored state that stands for it
   */
  settledBlocks(after: VectorPair, target: number): readonly number[]
}

export class Shifts {
  readonly #bases: Float64Array
  /** Largest number of blocks in a state. */
  #blocks = 1
  readonly #blocksFrom: (readonly number[])[] = []
  /** For states with one block, by their shift. */
  readonly #evenUnshifts = new Map<number, Unshift>()

  private constructor(
    readonly search: Search,
    readonly relative: Relative,
    size: number,
  ) {
    this.#bases = new Float64Array(size)
  }

  /**
   * Yields often.
   *
   * @param size number of the first states that get a base
   * @returns `undefined` if no message or timer has numbers that shift
   */
  static *of(search: Search, size = search.states.size): Generator<void, Shifts | undefined> {
    const { relative, envelopes, localStates } = search.model
    if (!relative || !search.isRelative) return undefined
    const hasNumbers = ({ event }: { readonly event: object }) => relative.parts.numbers.in(event).length > 0
    if (!envelopes.all.some(hasNumbers) && !localStates.all.some(({ timers }) => timers.some(hasNumbers)))
      return undefined
    const shifts = new Shifts(search, relative, size)
    yield* shifts.#findBases()
    return shifts
  }

  /** Frame of a state, which must be in the vectors of the search's `successors`. */
  frameOf(state: number): Frame {
    const starts = this.#startsOf(this.search.successors)
    const shift = rounded(this.#bases[state] - starts[0])
    const make = () => this.#unshiftBy(shift, starts.slice(1))
    return {
      unshift: starts.length > 1 ? make() : getOrMake(this.#evenUnshifts, shift, make),
      settledBlocks: (after, target) => {
        const later = this.#startsOf(after)
        const isKept = (block: number) =>
          block === 0 ? rounded(later[0] + shift) === this.#bases[target] : later[block] === starts[block]
        let first = 0
        while (first < this.#blocks && isKept(first)) first++
        return (this.#blocksFrom[first] ??= Array.from({ length: this.#blocks - first }, (_, index) => first + index))
      },
    }
  }

  /** @param later the starts of all blocks but the oldest */
  #unshiftBy(shift: number, later: readonly number[]): Unshift {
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

  /** Least number of each block of a state, the oldest first. */
  #startsOf(state: VectorPair): readonly number[] {
    const { least } = this.relative.shifts.measure(state)
    const starts = [least === Number.POSITIVE_INFINITY ? 1 : rounded(least)]
    const blocks = this.relative.blocksIn(state)
    for (let at = blocks.length - 1; at >= 0; at--) starts.push(rounded(blocks[at].latest + blocks[at].gap))
    return starts
  }

  /** Lowers the bases until no edge leads below one (Bellman and Ford). */
  *#findBases(): Generator<void, void> {
    const { search } = this
    const bases = this.#bases
    /** Lower bound on the bases. Without it, a loop in which numbers decrease would lower them for ever. */
    let lowest = Number.POSITIVE_INFINITY
    for (let state = 0; state < bases.length; state++) {
      if (state % stride === 0) yield
      search.load(state)
      const starts = this.#startsOf(search.successors)
      bases[state] = starts[0]
      lowest = Math.min(lowest, starts[0])
      this.#blocks = Math.max(this.#blocks, starts.length)
    }
    const isOpen = new Uint8Array(bases.length).fill(1)
    let expanded = 0
    while (isOpen.includes(1)) {
      for (let state = isOpen.indexOf(1); state >= 0; state = isOpen.indexOf(1, state + 1)) {
        if (++expanded % stride === 0) yield
        isOpen[state] = 0
        search.load(state)
        const shift = bases[state] - this.#startsOf(search.successors)[0]
        const edges = mapSteps(search.successors, () => [search.find(), this.#startsOf(search.successors)[0]])
        for (const [target, least] of edges) {
          const base = rounded(least + shift)
          if (target < 0 || target >= bases.length || base >= bases[target] || base < lowest) continue
          bases[target] = base
          isOpen[target] = 1
        }
      }
    }
  }
}
