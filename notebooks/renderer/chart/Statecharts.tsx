/** Statecharts of all machines of a check, with the exercised parts. */

import { type Charted, useCoverage } from './charted.js'
import { MachineChart } from './MachineChart.js'
import type { ChartMarks } from './StateChart.js'
import { useMarkedParts } from './useMarkedParts.js'

export function Statecharts({ charted }: { charted: Charted }) {
  return Object.keys(charted.machines).map((role) => <RoleChart charted={charted} role={role} />)
}

/** The machine of a role, with its coverage and the parts that are selected in the source. */
export function RoleChart({ charted, role, ...marks }: ChartMarks & { charted: Charted; role: string }) {
  const { protocol, machines } = charted
  const marked = useMarkedParts(protocol, role)
  const coverage = useCoverage(charted, role)
  return (
    <MachineChart
      name={role}
      machine={machines[role]}
      of={{ protocol, role }}
      marked={marked}
      coverage={coverage}
      {...marks}
    />
  )
}
