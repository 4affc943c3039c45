/**
 * The environment's state: the part of a global state that belongs to no node. It holds the remaining budgets of
 * faults, inputs and timers, the partition in force, and which nodes are down.
 */

import type { EventObject } from 'xstate'
import { type Input, idsByRole, type Protocol } from '../../../../protocols/model/index.js'
import { eventsFor } from '../../../../protocols/model/roles/anyNode.js'
import { actionKinds } from '../../../common/report/actionKinds.js'
import { getOrMake } from '../../../common/util/collections.js'
import { PairMemo } from '../../interning/pairMemo.js'

/**
 * Indices into the vector of an environment state. The budgets of the inputs start at `inputs`, and those of timers
 * follow. `stabilise` is 1 until the network of a partially synchronous model becomes stable; otherwise it is 0.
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

/** The budgets of faults, joins and leaves in the order of their slots, each with the option that sets it. */
export const faultBudgets = Object.values(actionKinds)
  .filter((traits) => 'budget' in traits)
  .map(({ option, budget }) => ({ option, of: budget.of, slot: slot[budget.slot] }))
  .sort((one, other) => one.slot - other.slot)

/** Value of an unbounded budget. This value never changes, so it never makes two states different. */
const unbounded = -1
/** A larger budget does not fit into a component. No search could spend it, so it counts as unbounded. */
const largestBudget = 2 ** 31 - 1

/** Size of the budget that an option sets. Only Byzantine nodes may lack a `max`. */
function amountOf(protocol: Protocol, [group, name]: (typeof faultBudgets)[number]['option']): number {
  const budget =
    group === 'network'
      ? protocol.network[name]
      : group === 'faults'
        ? protocol.faults[name]
        : protocol.membership?.[name]
  return budget === undefined ? 0 : sizeOf(budget)
}

function sizeOf(budget: 'unbounded' | { readonly max?: number | 'unbounded' }): number {
  return budget !== 'unbounded' && typeof budget.max === 'number' ? budget.max : unbounded
}

/** Distinct environment states, each with an id. */
export class EnvironmentStates {
  readonly #all: Int32Array[] = []
  readonly #numbers = new Map<string, number>()
  readonly #spent = new PairMemo()
  readonly #parted = new PairMemo()
  readonly #crashed = new PairMemo()
  readonly #recovered = new PairMemo()
  readonly initial: number
  /** Slot of the budget of broken connections. It exists only if declared, so other protocols keep their vectors. */
  readonly breakSlot: number | undefined
  /** Slot of the budget `prematureTimeouts`, if it is declared. */
  readonly prematureSlot: number | undefined
  /** By node, the slot that a loss sets to 1, and that a timeout spends if the loss excuses it: see prematureTimeouts.ts. */
  readonly excuseSlots: readonly number[] = []
  /** Slot of the number of further nodes that may be down, if `maxDown` is declared. */
  readonly downSlot: number | undefined
  /**
   * By node, the slot that is 1 while it is down, if crashes lose messages. The local states show this too, but moves
   * are cached by the environment state and the receiver alone, and a loss also depends on the sender.
   */
  readonly nodeSlots: readonly number[]

  /**
   * @param others budgets of the inputs, then of the timers
   * @param nodes the number of {@link nodeSlots}
   */
  constructor(protocol: Protocol, others: readonly (number | 'unbounded')[], nodes: number) {
    const budgets = new Array<number>(slot.inputs).fill(0)
    for (const each of faultBudgets) budgets[each.slot] = amountOf(protocol, each.option)
    budgets[slot.stabilise] = protocol.timing.kind === 'partially synchronous' ? 1 : 0
    budgets.push(...others.map((max) => (max === 'unbounded' ? unbounded : max)))
    const breaks = protocol.network.connections?.breaks
    const maxDown = protocol.faults.crash?.maxDown
    if (breaks) this.breakSlot = budgets.push(sizeOf(breaks)) - 1
    if (maxDown) this.downSlot = budgets.push(Math.min(maxDown, largestBudget)) - 1
    if (protocol.prematureTimeouts !== undefined) this.prematureSlot = budgets.push(protocol.prematureTimeouts) - 1
    if (this.prematureSlot !== undefined && (breaks || budgets[slot.loss] !== 0))
      this.excuseSlots = Object.values(idsByRole(protocol)).flatMap((ids) => ids.map(() => budgets.push(0) - 1))
    this.nodeSlots = Array.from({ length: nodes }, () => budgets.push(0) - 1)
    this.initial = this.#intern(Int32Array.from(budgets, (max) => (max > largestBudget ? unbounded : max)))
  }

