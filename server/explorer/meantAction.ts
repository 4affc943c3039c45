/** Finds the possible action that a written step, or a step of a trace, means. */
import type { StateValue } from 'xstate'
import type { RunStep } from '../../protocols/model/index.js'
import { fitsAction, fitsChoices, fitsState } from '../conformance/index.js'
import { CanonicalValues, type Model } from '../semantics/index.js'
import { fromJson } from '../wire/text/json.js'
import { nodeOf } from '../wire/text/steps.js'
import type { TraceStep } from '../wire/trace/trace.js'
import type { Enabled } from './enabled.js'

/** Does a written step describe this action? */
export function describes(step: RunStep, enabled: Enabled, { nodes, localStates }: Model): boolean {
  const { action, actor, after } = enabled
  if (!fitsAction(step, action, false) || !fitsChoices(step, enabled.step)) return false
  const id = nodeOf(step)
  const node = id === undefined ? actor : nodes.findIndex((each) => each.id === id)
  const local = localStates.all[after.locals[node]]
  if (step.state === undefined && step.context === undefined) return true
  return local !== undefined && fitsState(step, local.snapshot?.value as StateValue | undefined, local.context)
}

/**
 * A key that distinguishes the steps out of one state. It ignores the order of Sets, Maps and keys, because the search
 * that made a trace may have ignored it too.
 */
export function keyOfStep({ action, nodes, sent, clocks, chosen }: TraceStep): string {
  const json = JSON.parse(JSON.stringify([action, nodes, sent, clocks ?? null, chosen ?? null]))
  return new CanonicalValues().of(fromJson(json)).sortedKey
}
