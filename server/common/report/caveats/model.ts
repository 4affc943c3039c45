/** The records of caveats about the declared model, and how it was searched. Plain JSON. */

export type ModelAssumption =
  | { kind: 'nodes'; counts: Record<string, number> }
  | { kind: 'initialInputs'; role: string; count: number }
  | { kind: 'initially' }
  | { kind: 'from'; steps: number }
  | { kind: 'order'; fifo: boolean }
  | { kind: 'links'; links: readonly { from?: string; to?: string; both?: boolean }[] }
  | { kind: 'unhandledKept' }
  | { kind: 'messagesStay' }
  | { kind: 'asynchronous' }
  | {
      kind: 'timing'
      partial: boolean
      delta: number
      tick: number
      drift: number
      faultyClocks?: { nodes: readonly string[]; drift: number }
      skew?: number
      horizon?: number
    }
  | { kind: 'inputs'; role: string; type: string; events: string[]; max: number | 'unbounded'; conditional: boolean }
  | { kind: 'timerBudget'; name: string; max: number; stopsTime: boolean }
  | { kind: 'prematureTimeouts'; max: number }
  | { kind: 'fairness'; level: 'weak' | 'strong' | 'none'; actions: string[] }
  | { kind: 'finiteRejections' }
  | { kind: 'fairChance' }
  | { kind: 'within' }
  | { kind: 'bounds'; names: string[] }
  | { kind: 'noFault'; fault: 'loss' | 'duplicate' | 'crash' | 'partition' }
  | { kind: 'messageFault'; fault: 'loss' | 'duplicate'; max: number | 'unbounded' }
  | { kind: 'crash'; max: number; nodes?: readonly string[]; restart: boolean }
  | { kind: 'unboundedCrashes'; nodes?: readonly string[]; restart: boolean }
  | { kind: 'maxDown'; max: number }
  | {
      kind: 'connections'
      between?: readonly (readonly [string, string])[]
      /** Which connections may overlap. `undefined` if the option is off, and would make no difference. */
      overlap?: 'all' | 'none' | 'not of services'
      /** The roles or nodes that alone may accept a connection early. */
      acceptors?: readonly string[]
    }
  | { kind: 'breaks'; max: number | 'unbounded' }
  | { kind: 'heldMessages'; until: 'restart' | 'heal' }
  | { kind: 'losesMessages'; fault?: 'crash' | 'partition' }
  | { kind: 'midStep' }
  | { kind: 'wholeSteps' }
  | { kind: 'durable'; role: string; keys: readonly string[] }
  | { kind: 'explicitSync'; nodes?: readonly string[]; torn: boolean }
  | { kind: 'sentAfterSync'; role: string; names: string[] }
  | { kind: 'partition'; max: number; nodes?: readonly string[]; shapes: string[] }
  | { kind: 'byzantine'; nodes: readonly string[]; types: string[]; max?: number }
  | { kind: 'absent'; nodes: readonly string[] }
  | { kind: 'membership'; change: 'join' | 'leave'; max: number; nodes?: readonly string[] }
  | { kind: 'newStorage' }
  | ({ kind: 'impossibleFault' } & ImpossibleFault)
  | { kind: 'childBound' }
  | DefaultChildBound
  | { kind: 'roundedTimes' }
  | { kind: 'probedTick'; tick: number }
  | { kind: 'messageBound'; properties: string[]; notTried?: AnyMessagesObstacle }
  | { kind: 'probedDate'; horizon?: number }
  | { kind: 'probedGrowth'; keys: readonly string[]; apart?: number; period?: number }
  | { kind: 'finerTick'; tick: number }
  | { kind: 'ordersKept'; place?: string; tooMany?: boolean }
  | { kind: 'datesKept'; reason?: string }
  | { kind: 'wholeTicks' }
  // The setting of a run that no check has found, such as a simulated world.
  | { kind: 'setting'; text: string }

/** The default `max` of a spawned actor has truncated runs. */
export interface DefaultChildBound {
  readonly kind: 'defaultChildBound'
  readonly role: string
  readonly name: string
  readonly max: number
}

export type ModelUntested =
  | DefaultChildBound
  /** Connections may break, but no message uses one. */
  | { readonly kind: 'idleConnections' }
  /** The witness, or the way to a goal, may exist only because drifting timers are rounded to whole ticks. */
  | { readonly kind: 'roundedTimes' }
  /** Only the runs that begin with the steps of `from` were checked. */
  | { readonly kind: 'prefix'; readonly steps: number }
  /** A node that joins again would get new storage, but none ever leaves. */
  | { readonly kind: 'noNewStorage' }
  /** That only the differences of `growing` numbers, or of times, matter was tested on samples. */
  | { readonly kind: 'probedGrowth' | 'probedDate' }
  /** `skew: 0` leaves no room for the declared `drift`. */
  | { readonly kind: 'idleDrift' }
  /** A declared fault cannot happen. */
  | { readonly kind: 'impossibleFault'; readonly fault: ImpossibleFault['fault'] }
  /** Only in reports of 0.9.0 and earlier, whose `isolate` cut its `nodes` off from each other, but not from the rest. */
  | { readonly kind: 'partialIsolation'; readonly name: string }
  /** A step has this message before a `sync()`, but XState sends it afterwards. */
  | { readonly kind: 'sentAfterSync'; readonly name: string }
  /** No partition cuts a link that a message takes. */
  | { readonly kind: 'idlePartition' }
  | { readonly kind: 'earlyClocks' }
  | { readonly kind: 'blockedLinks' }

/** A fault that the protocol declares, but that can never happen. So no verdict says that the protocol survives it. */
export interface ImpossibleFault {
  /** Name of the option that declares the fault. */
  readonly fault:
    | 'loss'
    | 'duplication'
    | 'crash'
    | 'midStep'
    | 'losesMessages'
    | 'breaks'
    | 'partition'
    | 'storage'
    | 'torn'
    | 'byzantine'
    | 'clockSkew'
    | 'join'
    | 'leave'
    | 'capacity'
  /** Shape of a partition. Its other shapes may be possible. */
  readonly shape?: string
  /** A phrase such as "no message is ever in flight". */
  readonly reason: string
}

/** Why a check did not try to prove a property with any number of messages. */
export type AnyMessagesObstacle =
  'fifo' | 'timing' | 'prematureTimeouts' | 'capacity' | 'growing' | 'calls' | 'depth' | 'inFlight' | 'property'
