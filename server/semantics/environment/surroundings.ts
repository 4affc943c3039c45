/**
 * Surroundings: the part of a global state that belongs to no node. It holds the remaining budgets of faults, inputs
 * and timers, and the partition in force.
 */
import type { Budget, Protocol } from '../../../protocols/model/index.js'
import { PairMemo } from '../interning/pairMemo.js'

/**
 * Indices into the vector of surroundings. The budgets of the inputs start at `inputs`, and those of timers follow.
 * `stabilise` is 1 until the network of a partially synchronous model becomes stable; otherwise it is 0.
 */
export const slot = {
  crash: 0,
  loss: 1,
  duplication: 2,
  partitions: 3,
  partition: 4,
  stabilise: 5,
  byzantine: 6,
  join: 7,
  leave: 8,
  inputs: 9,
} as const

/** Value of an unbounded budget. This value never changes, so it never makes two states different. */
const unbounded = -1
/** A larger budget does not fit into a component. No search could spend it, so it counts as unbounded. */
const largestBudget = 2 ** 31 - 1

const amount = (budget: Budget | undefined): number =>
  budget === undefined ? 0 : budget === 'unbounded' ? unbounded : budget.max

/** Distinct surroundings, each with an id. */
export class Surroundings {
  readonly #all: Int32Array[] = []
  readonly #numbers = new Map<string, number>()
  readonly #spent = new PairMemo()
  readonly #parted = new PairMemo()
  readonly initial: number

  /** @param others budgets of the inputs, then of the timers */
  constructor(protocol: Protocol, others: readonly (number | 'unbounded')[]) {
    const { network, faults, timing, membership } = protocol
    const budgets = [
      faults.crash?.max ?? 0,
      amount(network.loss),
      amount(network.duplication),
      faults.partition?.max ?? 0,
      0,
      timing.kind === 'partially synchronous' ? 1 : 0,
      faults.byzantine ? (faults.byzantine.max ?? unbounded) : 0,
      membership?.join?.max ?? 0,
      membership?.leave?.max ?? 0,
      ...others.map((max) => (max === 'unbounded' ? unbounded : max)),
    ]
    this.initial = this.#intern(Int32Array.from(budgets, (max) => (max > largestBudget ? unbounded : max)))
  }

  /** Number of components. */
  get width(): number {
    return this.#all[this.initial].length
  }

  /** Value of a component: a remaining budget (0: none is left), or the number of the partition in force (0: none). */
  at(surroundings: number, component: number): number {
    return this.#all[surroundings][component]
  }

  /** Translates the id of surroundings from another table of the same protocol into this table. */
  adopted(others: Surroundings, surroundings: number): number {
    return this.#intern(others.#all[surroundings])
  }

  /** The surroundings after one use of a budget. */
  spend(surroundings: number, component: number): number {
    const budgets = this.#all[surroundings]
    if (budgets[component] === unbounded) return surroundings
    let after = this.#spent.get(surroundings, component)
    if (after < 0) {
      after = this.#intern(budgets.with(component, budgets[component] - 1))
      this.#spent.add(surroundings, component, after)
    }
    return after
  }

  /** The surroundings with another partition in force. @param partition number of the partition; 0 for none */
  part(surroundings: number, partition: number): number {
    let after = this.#parted.get(surroundings, partition)
    if (after < 0) {
      after = this.#intern(this.#all[surroundings].with(slot.partition, partition))
      this.#parted.add(surroundings, partition, after)
    }
    return after
  }

  /** The surroundings with some budgets in other places. @param moves a permutation of some components */
  moved(surroundings: number, moves: readonly (readonly [from: number, to: number])[]): number {
    const before = this.#all[surroundings]
    const after = before.slice()
    for (const [from, to] of moves) after[to] = before[from]
    return this.#intern(after)
  }

  #intern(budgets: Int32Array): number {
    const key = budgets.join()
    let number = this.#numbers.get(key)
    if (number === undefined) {
      number = this.#all.push(budgets) - 1
      this.#numbers.set(key, number)
    }
    return number
  }
}
