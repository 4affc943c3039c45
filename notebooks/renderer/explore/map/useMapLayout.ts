import { useEffect, useMemo, useState } from 'preact/hooks'
import { awaitLayout } from '../../awaitLayout.js'
import { useHost } from '../../host.js'
import type { MapGraph } from './mapGraph.js'
import { laidOut, levelByLevel, type MapLayout, requestOf } from './mapLayout.js'

/**
 * Layout of a map from the host. If the host cannot lay out graphs, falls back to a simple layered layout. The previous
 * layout stays until the new one arrives.
 *
 * @returns the layout, and whether a new one is being computed
 */
export function useMapLayout(graph: MapGraph | undefined): { layout: MapLayout | undefined; waiting: boolean } {
  const { layoutGraph } = useHost()
  const [received, setReceived] = useState<{ readonly of: MapGraph; readonly layout: MapLayout }>()
  const plain = useMemo(() => (graph && !layoutGraph ? levelByLevel(graph) : undefined), [graph, layoutGraph])
  useEffect(() => {
    if (!graph || !layoutGraph) return
    return awaitLayout(layoutGraph(requestOf(graph)), (laid) =>
      setReceived({ of: graph, layout: laid ? laidOut(graph, laid) : levelByLevel(graph) }),
    )
  }, [graph, layoutGraph])
  return { layout: plain ?? received?.layout, waiting: graph !== undefined && !plain && received?.of !== graph }
}
