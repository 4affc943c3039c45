/** Entry of the file that draws the map of a walk. ExplorerView.tsx loads it. */
import { drawingOf } from '../../Lazy.js'
import type { WalkInView } from '../useWalk.js'
import { MapView } from './MapView.js'
import { mapStyle } from './mapStyle.js'

export const drawing = drawingOf(mapStyle, (walk: WalkInView) => <MapView walk={walk} />)
