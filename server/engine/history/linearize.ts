import { TupleTable } from '../interning/index.js'
import type { Sequential, Work } from '../semantics/index.js'

/** When an answered operation can take effect. */
interface Interval {
  readonly invoked: number
  readonly responded: number
}

/** Point of a search. Answered operations are numbered in the order of their responses. */
interface Configuration {
  /**
   * Answered operations that can take effect next, ascending. The first is the one whose response is due. This list
   * determines which answered operations have taken effect, and is empty if all have.
   */
  readonly open: readonly number[]
  /** Unanswered operations that have taken effect, ascending. */
  readonly used: readonly number[]
  readonly state: number
}

/** The configurations of a search for a linearization: what has taken effect, what can come next, what was visited. */
class Configurations {
  /** For each response, the operations that were invoked since the response before it, ascending. */
  readonly #arrivals: (number[] | undefined)[]
  /** A bit for each operation. Operations that overlap have different bits, so `open` fits into a few words. */
  readonly #bits: Int32Array
  readonly #words: Int32Array
  readonly #tuple = new Int32Array(4)
  readonly #keys = new TupleTable(4)
  /** By key: the minimal sets of unanswered operations with which it was reached. */
  readonly #used: (readonly (readonly number[])[])[] = []

  /** @param answered in the order of their responses; none is invoked after its response */
  constructor(answered: readonly Interval[]) {
    this.#arrivals = answered.map(() => undefined)
    answered.forEach(({ invoked }, operation) => {
      let response = operation
      while (response > 0 && answered[response - 1].responded >= invoked) response--
      this.#arrivals[response] ??= []
      this.#arrivals[response]?.push(operation)
    })
    this.#bits = new Int32Array(answered.length)
    const free: number[] = []
    let width = 0
    this.#arrivals.forEach((arrivals, response) => {
      for (const operation of arrivals ?? none) this.#bits[operation] = free.pop() ?? width++
      free.push(this.#bits[response])
    })
    this.#words = new Int32Array(2 * Math.ceil(width / 64))
  }

  /** Operations that can take effect first. */
  get first(): readonly number[] {
    return this.#arrivals[0] ?? none
  }

  /** Operations that can take effect after `open[at]`. */
  after(open: readonly number[], at: number): readonly number[] {
    const next = open.toSpliced(at, 1)
    if (at > 0) return next
    for (let response = open[0] + 1; response < this.#arrivals.length; response++) {
      for (const operation of this.#arrivals[response] ?? none) {
        let place = next.length
        for (; place > 0 && next[place - 1] > operation; place--) next[place] = next[place - 1]
        next[place] = operation
      }
      if (next[0] === response) break
    }
    return next
  }

  /**
   * Marks a configuration as visited. An unanswered operation can take effect at any later time, or never. So a
   * configuration adds nothing to one that is equal, except that it has used fewer of them.
   *
   * @param work is charged for the comparisons
   * @returns false if it adds nothing to the visited ones
   */
  visit({ open, used, state }: Configuration, work: { left: number }): boolean {
    const key = this.#keyOf(open, state)
    const known = this.#used[key] ?? none
    work.left -= open.length + known.length * (1 + used.length)
    for (const fewer of known) if (isSubset(fewer, used)) return false
    this.#used[key] = used.length === 0 ? onlyNone : [used, ...known.filter((more) => !isSubset(used, more))]
    return true
  }

  /** Equal keys mean equal configurations: hashes only find the candidates, so no collision can change a verdict. */
  #keyOf(open: readonly number[], state: number): number {
    const words = this.#words
    const tuple = this.#tuple
    for (let at = 0; at < words.length; at++) words[at] = 0
    for (const operation of open) words[this.#bits[operation] >> 5] |= 1 << this.#bits[operation]
    let key = 0
    for (let at = 0; at < words.length; at += 2) {
      tuple[0] = at === 0 ? (open[0] ?? this.#bits.length) : ~key
      tuple[1] = state
      tuple[2] = words[at]
      tuple[3] = words[at + 1]
      key = this.#keys.intern(tuple, 0)
    }
    return key
  }
}

const none: readonly never[] = []
const onlyNone = [none]

/** Both lists are ascending. */
function isSubset(some: readonly number[], all: readonly number[]): boolean {
  let at = 0
  for (const item of some) {
    while (at < all.length && all[at] < item) at++
    if (all[at] !== item) return false
  }
  return true
}

/** An operation with the constraints that a linearization must satisfy. */
export interface Demand {
  /** Id of the operation in the {@link Sequential}. */
  readonly operation: number
  /** Id of the required result; `undefined` if any result is allowed. */
  readonly result: number | undefined
  /** The operation must take effect after this moment. */
  readonly invoked: number
  /** The operation must take effect before this moment; `undefined` if it may also take effect later, or never. */
  readonly responded: number | undefined
}

/** A configuration, with the way to it. */
interface Node extends Configuration {
  readonly parent: Node | undefined
  /** Index of the demand that took effect last. */
  readonly demand: number
  /** Number of operations of `open` that were tried next. */
  tried: number
}

/** Work for an outcome that the specification has to compute, and whose state is kept. A cached one counts 1. */
const workOfApplying = 50

/**
 * Searches an order of operations that a sequential specification explains. In this order, each operation takes effect
 * between its invocation and its response. This is the depth-first search of Wing and Gong (Testing and Verifying
 * Concurrent Objects, 1993). As proposed by Lowe (Testing for Linearizability, 2017), it remembers each pair of finished
 * operations and state, so that none is visited twice. The search can be paused, so that several can take turns.
 */
