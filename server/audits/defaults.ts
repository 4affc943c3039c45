/** Names the option behind a counterexample that takes a step which the protocol allows only by default. */

import type { Protocol } from '../../protocols/model/index.js'
import { unsavedWrite } from '../../protocols/model/roles/asyncRoles.js'
import type { TraceStep } from '../common/report/trace/trace.js'
import type { Audit } from '../engine/checker/audit.js'
import { withWarnings } from '../engine/checker/report.js'

export const defaults = (protocol: Protocol): Audit => ({
  conclude(report) {
    const steps = Object.values(report.properties).flatMap(({ verdict, asExpected, trace }) =>
      verdict === 'violated' && !asExpected ? (trace?.steps ?? []) : [],
    )
    return withWarnings(report, new Set(steps.flatMap((step) => defaultBehind(step, protocol) ?? [])))
  },
})

function defaultBehind({ action, chosen }: TraceStep, { faults }: Protocol): string | undefined {
  if (chosen?.includes(unsavedWrite))
    return "In a counterexample, a store acknowledges a write that a crash may lose, as Redis does. If yours syncs every write, give its role `durable: ['values']`."
  if ('whileSyncing' in action)
    return 'In a counterexample, a node crashes before its step has completed its syncs, as a real one can. If your storage saves a step atomically, write `midStep: false` in `faults.crash` to keep steps whole.'
  const fault = 'byCrash' in action ? 'crash' : 'byPartition' in action ? 'partition' : undefined
  if (!fault || faults[fault]?.losesMessages) return undefined
  return `In a counterexample, a ${fault} loses a message, as a real one can. If your transport resends by itself, write \`losesMessages: false\` in \`faults.${fault}\`.`
}
