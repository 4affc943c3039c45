/** The reference keeps the findings inside the bound apart from those beyond it. A check has one verdict for both. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { reportFrom } from '../../../server/engine/checker/gate/draft.js'
import { mayPend } from './judging/monitors.js'
import { followed, replay } from './replay.js'
import { viewOf } from './view.js'

/** Does the verdict say that its violation lies in the first state beyond the bound? */
export const isAtBorder = ({ text }: PropertyReport): boolean => text.includes('first state beyond the bound')

/** The counterexample that {@link withinBound} has taken from a verdict. */
export const runBeyondOf = (property: PropertyReport): Trace | undefined => Reflect.get(property, 'runBeyond')

/** The report of a check as it was before it looked beyond its bound. The reference replays the runs that it found there. */
export function withinBound(protocol: Protocol, report: CheckReport): CheckReport {
  const { within } = protocol
  if (!within) return report
  const unbounded = { ...protocol, within: undefined }
  const leavesLast = (trace: Trace) =>
    followed(unbounded, trace).some(({ path }) => {
      const first = path.findIndex((state) => !within(viewOf(protocol, state) as never))
      return first === path.length - 1
    })
  const before = Object.entries(report.properties).flatMap(([name, property]) => {
    const { verdict, trace, anyMessages } = property
    if (verdict !== 'violated' || !trace || trace.tick || !(anyMessages || isAtBorder(property))) return []
    const declared = protocol.properties[name]
    const isOpen = declared?.kind === 'monitor' && mayPend(declared.machine)
    const inside = anyMessages || (report.statistics.complete && !isOpen) ? 'holds' : 'unknown'
    const taken = [[name, { ...property, verdict: inside, text: '', trace: undefined, runBeyond: trace }]]
    replay(unbounded, trace)
    if (!anyMessages) {
      assert.ok(leavesLast(trace), 'a counterexample leaves the bound in its last step')
      return taken
    }
    const isOnlyCounted = followed(unbounded, trace).some(({ path }) =>
      path.slice(0, trace.loop === undefined ? -1 : undefined).every((state) => {
        const view = viewOf(protocol, state)
        // This throws if `within` reads more of the messages than their number.
        return (
          within(view as never) || view.messages.some((_, length) => within({ ...view, messages: { length } } as never))
        )
      }),
    )
    assert.ok(isOnlyCounted, 'before its last step, a counterexample exceeds nothing but the number of messages')
    return taken
  })
  return before.length === 0
    ? report
    : reportFrom({ ...report, properties: { ...report.properties, ...Object.fromEntries(before) } }, undefined)
}
