/** Options that the user chooses for a trace. */

import { actsOn } from '../../../../server/common/report/trace/actions.js'
import { isShown } from '../../../../server/common/report/trace/shownSteps.js'
import type { NodeId, NodeState, Trace, TraceMessage } from '../../../../server/common/report/trace/trace.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { nodeText, valueText } from '../../../../server/common/wording/values.js'
import type { Reading } from './reading.js'
import { slotsOf } from './slots.js'
import { contextOf, keysOf } from './states.js'
import type { View } from './view.js'

export interface Options {
  /** Visible steps: all, those in the causal cone, or a step with all steps that happened before it. */
  readonly scope: 'all' | 'cone' | number
  /** Context key whose values decide the colours of the lanes. Default: the states. */
  readonly colourBy?: string
  readonly hiddenNodes: ReadonlySet<NodeId>
  /** Hidden types of messages. */
  readonly hiddenTypes: ReadonlySet<string>
  /** The folded rows that the user has expanded, each identified by the number of its first step. */
  readonly opened: ReadonlySet<number>
}

/** Default options. If the trace has a stall or a causal cone, only its steps are visible. */
export const optionsFor = (trace: Trace): Options => ({
  scope: coneOf(trace) ? 'cone' : 'all',
  hiddenNodes: new Set(),
  hiddenTypes: new Set(),
  opened: new Set(),
})

/** Steps that explain a stall, or else those in the causal cone; `undefined` if that leaves out no step. */
export function coneOf(trace: Trace): ReadonlySet<number> | undefined {
  const shown = trace.steps.flatMap((_, index) => (isShown(trace, index + 1) ? index + 1 : []))
  return shown.length < trace.steps.length ? new Set(shown) : undefined
}

export function viewOf(reading: Reading, options: Options): View {
  const { trace } = reading
  const { hiddenNodes, hiddenTypes, opened } = options
  const shows = ({ type }: TraceMessage) => !hiddenTypes.has(type)
  const messages = new Map(reading.journeys.map(({ message }) => [message.id, message]))
  const past = typeof options.scope === 'number' ? reading.causality.past(options.scope) : undefined
  const shown = (step: number): boolean => {
    const { action } = trace.steps[step - 1]
    const node = actsOn(action)
    if (past ? !past.has(step) : options.scope === 'cone' && !isShown(trace, step)) return false
    if (node !== undefined && hiddenNodes.has(node)) return false
    const message = 'message' in action ? messages.get(action.message) : undefined
    return !message || shows(message)
  }
  return {
    slots: reading.scheduleSlots?.(shown, opened) ?? slotsOf(trace, shown, opened),
    nodes: trace.nodes.filter(({ id }) => !hiddenNodes.has(id)),
    shows,
    laneText: options.colourBy === undefined ? nodeText : laneTextOf(options.colourBy),
  }
}

/** Makes the function for a lane's text: the value of a context key. */
const laneTextOf =
  (key: string) =>
  (node: NodeState): string => {
    if (!node.up) return nodeText(node)
    const value: JsonValue | undefined = contextOf(node)[key]
    return value === undefined ? `no ${key}` : `${key} ${valueText(value)}`
  }

/** Context keys by which lanes can be coloured: keys with simple values that change. */
export function colourKeysOf({ trace, states }: Reading): readonly string[] {
  const ids = trace.nodes.map(({ id }) => id).filter((id) => states[0].nodes[id])
  return keysOf(states, ids).changing.filter((key) =>
    ids.some((id) => {
      const value = contextOf(states[0].nodes[id])[key]
      return typeof value !== 'object' || value === null
    }),
  )
}

/** Types of a trace's messages, in the order in which they are first sent. */
export const messageTypesOf = ({ initial, steps }: Trace): readonly string[] => [
  ...new Set([initial, ...steps].flatMap(({ sent }) => sent.map(({ type }) => type))),
]
