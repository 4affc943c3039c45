/** Entry of the file that draws two runs side by side. */
import { drawingOf } from '../../Lazy.js'
import { type Compared, Comparison } from './Comparison.js'
import { comparisonStyle } from './comparisonStyle.js'
import { FixView, type ShownFix } from './FixView.js'

export const drawing = drawingOf(comparisonStyle, (shown: ShownFix | Compared) =>
  'before' in shown ? <FixView fix={shown} /> : <Comparison {...shown} />,
)
