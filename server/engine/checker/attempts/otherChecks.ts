/** A variant of the protocol whose verdicts can carry over to the protocol itself. */

import type { Assumption } from '../../../common/report/assumptions.js'
import type { CheckReport, PropertyReport, Restriction } from '../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../common/wording/assumptions.js'
import { withWarnings } from '../report.js'
import { looserModelText } from '../sentences.js'
import { mergeVerdicts } from './merge.js'

export interface ProtocolVariant {
  /** The declared restrictions that the variant drops. */
  readonly without: readonly Restriction[]
  /** The properties that are checked together on this variant. */
  readonly names: readonly string[]
}

export interface CheckedVariant extends ProtocolVariant {
  /** Contains the variant's properties, plus the implied one if a node throws. */
  readonly report: CheckReport
}

/** The verdicts that carry over to the protocol. A looser model's counterexample may be spurious, so it does not. */
export function verdictsOf({ without, report, names }: CheckedVariant): Record<string, PropertyReport> {
  const decided = Object.entries(report.properties).filter(([, { verdict }]) => verdict !== 'unknown')
  if (without.length === 0) return Object.fromEntries(decided)
  // Reports omit an unknown implied property, so a `holds` here would pass the check although a node may throw.
  if (decided.some(([name]) => !names.includes(name))) return {}
  const holding = decided.filter(([, { verdict }]) => verdict === 'holds')
  return Object.fromEntries(
    holding.map(([name, found]) => [name, { ...found, text: `${found.text} ${looserModelText(without)}`, without }]),
  )
}

/** Is the variant's verdict final? Not if searching the protocol may find a shorter run, or one beyond the bound. */
export function isFinal(checked: CheckedVariant, name: string): boolean {
  const { assumed = [] } = checked.report
  const isBounded = assumed.some((each) => each.kind === 'messageBound' && each.properties.includes(name))
  return verdictsOf(checked)[name]?.verdict === 'holds' && !isBounded
}

/** Merges in the variants' verdicts. @param isUnknown selects the properties that a variant may decide */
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

/** For a fully decided report: replaces its statistics with those of the variant's search that decided it. */
export function withVariantStatistics(report: CheckReport, all: readonly CheckedVariant[]): CheckReport {
  const { estimate: _, large: __, growing: ___, ...rest } = report
  const deciding = all.filter((each) => Object.keys(verdictsOf(each)).length > 0)
  const last = deciding.findLast((each) => each.report.statistics.complete) ?? deciding.at(-1)
  if (!last) return report
  if (report.statistics.complete) return { ...rest, limits: [] }
  const { statistics, vacuity, exercised } = last.report
  // Coverage gaps of a looser model also apply to the protocol, but what it exercised may not.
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
  // A variant without timing describes the same actors in other words, so skip those already described.
  const isDescribed = (role: string, name: string) =>
    assumed.some((each) => each.kind === 'actorBodies' && each.role === role && each.names.includes(name))
  const found = foundAssumptions(own).filter(
    (each) => each.kind !== 'actorBodies' || !each.names.every((name) => isDescribed(each.role, name)),
  )
  return [...found, ...ofBounds]
}
