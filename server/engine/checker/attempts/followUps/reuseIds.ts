/**
 * Generated ids are unique, so a loop that generates them has infinitely many states. Reusing dropped ids can make the
 * search finite, but is only tested, not proved, to be sound. So reuse applies only to properties that fresh ids leave
 * `unknown`, and only its liveness counterexamples are shown. It proves nothing if id values are read: see idProbe.ts.
 */

import { pick } from 'es-toolkit'
import type { Assumption } from '../../../../common/report/assumptions.js'
import { traitsOf } from '../../../../common/report/propertyKinds.js'
import type { CheckReport, LimitReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import type { Incident } from '../../../confinement/index.js'
import { incidentsOf, prepared, type SearchOptions, unprepared } from '../../../search/index.js'
import { withWarnings } from '../../report.js'
import { withReadsIdsExplanation } from '../../sentences.js'
import { type Attempt, type FollowUp, restartWith, withOnlyProperties } from '../attempt.js'
import { namesDecidedWithoutTrace, verdictsWithTrace } from '../reports.js'

/** State limit of the first search with fresh ids, before reuse is tried. */
const initialFreshIdStates = 1000

/** State limit of a second search with fresh ids, in case that state space is finite after all. */
const freshIdStatesAfterReuse = ({ statistics: { distinct } }: CheckReport): number =>
  Math.min(10 * distinct, 2 * distinct + 20_000)

/** Default state limit of the search with fresh ids for the properties that depend on the values of ids. */
const freshIdStatesForUnproved = ({ statistics: { distinct } }: CheckReport): number =>
  2 * (distinct + initialFreshIdStates)

/** The fraction of `seconds` granted for confirming a trace with fresh ids, even after the time limit. */
const minTimeShareForConfirming = 0.25

/** Retries with reused ids if a search with fresh ids hit its state or depth limit. */
export const reuseIds: FollowUp = async (report, attempt) => {
  const incidents = incidentsOf(attempt.protocol)
  const makesIds = assumes(report, 'ids') || assumes(report, 'randomBytes')
  if (incidents.includes('manyIds') || !hasHitLimit(report, 'states', 'depth') || !makesIds) return report
  const decided = await decideWithReusedIds(attempt, [...incidents, 'manyIds'], report)
  // A truncated search may still have verdicts, from a proof or from another strategy.
  const kept = namesDecidedWithoutTrace(report).filter((name) => decided.properties[name]?.verdict === 'unknown')
  if (kept.length === 0) return decided
  return withVerdictsFrom(report, decided, pick(report.properties, kept))
}

/** Combines searches with fresh and reused ids. @param known the report of an earlier search with fresh ids */
export async function decideWithReusedIds(
  attempt: Attempt,
  incidents: readonly Incident[],
  known?: CheckReport,
): Promise<CheckReport> {
  const { states = Number.POSITIVE_INFINITY, seconds, checkpoint, cluster } = attempt.options
  const asked = unprepared(attempt.protocol)
  const search = (more: readonly Incident[], overrides?: SearchOptions, names?: readonly string[]) => {
    // The implicit `noUnhandledError` property is not declared. `prepared` adds it again once a node has thrown.
    const own = names?.filter((name) => name in asked.properties)
    const protocol = prepared(withOnlyProperties(asked, own), attempt.declared, [...incidents, ...more])
    return restartWith(attempt, protocol, { seconds: attempt.clock.secondsLeft, ...overrides })
  }
  const aside = { checkpoint: undefined, cluster: undefined }
  const searchFresh = (maxStates: number) => search(['freshIds'], { ...aside, states: Math.min(states, maxStates) })

  let fresh = known ?? (await searchFresh(initialFreshIdStates))
  if (hasHitLimit(fresh, 'cancelled')) return fresh
  // Search again with the checkpoint or cluster enabled, because only such a search cleans up their stored data.
  if (!isIncomplete(fresh)) return checkpoint || cluster ? await search(['freshIds']) : fresh

  const reused = await search([])
  if (areFreshIdsEnough(fresh, reused)) return fresh
  if (!assumes(reused, 'reusedIds')) return withVerdictsFrom(fresh, reused)
  const maxStates = freshIdStatesAfterReuse(reused)
  if (!known && !hasHitResourceLimit(reused) && maxStates > initialFreshIdStates) {
    fresh = withVerdictsFrom(fresh, await searchFresh(maxStates))
    if (areFreshIdsEnough(fresh, reused)) return fresh
  }

  let report = withVerdictsFrom(fresh, reused)
  const time = () => ({ seconds: seconds && Math.max(attempt.clock.secondsLeft!, minTimeShareForConfirming * seconds) })
  const unproved = propertiesDependingOnIds(report)
  report = withReuseCaveat(report, unproved)
  if (unproved.length > 0) {
    const limits = { ...aside, ...time(), states: attempt.options.states ?? freshIdStatesForUnproved(reused) }
    const isSpent = known || limits.states <= initialFreshIdStates
    report = withFreshIdVerdicts(report, isSpent ? fresh : await search(['freshIds'], limits, unproved), unproved)
  }
  const unconfirmed = Object.entries(verdictsWithTrace(reused)).flatMap(([name, { kind, trace }]) =>
    trace!.loop !== undefined || traitsOf(kind).demand === 'possible' || fresh.properties[name]?.trace ? [] : [name],
  )
  if (unconfirmed.length === 0) return warnOfReuse(report, reused)
  const confirmed = await search(['freshIds'], { ...aside, ...time(), complete: false }, unconfirmed)
  const limits = report.limits.length > 0 ? report.limits : confirmed.limits
  return warnOfReuse(withVerdictsFrom(confirmed, { ...report, limits }, confirmed.properties), reused)
}

/** The properties that a search with reused ids cannot prove, because they or a guard read the values of ids. */
function propertiesDependingOnIds(report: CheckReport): string[] {
  const names = (report.assumed ?? []).flatMap((each) => (each.kind === 'dependsOnIds' ? each.role : []))
  // A condition such as `within` determines which states exist, so it affects every property.
  const affectsAll = names.some((name) => name === 'within' || !(name in report.properties))
  return namesDecidedWithoutTrace(report).filter((name) => affectsAll || names.includes(name))
}

/** Appends a caveat to each verdict that depends on reusing ids. */
function withReuseCaveat(report: CheckReport, except: readonly string[]): CheckReport {
  const note = 'This assumes that nothing depends on an id that was dropped, which was probed, not proved.'
  const names = namesDecidedWithoutTrace(report).filter((name) => !except.includes(name))
  const noted = names.map((name) => [
    name,
    { ...report.properties[name], text: `${report.properties[name].text} ${note}` },
  ])
  return { ...report, properties: { ...report.properties, ...Object.fromEntries(noted) } }
}

/** Replaces the verdicts of the named properties with the verdicts of a search with fresh ids. */
function withFreshIdVerdicts(report: CheckReport, fresh: CheckReport, names: readonly string[]): CheckReport {
  const verdicts = names.map((name) => {
    // The implicit `noUnhandledError` property is missing from a report unless a node has thrown.
    const own = fresh.properties[name] ?? { kind: report.properties[name].kind, verdict: 'unknown', text: '' }
    return [name, own.verdict === 'unknown' ? withReadsIdsExplanation(own) : own]
  })
  const limits = report.limits.length > 0 ? report.limits : fresh.limits
  return withVerdictsFrom(fresh, { ...report, limits }, Object.fromEntries(verdicts))
}

/** Warns about each trace found only with reused ids, because a brief report shows no assumptions next to a trace. */
function warnOfReuse(report: CheckReport, reused: CheckReport): CheckReport {
  const warnings = Object.entries(verdictsWithTrace(report))
    .filter(([name, { trace }]) => trace === reused.properties[name]?.trace)
    .map(
      ([name]) =>
        `The run for “${name}” assumes that dropped ids come again, in any order. ` +
        'If the property or a machine depends on their values or their order, real ids may not allow this run.',
    )
  return withWarnings(report, new Set(warnings))
}

/** Takes over verdicts from the search with the other kind of ids, with its assumptions. Default: those with a run. */
const withVerdictsFrom = (other: CheckReport, report: CheckReport, verdicts = verdictsWithTrace(other)): CheckReport =>
  withAssumptions({ ...report, properties: { ...report.properties, ...verdicts } }, foundAssumptions(other))

const assumes = ({ assumed = [] }: CheckReport, wanted: Assumption['kind']): boolean =>
  assumed.some(({ kind }) => kind === wanted)

const hasHitLimit = ({ limits }: CheckReport, ...wanted: LimitReport['limit'][]): boolean =>
  limits.some(({ limit }) => wanted.includes(limit))

const hasHitResourceLimit = (report: CheckReport): boolean =>
  hasHitLimit(report, 'states', 'seconds', 'memory', 'disk', 'cancelled')

const isIncomplete = (report: CheckReport): boolean => hasHitResourceLimit(report) || hasHitLimit(report, 'depth')

/** True unless reuse helps: fresh ids are exact up to `depth`, so only a complete search with reuse beats them. */
const areFreshIdsEnough = (fresh: CheckReport, reused: CheckReport): boolean =>
  !isIncomplete(fresh) || (!hasHitResourceLimit(fresh) && isIncomplete(reused))
