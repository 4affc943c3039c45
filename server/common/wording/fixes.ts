/** How a report shows that an edit has fixed a bug. */
import { type CheckTable, checksOf } from '../report/checkTable.js'
import { outcomeOf } from '../report/outcome.js'
import type { CheckReport, Fix } from '../report/report.js'
import type { Trace } from '../report/trace/trace.js'
import { l10n } from '../util/l10n.js'

/** The properties that an edit has made hold, although the cell still expects their violation. */
export const fixedIn = ({ properties }: CheckReport): string[] =>
  Object.keys(properties).filter((name) => properties[name].isFixed)

/** The report as it will be once `expect` is up to date. Exit codes and tests go by the report itself. */
export function asFixed(report: CheckReport): CheckReport {
  const names = fixedIn(report)
  if (names.length === 0) return report
  const properties = { ...report.properties }
  for (const name of names) properties[name] = { ...properties[name], expected: undefined, asExpected: true }
  return { ...report, properties, asExpected: Object.values(properties).every(({ asExpected }) => asExpected) }
}

/** The words before {@link Fix.text}. They name the property only if the report has several. */
export function fixLead({ property, of, isGone }: Fix, { properties }: CheckReport): string {
  const last =
    Object.keys(properties).length > 1
      ? l10n.t('The last counterexample of “{0}”', property)
      : l10n.t('The last counterexample')
  const subject = of === undefined ? last : l10n.t('The counterexample of “{0}”', of)
  if (properties[property]?.verdict === 'violated')
    return l10n.t('This violation is another one. {0} is gone:', subject)
  return l10n.t(isGone ? '{0} is gone:' : '{0} now goes another way:', subject)
}

/** Properties that one run has violated share its line. */
export const shownFixes = ({ fixes = [] }: CheckReport): Fix[] =>
  fixes.filter((fix) => fixes.find(({ text, isGone }) => text === fix.text && isGone === fix.isGone) === fix)

/** A property that a cell's output shows as violated or as fixed. A new kernel learns from it what an edit has changed. */
export interface ShownBug {
  /** Index among the results of the cell. */
  readonly call: number
  /** Name of the row, in a table. */
  readonly row?: string | undefined
  readonly property: string
  readonly trace?: Trace | undefined
  /** Has the author seen the property hold since? */
  readonly wasGone?: boolean
}

export const bugsIn = (results: readonly (CheckReport | CheckTable)[]): ShownBug[] =>
  results.flatMap((result, call) =>
    checksOf(result).flatMap(({ protocol, properties, fixes = [] }) =>
      Object.entries(properties).flatMap(([property, found]) => {
        const fix = fixes.find((each) => each.property === property && each.of === undefined)
        const trace = found.trace?.purpose === 'violation' ? found.trace : fix?.before
        const row = result.type === 'checkTable' ? protocol : undefined
        return trace || found.isFixed ? { call, row, property, trace, wasGone: outcomeOf(found) === 'holds' } : []
      }),
    ),
  )
