/** The reference searches with one tick. A check goes on with finer ones, and may then change its verdicts. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/check.js'
import { reportFrom } from '../../../../server/engine/checker/gate/draft.js'
import { finerRandomDelayText } from '../../../../server/engine/checker/sentences.js'
import { withinBound } from '../beyondBound.js'
import { replay } from '../replay.js'

/** Is the verdict about a loop that may need random delays to be whole ticks? The check does not show that loop. */
export const isDrawnFiner = ({ text, hints = [] }: PropertyReport): boolean =>
  text.includes(finerRandomDelayText) || hints.some((hint) => hint.kind === 'tick' && hint.isOfDraws)

/** Takes back what finer draws have decided. The reference replays the runs that these found. */
function withOwnDraws(protocol: Protocol, report: CheckReport): CheckReport {
  const before = Object.entries(report.properties)
    .filter(([, property]) => isDrawnFiner(property))
    .map(([name, { kind, trace }]) => {
      if (trace) replay({ ...protocol, timing: { ...protocol.timing, tick: trace.tick } } as Protocol, trace)
      return [name, { kind, verdict: 'violated', text: finerRandomDelayText }]
    })
  return before.length > 0
    ? reportFrom({ ...report, properties: { ...report.properties, ...Object.fromEntries(before) } }, undefined)
    : report
}

/** Takes back the `unknown` of a complete search whose protocol looks like a slip. The reference judges only runs. */
function asSearched(report: CheckReport): CheckReport {
  const before = Object.entries(report.properties)
    .filter(([, { hints = [] }]) => hints.some(({ kind }) => kind === 'untried'))
    .map(([name, { kind }]) => [name, { kind, verdict: 'holds', text: '' }])
  return before.length > 0
    ? reportFrom({ ...report, properties: { ...report.properties, ...Object.fromEntries(before) } }, undefined)
    : report
}

/** The report of a check as it was before finer ticks were tried. The reference replays the runs that these found. */
export async function checkInOwnTicks(protocol: Protocol, options: CheckOptions): Promise<CheckReport> {
  const report = withOwnDraws(protocol, withinBound(protocol, asSearched(await check(protocol, options))))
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
  return {
    ...reportFrom({ ...report, properties: { ...report.properties, ...Object.fromEntries(before) } }, undefined),
    limits: [],
  }
}
