/** Trial checks of smaller models, which a report can suggest to the user. No `holds` depends on them. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Hint } from '../../../common/report/hints.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { CheckReport } from '../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../common/wording/assumptions.js'
import { distanceText } from '../../../common/wording/trace/reason.js'
import { neverTaken } from '../../../common/wording/transitions.js'
import { optionForAllStates, prepared, type SearchOptions } from '../../search/index.js'
import { type Attempt, withOnlyProperties } from './attempt.js'
import { variantOf } from './extraSearches.js'
import { isIgnorableError } from './ignorableErrors.js'
import { mergeVerdicts, withCoverageOf } from './merge.js'
import { Turns } from './turns.js'

/** Creates a check of a smaller model that runs in turns. @param declared the smaller model */
export function trialOf(
  attempt: Attempt,
  declared: Protocol,
  names: readonly string[],
  limits: SearchOptions,
  thresholds = attempt.thresholds,
): Turns {
  const protocol = prepared(withOnlyProperties(declared, names), declared, [])
  const own = { only: names, threads: 1, storage: 'exact', progress: undefined } as const
  // Keep only the audits' `read` hooks, because the coverage of the smaller model must not count for the original.
  const audits = attempt.audits.map(({ read }) => ({ read }))
  const changes = { declared, options: { ...own, ...limits }, thresholds, audits, earlier: undefined }
  return new Turns(variantOf(attempt, protocol, changes), isIgnorableError, attempt.checker.check)
}

/** A hint with a trial's verdict, if conclusive. @param code the source of the change that shrinks the model */
export function trialHint(trial: CheckReport, name: string, code: string): (Hint & { kind: 'tried' }) | undefined {
  const { verdict, kind, mayBeVacuous } = trial.properties[name]
  // A goal that is unreachable in the smaller model may still be reachable in the real one.
  if (verdict === 'unknown' || mayBeVacuous || (verdict === 'violated' && traitsOf(kind).isGoal)) return undefined
  // A transition that the bound always truncates counts as never taken, since nothing after it was explored.
  const untaken = [...new Set([...neverTaken(trial), ...(trial.bounds ?? []).flatMap((each) => each.alwaysCuts ?? [])])]
  const isKnown = trial.statistics.complete && (trial.exercised || untaken.length > 0)
  return { kind: 'tried', code: `.with({ ${code} })`, verdict, ...(isKnown && { untaken }) }
}

/** True if counterexamples from smaller models may be reported: the options demand no specific or short search. */
export function acceptsTrialTraces({ options, thresholds }: Attempt): boolean {
  const { depth, inFlight, states = Number.POSITIVE_INFINITY } = options
  return depth === undefined && inFlight === undefined && states >= thresholds.few && !optionForAllStates(options)
}

/**
 * Adds the counterexamples that trials found under a tighter bound. A bound only removes runs, so they are valid for
 * the declared machines, network, timing and faults.
 *
 * @param trials the trials' reports, keyed by the property that each violated
 */
export function withRunsOf(report: CheckReport, trials: ReadonlyMap<string, CheckReport>): CheckReport {
  const open = [...trials].filter(([name]) => report.properties[name]?.verdict === 'unknown')
  const merged = open.reduce((all, [name, trial]) => withTrialCounterexample(all, trial, name), report)
  const isOpen = Object.values(merged.properties).some(({ verdict }) => verdict === 'unknown')
  // Advice about a search's limits is useless once all its properties have a verdict.
  return open.length === 0 || isOpen
    ? merged
    : { ...merged, limits: [], estimate: undefined, large: undefined, growing: undefined }
}

function withTrialCounterexample(report: CheckReport, trial: CheckReport, name: string): CheckReport {
  const found = trial.properties[name]
  // The trace need not be the shortest: a shorter one may lie outside the trial's bound.
  const { least: _, ...trace } = { ...found.trace!, shortest: false }
  const text = found.text.replace(distanceText(found.trace!), distanceText(trace))
  const covered = withAssumptions(withCoverageOf(report, trial), foundAssumptions(trial))
  return mergeVerdicts(covered, { [name]: { ...found, text, trace } })
}
