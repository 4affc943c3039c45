/** Map of the states around the current one, or of a whole small state space. A click on a state goes there. */

import type { WalkInView } from '../useWalk.js'
import { MapDrawing } from './MapDrawing.js'
import { MapOptions } from './MapOptions.js'
import { useMap } from './useMap.js'

export function MapView({ walk }: { walk: WalkInView }) {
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
