import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../server/engine/checker/check.js'

/** Checks on one thread by default. The limit and the result are CPU time, which a busy machine changes the least. */
export async function timedCheck(
  protocol: Protocol,
  options: CheckOptions,
  limitSeconds: number,
): Promise<{ report: CheckReport; seconds: number }> {
  const stop = new AbortController()
  const before = process.cpuUsage()
  const used = (): number => {
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1e6
  }
  const progress = (): void => {
    if (used() > limitSeconds) stop.abort()
  }
  const report = await check(protocol, {
    threads: 1,
    ...options,
    seconds: 100 * limitSeconds,
    signal: stop.signal,
    progress,
  })
  return { report, seconds: used() }
}
