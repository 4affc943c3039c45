/** Finds the transitions that take a message. */

import { uniqBy } from 'es-toolkit'
import type { Machine, Sending } from '../machine.js'
import type { MachineIndex } from '../machineIndex.js'
import { actionsOf, eventsOf, matchesType, transitionsOf } from '../messages.js'
import { isAt, type Name } from '../reading/place.js'
import { type Occurrences, placeKey } from './occurrences.js'

/** The keys in `on` that take the message or input whose `type` is written at `name`. Wildcards count if nothing else does. */
export function handlersOf(index: MachineIndex, { groups }: Occurrences, name: Name): Name[] {
  const hasName = ({ messages }: Pick<Sending, 'messages'>) => messages.some(({ type }) => isAt(type, name))
  const receiversOf = (sender: Machine, { how, receiver }: Sending): readonly Machine[] => {
    if (how === 'raise') return [sender]
    const roles = index.protocolsWith(sender.origin).flatMap(({ roles }) => roles)
    const named = roles.filter((role) => role.name.name === receiver?.name.replace(/\d+$/, ''))
    if (named.length > 0) return named.flatMap(({ machine }) => machine ?? [])
    const group = groups.find(({ machines }) => machines.includes(sender.origin))
    // Machines are written before the protocol that connects them.
    return group?.protocols.length ? group.machines : index.origins
  }
  const receivers = [
    ...index.machines.flatMap((machine) =>
      actionsOf(machine).flatMap((each) =>
        each.kind === 'send-message' && hasName(each) ? receiversOf(machine, each) : [],
      ),
    ),
    ...index.protocols.flatMap(({ inputs, roles }) =>
      inputs.filter(hasName).flatMap(({ role }) => roles.find((each) => each.name.name === role.name)?.machine ?? []),
    ),
  ]
  const keys = eventsOf(receivers.flatMap(transitionsOf)).filter((key) => matchesType(key.name, name.name))
  const exact = keys.filter((key) => key.name === name.name)
  return uniqBy(exact.length > 0 ? exact : keys, placeKey)
}
