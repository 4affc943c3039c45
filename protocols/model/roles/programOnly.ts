/** Nodes that have a program, but no model. */

import { type AnyStateMachine, setup } from 'xstate'
import { refusal } from '../refusal.js'

const brand = Symbol.for('protocol-notebook.programOnly')

const machine = setup({}).createMachine({
  context: () => {
    throw refusal(
      new Error(
        'This node has no machine: it is a program. Run it with drive(protocol, { program: ... }), or give its role a machine.',
      ),
    )
  },
})

/**
 * Placeholder machine for a role whose nodes are real programs without a model. `drive` can run such a protocol;
 * `check` cannot.
 *
 * @example nodes: { client: { machine: client }, server: { machine: programOnly, count: 3 } }
 */
export const programOnly: typeof machine = Object.assign(machine, { [brand]: true })

/** Does the machine stand for a program without a model? */
export const isProgramOnly = (machine: AnyStateMachine): boolean => brand in machine

/** {@link programOnly} for the nodes of a Maelstrom workload, whose programs expect the names `n0`, `n1`, ... */
export const maelstromNode: AnyStateMachine = Object.assign(machine.provide({}), { [brand]: 'maelstrom' })

export const isMaelstromNode = (machine: AnyStateMachine): boolean => Reflect.get(machine, brand) === 'maelstrom'
