/** Decides when the strategies' verdicts are final, and when they make the rest of the full search unnecessary. */

import type { PropertyReport } from '../../../../common/report/report.js'
import { awaitedNames, isImplied } from '../../../properties/index.js'
import { doValuesRise, type Search, workOf } from '../../../search/index.js'
import type { Evidence } from '../../gate/evidence.js'
import { stepCountAfterPrefix } from '../../sentences.js'
import type { Attempt } from '../attempt.js'
import { isAbsenceFinal } from '../finality.js'
import { doMessagesGrow, growsExponentially, isFound, type ModelProfile, statesAfter } from './profile.js'
import type { PortfolioEntry } from './schedule.js'

export interface PausedSearch {
  readonly search: Search
  /** The search's attempt, with its latest premises. */
  readonly attempt: Attempt
  readonly profile: ModelProfile
}

/** Turns of work for which the full search continues in order to refute a verdict that rests on a conjecture. */
const maxTurnsToRefuteConjecture = 500

/** Turns of work for which the full search continues in order to find a shorter trace than a strategy has. */
const maxTurnsToFindShorterTrace = 10

/** If a strategy's lasso has more steps than this, the full search continues in order to find a shorter lasso. */
const maxAcceptedLassoSteps = 100

/** The evidence that the other searches need not improve on. */
export const settledBy = ({ evidence }: PortfolioEntry): Evidence[] => evidence.filter(({ isFallback }) => !isFallback)

/** True if a strategy's verdict is final, in that no later search can overturn it. */
export function isFinal(evidence: Evidence, entry: PortfolioEntry, pause: PausedSearch): boolean {
  const { found, source, isGuess, rounds } = evidence
  const { row, strategy } = entry
  const { attempt } = pause
  const { verdict, trace } = found
  if (!trace)
    return verdict !== 'unknown' && !strategy.shiftsCounters && isAbsenceFinal(attempt, found, row.checksVariants)
  if (source.attempt.observations.isRounded) return false
  // A run with more messages than the bound allows is dropped if `within` turns out to read their contents.
  if (strategy.proves && attempt.observations.borders.read !== undefined) return false
  if (trace.raised && mayRefuteRisingLoop(pause, rounds)) return false
  return !(isGuess && mayFinish(pause, rounds))
}

/** A complete search may refute a loop with rising counters, which is only conjectured to repeat. */
export const mayRefuteRisingLoop = (pause: PausedSearch, rounds?: number): boolean =>
  pause.attempt.protocol.within !== undefined || mayFinish(pause, rounds)

/** Finds a strategy whose evidence makes the full search unnecessary. @param last the strategy that ran last */
export function decidingStrategyAmong(
  entries: readonly PortfolioEntry[],
  last: PortfolioEntry | undefined,
  pause: PausedSearch,
): PortfolioEntry | undefined {
  const { search, attempt } = pause
  const { properties } = attempt.protocol
  const awaited = awaitedNames(attempt.protocol)
  const firmEvidenceOf = (entry: PortfolioEntry) =>
    settledBy(entry).filter(({ isGuess, rounds }) => !(isGuess && mayFinish(pause, rounds)))
  const [all, firm] = [entries.flatMap(settledBy), entries.flatMap(firmEvidenceOf)]
  const isSettled = (name: string) =>
    isFound(search, name) || firm.some(({ property, found }) => property === name && isShortEnough(found, pause))
  const hasRun = (name: string) =>
    isFound(search, name) || all.some(({ property, found }) => property === name && found.trace)
  const decides = (entry: PortfolioEntry) => {
    if (replacementBy(entry)) return true
    const own = firmEvidenceOf(entry).filter(({ property }) => !isFound(search, property))
    const endsAtViolation = attempt.options.untilViolation || (search.sampled && !search.complete)
    if (endsAtViolation && own.some(({ found }) => found.verdict === 'violated')) return true
    if (!own.some(({ property }) => isSettled(property)) || !awaited.every(isSettled)) return false
    // Reports omit an unknown `noUnhandledError`, so ending with a `holds` would hide that a node may throw.
    const implied = Object.keys(properties).filter((name) => isImplied(properties[name]))
    return implied.every(isSettled) || own.some(({ guarantees }) => guarantees?.rulesOutErrors) || awaited.every(hasRun)
  }
  // The report shows the deciding strategy's statistics, so prefer one whose search was complete.
  const deciders = [...(last ? [last] : []), ...entries].filter(decides)
  const isComplete = (entry: PortfolioEntry) => settledBy(entry).some(({ guarantees }) => guarantees)
  return deciders.find(isComplete) ?? deciders.find(({ strategy }) => strategy.proves) ?? deciders[0]
}

/** The search that takes the place of the full search. The gate must have accepted each of its verdicts. */
export function replacementBy({ strategy, evidence }: PortfolioEntry): Evidence['source'] | undefined {
  const { attempt, report } = strategy.turns.at(-1) ?? {}
  const isAccepted = strategy.replacesFullSearch && evidence.length === strategy.evidence.length
  return isAccepted && attempt && report ? { attempt, report } : undefined
}

/**
 * True if the full search may still finish cheaply, which rules out exponential growth and growing networks.
 *
 * @param rounds of a loop that have each raised a counter. The search needs about as many levels to get past them.
 */
function mayFinish({ search, profile, attempt: { thresholds } }: PausedSearch, rounds = 0): boolean {
  if (profile.isSample || growsExponentially(profile, thresholds) || doMessagesGrow(profile)) return false
  const { states, levels } = profile
  // Take the smaller estimate, because the levels may be narrow once only the loop is left.
  const [before, last] = [0, 0, ...search.levelEnds.slice(-2)].slice(-2)
  const levelSize = Math.min(states / levels, last - before)
  const expectedStates = states + levelSize * Math.max(0, rounds - levels)
  return (workOf(search.countsNow()) * expectedStates) / states < maxTurnsToRefuteConjecture * thresholds.portion
}

/** True if a strategy's trace is acceptable. False if breadth-first search can cheaply find a shorter trace. */
function isShortEnough({ trace }: PropertyReport, { search, profile, attempt: { thresholds } }: PausedSearch): boolean {
  if (!trace || !search.shortest) return true
  // The full search can never close a loop that raises counters or leaves undeliverable messages.
  const isLoop = trace.loop !== undefined || trace.trap
  if (trace.raised || trace.deadLetters || (isLoop && (doValuesRise(profile) || profile.hasDeadLetters))) return true
  // A loop found by a random run may be very long, although a short one lies within the first levels.
  if (trace.loop !== undefined && trace.steps.length > maxAcceptedLassoSteps)
    return profile.states > 2 * thresholds.many
  if (profile.work > maxTurnsToFindShorterTrace * thresholds.portion) return true
  return statesAfter(profile, Math.max(1, stepCountAfterPrefix(trace) - profile.levels)) > thresholds.some
}
