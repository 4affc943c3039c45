/** Statecharts of all machines of a check, with the exercised parts. */

import { useEffect, useState } from 'preact/hooks'
import { useHost } from '../host.js'
import { type Charted, useCoverage } from './charted.js'
import { MachineChart } from './MachineChart.js'
import type { ChartMarks } from './StateChart.js'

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

/** Parts of a role's machine at the author's cursor. */
function useMarkedParts(protocol: string, role: string): ReadonlySet<string> | undefined {
  const { onMarkParts } = useHost()
  const [marked, mark] = useState<ReadonlySet<string>>()
  useEffect(
    () =>
      onMarkParts?.((roles, parts) => {
        const isShown = roles.some((each) => each.protocol === protocol && each.role === role)
        mark((before) => (isShown && parts.length > 0 ? new Set(parts) : before && undefined))
      }),
    [onMarkParts, protocol, role],
  )
  return marked
}
