/** Entry of the file that draws the map of a walk. LazyMap.tsx loads it. */
import { render } from 'preact'
import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { type Host, HostContext } from '../../host.js'
import { type MapProps, MapView } from './MapView.js'
import { mapStyle } from './mapStyle.js'

/** Draws a map, or updates the one that the element has. */
function drawMap(element: HTMLElement, host: Host, props: MapProps): void {
  render(
    <HostContext.Provider value={host}>
      <style>{mapStyle}</style>
      <MapView {...props} />
    </HostContext.Provider>,
    element,
  )
}

const removeMap = (element: HTMLElement): void => render(null, element)

export const drawing = { drawMap, removeMap, translate: l10n.use } as const
