/** Entry of the file that draws the map of a walk. ExplorerView.tsx loads it. */
import { drawingOf } from '../../Lazy.js'
import type { WalkInView } from '../useWalk.js'
import { MapDrawing } from './MapDrawing.js'
import { MapOptions } from './MapOptions.js'
import { mapStyle } from './mapStyle.js'
import { useMap } from './useMap.js'

export const drawing = drawingOf(mapStyle, (walk: WalkInView) => <MapView walk={walk} />)

/** Map of the states around the current one, or of a whole small state space. A click on a state goes there. */
function MapView({ walk }: { walk: WalkInView }) {
  const view = useMap(walk)
  const { layout, faults, collapse } = view
  return (
    <>
      <MapOptions walk={walk} view={view} />
      {layout && (
        <MapDrawing
          layout={layout}
          exploration={walk.exploration}
          onGo={(state) => walk.idle && void walk.ask({ do: 'goToState', state, faults })}
          onCollapse={collapse}
        />
      )}
    </>
  )
}
