/** Events that a machine sends from the callback of a promise, when its step is over. No run of a model has them. */
import type { AnyStateMachine, EventObject } from 'xstate'
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { kindOf } from '../../code/nodeKind.js'
import { pause } from '../realTime.js'
import { guard } from '../values/purity.js'

/** By the machine of the role, as it is declared. */
const refusals = new WeakMap<AnyStateMachine, Error>()

/** @returns true if the event comes too late, so that the check has to end */
export function noteIfLate({ type }: EventObject, protocol: Protocol | undefined, role: string | undefined): boolean {
  if (!guard.isInCallback || !protocol || role === undefined) return false
  const { machine } = protocol.nodes[role]
  if (kindOf(machine).isGenerated) return false
  if (refusals.has(machine)) return true
  const error = new ProtocolError(
    `${role} sends "${type}" after its step is over, from \`then\` or after an \`await\`, and a check cannot wait for that. ` +
      `Invoke the promise with fromPromise, and raise the event in its onDone.`,
  )
  refusals.set(machine, error)
  return true
}

/** @returns a function that throws if a machine of the protocol has sent such an event since this call */
export function watchLateEvents({ nodes }: Protocol): () => Promise<void> {
  const machines = Object.values(nodes).map(({ machine }) => machine)
  for (const machine of machines) refusals.delete(machine)
  return async () => {
    if (guard.hasScheduled) await pause()
    const refusal = machines.map((machine) => refusals.get(machine)).find(Boolean)
    if (refusal) throw refusal
  }
}
