/**
 * Ids never come again, so a loop that makes them has infinitely many states. A search that reuses ids may end, but it
 * rests on a probe. So it decides only what fresh ids leave open, and only its lassos and traps are shown.
 * It proves nothing about a property that depends on the values of ids: see idProbe.ts.
 */

import type { Assumption } from '../../../../common/report/assumptions.js'
import { traitsOf } from '../../../../common/report/propertyKinds.js'
import type { CheckReport, LimitReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import type { Incident } from '../../../confinement/index.js'
import { incidentsOf, prepared, type SearchOptions, unprepared } from '../../../search/index.js'
import { withWarnings } from '../../report.js'
import { withReadIds } from '../../sentences.js'
import { type Attempt, type FollowUp, restartWith, withOnlyProperties } from '../attempt.js'
import { exhaustivelyDecided, mergeVerdicts, verdictsWithTrace } from '../merge.js'

/** The states that fresh ids get before any is reused. */
const initialFreshIdStates = 1000

/** The states that they get afterwards, in case they are finite after all. A large search can afford a smaller multiple. */
const freshIdStatesAfterReuse = ({ statistics: { distinct } }: CheckReport): number =>
  Math.min(10 * distinct, 2 * distinct + 20_000)

/** The states that they get for properties that reuse cannot prove, unless the user sets `states`. */
const freshIdStatesForUnproved = ({ statistics: { distinct } }: CheckReport): number =>
  2 * (distinct + initialFreshIdStates)

/** The share of `seconds` that confirming a run gets, even if the search that has found it has used them up. */
const minConfirmingShare = 0.25

/** Follows up a search with fresh ids that has met a limit. */
export const reuseIds: FollowUp = async (report, attempt) => {
  const incidents = incidentsOf(attempt.protocol)
  const makesIds = assumes(report, 'ids') || assumes(report, 'randomBytes')
  if (incidents.includes('manyIds') || !hasHitLimit(report, 'states', 'depth') || !makesIds) return report
  const decided = await decideWithReusedIds(attempt, [...incidents, 'manyIds'], report)
  // A search that was cut may still have verdicts: from a proof, from message sets or from a variant.
  const kept = exhaustivelyDecided(report).filter((name) => decided.properties[name]?.verdict === 'unknown')
  if (kept.length === 0) return decided
  const verdicts = Object.fromEntries(kept.map((name) => [name, report.properties[name]]))
  return mergeVerdicts(withAssumptions(decided, foundAssumptions(report)), verdicts)
}

/** @param known the report of a search with fresh ids, if there is one already */
export async function decideWithReusedIds(
  attempt: Attempt,
  incidents: readonly Incident[],
  known?: CheckReport,
): Promise<CheckReport> {
  const { states = Number.POSITIVE_INFINITY, seconds, checkpoint, cluster } = attempt.options
  const asked = unprepared(attempt.protocol)
  const search = (more: readonly Incident[], overrides?: SearchOptions, names?: readonly string[]) => {
    // The implied property is not among the declared ones. It comes back with its incident.
    const own = names?.filter((name) => name in asked.properties)
    const protocol = prepared(withOnlyProperties(asked, own), attempt.declared, [...incidents, ...more])
    return restartWith(attempt, protocol, { seconds: attempt.clock.secondsLeft, ...overrides })
  }
  const aside = { checkpoint: undefined, cluster: undefined }
  const searchFresh = (maxStates: number) => search(['freshIds'], { ...aside, states: Math.min(states, maxStates) })

  let fresh = known ?? (await searchFresh(initialFreshIdStates))
  if (hasHitLimit(fresh, 'cancelled')) return fresh
  // Only a search that has the checkpoint or the cluster removes what they have stored.
  if (!isOpen(fresh)) return checkpoint || cluster ? await search(['freshIds']) : fresh

  const reused = await search([])
  if (areFreshIdsEnough(fresh, reused)) return fresh
  if (!assumes(reused, 'reusedIds')) return withRunsOf(fresh, reused)
  const maxStates = freshIdStatesAfterReuse(reused)
  if (!known && !isCut(reused) && maxStates > initialFreshIdStates) {
    fresh = withRunsOf(fresh, await searchFresh(maxStates))
    if (areFreshIdsEnough(fresh, reused)) return fresh
  }

  let report = withRunsOf(fresh, reused)
  const time = () => ({ seconds: seconds && Math.max(attempt.clock.secondsLeft!, minConfirmingShare * seconds) })
  const unproved = dependingOnIds(report)
  report = withReuseCaveat(report, unproved)
  if (unproved.length > 0) {
    const limits = { ...aside, ...time(), states: attempt.options.states ?? freshIdStatesForUnproved(reused) }
    const isSpent = known || limits.states <= initialFreshIdStates
    report = withoutReuse(report, isSpent ? fresh : await search(['freshIds'], limits, unproved), unproved)
  }
  const unconfirmed = Object.entries(verdictsWithTrace(reused)).flatMap(([name, { kind, trace }]) =>
    trace!.loop !== undefined || traitsOf(kind).demand === 'possible' || fresh.properties[name]?.trace ? [] : [name],
  )
  if (unconfirmed.length === 0) return warnOfReuse(report, reused)
  const confirmed = await search(['freshIds'], { ...aside, ...time(), complete: false }, unconfirmed)
  const limits = report.limits.length > 0 ? report.limits : confirmed.limits
  const assuming = withAssumptions({ ...report, limits }, foundAssumptions(confirmed))
  return warnOfReuse(mergeVerdicts(assuming, confirmed.properties), reused)
}

/** The verdicts of a search with reuse that deny a run, although the property or a condition depends on ids. */
function dependingOnIds(report: CheckReport): string[] {
  const names = (report.assumed ?? []).flatMap((each) => (each.kind === 'dependsOnIds' ? each.role : []))
  // A condition decides which states there are, so it affects every property.
  const affectsAll = names.some((name) => name === 'within' || !(name in report.properties))
  return exhaustivelyDecided(report).filter((name) => affectsAll || names.includes(name))
}

/** Makes each verdict that rests on reuse say so. */
function withReuseCaveat(report: CheckReport, except: readonly string[]): CheckReport {
  const note = 'This assumes that nothing depends on an id that was dropped, which was probed, not proved.'
  const names = exhaustivelyDecided(report).filter((name) => !except.includes(name))
  const noted = names.map((name) => [
    name,
    { ...report.properties[name], text: `${report.properties[name].text} ${note}` },
  ])
  return mergeVerdicts(report, Object.fromEntries(noted))
}

/** Replaces the verdicts of these properties with those of a search with fresh ids. */
function withoutReuse(report: CheckReport, fresh: CheckReport, names: readonly string[]): CheckReport {
  const verdicts = names.map((name) => {
    // The implied property is left out unless a node has failed.
    const own = fresh.properties[name] ?? { kind: report.properties[name].kind, verdict: 'unknown', text: '' }
    return [name, own.verdict === 'unknown' ? withReadIds(own) : own]
  })
  const limits = report.limits.length > 0 ? report.limits : fresh.limits
  return mergeVerdicts(withAssumptions({ ...report, limits }, foundAssumptions(fresh)), Object.fromEntries(verdicts))
}

/** Warns of each run that only the search with reuse has found, because a brief report shows no assumptions beside a run. */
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

const withRunsOf = (other: CheckReport, report: CheckReport): CheckReport =>
  mergeVerdicts(withAssumptions(report, foundAssumptions(other)), verdictsWithTrace(other))

const assumes = ({ assumed = [] }: CheckReport, wanted: Assumption['kind']): boolean =>
  assumed.some(({ kind }) => kind === wanted)

const hasHitLimit = ({ limits }: CheckReport, ...wanted: LimitReport['limit'][]): boolean =>
  limits.some(({ limit }) => wanted.includes(limit))

const isCut = (report: CheckReport): boolean => hasHitLimit(report, 'states', 'seconds', 'memory', 'disk', 'cancelled')

const isOpen = (report: CheckReport): boolean => isCut(report) || hasHitLimit(report, 'depth')

/** Fresh ids are exact up to `depth`, so reuse is worth its assumption only if it gets to the end. */
const areFreshIdsEnough = (fresh: CheckReport, reused: CheckReport): boolean =>
  !isOpen(fresh) || (!isCut(fresh) && isOpen(reused))
