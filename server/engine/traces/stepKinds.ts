/** Tells which steps of a run repeat each other. Values do not count, because clocks and epochs differ in each round. */
import { messagesOf } from '../../common/report/trace/actions.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { ownChanges } from './stall/progress.js'

/** For each step, a key that it shares with like steps of the same role. */
export function kindsOf(trace: Trace): string[] {
  const roles = new Map(trace.nodes.map(({ id, role }) => [id, role]))
  const messages = messagesOf(trace)
  const kindOf = (step: TraceStep) => {
    const { action, transitions, sent } = step
    const cause = 'message' in action ? messages.get(action.message)!.type : Object(action).timer
    const who = 'node' in action && roles.get(action.node)
    const paths = ownChanges(step).map(([, { path }]) => path.replace(/\d+/g, ''))
    const type = action.type === 'duplicate' ? 'deliver' : action.type
    return JSON.stringify([type, who, cause, transitions, [...new Set(sent.map(({ type }) => type))], paths])
  }
  return trace.steps.map(kindOf)
}
