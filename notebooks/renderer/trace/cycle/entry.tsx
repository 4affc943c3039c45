/** Entry of the file that draws a dependency cycle. */
import type { TraceCycle } from '../../../../server/common/wire/trace/trace.js'
import { drawingOf } from '../../Lazy.js'
import { Cycle } from './Cycle.js'

export const drawing = drawingOf('', (cycle: TraceCycle) => <Cycle cycle={cycle} />)
