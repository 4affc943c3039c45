/** Requests the layout of a machine from the host, because ELK is too large for this page. */
import { useEffect, useState } from 'preact/hooks'
import type { Chart, ChartRequest } from '../../../server/common/wire/chart/chart.js'
import type { StateOutline } from '../../../server/common/wire/outline.js'
import { awaitLayout } from '../awaitLayout.js'
import { useHost } from '../host.js'

/** Requested widths are rounded to a multiple of this, so that a small resize needs no new layout. */
const widthStepPx = 40

/**
 * @param room available width, in pixels; 0 until it is known
 * @returns the chart; `'none'` if no host can lay it out; `undefined` until the layout arrives
 */
export function useChart(
  name: string,
  machine: StateOutline,
  room: number,
  notes?: ChartRequest['notes'],
): Chart | 'none' | undefined {
  const { layoutChart } = useHost()
  const [chart, setChart] = useState<Chart | 'none'>()
  const width = Math.floor(room / widthStepPx) * widthStepPx
  useEffect(() => {
    if (!room) return
    if (!layoutChart) return setChart('none')
    const layout = layoutChart({ name, machine, room: Math.max(widthStepPx, width), ...(notes && { notes }) })
    return awaitLayout(layout, (answer) => setChart(answer ?? 'none'))
  }, [layoutChart, name, machine, width, notes])
  return chart
}
