/** Adds accepted evidence to the report of the full search. One rule serves all strategies. */
import { omit } from 'es-toolkit'
import type { Assumption } from '../../../common/report/assumptions.js'
import { guaranteesOf } from '../../../common/report/guarantees.js'
import type { CheckReport, PropertyReport } from '../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../common/wording/assumptions.js'
import { awaitedNames, impliedName } from '../../properties/index.js'
import { isLoosened } from '../../semantics/index.js'
import type { Attempt } from '../attempts/attempt.js'
import { isUnknownIn, noteReductions, withCoverageOf } from '../attempts/reports.js'
import { withWarnings } from '../report.js'
import { alsoHoldsText, looserModelText } from '../sentences.js'
import type { Evidence } from './evidence.js'

type Source = Evidence['source']

/** The evidence of one strategy, and the part that this strategy has played. */
export interface Contribution {
  readonly evidence: readonly Evidence[]
  /** True if the full search was stopped because of this evidence. */
  readonly isDecisive: boolean
  /** True if the sources are whole checks of variants, and not searches of the protocol itself. */
  readonly isOfVariants: boolean
  /** A search that has covered all that the full search would have, whatever its verdicts are. */
  readonly replacement?: Source | undefined
}

/** The overall verdict of the result is out of date until it has passed the gate. */
export function withEvidence(searched: CheckReport, contribution: Contribution, attempt: Attempt): CheckReport {
  const { evidence, isDecisive, isOfVariants, replacement } = contribution
  const properties = { ...searched.properties }
  const taken: Evidence[] = []
  for (const each of evidence) {
    if (!saysMore(each, { ...searched, properties }, evidence, attempt)) continue
    properties[each.property] = verdictFrom(each, properties[each.property])
    taken.push(each)
    takeObservations(each, attempt)
  }
  const bySearch = [...Map.groupBy(taken, ({ source }) => source.report).values()]
  const report = bySearch.reduce<CheckReport>((all, own) => withNotesOf(own, all, attempt), { ...searched, properties })
  const isSettled = taken.length > 0 && !awaitedNames(attempt.protocol).some((name) => isUnknownIn(report, name))
  const sources = taken.map(({ source }) => source).filter((source) => isExhaustive(source, attempt))
  const deciding = sources.findLast((source) => source.report.statistics.complete) ?? sources.at(-1)
  const shown = replacement ?? (isDecisive || isSettled ? deciding : undefined)
  // Advice about the limits of the full search is of no use once its questions are answered.
  const answered = { ...omit(report, ['estimate', 'large', 'growing']), limits: [] }
  // A random search ends at its first violation, and not at a limit.
  const isOver = isSettled || (isDecisive && searched.statistics.hunt !== undefined)
  if (!shown || searched.statistics.complete) return isOver ? answered : report
  return isOfVariants ? withNumbersOfVariant(answered, shown) : replacedBy(report, shown)
}

/** Is a search about all runs of the model? A sample is not, and nor is a trial under a bound. */
const isExhaustive = ({ attempt }: Source, { declared }: Attempt): boolean =>
  attempt.options.order !== 'hunt' && attempt.declared === declared

/** Does evidence say more than the report? @param all the evidence of the same strategy */
function saysMore(evidence: Evidence, report: CheckReport, all: readonly Evidence[], attempt: Attempt): boolean {
  const { property, found, source, guarantees = {} } = evidence
  const known: PropertyReport | undefined = report.properties[property]
  const isOpen = isUnknownIn(report, property)
  const { complete } = report.statistics
  if (known?.trace) return false
  // A complete search overrules a run that rests on extrapolated counters, on rounded times, or on its own search.
  if (found.trace) return isOpen || !(found.trace.raised || found.trace.trap || source.attempt.observations.isRounded)
  if (found.verdict === 'unknown') return isOpen && (!complete || guarantees.ignoresWithin === true)
  if (!isOpen) return guarantees.anyMessages === true && !known!.anyMessages
  // The full search has seen a violation just beyond the bound, whose run it has not found.
  if (complete && attempt.observations.borders.has('violated', property)) return false
  // Reports omit an unknown `noUnhandledError`, so a `holds` would hide that a node may throw.
  const name = impliedName(attempt.declared)
  const isDecided = (each: Evidence) => each.property === name && each.found.verdict !== 'unknown'
  const isErrorOpen = name !== undefined && report.properties[name]?.verdict === 'unknown' && !all.some(isDecided)
  return !isErrorOpen || guarantees.rulesOutErrors === true
}

