/** Enumerates combinations of orders. Each read of an order is a choice, and a function runs once per combination. */

import { defer, unwind } from '../../../../../protocols/model/cleanups.js'
import type { AnyFunction } from '../../../code/functions.js'
import type { AnyNode } from '../../../code/syntax.js'
import { CallbackWatch } from './callbacks.js'
import { ordered, type Use } from './uses.js'

/** Limit on the orders that are tried: all orders of seven items. */
const maxOrders = 5040
/** Trying this many orders is cheaper than looking at the source. */
const fewOrders = 2

/** A read of the order of a collection. */
export interface Read {
  /** The function that the user's code has called. */
  readonly entry: AnyFunction
  /** Number of items whose order is open. */
  readonly size: number
  /** True if the collection may have been made in this run. */
  readonly isOfCopy: boolean
  use(): Use
}

interface Choice {
  readonly use: Use
  readonly among: number
  taken: number
}

/** Holds a stack trace, which V8 formats on demand. */
export type Trail = { stack?: string }

export class Choices {
  readonly #all: Choice[] = []
  #place = 0
  #runs = 1
  #wanted: { readonly choice: Choice; readonly trail: Trail } | undefined
  /** The expressions that construct a copy in this run, and whether that copy is watched yet. */
  readonly copies = new Map<AnyNode, boolean>()
  /** True if this run has spread a watched object. */
  hasCopiedKeys = false
  /** Set if the order of a copy is seen. The orders of the originals have to be tried then. */
  copySeen: Trail | undefined
  #callbacks: CallbackWatch | undefined
  /** The calls whose callbacks this run has taken for pure, but has not found to be so. */
  #impure: readonly AnyNode[] | undefined

  /**
   * @param copySeenBefore if set, copying counts as seeing an order
   * @param impureBefore calls that count as seeing an order
   */
  constructor(
    readonly copySeenBefore?: Trail,
    readonly impureBefore: readonly AnyNode[] = [],
  ) {}

  /** The choices to begin again with, if the last run has shown that these skip orders that may matter. */
  get revised(): Choices | undefined {
    if (this.#impure?.length) return new Choices(this.copySeenBefore, [...this.impureBefore, ...this.#impure])
    return this.copySeen && new Choices(this.copySeen, this.impureBefore)
  }

  /** Makes the next choice of this run. */
  choose({ entry, size, isOfCopy, use }: Read): Choice {
    const isOfSkipped = isOfCopy && (this.hasCopiedKeys || this.copies.size > 0)
    if (this.#place === this.#all.length) {
      const hoped = !isOfSkipped && this.orders * factorial(size) <= fewOrders ? ordered : use()
      const found = hoped.calls?.some((call) => this.impureBefore.includes(call)) ? ordered : hoped
      const isOrdered = found.kind === 'ordered' || (found.kind === 'copied' && this.copySeenBefore)
      const among = isOrdered ? factorial(size) : found.kind === 'searched' ? size : 1
      this.#all.push({ use: found, among, taken: 0 })
    }
    const choice = this.#all[this.#place++]
    if (choice === this.#wanted?.choice) Error.captureStackTrace(this.#wanted.trail, entry)
    for (const call of choice.use.calls ?? []) (this.#callbacks ??= new CallbackWatch()).add(call)
    if (choice.use.kind === 'ordered' && isOfSkipped) this.seeCopy(entry)
    if (choice.use.kind === 'copied' && !this.copySeenBefore) {
      if (choice.use.into) this.copies.set(choice.use.into, false)
      else this.hasCopiedKeys = true
    }
    return choice
  }

  seeCopy(entry: AnyFunction): void {
    if (!this.copySeen) Error.captureStackTrace((this.copySeen = {}), entry)
  }

  /** Runs a function with the current combination. */
  run<T>(work: () => T): T {
    this.#place = 0
    this.hasCopiedKeys = false
    if (this.copies.size > 0) this.copies.clear()
    const level = defer(() => {
      this.#impure = this.#callbacks?.end()
      this.#callbacks = undefined
    })
    try {
      const result = work()
      // A copy is not watched if the name `Set` or `Map` does not refer to the global variable.
      for (const isWatched of this.copies.values()) if (!isWatched) this.copySeen ??= {}
      return result
    } finally {
      unwind(level)
    }
  }

  /** Number of combinations of the choices so far. */
  get orders(): number {
    return this.#all.reduce((product, { among }) => product * among, 1)
  }

  get areTooMany(): boolean {
    return this.orders > maxOrders || this.#runs > maxOrders
  }

  /** Moves on to the next combination. @returns false if all were tried */
  next(): boolean {
    this.#all.length = this.#all.findLastIndex(({ taken, among }) => taken < among - 1) + 1
    if (this.#all.length === 0) return false
    this.#all.at(-1)!.taken++
    this.#runs++
    return true
  }

  /**
   * Runs the current combination again for the stack of the read that is to blame. If the result `differs`, that is the
   * last read in another order, because it was the same without that change. Otherwise it has the most orders.
   */
  culprit(work: () => unknown, differs: boolean): Trail {
    const changed = differs ? this.#all.findLast(({ taken }) => taken > 0) : undefined
    const choice = changed ?? this.#all.toSorted((a, b) => b.among - a.among)[0]
    if (choice?.use.kind === 'copied' && this.copySeenBefore?.stack) return this.copySeenBefore
    this.#wanted = { choice, trail: {} }
    this.run(work)
    return this.#wanted.trail
  }
}

function factorial(count: number): number {
  let product = 1
  for (let factor = 2; factor <= count; factor++) product *= factor
  return product
}

/**
 * Items in the chosen order. The first n orders of n items each begin with another item. If one order stands for all,
 * it is the reverse, which tests that claim at no cost.
 */
export function arranged<T>(items: readonly T[], { taken, among }: Choice): T[] {
  if (among === 1) return items.toReversed()
  const left = [...items]
  let order = taken
  return items.map((_, index) => {
    const [item] = left.splice(order % (items.length - index), 1)
    order = Math.floor(order / (items.length - index))
    return item
  })
}
