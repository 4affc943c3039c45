/** A machine, as a drawing and as text. */

import { useMemo, useRef } from 'preact/hooks'
import type { MachineRef } from '../../../server/common/wire/chart/chart.js'
import type { StateOutline } from '../../../server/common/wire/outline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { useHost } from '../host.js'
import { useWidth } from '../useSize.js'
import { Outline } from './Outline.js'
import { type ChartMarks, StateChart } from './StateChart.js'
import { useChart } from './useChart.js'

interface Props extends ChartMarks {
  readonly name: string
  readonly machine: StateOutline
  /** Reference to the machine, by which the host finds its source. */
  readonly of: MachineRef
}

export function MachineChart({ name, machine, of, ...marks }: Props) {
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
    <div class="pn-machinechart" ref={root}>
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
