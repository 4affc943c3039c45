/**
 * A trace as entries of a log, in the step format of `replay` and `conforms`. Exports contain these entries, so that
 * they can be read again.
 */

import { messagesOf, writtenStep } from '../report/trace/actions.js'
import type { NodeId, NodeState, Trace } from '../report/trace/trace.js'
import type { JsonValue } from '../util/json.js'

/** Entry of a log: what happened, and the state of its node afterwards. */
export interface Recorded {
  readonly [word: string]: JsonValue
}

/** The `seen` entry that records a node's initial state. */
export const recordedStart = (node: NodeId, state: NodeState): Recorded => ({ seen: node, ...after(state) })

/** Entries of the steps, one for each. */
export function recordedSteps(trace: Trace): Recorded[] {
  return trace.steps.map((step) => {
    const { action, nodes, chosen } = step
    const node = 'node' in action ? nodes[action.node] : undefined
    return {
      ...writtenStep(step, messagesOf(trace)),
      ...(action.type === 'tick' && { milliseconds: action.milliseconds }),
      ...(chosen && { chosen }),
      ...(node?.up && after(node)),
      // Keep the text of an `event` step from a log, which may have no other content.
      ...(action.type === 'event' && { text: step.text }),
    }
  })
}

const after = ({ value, context }: NodeState): Recorded => ({ state: value, context })

/** Traces as JSON lines, with one log entry in each line, which `openLog` reads and `conforms` understands. */
export function jsonlOf(trace: Trace): string {
  const starts = trace.nodes.map(({ id }) => recordedStart(id, trace.initial.nodes[id]))
  const steps = recordedSteps(trace).map((entry, index) => {
    const { time } = trace.steps[index]
    return time === undefined ? entry : { ...entry, time }
  })
  return `${[...starts, ...steps].map((entry) => JSON.stringify(entry)).join('\n')}\n`
}
