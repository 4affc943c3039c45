/** The kinds of assumptions, as records. Plain JSON. */

import type { HandlerAssumption } from './caveats/handlers.js'
import type { MachineAssumption } from './caveats/machines.js'
import type { ModelAssumption } from './caveats/model.js'
import type { PropertyAssumption } from './caveats/properties.js'
import type { RetiredAssumption } from './caveats/retired.js'

export type { ActorBehaviour, ActorOutcome } from './caveats/machines.js'
export type { AnyMessagesObstacle, ImpossibleFault } from './caveats/model.js'

/**
 * One assumption of a verdict: a part of the declared model, or something that the check replaced, skipped or sampled.
 * Later releases may add kinds. `nodes` are the roles and nodes that a fault may hit; without it, all.
 */
export type Assumption =
  ModelAssumption | MachineAssumption | HandlerAssumption | PropertyAssumption | RetiredAssumption

export type AssumptionOf<Kind extends Assumption['kind']> = Extract<Assumption, { kind: Kind }>

export function isFault(assumption: Assumption): boolean {
  if (assumption.kind === 'membership') return assumption.change === 'leave' && assumption.max > 0
  if (assumption.kind === 'timing') return assumption.drift > 0 || assumption.faultyClocks !== undefined
  const kinds = ['messageFault', 'crash', 'unboundedCrashes', 'breaks', 'failedCalls', 'partition', 'byzantine']
  return kinds.includes(assumption.kind)
}

/** The fields in which a report has its assumptions. */
export interface Assuming {
  readonly assumptions: readonly string[]
  /** The same assumptions as records, in the same order. Stored reports of earlier releases lack them. */
  readonly assumed?: readonly Assumption[]
  /** The sizes, faults and bounds in short, for one line. */
  readonly briefAssumptions?: readonly string[]
}
