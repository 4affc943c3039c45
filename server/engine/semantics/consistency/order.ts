import { getOrMake } from '../../../common/util/collections.js'
import type { Recorded, Sequential } from '../linearizability/sequential.js'

/** Remaining budget of a search, in operations examined. The work can be exponential in the number of processes. */
export interface Work {
  left: number
}

/** Budget for checking one history, in operations examined. */
export const maxWork = 10_000_000

/** Maximum size of the visited set of one backtracking search. */
export const maxPoints = 300_000

/** A next operation, and the state after it. */
interface Choice {
  /** Index of the operation. */
  readonly index: number
  readonly state: number
}

/** A node of the backtracking search, with its choices. */
type Point = Iterator<Choice, undefined>

/**
 * Is there one order of the operations that explains all results, and respects program order? This is sequential
 * consistency (Lamport, "How to make a multiprocessor computer that correctly executes multiprocess programs", 1979).
 *
 * @returns `undefined` if the budget runs out before the answer is known
 */
export function hasOrder(sequential: Sequential, operations: readonly Recorded[], work: Work): boolean | undefined {
  const search = new OrderSearch(sequential, operations)
  const path: { readonly index: number; readonly from: Point }[] = []
  const visited = new Set<string>()
  let point: Point = search.choicesAt(sequential.initial)
  while (search.missing > 0) {
    const choice = point.next().value
    if (choice) {
      work.left -= search.width
      if (work.left < 0 || visited.size >= maxPoints) return undefined
      search.take(choice.index)
      const key = search.keyOf(choice.state)
      if (visited.has(key)) {
        search.undo(choice.index)
        continue
      }
      visited.add(key)
      path.push({ index: choice.index, from: point })
      point = search.choicesAt(choice.state)
    } else {
      const last = path.pop()
      if (!last) return false
      search.undo(last.index)
      point = last.from
    }
  }
  return true
}

/** State of the search: the operations already ordered, and those that can come next. */
class OrderSearch {
  /** Number of completed operations that are not ordered yet. */
  missing = 0
  /** Operations with a response, by process. */
  readonly #chains: { readonly indices: number[]; taken: number }[] = []
  /** Operations without a response. Each can be ordered once the first `after` operations of its process have been. */
  readonly #open: { readonly index: number; readonly chain: number; readonly after: number; isTaken: boolean }[] = []
  /** For each operation: the index of its chain, or a negative index into the operations without a response. */
  readonly #places: number[]

  constructor(
    readonly sequential: Sequential,
    readonly operations: readonly Recorded[],
  ) {
    const chains = new Map<string, number>()
    this.#places = operations.map(({ process, result, isFree }, index) => {
      const chain = getOrMake(chains, process, () => this.#chains.push({ indices: [], taken: 0 }) - 1)
      const { indices } = this.#chains[chain]
      if (result === undefined)
        return -this.#open.push({ index, chain, after: isFree ? 0 : indices.length, isTaken: false })
      indices.push(index)
      this.missing++
      return chain
    })
  }

  /** Number of operations that are looked at for each choice. */
  get width(): number {
    return this.#chains.length + this.#open.length
  }

  take(index: number): void {
    const place = this.#places[index]
    if (place < 0) this.#open[-1 - place].isTaken = true
    else {
      this.#chains[place].taken++
      this.missing--
    }
  }

  undo(index: number): void {
    const place = this.#places[index]
    if (place < 0) this.#open[-1 - place].isTaken = false
    else {
      this.#chains[place].taken--
      this.missing++
    }
  }

  keyOf(state: number): string {
    const open = this.#open.flatMap(({ isTaken }, at) => (isTaken ? [at] : []))
    return `${state}:${this.#chains.map(({ taken }) => taken).join()}:${open.join()}`
  }

  /**
   * Operations that can come next. Earlier invocations are tried first, because real histories are usually close to
   * real-time order. Outcomes are computed lazily.
   */
  *choicesAt(state: number): Generator<Choice, undefined> {
    const { sequential, operations } = this
    const fitting = (index: number) => {
      const { operation, result } = operations[index]
      return sequential.outcomes(state, operation).filter((outcome) => outcome.result === result)
    }
    const answered = this.#chains.flatMap(({ indices, taken }) => (taken < indices.length ? [indices[taken]] : []))
    // A read changes nothing, so it can come as soon as its result fits.
    const read = answered.find(
      (index) => sequential.accessOf(operations[index].operation) === 'read' && fitting(index).length > 0,
    )
    if (read !== undefined) {
      const { operation } = operations[read]
      if (fitting(read).some((outcome) => outcome.state !== state)) throw sequential.moreThan('read', operation)
      yield { index: read, state }
      return undefined
    }
    const open = this.#open.filter(({ chain, after, isTaken }) => !isTaken && this.#chains[chain].taken >= after)
    for (const index of answered.sort((a, b) => a - b))
      for (const outcome of fitting(index)) yield { index, state: outcome.state }
    for (const { index } of open)
      for (const outcome of sequential.outcomes(state, operations[index].operation))
        if (outcome.state !== state) yield { index, state: outcome.state }
    return undefined
  }
}