function verdictFrom({ found, guarantees = {} }: Evidence, known: PropertyReport | undefined): PropertyReport {
  const { without, anyMessages } = guarantees
  if (without?.length) return { ...found, text: `${found.text} ${looserModelText(without)}`, without }
  // What the full search knows of the bounds stays true.
  if (found.verdict === 'unknown' && guarantees.ignoresWithin) return { ...known, ...found }
  if (!anyMessages) return found
  return { ...found, text: known?.verdict === 'holds' ? `${known.text} ${alsoHoldsText}` : found.text, anyMessages }
}

/** Only the search that has given a verdict knows whether it needs finer ticks, or a look beyond the bound. */
function takeObservations({ property, source, guarantees }: Evidence, { observations }: Attempt): void {
  const own = source.attempt.observations
  observations.hasTies ||= own.hasTies
  observations.isRounded ||= own.isRounded
  const { isRelative, isStrict, outlines, grain } = own
  if (isRelative) Object.assign(observations, { isRelative, isStrict, outlines, grain })
  if (guarantees?.looksBeyondBound)
    observations.checkedBeyondBound = [...(observations.checkedBeyondBound ?? []), property]
}

/** Adds what a search has assumed, exercised and warned of. @param taken the evidence that was taken from it */
function withNotesOf(taken: readonly Evidence[], report: CheckReport, attempt: Attempt): CheckReport {
  const [{ source }] = taken
  const own = source.report
  const proved = taken.flatMap(({ property, guarantees }) => (guarantees ? property : []))
  const noted = withAssumptions(report, [...newAssumptionsOf(own, report), ...boundsAssumedFor(proved, own)])
  if (!isExhaustive(source, attempt)) return withCoverageOf(noted, own)
  if (isLoosened(source.attempt.protocol)) return noted
  const warned = withWarningsOf(own, noted)
  // Only a complete search knows that a declared fault never happens.
  if (proved.length === 0 || !own.impossibleFaults || report.statistics.complete) return warned
  const named = (own.assumed ?? []).filter(({ kind }) => kind === 'impossibleFault')
  return withAssumptions({ ...warned, impossibleFaults: own.impossibleFaults }, named)
}

const withWarningsOf = ({ warnings = [] }: CheckReport, report: CheckReport): CheckReport =>
  withWarnings(report, new Set(warnings.filter((text) => !report.warnings?.includes(text))))

/** A variant without timing describes the same actors in other words, so those already described are left out. */
function newAssumptionsOf(own: CheckReport, { assumed = [] }: CheckReport): Assumption[] {
  const isDescribed = (role: string, name: string) =>
    assumed.some((each) => each.kind === 'actorBodies' && each.role === role && each.names.includes(name))
  return foundAssumptions(own).filter(
    (each) => each.kind !== 'actorBodies' || !each.names.every((name) => isDescribed(each.role, name)),
  )
}

function boundsAssumedFor(names: readonly string[], { assumed = [] }: CheckReport): Assumption[] {
  return assumed.flatMap((each): Assumption[] => {
    if (each.kind !== 'messageBound') return each.kind === 'childBound' && names.length > 0 ? [each] : []
    const properties = each.properties.filter((name) => names.includes(name))
    return properties.length > 0 ? [{ ...each, properties }] : []
  })
}

/** What a looser model never does, the protocol never does either, but the converse is false. */
function withNumbersOfVariant(report: CheckReport, { attempt, report: own }: Source): CheckReport {
  const { statistics, vacuity, exercised } = own
  return { ...report, statistics, vacuity, exercised: isLoosened(attempt.protocol) ? undefined : exercised }
}

/** The report of another search of the same protocol, with the verdicts and the notes of both. */
function replacedBy(full: CheckReport, { report: own }: Source): CheckReport {
  const { distinct, generated, depth, configurations, reductions } = full.statistics
  const { states } = guaranteesOf(own.statistics)
  // A proof visits no states, so the counts of the full search are kept.
  const statistics = { ...own.statistics, ...(states === 'none' && { distinct, generated, depth, configurations }) }
  const base = { ...own, statistics, limits: [], properties: full.properties }
  const report = withWarningsOf(full, withAssumptions(base, newAssumptionsOf(full, own)))
  const refused = reductions?.refused && { refused: reductions.refused }
  return states === 'real' || states === 'sparse' ? noteReductions(report, { fullAbove: distinct, ...refused }) : report
}
