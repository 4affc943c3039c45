/** The list of audits; see `engine/checker/audit.ts`. */

import type { Protocol } from '../../protocols/model/index.js'
import { type FollowUp, type SearchingAudit, unlessReportUnread } from '../engine/checker/attempts/attempt.js'
import { livingKeys } from '../engine/checker/attempts/followUps/livingKeys.js'
import { hooks } from '../engine/code/hooks.js'
import type { Advisor } from '../engine/search/index.js'
import { advice } from './advice/advice.js'
import type { SizeAdvisor } from './advice/sizeAdvisor.js'
import { assumptions } from './assumptions.js'
import { lostText } from './lostText.js'
import { tryDisabledInputs } from './vacuity/idleInputs.js'
import { coverageAudit } from './vacuity/searched.js'
import { seekTraps } from './vacuity/traps.js'
import { Vacuity } from './vacuity/vacuity.js'
import { untestedByCheck } from './vacuity/withUntested.js'

/**
 * The audits of one check, in the order in which they add to its report.
 *
 * @param isRead will anybody read more than the verdicts?
 */
export const auditsOf = (protocol: Protocol, isRead: boolean): SearchingAudit[] => [
  coverageAudit(protocol, isRead),
  assumptions,
  ...[hooks.auditOf?.(protocol) ?? []].flat(),
  livingKeys(),
  { followUp: seekTraps },
  { followUp: tryDisabledInputs },
  new Vacuity(protocol),
  ...(isRead ? [lostText(protocol), untestedByCheck(protocol)] : []),
  advice,
  { followUp: unlessReportUnread(tryRemedies) },
]

/** Only a check with a counterexample loads them. */
const tryRemedies: FollowUp = async (report, attempt) =>
  report.verdict === 'violated' ? (await import('./advice/remedies.js')).adviseRemedies(report, attempt) : report

/** Only a search that is long or unfinished needs it. */
export async function loadAdvisor(...settings: ConstructorParameters<typeof SizeAdvisor>): Promise<Advisor> {
  const loaded = await import('./advice/sizeAdvisor.js')
  return new loaded.SizeAdvisor(...settings)
}
