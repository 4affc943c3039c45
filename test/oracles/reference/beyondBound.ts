/** The reference searches within the bound. A check also looks beyond it, and may then change its verdicts. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/wire/report.js'
import type { Trace } from '../../../server/common/wire/trace/trace.js'
import { mergeVerdicts } from '../../../server/engine/checker/attempts/merge.js'
import { followed, replay } from './replay.js'
import { viewOf } from './view.js'

/** The report of a check as it was before it looked beyond its bound. The reference replays the runs that it found there. */
export function withinBound(protocol: Protocol, report: CheckReport): CheckReport {
  const { within } = protocol
  if (!within) return report
  const unbounded = { ...protocol, within: undefined }
  const staysInside = (trace: Trace) =>
    followed(unbounded, trace).map(({ path }) => path.every((state) => within(viewOf(protocol, state) as never)))
  for (const trace of report.beyondBound ?? []) {
    replay(unbounded, trace)
    assert.ok(staysInside(trace).includes(false), 'the run of a warning leaves the bound')
  }
  const before = Object.entries(report.properties).flatMap(([name, { verdict, trace, anyMessages }]) => {
    if (verdict !== 'violated' || !trace || trace.tick || !anyMessages) return []
    replay(unbounded, trace)
    const isOnlyCounted = followed(unbounded, trace).some(({ path }) =>
      path.every((state) => {
        const view = viewOf(protocol, state)
        // This throws if `within` reads more of the messages than their number.
        return (
          within(view as never) || view.messages.some((_, length) => within({ ...view, messages: { length } } as never))
        )
      }),
    )
    assert.ok(isOnlyCounted, 'a counterexample exceeds nothing but the number of messages')
    return [[name, { ...report.properties[name], verdict: 'holds', text: '', trace: undefined }]]
  })
  return before.length === 0 ? report : mergeVerdicts(report, Object.fromEntries(before))
}
