/** Entry of the file that draws a machine, and lists it as text. MachineChart.tsx loads it. */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Chart, ChartRequest } from '../../../server/common/report/chart/chart.js'
import type { StateOutline } from '../../../server/common/report/outline.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { awaitLayout } from '../awaitLayout.js'
import { useHost } from '../host.js'
import { drawingOf } from '../Lazy.js'
import { useWidth } from '../useSize.js'
import { chartStyle } from './chartStyle.js'
import { expectedHeight, type MachineProps } from './machineProps.js'
import { Outline } from './Outline.js'
import { StateChart } from './StateChart.js'

export const drawing = drawingOf(chartStyle, (props: MachineProps) => <Machine {...props} />)

function Machine({ name, machine, of, ...marks }: MachineProps) {
  const { active, taken, coverage } = marks
  const { openPart } = useHost()
  const root = useRef<HTMLDivElement>(null)
  const room = useWidth(root)
  const chart = useChart(name, machine, room, coverage?.notes)
  const outline = useMemo(
    () => <Outline machine={machine} notes={coverage?.notes} active={active} taken={taken} />,
    [machine, coverage, active, taken],
  )
  return (
    <div ref={root} style={chart ? {} : { minHeight: `${expectedHeight(machine)}px` }}>
      {chart === 'none' && outline}
      {chart && chart !== 'none' && (
        <>
          <div class="pn-chartroom">
            <StateChart
              name={name}
              chart={chart}
              room={room}
              {...marks}
              onOpen={openPart && ((part) => openPart(of, part))}
            />
          </div>
          <details class="pn-astext">
            <summary>{l10n.t('As text')}</summary>
            {outline}
          </details>
        </>
      )}
    </div>
  )
}

/** Requested widths are rounded to a multiple of this, so that a small resize needs no new layout. */
const widthStepPx = 40

/**
 * Requests the layout of a machine from the host, because ELK is too large for this page.
 * @param room available width, in pixels; 0 until it is known
 * @returns the chart; `'none'` if no host can lay it out; `undefined` until the layout arrives
 */
function useChart(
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
