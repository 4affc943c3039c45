/** Entry of the file that draws the explorer. */
import type { Reports } from '../../../server/common/report/output.js'
import { drawingOf } from '../Lazy.js'
import { stageStyle } from '../stage/stageStyle.js'
import { ExplorerView } from './ExplorerView.js'
import { exploreStyle } from './exploreStyle.js'

export const drawing = drawingOf(stageStyle + exploreStyle, (first: Reports['exploration']) => (
  <ExplorerView first={first} />
))
