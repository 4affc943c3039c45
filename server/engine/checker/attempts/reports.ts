/** Reads and annotates the reports of searches. Only the gate changes their overall verdict. */
import type { CheckReport, PropertyReport, ReductionReport } from '../../../common/report/report.js'
import type { Untested } from '../../../common/report/untested.js'

/** Keeps only the coverage gaps that both reports share, so that no step of a trace is listed as never taken. */
export function withCoverageOf(report: CheckReport, { vacuity: other }: CheckReport): CheckReport {
  const gaps = Object.entries<readonly string[]>({ ...report.vacuity }).map(([kind, names]) => [
    kind,
    names.filter((name) => other[kind as keyof typeof other]?.includes(name)),
  ])
  return { ...report, vacuity: Object.fromEntries(gaps) }
}

/** The verdicts that come with a counterexample or witness, by property. */
export const verdictsWithTrace = ({ properties }: CheckReport): CheckReport['properties'] =>
  Object.fromEntries(Object.entries(properties).filter(([, { trace }]) => trace))

/** The properties whose verdict rests on the absence of any counterexample or witness, and so has no trace. */
export const namesDecidedWithoutTrace = ({ properties }: Pick<CheckReport, 'properties'>): string[] =>
  Object.keys(properties).filter((name) => properties[name].verdict !== 'unknown' && !properties[name].trace)

export const noteReductions = (report: CheckReport, notes: ReductionReport): CheckReport => ({
  ...report,
  statistics: { ...report.statistics, reductions: { ...report.statistics.reductions, ...notes } },
})

/** Adds caveats about what was not tested. @param found the caveats, by property */
export function noteUntested(
  report: CheckReport,
  found: Iterable<readonly [string, readonly Untested[]]>,
): CheckReport {
  const properties = { ...report.properties }
  for (const [name, more] of found) {
    if (more.length > 0)
      properties[name] = { ...properties[name], untested: [...(properties[name].untested ?? []), ...more] }
  }
  return { ...report, properties }
}

/** Adds the caveat `interrupted` to each `holds` that has no witness, since skipped work might have weakened it. */
export function noteInterruption(report: CheckReport): CheckReport {
  const isNew = ({ verdict, untested = [] }: PropertyReport) =>
    verdict === 'holds' && !untested.some(({ kind }) => kind === 'interrupted')
  const names = namesDecidedWithoutTrace(report).filter((name) => isNew(report.properties[name]))
  return noteUntested(
    report,
    names.map((name) => [name, [{ kind: 'interrupted' }]]),
  )
}

export const isUnknownIn = ({ properties }: CheckReport, name: string): boolean =>
  (properties[name]?.verdict ?? 'unknown') === 'unknown'
