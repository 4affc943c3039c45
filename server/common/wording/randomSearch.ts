/** What a random search has covered, in words. */

import type { PassedMilestone, RandomSearchReport, RunEvents } from '../report/randomSearch.js'
import { plural } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'

/** " (12 node crashes, 3,400 timeouts)"; empty if there were none. */
export function eventsText({ crashes, timeouts }: RunEvents = { crashes: 0, timeouts: 0 }): string {
  const counts = [crashes && l10n.count(crashes, 'node crash'), timeouts && l10n.count(timeouts, 'timeout')].filter(
    Boolean,
  )
  return counts.length > 0 ? ` (${counts.join(', ')})` : ''
}

/** Says which milestones were passed, and which was the first that was not. */
export function milestonesText(milestones: readonly PassedMilestone[]): string {
  const passed = milestones.filter(({ states }) => states > 0)
  const names = passed.map(({ name, states }) => `"${name}" (${plural(states, 'state')})`).join(', then ')
  const next = milestones.at(passed.length)
  return `passed ${passed.length} of ${plural(milestones.length, 'milestone')}${names && `: ${names}`}${next ? `; no run got to "${next.name}"` : ''}`
}

/** Sentence about a property that a random search did not decide. @param isGoal true for a `reachable` property */
export function coveredText(isGoal: boolean, { runs, inRuns }: RandomSearchReport): string {
  const found = isGoal ? 'No such state was found' : 'No violation was found'
  return `${found} on ${plural(runs, 'run')}${eventsText(inRuns)}. A random search cannot prove that there is none.`
}
