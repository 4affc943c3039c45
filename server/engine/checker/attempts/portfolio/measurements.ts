/** Adds to a report what a strategy has found out apart from verdicts. */
import { mapValues } from 'es-toolkit'
import { traitsOf } from '../../../../common/report/propertyKinds.js'
import { joinRandomSearches } from '../../../../common/report/randomSearch.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import { coveredText } from '../../../../common/wording/randomSearch.js'
import { withGrowth } from '../../growthAdvice.js'
import { noteReductions, withCoverageOf } from '../reports.js'
import type { Measurements, Strategy } from './strategy.js'

export function withMeasurements(searched: CheckReport, measured: Measurements, strategy: Strategy): CheckReport {
  const { samples, refusedReductions = [], growing } = measured
  const refused = [...new Set([...(searched.statistics.reductions?.refused ?? []), ...refusedReductions])]
  let report = refusedReductions.length > 0 ? noteReductions(searched, { refused }) : searched
  if (samples && report.statistics.hunt) report = withSamples(report, measured, strategy)
  return growing ? withGrowth(report, growing) : report
}

/** The report of a random search counts the runs of all strategies, and lists what none of them has exercised. */
function withSamples(report: CheckReport, { samples, threads }: Measurements, { turns }: Strategy): CheckReport {
  const first = { ...report.statistics.hunt!, ...(threads && { threads }) }
  const hunt = samples!.reduce(joinRandomSearches, first)
  const properties = mapValues(report.properties, (found) => {
    const isGoal = traitsOf(found.kind).isGoal === true
    return found.text === coveredText(isGoal, first) ? { ...found, text: coveredText(isGoal, hunt) } : found
  })
  const counted = { ...report, properties, statistics: { ...report.statistics, hunt } }
  const own = turns.flatMap((each) => each.report ?? [])
  return withAssumptions(own.reduce<CheckReport>(withCoverageOf, counted), own.flatMap(foundAssumptions))
}
