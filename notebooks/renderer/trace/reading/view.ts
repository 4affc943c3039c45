/** The visible part of a trace: rows, lanes and messages, and the meaning of a lane's colour. */

import type { NodeState, Trace, TraceMessage } from '../../../../server/common/report/trace/trace.js'
import { nodeText } from '../../../../server/common/wording/values.js'
import { type Slot, slotsOf } from './slots.js'

export interface View {
  readonly slots: readonly Slot[]
  readonly nodes: Trace['nodes']
  /** The trace that decides the order of the lanes, so that they stay in place while the run changes. */
  readonly lanesLike?: Trace | undefined
  /** Is a message drawn? */
  readonly shows: (message: TraceMessage) => boolean
  /** Text for a node, which also decides the colour of its lane. */
  readonly laneText: (node: NodeState) => string
}

/** The view that shows everything. Lanes are coloured by state. */
export const wholeView = (trace: Trace): View => ({
  slots: slotsOf(trace),
  nodes: trace.nodes,
  shows: () => true,
  laneText: nodeText,
})
