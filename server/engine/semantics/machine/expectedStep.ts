/** Compares steps with an expected result. This is cheaper than a normal step, because it caches nothing. */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { unlessThrown } from '../../../common/util/errors.js'
import { isSame } from '../../confinement/values/isSame.js'
import type { Sending } from '../actors/system.js'
import type { LocalState } from '../locals/localStateTable.js'
import type { Model } from '../model.js'
import type { LocalStep } from './localStep.js'
import { beyondContext } from './snapshotKey.js'

/** Result of a step. */
export interface StepOutcome {
  /** Id of the local state after it. */
  readonly next: number
  /** Ids of the envelopes sent; their order counts only among those to one receiver. */
  readonly sent: ArrayLike<number>
  /** Interned id of the observations; 0 if there are no observations, or no observers. */
  readonly observations: number
  readonly handled: boolean
  /** True if the step changes nothing, sends nothing and emits nothing. */
  readonly silent: boolean
}

/**
 * Runs the step of a local state, and compares its result with the expected one.
 *
 * @returns true if both are equal; false if they differ, or if timers, histories, explicitly synced storage or an error
 *   prevent the comparison
 */
export function doesAsExpected(model: Model, local: number, event: EventObject, expected: StepOutcome): boolean {
  const { localStates } = model
  const before = localStates.all[local]
  const after = localStates.all[expected.next]
  if (after.node !== before.node || !after.up) return false
  if (before.timers.length + after.timers.length > 0 || before.survivors || after.survivors) return false
  const step = unlessThrown(() => localStates.run(local, event))
  if (!step || step.handled !== expected.handled || step.timers.length > 0) return false
  return isSameSnapshot(step.snapshot, after) && endsAsExpected(model, local, expected, step)
}

function endsAsExpected(model: Model, local: number, expected: StepOutcome, { sent, observed }: LocalStep): boolean {
  const { observers, observations, localStates } = model
  if (!sendsSame(model, localStates.all[local].node, sent, expected.sent)) return false
  const silent = expected.next === local && sent.length === 0 && observed.length === 0
  if (silent !== expected.silent) return false
  if (observers.all.length === 0) return true
  if (expected.observations === 0) return observed.length === 0
  return isSame(observed, observations.at(expected.observations).events)
}

function isSameSnapshot(snapshot: AnyMachineSnapshot, { chart: known, context }: LocalState): boolean {
  if (!known || snapshot.status !== known.status || !isSame(beyondContext(snapshot), beyondContext(known))) return false
  if (hasHistory(snapshot) || hasHistory(known)) return false
  const nodes: readonly object[] = snapshot._nodes
  const others: readonly object[] = known._nodes
  return (
    nodes.length === others.length && nodes.every((node) => others.includes(node)) && isSame(snapshot.context, context)
  )
}

const hasHistory = ({ historyValue }: AnyMachineSnapshot): boolean => Object.keys(historyValue).length > 0

/** Are the sent messages the expected ones? Their order counts only among messages to one receiver. */
function sendsSame(model: Model, from: number, sent: readonly Sending[], expected: ArrayLike<number>): boolean {
  const { nodes, envelopes } = model
  const left = Array.from(expected, (envelope) => envelopes.all[envelope])
  for (const { to, event } of sent) {
    const place = left.findIndex((envelope) => nodes[envelope.to].id === to)
    if (place < 0 || left[place].from !== from || 'from' in event || !isSame(event, left[place].sent)) return false
    left.splice(place, 1)
  }
  return left.length === 0
}
