/** Decides whether the steps of a simulated run are enough for its regression cell. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { nodesAfter } from '../../../common/report/trace/presentState.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { isPlain } from '../../../common/wording/expressions.js'
import { propertyOf } from '../../../engine/properties/index.js'
import { inputsOf } from '../../../engine/semantics/index.js'
import type { Happening } from '../record/eventLog.js'

/** The field `simulated` of a trace that misses no deadline. @param declared the simulated protocol */
export function replayabilityOf(declared: Protocol, trace: Trace, actions: readonly Happening[]): Trace['simulated'] {
  const events = actions.flatMap((action) => (action.type === 'input' ? [action.event] : []))
  // A replay that allows one restart allows all, and a node that may restart is no deadlock.
  const endsWithRestartLeft =
    propertyOf(declared, trace.property)?.decidedBy === 'deadlock' &&
    actions.some(({ type }) => type === 'restart') &&
    Object.values(nodesAfter(trace, trace.steps.length)).some(({ up, absent }) => !up && !absent)
  // The checker's shorter run may be a loop, which is fair only because its model lacks the inputs that the run did not get.
  if (trace.part || trace.loop !== undefined || endsWithRestartLeft || !events.every(isPlain)) return 'unreplayable'
  // Steps without ticks are replayed without a timing, so machines and properties would find no clock.
  const hasClocks = declared.timing.kind !== 'asynchronous' && declared.timing.skew !== undefined
  if (hasClocks && !trace.steps.some(({ action }) => action.type === 'tick')) return 'unreplayable'
  const guarded = inputsOf(declared).flatMap(({ when, event }) => (when ? event.type : []))
  const isExact = declared.timing.kind === 'asynchronous' && !events.some(({ type }) => guarded.includes(type))
  return isExact ? 'replayable' : 'approximate'
}
