/** Entry of the file that plays a trace on the stage. */
import { drawingOf } from '../Lazy.js'
import { stageStyle } from './stageStyle.js'
import { TraceStage, type TraceStageProps } from './TraceStage.js'

export const drawing = drawingOf(stageStyle, (props: TraceStageProps & { readonly caption: string }) => (
  <TraceStage {...props}>{props.caption}</TraceStage>
))
