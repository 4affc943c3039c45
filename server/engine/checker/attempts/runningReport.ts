/** Builds a provisional report on the properties that have no verdict yet, as an interrupted check would. */

import type { Hint } from '../../../common/report/hints.js'
import {
  type CheckProgress,
  type CheckReport,
  type PropertyReport,
  unknownVacuity,
} from '../../../common/report/report.js'
import { assuming } from '../../../common/wording/assumptions.js'
import { assumptionsOf } from '../declared/assumptions.js'
import type { Attempt } from './attempt.js'

/** @param open the hints for each property without a verdict, by property name */
export function runningReport(
  { declared, options, earlier }: Attempt,
  open: ReadonlyMap<string, readonly Hint[]>,
  { distinct, generated, depth, memoryBytes, queue, established, growing, large, estimate }: CheckProgress,
  seconds: number,
): CheckReport {
  const properties = [...open].map(([name, hints]): [string, PropertyReport] => {
    const expected = options.expect?.[name]
    const { kind } = declared.properties[name]
    return [
      name,
      { kind, verdict: 'unknown', text: '', ...(expected && { expected }), asExpected: expected === 'unknown', hints },
    ]
  })
  const uncounted = { outside: 0, missProbability: 0, localSteps: 0, configurations: 0 }
  const report: CheckReport = {
    type: 'check',
    version: 1,
    protocol: declared.name,
    ...assuming(assumptionsOf(declared)),
    verdict: 'unknown',
    asExpected: false,
    properties: Object.fromEntries(properties),
    statistics: { distinct, generated, depth, seconds, memoryBytes, ...uncounted, complete: false },
    limits: [{ limit: 'cancelled', cut: queue, advice: '' }],
    vacuity: unknownVacuity,
    ...(established && { established }),
    ...(growing && { growing }),
    ...(estimate && { estimate }),
    ...(large && { large }),
  }
  return earlier?.addTo(report) ?? report
}
