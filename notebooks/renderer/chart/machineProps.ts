/** What a machine's drawing shares with its placeholder. */
import type { MachineRef } from '../../../server/common/report/chart/chart.js'
import type { StateOutline } from '../../../server/common/report/outline.js'
import { sumOf } from '../../../server/common/util/collections.js'
import type { ChartMarks } from './StateChart.js'

export interface MachineProps extends ChartMarks {
  readonly name: string
  readonly machine: StateOutline
  /** Reference to the machine, by which the host finds its source. */
  readonly of: MachineRef
}

/** Average height that a state or a transition adds to the charts of the case studies. */
const partPx = 30
/** Large machines spread sideways, too. */
const maxReservedPx = 800

/** Height to reserve until the layout arrives, in CSS pixels. */
export const expectedHeight = ({ transitions, states }: StateOutline): number =>
  Math.min(maxReservedPx, partPx * (1 + transitions.length) + sumOf(states, expectedHeight))
