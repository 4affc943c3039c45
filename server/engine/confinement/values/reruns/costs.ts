import type { Trail } from './choices.js'

/** A function with fewer orders than those of four items is not worth a warning. */
const minOrders = 24
const rerunsPerSample = 20_000

/** Finds the reads of an order that cause many reruns. It takes samples, because a stack costs one more run. */
export class RerunCosts {
  /** By the stack of a read: the most orders in which its function has run. */
  readonly orders = new Map<string | undefined, number>()
  #reruns = 0

  /** Counts one rerun of a function that runs in this many orders. */
  count(orders: number, findCulprit: () => Trail): void {
    if (orders < minOrders || ++this.#reruns % rerunsPerSample !== 0) return
    const { stack } = findCulprit()
    this.orders.set(stack, Math.max(orders, this.orders.get(stack) ?? 0))
  }
}
