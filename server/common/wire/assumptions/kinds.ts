/** The kinds of assumptions, as records. Plain JSON. */

import type { HandlerAssumption } from '../caveats/kinds/handlers.js'
import type { MachineAssumption } from '../caveats/kinds/machines.js'
import type { ModelAssumption } from '../caveats/kinds/model.js'
import type { PropertyAssumption } from '../caveats/kinds/properties.js'
import type { RetiredAssumption } from '../caveats/kinds/retired.js'

export type { ActorBehaviour, ActorOutcome } from '../caveats/kinds/machines.js'
export type { AnyMessagesObstacle, ImpossibleFault } from '../caveats/kinds/model.js'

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
