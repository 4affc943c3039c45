/** Builds the summary card that a notebook shows for a cell that declares a protocol. */

import type { AnyStateMachine } from 'xstate'
import { choicesOf, idsByRole, type Protocol } from '../../../../protocols/model/index.js'
import { rolesWithNodes } from '../../../../protocols/model/roles/nodes.js'
import type { Assumption } from '../../../common/report/assumptions.js'
import type { ProtocolCard } from '../../../common/report/output.js'
import { toJson } from '../../../common/util/json.js'
import { assuming } from '../../../common/wording/assumptions.js'
import { guardedStart, pure } from '../../confinement/index.js'
import { firstOutcome, LocalStepper, prepareMachine } from '../../semantics/index.js'
import { outlineOf } from '../../traces/index.js'
import { assumptionsOf } from './assumptions.js'

/** @throws any error that a machine throws while its first context is computed */
export function protocolCard(protocol: Protocol): ProtocolCard {
  const byRole = idsByRole(protocol)
  return {
    type: 'protocol',
    version: 1,
    name: protocol.name,
    ...assuming([...assumptionsOf(protocol), ...dateAndRandomAssumptions(protocol)]),
    roles: rolesWithNodes(protocol).map(([role, { machine, durable = [], input }]) => {
      const nodes = byRole[role]
      const own = { id: nodes[0], peers: nodes.slice(1), nodes: byRole }
      const stepper = new LocalStepper(prepareMachine(machine as AnyStateMachine), own, Object.values(byRole).flat())
      const [given] = choicesOf(input ? input(own.id, own.peers, byRole) : own)
      const fresh = () => firstOutcome(() => stepper.freshContext(given, undefined))
      const context = guardedStart(machine.config.context, () => pure(fresh))
      return { role, nodes, durable, machine: outlineOf(machine as AnyStateMachine), context: toJson(context) }
    }),
    properties: Object.entries(protocol.properties).map(([name, { kind }]) => ({ name, kind })),
  }
}

/** The assumptions for the roles' `now` and `random` options. Unlike a check, a card lists them even if unused. */
function* dateAndRandomAssumptions({ nodes }: Protocol): Iterable<Assumption> {
  for (const [role, { now, random }] of Object.entries(nodes)) {
    if (now !== undefined) yield { kind: 'fixedDate', role, now }
    if (random !== undefined) yield { kind: 'random', role, values: random }
  }
}
