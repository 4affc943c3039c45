/** The reference searches with one tick. A check goes on with finer ones, and may then change its verdicts. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/wire/report.js'
import { mergeVerdicts } from '../../../server/engine/checker/attempts/merge.js'
import { type CheckOptions, check } from '../../../server/engine/checker/check.js'
import { withinBound } from '../beyondBound.js'
import { replay } from '../replay.js'

/** The report of a check as it was before finer ticks were tried. The reference replays the runs that these found. */
export async function checkInOwnTicks(protocol: Protocol, options: CheckOptions): Promise<CheckReport> {
  const report = withinBound(protocol, await check(protocol, options))
  const changed = Object.entries(report.properties).filter(
    ([, { trace, text }]) => trace?.tick || text.includes('there may be one between two ticks'),
  )
  if (changed.length === 0) return report
  for (const [, { trace }] of changed) {
    if (trace) replay({ ...protocol, timing: { ...protocol.timing, tick: trace.tick } } as Protocol, trace)
  }
  const before = changed.map(([name, { kind }]) => [
    name,
    { kind, verdict: kind === 'reachable' ? 'violated' : 'holds', text: '' },
  ])
  return { ...mergeVerdicts(report, Object.fromEntries(before)), limits: [] }
}
