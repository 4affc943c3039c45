import type { AnyStateMachine } from 'xstate'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'

export const onlyNodes =
  'Actors work in the nodes of checks and simulations, but not in the machine of a property, nor under `node` and `cluster`.'

/**
 * Refuses actors in a machine that is not a node of a model. This happens before anything runs, because the invoking
 * state may be reached late.
 *
 * @param owner role or property to which the machine belongs
 * @throws ProtocolError if a state invokes an actor
 */
export function refuseInvoke(owner: string, machine: AnyStateMachine): void {
  for (const node of stateNodes(machine.root)) {
    if (node.invoke.length === 0) continue
    throw new ProtocolError(`${owner}: the state "${node.path.join('.') || node.key}" invokes an actor. ${onlyNodes}`)
  }
}
