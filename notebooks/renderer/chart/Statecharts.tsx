/** Statecharts of all machines of a check, with the exercised parts. */

import type { StateOutline } from '../../../server/common/wire/outline.js'
import { type Charted, useCoverage } from './charted.js'
import { MachineChart } from './MachineChart.js'
import { useMarkedParts } from './useMarkedParts.js'

export function Statecharts({ charted }: { charted: Charted }) {
  const machines = Object.entries(charted.machines)
  return (
    <>
      {machines.map(([role, machine]) => (
        <Covered charted={charted} role={role} machine={machine} />
      ))}
    </>
  )
}

function Covered({ charted, role, machine }: { charted: Charted; role: string; machine: StateOutline }) {
  const { protocol } = charted
  const marked = useMarkedParts(protocol, role)
  return (
    <MachineChart
      name={role}
      machine={machine}
      of={{ protocol, role }}
      marked={marked}
      coverage={useCoverage(charted, role)}
    />
  )
}
