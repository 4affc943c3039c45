/** Entry of the file that draws a trace as a table. */
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { drawingOf } from '../../Lazy.js'
import { TraceTable } from './TraceTable.js'

export const drawing = drawingOf('', (trace: Trace) => <TraceTable trace={trace} />)
