/** The happens-before relation of a trace (Lamport 1978), as vector clocks (Fidge 1988, Mattern 1989). */
import type { NodeId, Trace } from './trace.js'

/** For each host, the number of its events in an event's causal past, including the event itself. Zeros are omitted. */
export type VectorClock = { readonly [host: string]: number }

/** An event of a trace at its host. */
export interface ClockedEvent {
  /** Number of the step; 0 for the start of a node. */
  readonly step: number
  /** Name of a node, or {@link networkHost} for losses, partitions, heals and passing time. */
  readonly host: NodeId
  readonly clock: VectorClock
}

/** Host of the events that belong to no node. No role can give this name to a node. */
export const networkHost = '(network)'

/**
 * Returns the events of a trace in order: the start of every node, then one event for each step. An event knows
 * everything that earlier events of its host knew. A delivery also knows what the sender knew when it sent the message.
 * Events of the network know earlier events of the network and the messages that they lose. No node learns of events of
 * the network.
 */
export function clockedEvents(trace: Trace): ClockedEvent[] {
  const now = new Map<string, VectorClock>()
  const sentAt = new Map<string, VectorClock>()
  const event = (step: number, host: string, learnt: VectorClock = {}): ClockedEvent => {
    const before = now.get(host) ?? {}
    const clock: Record<string, number> = { ...before }
    for (const [other, count] of Object.entries(learnt)) clock[other] = Math.max(clock[other] ?? 0, count)
    clock[host] = (before[host] ?? 0) + 1
    now.set(host, clock)
    return { step, host, clock }
  }
  const events = trace.nodes.map(({ id }) => event(0, id))
  for (const { id, from } of trace.initial.sent) sentAt.set(id, now.get(from) ?? {})
  trace.steps.forEach(({ action, sent }, index) => {
    const host = 'node' in action ? action.node : networkHost
    const clocked = event(index + 1, host, 'message' in action ? sentAt.get(action.message) : undefined)
    events.push(clocked)
    for (const { id } of sent) sentAt.set(id, clocked.clock)
  })
  return events
}

/** True if the first event can have influenced the second. False if both are the same event. */
export const happensBefore = (first: ClockedEvent, second: ClockedEvent): boolean =>
  first !== second && first.clock[first.host] <= (second.clock[first.host] ?? 0)
