/** Finds the transactions of a dependency cycle among the operations of its trace. */

import type { Trace, TraceOperation } from '../../../../server/common/report/trace/trace.js'
import { storedTransactionNames } from '../../../../server/common/wording/storedReports.js'

/** The cycle's names, such as `T1`. */
export function transactionNames(trace: Trace): Map<TraceOperation, string> {
  const named = (trace.operations ?? []).flatMap((each) =>
    each.nameInCycle ? [[each, each.nameInCycle] as const] : [],
  )
  return named.length > 0 ? new Map(named) : storedTransactionNames(trace)
}
