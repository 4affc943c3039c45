/** What a check has not tested of handlers: columns that nothing sets, early throws, and code that never ran. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { Audit, FinishedSearch, SearchNotes } from '../../engine/checker/audit.js'
import { placeIn } from '../../engine/traces/index.js'
import { FunctionRuns } from './ran/functionRuns.js'
import { columnFaults, columnUsesOf } from './replay/columns.js'
import { judgeReach, reachOf } from './replay/reach.js'

export function handlerAudit(protocol: Protocol): Audit {
  const runs = new FunctionRuns()
  return {
    read,
    examine({ model, reductions }, { statistics }) {
      // Macro steps also try steps that no run takes.
      if (!reductions?.macroSteps) runs.add(model, statistics.complete)
      return []
    },
    conclude: (report) => runs.noteIn(report, protocol),
  }
}

function read({ search: { model, schedule }, options, isComplete }: FinishedSearch): SearchNotes {
  // A mutant may lack the very statement that sets a column.
  const columns = options.untilViolation ? [] : columnFaults(columnUsesOf(model.nodes), model.protocol)
  const hasAllRows = isComplete || Boolean(schedule.proved?.size)
  const warnings = [
    ...(isComplete ? judgeReach(reachOf(model.nodes)) : []),
    ...columns.flatMap(({ message, stack, needsAllRows }) =>
      needsAllRows && !hasAllRows ? [] : message + placeIn(stack),
    ),
  ]
  return {
    untested: () => columns.flatMap(({ untested }) => untested ?? []),
    annotate: (report) =>
      warnings.length > 0 ? { ...report, warnings: [...warnings, ...(report.warnings ?? [])] } : report,
  }
}
