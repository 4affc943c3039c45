/** Adds a bug-finding search's partial results to its report: the scope it covered, and runs that seem stuck. */

import type { Assumption } from '../../common/report/assumptions.js'
import type { Established } from '../../common/report/established.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { capital, plural, timeSpan } from '../../common/util/amounts.js'
import { withAssumptions } from '../../common/wording/assumptions.js'
import { establishedAbout } from '../../common/wording/established.js'
import { boundEvidence } from '../../common/wording/unknown/evidence.js'
import { situationOf } from '../../common/wording/unknown/situation.js'
import type { Hurriable } from '../confinement/index.js'
import { awaitedNames, propertyOf } from '../properties/index.js'
import type { Search } from '../search/index.js'
import { traceWriter } from '../traces/index.js'
import { withWarnings } from './report.js'

export function* withStalls(report: CheckReport, search: Search): Hurriable<CheckReport> {
  const { stuck, takesTurns } = search.schedule
  const told = takesTurns ? { ...report, established: establishedBy(search) } : report
  if (!stuck) return told
  const assumed = [...stuck.violations.values()].flatMap(({ recurrence: { rising } }): Assumption[] =>
    rising ? [rising.keys.length > 0 ? { kind: 'probedGrowth', keys: rising.keys } : { kind: 'probedDate' }] : [],
  )
  const suspicions: (Trace & { readonly warning: string })[] = []
  for (const [name, { states, length, runs, milliseconds }] of stuck.suspicions) {
    const time = milliseconds > 0 ? timeSpan(milliseconds) : 'thousands of steps'
    const since = length > 0 ? `after ${plural(length, 'step')}` : 'from the start'
    const stall = `${since}, “${name}” stays unmet for ${time} in each of ${runs} runs, although nothing else goes wrong`
    const trace = yield* traceWriter().plainTraceOf(search, name, states, `${capital(stall)}.`, length)
    const warning = `The system may be stuck: ${stall}. No loop was proved, so it may only be slow.`
    suspicions.push({ ...trace, warning })
  }
  return withSuspicions(withAssumptions(told, assumed), suspicions)
}

export const establishedBy = ({ model, schedule }: Search): Established => ({
  properties: awaitedNames(model.protocol).filter((name) => !propertyOf(model.protocol, name)!.isGoal),
  ...schedule.scope!,
})

/** Adds a trace that seems stuck, with its warning, for each `unknown` property that has no such trace yet. */
export function withSuspicions(report: CheckReport, found: NonNullable<CheckReport['suspicions']>): CheckReport {
  const all = [...(report.suspicions ?? []), ...found]
  const isFirst = (trace: Trace) => all.find(({ property }) => property === trace.property) === trace
  const added = found.filter((trace) => isFirst(trace) && report.properties[trace.property!]?.verdict === 'unknown')
  if (added.length === 0) return report
  const suspicions = [...(report.suspicions ?? []), ...added]
  return withWarnings({ ...report, suspicions }, new Set(added.map(({ warning }) => warning)))
}

/** Prefixes the text of each `unknown` verdict with the runs that were covered. Runs after all searches. */
export function withEstablishedTexts(report: CheckReport): CheckReport {
  const { established, ...rest } = report
  const properties = { ...report.properties }
  const open = established?.properties.filter((name) => properties[name]?.verdict === 'unknown') ?? []
  if (!established || open.length === 0) return rest
  for (const name of open) {
    const sentence = establishedAbout(report, name) ?? boundEvidence(situationOf(report, name))?.text
    if (sentence) properties[name] = { ...properties[name], text: `${sentence} ${properties[name].text}` }
  }
  return { ...report, properties, established: { ...established, properties: open } }
}
