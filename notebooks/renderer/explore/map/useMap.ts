/** State of the map of a walk: which states it has, and how they are drawn. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import { awaitLayout } from '../../awaitLayout.js'
import { useHost } from '../../host.js'
import { toggled } from '../../toggled.js'
import type { WalkInView } from '../useWalk.js'
import { type Grouping, type MapGraph, mapGraph } from './mapGraph.js'
import { laidOut, levelByLevel, type MapLayout, requestOf } from './mapLayout.js'

export interface StateMapInView {
  /** Radius of the map, in steps from the current state. */
  readonly depth: number
  /** Does the map contain faults? */
  readonly faults: boolean
  readonly grouping: Grouping
  /** Keys of the collapsed places, whose successors are hidden. */
  readonly collapsed: ReadonlySet<string>
  readonly layout: MapLayout | undefined
  /** Is a new layout being computed? */
  readonly waiting: boolean
  /** Requests a new map from the kernel, with this depth and with or without faults. */
  readonly redraw: (depth: number, faults: boolean) => void
  readonly group: (grouping: Grouping) => void
  /** Collapses or expands the places that are reachable only through the place with this key. */
  readonly collapse: (key: string) => void
  readonly expandAll: () => void
}

export function useMap({ exploration, map, alive, ask }: WalkInView): StateMapInView {
  const { at, moments, trace } = exploration
  const [depth, setDepth] = useState(3)
  const [faults, setFaults] = useState(true)
  const [grouping, setGrouping] = useState<Grouping>('state')
  const [collapsed, setCollapsed] = useState<ReadonlySet<string>>(new Set())
  const { state } = moments[at]
  useEffect(() => {
    const isShown = map?.complete && map.states.some((each) => each.state === state)
    if (alive && !isShown) void ask({ do: 'map', depth, faults })
  }, [alive, state])
  const graph = useMemo(
    () => map && mapGraph(map, trace.nodes, grouping, collapsed),
    [map, grouping, collapsed, trace.nodes],
  )
  const expandAll = () => setCollapsed(new Set())
  return {
    depth,
    faults,
    grouping,
    collapsed,
    expandAll,
    ...useMapLayout(graph),
    redraw: (to, withFaults) => {
      setDepth(to)
      setFaults(withFaults)
      void ask({ do: 'map', depth: to, faults: withFaults })
    },
    group: (by) => {
      setGrouping(by)
      expandAll()
    },
    collapse: (key) => setCollapsed(toggled(collapsed, key)),
  }
}

/**
 * Layout of a map from the host. If the host cannot lay out graphs, falls back to a simple layered layout. The previous
 * layout stays until the new one arrives.
 *
 * @returns the layout, and whether a new one is being computed
 */
function useMapLayout(graph: MapGraph | undefined): { layout: MapLayout | undefined; waiting: boolean } {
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