export class Linearization {
  /** `undefined` until the search has ended. */
  isPossible: boolean | undefined
  /** No order was found that gets beyond the response at this moment. */
  reached = Number.NEGATIVE_INFINITY
  /** The results that the specification has offered for the demand that is answered last, in any order so far. */
  readonly offered = new Set<number>()
  /** In the order of their responses, because the operation that ends first has probably taken effect first. */
  readonly #answered: Answered[] = []
  /** Equal operations stand together, in the order of their invocations. */
  readonly #unanswered: Unanswered[] = []
  readonly #configurations: Configurations
  #stack: Node[] = []
  /** If `isFewestFirst`: nodes with one more unanswered operation than those on the stack. */
  #later: Node[] = []
  #found: Node | undefined
  #work: Work = { left: 0 }

  /**
   * @param isFewestFirst true to use one more unanswered operation only when all orders with fewer have failed. Then no
   * visit is wasted if there is no order, but an order is found later.
   */
  constructor(
    readonly sequential: Sequential,
    demands: readonly Demand[],
    readonly isFewestFirst = false,
  ) {
    demands.forEach(({ operation, result, invoked, responded }, demand) => {
      const isRead = sequential.spec.accessOf?.(sequential.operationAt(operation)) === 'read'
      if (responded !== undefined) this.#answered.push({ demand, operation, result, invoked, responded, isRead })
      else if (!isRead) this.#unanswered.push({ demand, operation, invoked })
    })
    this.#answered.sort((a, b) => ascending(a.responded, b.responded))
    this.#unanswered.sort((a, b) => a.operation - b.operation || ascending(a.invoked, b.invoked))
    this.#configurations = new Configurations(this.#answered)
    if (this.#answered.some(({ invoked, responded }) => responded < invoked)) return
    this.#add(this.#stack, undefined, -1, this.#configurations.first, [], sequential.initial)
  }

  /** Indices of the demands in the order that was found. */
  get order(): number[] {
    const order: number[] = []
    for (let node = this.#found; node?.parent; node = node.parent) order.push(node.demand)
    return order.reverse()
  }

  /** Goes on until the search ends or the work is used up. @returns `isPossible` */
  search(work: Work): boolean | undefined {
    this.#work = work
    while (this.isPossible === undefined && work.left > 0) {
      const node = this.#stack.pop()
      if (!node) {
        this.#stack = this.#later
        this.#later = []
        if (this.#stack.length === 0) this.isPossible = false
      } else if (node.open.length === 0) {
        this.#found = node
        this.isPossible = true
      } else this.#expand(node)
    }
    return this.isPossible
  }

  #expand(node: Node): void {
    const { open, used } = node
    if (node.tried === 0) {
      const due = this.#answered[open[0]].responded
      if (due > this.reached) this.reached = due
      if (this.#takeRead(node)) return
    }
    if (node.tried === open.length) {
      this.#takeUnanswered(node)
      return
    }
    const at = node.tried++
    this.#stack.push(node)
    const { demand, operation, result } = this.#answered[open[at]]
    for (const outcome of this.#outcomes(node.state, operation)) {
      if (open[at] === this.#answered.length - 1) this.offered.add(outcome.result)
      if (result === undefined || outcome.result === result)
        this.#add(this.#stack, node, demand, this.#configurations.after(open, at), used, outcome.state)
    }
  }

  /** A read that fits now changes nothing for the other operations, so no other choice has to be tried. */
  #takeRead(node: Node): boolean {
    const { open, used, state } = node
    for (let at = 0; at < open.length; at++) {
      const { demand, operation, result, isRead } = this.#answered[open[at]]
      if (!isRead) continue
      for (const outcome of this.#outcomes(state, operation)) {
        if (outcome.state !== state || (result !== undefined && outcome.result !== result)) continue
        this.#add(this.#stack, node, demand, this.#configurations.after(open, at), used, state)
        return true
      }
    }
    return false
  }

  /** Adds all successors at once, so that a write after another unanswered write is known to add nothing. */
  #takeUnanswered(node: Node): void {
    const { open, used, state } = node
    const due = this.#answered[open[0]].responded
    const into = this.isFewestFirst ? this.#later : this.#stack
    let place = 0
    let latest = -1
    this.#work.left -= this.#unanswered.length
    for (let index = 0; index < this.#unanswered.length; index++) {
      if (used[place] === index) {
        place++
        continue
      }
      const { demand, operation, invoked } = this.#unanswered[index]
      // Of several equal operations, only the first unused one is tried.
      if (operation === latest || invoked > due) continue
      latest = operation
      for (const outcome of this.#outcomes(state, operation)) {
        if (outcome.state !== state) this.#add(into, node, demand, open, used.toSpliced(place, 0, index), outcome.state)
      }
    }
  }

  #add(
    into: Node[],
    parent: Node | undefined,
    demand: number,
    open: Node['open'],
    used: Node['used'],
    state: number,
  ): void {
    const node = { open, used, state, parent, demand, tried: 0 }
    this.#work.left -= 4 + used.length
    if (this.#configurations.visit(node, this.#work)) into.push(node)
  }

  #outcomes(state: number, operation: number): ReturnType<Sequential['outcomes']> {
    const { applied } = this.sequential
    const outcomes = this.sequential.outcomes(state, operation)
    this.#work.left -= this.sequential.applied === applied ? 1 : workOfApplying
    return outcomes
  }
}

interface Unanswered extends Pick<Demand, 'operation' | 'invoked'> {
  /** Its index among the demands. */
  readonly demand: number
}

interface Answered extends Unanswered, Pick<Demand, 'result'> {
  readonly responded: number
  readonly isRead: boolean
}

/** Compares instead of subtracting: times may be infinite, and Infinity - Infinity is NaN. */
const ascending = (a: number, b: number): number => (a < b ? -1 : a > b ? 1 : 0)
