/** Law 6: what is declared can happen. A fault that no step of the model shows is refused, or named in the report. */
import assert from 'node:assert/strict'
import { type Action, type PropertyKinds, protocol } from '../../../protocols/model/index.js'
import type { AnyView } from '../reference/view.js'
import { protocolSpec } from './random/drawProtocols.js'
import { definitionOf, type ProtocolSpec } from './random/protocols.js'
import { checked, type Law } from './support/law.js'

type Shows = (action: Action) => boolean

/** For each declared fault, the actions that show it. */
function declared({ network, faults, membership, capacity }: ProtocolSpec): [fault: string, shows: Shows][] {
  const ofType = (type: Action['type']) => (action: Action) => action.type === type
  const isSet = network.duplication === 'unbounded' && network.order === 'unordered'
  const all: Record<string, Shows | undefined> = {
    loss: network.loss && ((action) => action.type === 'lose' && !action.turnedAway),
    // Each delivery from a set leaves a copy.
    duplication:
      network.duplication && ((action) => action.type === 'duplicate' || (isSet && action.type === 'deliver')),
    breaks: network.connections?.breaks && ofType('disconnect'),
    crash: faults.crash && ofType('crash'),
    partition: faults.partition && ((action) => action.type === 'partition' && action.blocked.length > 0),
    byzantine: faults.byzantine && ofType('byzantine'),
    join: membership?.join && ofType('join'),
    leave: membership?.leave && ofType('leave'),
    capacity: capacity && ((action) => action.type === 'lose' && action.turnedAway === true),
  }
  return Object.entries(all).filter((entry): entry is [string, Shows] => entry[1] !== undefined)
}

export const declaredFaults: Law = {
  protocols: protocolSpec.filter((spec) => declared(spec).length > 0),
  async verify({ spec: given }) {
    const spec = { ...given, growing: given.growing && { keys: ['data'] } }
    const faults = declared(spec)
    const properties = ({ step }: PropertyKinds<AnyView>) =>
      Object.fromEntries(faults.map(([fault, shows]) => [fault, step((_before, _after, action) => !shows(action))]))
    const report = await checked(protocol({ ...definitionOf(spec), properties } as never), { complete: true })
    if (!report?.statistics.complete || Object.values(report.properties).some(({ verdict }) => verdict === 'unknown'))
      return undefined
    const named = report.impossibleFaults ?? []
    const shapes = [spec.faults.partition?.shape].flat().length
    const never = faults.map(([fault]) => fault).filter((fault) => report.properties[fault]!.verdict === 'holds')
    for (const [fault] of faults) {
      const isNamed = named.filter((each) => each.fault === fault).length >= (fault === 'partition' ? shapes : 1)
      assert.equal(
        isNamed,
        never.includes(fault),
        `${fault} ${isNamed ? 'happens' : 'never happens'}: ${report.assumptions}`,
      )
    }
    return never.length > 0 ? 'a fault that never happens' : 'faults that happen'
  },
}
