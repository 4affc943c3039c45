/** The inputs of a protocol, with one entry for each event that an `anyNode` stands for. */
import type { EventObject } from 'xstate'
import { type Input, idsByRole, type Protocol } from '../../../../protocols/model/index.js'
import { eventsFor } from '../../../../protocols/model/roles/anyNode.js'
import { slot } from './surroundings.js'

export interface InputEntry {
  readonly event: EventObject
  readonly role: string
  /** `undefined` if the input may always happen. */
  readonly when: ((state: never) => boolean) | undefined
  readonly declared: Input<EventObject>
  /** Index of its budget in the surroundings. The entries of one declaration share the slot of the first. */
  readonly budget: number
}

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

/** Initial value of each entry's slot in the surroundings. */
export const budgetsOf = (entries: readonly InputEntry[]): Input<EventObject>['max'][] =>
  entries.map(({ declared, budget }, index) => (budget === slot.inputs + index ? declared.max : 0))
