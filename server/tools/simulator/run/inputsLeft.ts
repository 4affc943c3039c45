/** Which of the protocol's inputs a run could still get. Like a check, it is stuck only if there is none. */
import type { EventObject } from 'xstate'
import { truthOf } from '../../../../protocols/model/results.js'
import { countIn } from '../../../common/wire/collections.js'
import { evaluate } from '../../../engine/confinement/index.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import { same } from '../shrinking/same.js'
import type { VisibleWorld } from './world.js'

export class InputsLeft {
  /** How often each budget was used, by its slot. */
  readonly #used = new Map<number, number>()
  readonly #isNeeded: boolean

  constructor(readonly run: VisibleWorld) {
    this.#isNeeded = propertiesOf(run.setting.protocol).some(([, { decidedBy }]) => decidedBy === 'deadlock')
  }

  /** Notes that a node has taken an event. */
  spend(node: number, event: EventObject): void {
    if (!this.#isNeeded) return
    const { inputs, nodes } = this.run.memory.model
    const fitting = inputs.filter((input) => input.role === nodes[node].role && same(input.event, event))
    const spent = fitting.find(({ budget }) => !this.#isSpent(budget)) ?? fitting[0]
    if (spent) countIn(this.#used, spent.budget)
  }

  get isAnyLeft(): boolean {
    return this.run.memory.model.inputs.some(({ budget }) => !this.#isSpent(budget))
  }

  /** Could a node that is up get an input now? */
  isAnyPossible(node: number): boolean {
    const { run } = this
    const { inputs, localStates } = run.memory.model
    return localStates.onInputs(run.state[node]).some(({ input }) => {
      const { budget, when, event } = inputs[input]
      if (this.#isSpent(budget)) return false
      return !when || evaluate(`the condition of input ${event.type}`, () => truthOf(when(run.view as never)))
    })
  }

  /** A `max` that a workload has exceeded says nothing about this run. */
  #isSpent(budget: number): boolean {
    const { surroundings } = this.run.memory.model
    return (this.#used.get(budget) ?? 0) === surroundings.at(surroundings.initial, budget)
  }
}
