/** Timers fire in their real order, as long as a check can decide the properties that way. */
import type { Draft } from '../draft.js'
import { deadEndProperty, errorProperty, reachProperty } from '../notebookText.js'
import { isTimed } from '../timingText.js'
import { doorsOf, isOvertaken, isUndecided, isViolated } from './findings.js'
import type { Trials, Tried } from './trials.js'

/** Lets timers fire in any order if there are too many ticks, or if the bound may end all runs before a timer is due. */
export function dropTiming(tried: Tried): Draft | undefined {
  const { draft, report } = tried
  const { complete, outside } = report.statistics
  // A failure is a verdict already, and the model without time may lack it.
  if (!isTimed(draft) || isViolated(report, errorProperty) || isViolated(report, deadEndProperty)) return undefined
  if (complete && doorsOf(tried).some((door) => isOvertaken(report, door))) return undefined
  const isOpen = Object.values(report.properties).some(isUndecided)
  return isOpen || (outside > 0 && isViolated(report, reachProperty)) ? { ...draft, isUntimed: true } : undefined
}

/** Does the same if the timing causes a refusal, as it does for a delay that is no whole number. */
export async function dropRefusedTiming(draft: Draft, refusal: string, trials: Trials): Promise<Draft | undefined> {
  const untimed = { ...draft, isUntimed: true }
  return isTimed(draft) && (await trials.check(untimed)).refusal !== refusal ? untimed : undefined
}
