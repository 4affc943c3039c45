/** Entry of the file that puts a trace on the stage. */
import { drawingOf } from '../Lazy.js'
import { HeldRun, type HeldRunProps } from './HeldRun.js'
import { stageStyle } from './stageStyle.js'

export const drawing = drawingOf(stageStyle, (props: HeldRunProps) => <HeldRun {...props} />)
