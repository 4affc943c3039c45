/** Divides the width of an output between the diagram and the panel of the selected step. */
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import type { View } from '../reading/view.js'
import { gutter, lanesOfNodes } from './lanes.js'

/** In CSS pixels. */
const narrowest = { usual: 250, withPicture: 310 }
const widestPx = 400
/** Width for each lane, below which the panel gets narrower, and below which it gives way. */
const lanePx = { ample: 200, least: 170 }
/** In a walk, the panel has the next steps, so it gives way only to a diagram that would be narrower than this. */
const leastWalkPx = 410

/**
 * The panel takes what the lanes can spare. 0 if that is too little, so that it has to go below the diagram.
 * @param needed the width of a schedule, which has no lanes
 */
export function panelWidth(trace: Trace, view: View, width: number, needed?: number): number {
  const narrowestPx = narrowest[trace.initial.picture ? 'withPicture' : 'usual']
  if (needed) return width - needed < narrowestPx ? 0 : Math.round(Math.min(widestPx, 0.28 * width, width - needed))
  const lanes = Math.max(2.5, lanesOfNodes(trace, view.nodes).length)
  if (width - narrowestPx < (trace.property === walked ? leastWalkPx : gutter + lanes * lanePx.least)) return 0
  return Math.round(Math.max(narrowestPx, Math.min(widestPx, 0.32 * width, width - gutter - lanes * lanePx.ample)))
}
