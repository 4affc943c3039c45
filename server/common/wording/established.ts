/** What a check has established, in the same words while it runs and when it ends with `unknown`. */
import type { DeviationCounts, Established } from '../report/established.js'
import type { CheckReport } from '../report/report.js'
import { timeSpan } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'
import { eventsText } from './randomSearch.js'

/**
 * "No violation with at most 1 deviation in the first 16 s, or in 40,000 random runs."
 *
 * @returns `undefined` if no run has been judged yet
 */
export function establishedText(established: Established): string | undefined {
  const { horizons, randomRuns, inRandomRuns } = established
  const counts = countsOf(established)
  // The remark stands in the scope that it is about, since the timers may well run out in other searches.
  const remarked = counts.find(([name]) => horizons?.[name]?.timers.length)?.[0]
  const scopes = counts.map(([name, text]) => {
    const horizon = horizons?.[name]
    if (!horizon) return text
    const scope = l10n.t('{0} in the first {1}', text, timeSpan(horizon.milliseconds))
    return name === remarked
      ? l10n.t('{0} (in which {1} never ran out)', scope, horizon.timers.map(timerText).join(', '))
      : scope
  })
  if (randomRuns > 0) scopes.push(l10n.t('in {0}', l10n.count(randomRuns, 'random run')) + eventsText(inRandomRuns))
  if (scopes.length === 0) return undefined
  return l10n.t('No violation {0}.', scopes.join(l10n.t(', or ')))
}

/** A delay without a name is only a number. */
const timerText = (name: string): string => `\`${/^\d/.test(name) ? 'after ' : ''}${name}\``

function countsOf({ mishaps, faults = 0, cuts = 0 }: Established): [keyof DeviationCounts, string][] {
  const counts: [keyof DeviationCounts, string][] = []
  if (mishaps === 0) counts.push(['mishaps', l10n.t('while nothing fails or is late')])
  else if (mishaps) counts.push(['mishaps', l10n.t('with at most {0}', l10n.count(mishaps, 'deviation'))])
  // Faults and isolated nodes are deviations, so a count that is no higher would add little.
  if (faults > (mishaps ?? 0)) counts.push(['faults', l10n.t('with {0}', l10n.count(faults, 'fault'))])
  if (cuts > (mishaps ?? 0)) counts.push(['cuts', l10n.t('with {0}', l10n.count(cuts, 'cut'))])
  return counts
}

/**
 * The sentence for one property. A complete search says more, also under a budget of premature timeouts, and a random
 * search that was asked for has its own words.
 *
 * @param isSampled does another sentence count the random runs?
 */
export function establishedAbout(
  { established, statistics, properties, suspicions }: CheckReport,
  name: string,
  isSampled = false,
): string | undefined {
  if (!established?.properties.includes(name) || statistics.complete || statistics.hunt) return undefined
  // Runs that never reach the goal are no evidence for it.
  if (suspicions?.some(({ property }) => property === name)) return undefined
  if (
    properties[name]?.hints?.some((hint) => hint.kind === 'tried' && hint.triedBound?.prematureTimeouts !== undefined)
  )
    return undefined
  return establishedText(isSampled ? { ...established, randomRuns: 0 } : established)
}

/** For the details of a report: what was counted, the horizon, and what was fixed. */
export function deviationNotes(report: CheckReport): readonly string[] {
  const { established } = report
  return established?.notes && establishedAbout(report, established.properties[0]) ? established.notes : []
}
