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
  /** The names of the properties that are checked together on this variant. */
  readonly names: readonly string[]
}

export interface CheckedVariant extends ProtocolVariant {
  /** The report on the variant's properties, and on the implicit `noUnhandledError` if a node throws. */
  readonly report: CheckReport
}

/** The variant's verdicts that are valid for the original protocol. A looser variant contributes only `holds`. */
export function verdictsOf({ without, report, names }: CheckedVariant): Record<string, PropertyReport> {
  const decided = Object.entries(report.properties).filter(([, { verdict }]) => verdict !== 'unknown')
  if (without.length === 0) return Object.fromEntries(decided)
  // A node has thrown in the variant. Reports omit an unknown `noUnhandledError`, so a `holds` would hide the error.
  if (decided.some(([name]) => !names.includes(name))) return {}
  const holding = decided.filter(([, { verdict }]) => verdict === 'holds')
  return Object.fromEntries(
    holding.map(([name, found]) => [name, { ...found, text: `${found.text} ${looserModelText(without)}`, without }]),
  )
}

/** True for a `holds` that needs no bound on messages. Other verdicts may be improved by searching the original. */
export function isFinal(checked: CheckedVariant, name: string): boolean {
  const { assumed = [] } = checked.report
  const isBounded = assumed.some((each) => each.kind === 'messageBound' && each.properties.includes(name))
  return verdictsOf(checked)[name]?.verdict === 'holds' && !isBounded
}

/** Merges in the variants' verdicts. @param isUnknown selects the properties whose verdict may be replaced */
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
    const noted = withAssumptions(withWarningsOf(merged, checked), assumptionsOfVariant(checked, names, merged))
    return mergeVerdicts(noted, Object.fromEntries(verdicts))
  }, report)
}

/** Replaces a report's statistics with those of the variant search that supplied its verdicts. */
export function withVariantStatistics(report: CheckReport, all: readonly CheckedVariant[]): CheckReport {
  const { estimate: _, large: __, growing: ___, ...rest } = report
  const deciding = all.filter((each) => Object.keys(verdictsOf(each)).length > 0)
  const last = deciding.findLast((each) => each.report.statistics.complete) ?? deciding.at(-1)
  if (!last) return report
  if (report.statistics.complete) return { ...rest, limits: [] }
  const { statistics, vacuity, exercised } = last.report
  // What a looser model never does, the protocol never does either, but the converse is false.
  return { ...rest, limits: [], statistics, vacuity, exercised: last.without.length === 0 ? exercised : undefined }
}

function withWarningsOf(report: CheckReport, { without, report: { warnings = [] } }: CheckedVariant): CheckReport {
  const added = without.length > 0 ? [] : warnings.filter((text) => !report.warnings?.includes(text))
  return withWarnings(report, new Set(added))
}

function assumptionsOfVariant(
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
