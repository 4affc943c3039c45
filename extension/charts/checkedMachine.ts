/** Finds what the checks of a notebook exercised of a machine. */
import { workspace } from 'vscode'
import { type CheckedMachine, type StatechartAt, statesOf } from '../../server/common/wire/chart/chart.js'
import type { StateOutline } from '../../server/common/wire/outline.js'
import type { Server } from '../client.js'
import { reportsIn } from '../testing/shownReports.js'

/**
 * Coverage from the last check, in cell order, whose machine has the same states and transitions as `outline`. Counts
 * from another version of the machine would appear beside the wrong transitions.
 */
export function checkedMachine(server: Server, { notebook, outline, roles }: StatechartAt): CheckedMachine | undefined {
  const document = workspace.notebookDocuments.find(({ uri }) => server.uriOf(uri) === notebook)
  const reports = document?.getCells().flatMap(reportsIn) ?? []
  for (const { protocol, machines, statistics, vacuity, exercised } of reports.reverse()) {
    for (const { protocol: of, role } of roles) {
      const machine = machines?.[role]
      if (of !== protocol || !machine || keysOf(machine) !== keysOf(outline)) continue
      return { role, report: { machines: { [role]: machine }, statistics, vacuity, ...(exercised && { exercised }) } }
    }
  }
  return undefined
}

/** Key that is equal for machines with the same states and transitions. */
const keysOf = (machine: StateOutline): string =>
  statesOf(machine)
    .flatMap(({ path, transitions }) => [path, ...transitions.map(({ key }) => key)])
    .sort()
    .join('\n')
