/** Properties of the components that draw figures. */
import type { NodeId } from '../../../../server/common/report/trace/trace.js'
import type { Measure } from '../../textWidth.js'

export interface FigureProps<F> {
  readonly figure: F
  /** The same figure in the state before. `undefined` if there is none. */
  readonly before: F | undefined
  /** The same figure in all states of the trace. */
  readonly series: readonly F[]
  /** Available width, in CSS pixels. */
  readonly width: number
  readonly measure: Measure
  /** Palette index of a node's lane in the diagram; `undefined` for an id that is not a node. */
  readonly colourOf: (id: NodeId) => number | undefined
  /** Palette index for a group of items. */
  readonly groupColour: (group: string) => number
  /** Did the last step lose a message? If not, a message that is gone has arrived. */
  readonly isLost: boolean
}
