import type { EventObject } from 'xstate'
import { origin } from '../machine/guardFaults.js'
import { isRefusal } from '../machine/refusals.js'
import type { LocalState } from './localStateTable.js'

/** XState's `can`, for a node in a local state. A node that is down or has stopped takes no event. */
export function canTake({ snapshot }: LocalState, event: EventObject): boolean {
  if (snapshot?.status !== 'active') return false
  try {
    return snapshot.can(event)
  } catch (thrown) {
    const error = origin(thrown)
    if (isRefusal(error)) throw error
    // The event has an effect: it stops the node.
    return true
  }
}
