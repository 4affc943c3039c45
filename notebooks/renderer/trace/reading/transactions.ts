/** Finds the transactions of a dependency cycle among the operations of its trace. */
import { storedTransactionNames } from '../../../../server/common/wire/storedReports.js'
import type { Trace, TraceOperation } from '../../../../server/common/wire/trace/trace.js'

/** The cycle's names, such as `T1`. */
export function transactionNames(trace: Trace): Map<TraceOperation, string> {
  const named = (trace.operations ?? []).flatMap((each) =>
    each.nameInCycle ? [[each, each.nameInCycle] as const] : [],
  )
  return named.length > 0 ? new Map(named) : storedTransactionNames(trace)
}
