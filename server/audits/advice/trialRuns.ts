/**
 * Violations that trials have found under a narrower `within`. A bound only cuts runs short, so such a counterexample
 * has been replayed with the machines, network, timing and faults that the author has declared.
 */
import { foundAssumptions, withAssumptions } from '../../common/wire/assumptions.js'
import type { CheckReport } from '../../common/wire/report.js'
import { distanceText } from '../../common/wire/trace/reason.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts, withCoverageOf } from '../../engine/checker/attempts/merge.js'
import { optionForAllStates } from '../../engine/search/index.js'

/** Not if the options ask about one search, or about short runs. A low limit on states counts as such an option. */
export function acceptsRuns({ options, thresholds }: Attempt): boolean {
  const { depth, inFlight, states = Number.POSITIVE_INFINITY } = options
  return depth === undefined && inFlight === undefined && states >= thresholds.few && !optionForAllStates(options)
}

/** The report with the counterexample of a trial. */
export function withRunOf(report: CheckReport, trial: CheckReport, name: string): CheckReport {
  const found = trial.properties[name]
  // A shorter run may leave the bound.
  const { least: _, ...trace } = { ...found.trace!, shortest: false }
  const text = found.text.replace(distanceText(found.trace!), distanceText(trace))
  const covered = withAssumptions(withCoverageOf(report, trial), foundAssumptions(trial))
  return mergeVerdicts(covered, { [name]: { ...found, text, trace } })
}