  /** All components. Their hash assigns states to the workers of a cluster, and chooses among equally short runs. */
  contentOf(environment: number): number[] {
    return [...this.#all[environment]]
  }

  /** Value of a component: a remaining budget (0: none is left), or the number of the partition in force (0: none). */
  at(environment: number, component: number): number {
    return this.#all[environment][component]
  }

  /** Translates the id of an environment state from another table of the same protocol into this table. */
  adopted(others: EnvironmentStates, environment: number): number {
    return this.#intern(others.#all[environment])
  }

  /** The environment state after one use of a budget. */
  spend(environment: number, component: number): number {
    const budgets = this.#all[environment]
    const isExcuse = this.excuseSlots.length > 0 && (component === slot.loss || component === this.breakSlot)
    if (budgets[component] === unbounded && !isExcuse) return environment
    let after = this.#spent.get(environment, component)
    if (after < 0) {
      const left = budgets.with(component, Math.max(unbounded, budgets[component] - 1))
      if (isExcuse) for (const own of this.excuseSlots) left[own] = 1
      after = this.#intern(left)
      this.#spent.add(environment, component, after)
    }
    return after
  }

  /** Does a node have an excuse, in a run that may have had this many losses? A broken connection counts as one. */
  excuses(environment: number, node: number, losses: number): boolean {
    const [budgets, initial] = [this.#all[environment], this.#all[this.initial]]
    if (this.excuseSlots.length === 0 || budgets[this.excuseSlots[node]] === 0) return false
    const spent = (component: number) =>
      budgets[component] === unbounded ? Number.POSITIVE_INFINITY : initial[component] - budgets[component]
    return spent(slot.loss) + (this.breakSlot === undefined ? 0 : spent(this.breakSlot)) >= losses
  }

  allowsCrash(environment: number): boolean {
    const budgets = this.#all[environment]
    return budgets[slot.crash] !== 0 && (this.downSlot === undefined || budgets[this.downSlot] > 0)
  }

  /** Is a node down? Always `false` unless crashes lose messages. */
  isDown(environment: number, node: number): boolean {
    return this.nodeSlots.length > 0 && this.#all[environment][this.nodeSlots[node]] === 1
  }

  afterCrash(environment: number, node: number): number {
    return this.#withDown(this.#crashed, this.spend(environment, slot.crash), node, true)
  }

  /** The environment state after a crashed node has restarted or left. */
  afterRecovery(environment: number, node: number): number {
    return this.#withDown(this.#recovered, environment, node, false)
  }

  #withDown(memo: PairMemo, environment: number, node: number, isDown: boolean): number {
    const { downSlot, nodeSlots } = this
    if (downSlot === undefined && nodeSlots.length === 0) return environment
    let after = memo.get(environment, node)
    if (after < 0) {
      const budgets = this.#all[environment].slice()
      if (downSlot !== undefined)
        budgets[downSlot] = Math.min(budgets[downSlot] + (isDown ? -1 : 1), this.at(this.initial, downSlot))
      if (nodeSlots.length > 0) budgets[nodeSlots[node]] = Number(isDown)
      after = this.#intern(budgets)
      memo.add(environment, node, after)
    }
    return after
  }

  /** The environment state with another partition in force. @param partition number of the partition; 0 for none */
  part(environment: number, partition: number): number {
    let after = this.#parted.get(environment, partition)
    if (after < 0) {
      after = this.#intern(this.#all[environment].with(slot.partition, partition))
      this.#parted.add(environment, partition, after)
    }
    return after
  }

  /** The environment state with some budgets in other places. @param moves a permutation of some components */
  moved(environment: number, moves: readonly (readonly [from: number, to: number])[]): number {
    const before = this.#all[environment]
    const after = before.slice()
    for (const [from, to] of moves) after[to] = before[from]
    return this.#intern(after)
  }

  #intern(budgets: Int32Array): number {
    const key = budgets.join()
    return getOrMake(this.#numbers, key, () => this.#all.push(budgets) - 1)
  }
}

export interface InputEntry {
  readonly event: EventObject
  readonly role: string
  /** `undefined` if the input may always happen. */
  readonly when: ((state: never, input: { node: never; event: EventObject }) => boolean) | undefined
  readonly declared: Input<EventObject>
  /** Index of its budget in the environment state. The entries of one declaration share the slot of the first. */
  readonly budget: number
}

/** The inputs of a protocol, with one entry for each event that an `anyNode` stands for. */
export function inputsOf(protocol: Protocol): InputEntry[] {
  const ids = idsByRole(protocol)
  const entries: InputEntry[] = []
  for (const [role, inputs] of Object.entries(protocol.inputs)) {
    for (const declared of inputs) {
      const budget = slot.inputs + entries.length
      for (const event of eventsFor(declared.event, ids))
        entries.push({ role, event, when: declared.when, declared, budget })
    }
  }
  return entries
}

/** Initial value of each entry's slot in the environment state. */
export const budgetsOf = (entries: readonly InputEntry[]): Input<EventObject>['max'][] =>
  entries.map(({ declared, budget }, index) => (budget === slot.inputs + index ? declared.max : 0))
