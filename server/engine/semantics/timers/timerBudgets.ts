/**
 * Budgets of timers (`timers`). A timer whose budget is spent is *overdrawn* when it could fire: the run in which it does
 * is left out. The timer stays pending, so its state is not a deadlock, it counts as enabled for fairness, and time
 * waits for it. Thus a budget only removes runs, and never causes a counterexample.
 */
import type { Protocol } from '../../../../protocols/model/index.js'
import { type EnvironmentStates, slot } from '../environment/environmentStates.js'
import type { LocalStates } from '../locals/localStates.js'
import { isTimeout, type NamedTimer } from './timers.js'

/** The timers that have a bounded budget. */
export const budgetedTimers = ({ timers = {} }: Protocol): { readonly name: string; readonly max: number }[] =>
  Object.entries(timers).flatMap(([name, budget]) => (typeof budget === 'object' ? [{ name, max: budget.max }] : []))

export class TimerBudgets {
  /** Index of each budget in the environment state, by its key in `timers`. */
  readonly slots: ReadonlyMap<string, number>

  constructor(
    readonly protocol: Protocol,
    readonly localStates: LocalStates,
    readonly environment: EnvironmentStates,
  ) {
    const first = slot.inputs + localStates.inputs.length
    this.slots = new Map(budgetedTimers(protocol).map(({ name }, index) => [name, first + index]))
  }

  /** The key in `timers` that applies to the timers with a name: that name, or else `'*'`. */
  keyOf(name: string): string {
    const { timers = {} } = this.protocol
    return Object.hasOwn(timers, name) && timers[name] !== undefined ? name : '*'
  }

  /** Index of a timer's budget in the environment. Outcomes of actors and messages that wait to leave have none. */
  slotOf(timer: NamedTimer): number | undefined {
    return this.slots.size > 0 && isTimeout(timer) ? this.slots.get(this.keyOf(timer.name)) : undefined
  }

  isSpent(timer: NamedTimer, environment: number): boolean {
    const budget = this.slotOf(timer)
    return budget !== undefined && this.environment.at(environment, budget) === 0
  }

  /** The timers that only their budgets keep from firing in a configuration. */
  overdrawn(configuration: Int32Array): readonly Overdrawn[] {
    if (this.slots.size === 0) return none
    const { localStates } = this
    const now = configuration[localStates.nodes.length]
    const isTimed = this.protocol.timing.kind !== 'asynchronous' && this.environment.at(now, slot.stabilise) === 0
    const found: Overdrawn[] = []
    for (let node = 0; node < localStates.nodes.length; node++) {
      const local = configuration[node]
      localStates.all[local].timers.forEach((timer, index) => {
        if (!this.isSpent(timer, now)) return
        if ((isTimed ? localStates.onRipeTimers(local) : localStates.onTimers(local))[index])
          found.push({ node, timer })
      })
    }
    return found
  }
}

export interface Overdrawn {
  readonly node: number
  readonly timer: NamedTimer
}

const none: readonly Overdrawn[] = []
