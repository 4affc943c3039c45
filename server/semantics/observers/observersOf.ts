import type { AnyStateMachine } from 'xstate'
import { idsByRole, type Property, type Protocol } from '../../../protocols/model/index.js'
import type { Coverage } from '../coverage.js'
import type { Envelopes } from '../environment/network.js'
import type { CanonicalValues } from '../values/values.js'
import { Causality } from './causality.js'
import { Monitor } from './monitor.js'
import type { Observer } from './observer.js'
import { RecordedHistory } from './recordedHistory.js'

export interface Observed extends Protocol {
  /** True in a search that begins again as soon as a recorded operation fails. */
  readonly isWithoutFailures?: boolean
}

/**
 * Observers that the properties of a protocol need, in the order of declaration.
 *
 * @throws ProtocolError if an observer cannot start
 */
export function observersOf(
  protocol: Observed,
  values: CanonicalValues,
  coverage: Coverage,
  envelopes: Envelopes,
): Observer[] {
  const nodes = idsByRole(protocol)
  const ids = Object.values(nodes).flat()
  return Object.entries<Property<never>>(protocol.properties).flatMap(([name, property]): Observer[] => {
    switch (property.kind) {
      case 'monitor':
        return [new Monitor(name, property.machine as AnyStateMachine, { nodes }, ids, values, coverage)]
      case 'linearizable':
      case 'sequentiallyConsistent':
      case 'causallyConsistent':
      case 'monotonicReads':
      case 'readYourWrites':
      case 'eventuallyConsistent':
      case 'serializable':
      case 'strictlySerializable':
      case 'readCommitted':
      case 'snapshotIsolation':
        return [new RecordedHistory(name, property, ids, values, !protocol.isWithoutFailures)]
      case 'causally':
        return [new Causality(name, property.relation, ids, values, envelopes, protocol.network.order === 'fifo')]
      default:
        return []
    }
  })
}
