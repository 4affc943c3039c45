/** What the viewer needs to show a trace as a schedule. The code behind it is loaded on demand. */
import type { NodeId } from '../../../../server/common/report/trace/trace.js'
import type { Measure } from '../../textWidth.js'
import type { Extent } from '../geometry/box.js'
import type { Frame } from '../geometry/layout.js'
import type { Reading } from '../reading/reading.js'
import type { View } from '../reading/view.js'
import type { Highlights } from './highlights.js'

/** An element of Preact, whose types would bring the DOM into code that only reads traces. */
type Drawn = object

export interface ScheduleView {
  /** The width that the diagram would like to have, in CSS pixels. */
  readonly width: number
  readonly slotsOf: Reading['scheduleSlots']
  layoutOf(view: View, width: number, measure: Measure): ScheduleFrame
  /** The tables of a database after a step; `undefined` for any other node. */
  tablesOf(node: NodeId, step: number): Drawn | undefined
}

export interface ScheduleFrame extends Frame {
  draw(highlights: Highlights, extent: Extent): Drawn
}
