/** The caption below the last row of a trace that has a loop. */
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { loopTexts, roundText } from '../../../../server/common/wording/trace/traceTexts.js'
import { fitting, type Measure } from '../../textWidth.js'
import type { Box } from './box.js'
import { gutter } from './lanes.js'

export interface Loop {
  /** The step that it returns to. */
  readonly to: number
  readonly text: string
  readonly box: Box
}

export function loopOf(trace: Trace, height: number, width: number, measure: Measure): Loop | undefined {
  const loop = loopTexts(trace)
  const to = trace.loop ?? trace.stall?.round
  if (to === undefined) return undefined
  const whole = loop ? [loop.begins, loop.ends].filter(Boolean).join(': ') : roundText()
  const text = fitting(whole, width - gutter - 20, measure)
  return { to, text, box: { x: gutter + 6, y: height - 18, width: measure(text) + 6, height: 16 } }
}
