/** What the check of a variant says about the protocol. */

import type { Assumption } from '../../../common/report/assumptions.js'
import type { CheckReport, PropertyReport, Restriction } from '../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../common/wording/assumptions.js'
import { withWarnings } from '../report.js'
import { looserModelText } from '../sentences.js'
import { mergeVerdicts } from './merge.js'

export interface ProtocolVariant {
  /** What the protocol declares, and the variant does not. */
  readonly without: readonly Restriction[]
  /** Properties that the same searches can decide. */
  readonly names: readonly string[]
}

export interface CheckedVariant extends ProtocolVariant {
  /** The report has a property beyond the variant's only if a node fails. */
  readonly report: CheckReport
}

/** The verdicts that are true of the protocol. A run of a looser model may be none of its runs. */
export function verdictsOf({ without, report, names }: CheckedVariant): Record<string, PropertyReport> {
  const decided = Object.entries(report.properties).filter(([, { verdict }]) => verdict !== 'unknown')
  if (without.length === 0) return Object.fromEntries(decided)
  // Reports omit an implied property that is unknown, so `holds` would pass the check although a node may fail.
  if (decided.some(([name]) => !names.includes(name))) return {}
  const holding = decided.filter(([, { verdict }]) => verdict === 'holds')
  return Object.fromEntries(
    holding.map(([name, found]) => [name, { ...found, text: `${found.text} ${looserModelText(without)}`, without }]),
  )
}

/** Has the search of the protocol nothing to add? It may have a shorter run, or one that leaves the bound. */
export function isFinal(checked: CheckedVariant, name: string): boolean {
  const { assumed = [] } = checked.report
  const isBounded = assumed.some((each) => each.kind === 'messageBound' && each.properties.includes(name))
  return verdictsOf(checked)[name]?.verdict === 'holds' && !isBounded
}

/** @param isUnknown may a variant decide a property of the report? */
export function withVerdictsOf(
  report: CheckReport,
  all: readonly CheckedVariant[],
  isUnknown: (name: string) => boolean,
): CheckReport {
  const taken: string[] = []
  return all.reduce((merged, checked) => {
    const verdicts = Object.entries(verdictsOf(checked)).filter(([name]) => isUnknown(name) && !taken.includes(name))
    const names = verdicts.map(([name]) => name)
    taken.push(...names)
    if (names.length === 0) return merged
    const noted = withAssumptions(withWarningsOf(merged, checked), assumedBy(checked, names, merged))
    return mergeVerdicts(noted, Object.fromEntries(verdicts))
  }, report)
}

/** For a report in which nothing is left open: its numbers become those of the search that has decided it. */
export function withVariantStatistics(report: CheckReport, all: readonly CheckedVariant[]): CheckReport {
  const { estimate: _, large: __, growing: ___, ...rest } = report
  const deciding = all.filter((each) => Object.keys(verdictsOf(each)).length > 0)
  const last = deciding.findLast((each) => each.report.statistics.complete) ?? deciding.at(-1)
  if (!last) return report
  if (report.statistics.complete) return { ...rest, limits: [] }
  const { statistics, vacuity, exercised } = last.report
  // What a looser model never does, the protocol never does. The reverse is not so.
  return { ...rest, limits: [], statistics, vacuity, exercised: last.without.length === 0 ? exercised : undefined }
}

function withWarningsOf(report: CheckReport, { without, report: { warnings = [] } }: CheckedVariant): CheckReport {
  const added = without.length > 0 ? [] : warnings.filter((text) => !report.warnings?.includes(text))
  return withWarnings(report, new Set(added))
}

function assumedBy(
  { report: own }: CheckedVariant,
  names: readonly string[],
  { assumed = [] }: CheckReport,
): Assumption[] {
  const ofBounds = (own.assumed ?? []).flatMap((each): Assumption[] => {
    if (each.kind !== 'messageBound') return each.kind === 'childBound' ? [each] : []
    const properties = each.properties.filter((name) => names.includes(name))
    return properties.length > 0 ? [{ ...each, properties }] : []
  })
  // Without the timing, the same actors are described in other words.
  const isDescribed = (role: string, name: string) =>
    assumed.some((each) => each.kind === 'actorBodies' && each.role === role && each.names.includes(name))
  const found = foundAssumptions(own).filter(
    (each) => each.kind !== 'actorBodies' || !each.names.every((name) => isDescribed(each.role, name)),
  )
  return [...found, ...ofBounds]
}
