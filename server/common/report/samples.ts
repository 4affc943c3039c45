/** When a check passes a task although its verdict is `unknown`. The editor and `grade` have to agree on that. */
import type { CheckReport } from './report.js'

/** True for a random search, and for random walks. */
export const isSample = ({ statistics, properties }: CheckReport): boolean =>
  statistics.hunt !== undefined ||
  Object.values(properties).some(({ hints = [] }) => hints.some(({ kind }) => kind === 'walks'))

/**
 * A sample cannot prove a property, so it passes with `unknown`, unless the computer has cut it short. A
 * vacuous property never does, even if the student expects that.
 */
export function leavesTaskOpen(report: CheckReport): boolean {
  if (Object.values(report.properties).some(({ expected }) => expected === 'vacuous')) return true
  if (report.verdict !== 'unknown') return false
  const isCutShort = report.limits.some(({ limit }) => ['memory', 'disk', 'cancelled'].includes(limit))
  return isCutShort || !isSample(report)
}
