/** Traces of all reports on the page, from which the user can choose one for comparison. */

import type { Trace } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { pageWide } from '../pageWide.js'

export interface PageTrace {
  readonly protocol: string
  readonly trace: Trace
}

const registered = pageWide('traces', new Set<PageTrace>())

/** Adds traces. @returns a function that removes them */
export function addPageTraces(protocol: string, traces: readonly Trace[]): () => void {
  const added = traces.map((trace) => ({ protocol, trace }))
  for (const one of added) registered.add(one)
  return () => {
    for (const one of added) registered.delete(one)
  }
}

export const pageTraces = (): readonly PageTrace[] => [...registered]

/** `Raft that forgets its vote: election safety (9 steps)` */
export const titleOf = ({ protocol, trace }: PageTrace): string =>
  `${protocol}: ${trace.property} (${l10n.count(trace.steps.length, 'step')})`
