/** Entry of the file that draws a dependency cycle. */
import type { TraceCycle } from '../../../../server/common/report/trace/trace.js'
import { drawingOf } from '../../Lazy.js'
import { Cycle } from './Cycle.js'
import { cycleStyle } from './cycleStyle.js'

export const drawing = drawingOf(cycleStyle, (cycle: TraceCycle) => <Cycle cycle={cycle} />)
