/** Checks of smaller models, which a report may offer. No `holds` rests on them. */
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

/** @param declared the smaller model */
export function trialOf(
  attempt: Attempt,
  declared: Protocol,
  names: readonly string[],
  limits: SearchOptions,
  thresholds = attempt.thresholds,
): Turns {
  const protocol = prepared(withOnlyProperties(declared, names), declared, [])
  const own = { only: names, threads: 1, storage: 'exact', progress: undefined } as const
  // What happens in another protocol must not count for this one.
  const audits = attempt.audits.map(({ read }) => ({ read }))
  const changes = { declared, options: { ...own, ...limits }, thresholds, audits, earlier: undefined }
  return new Turns(variantOf(attempt, protocol, changes), isIgnorableError, attempt.checker.check)
}

/** @param code the change that has made the smaller model @returns `undefined` if the trial has no answer */
export function triedHint(trial: CheckReport, name: string, code: string): (Hint & { kind: 'tried' }) | undefined {
  const { verdict, kind, mayBeVacuous } = trial.properties[name]
  // A goal that the smaller model cannot reach is no answer.
  if (verdict === 'unknown' || mayBeVacuous || (verdict === 'violated' && traitsOf(kind).isGoal)) return undefined
  // A transition that always leaves the bound is taken, but nothing is known of what follows it.
  const untaken = [...new Set([...neverTaken(trial), ...(trial.bounds ?? []).flatMap((each) => each.alwaysCuts ?? [])])]
  const isKnown = trial.statistics.complete && (trial.exercised || untaken.length > 0)
  return { kind: 'tried', code: `.with({ ${code} })`, verdict, ...(isKnown && { untaken }) }
}

/** Not if the options ask about one search, or about short runs. A low limit on states counts as such an option. */
export function acceptsRuns({ options, thresholds }: Attempt): boolean {
  const { depth, inFlight, states = Number.POSITIVE_INFINITY } = options
  return depth === undefined && inFlight === undefined && states >= thresholds.few && !optionForAllStates(options)
}

/**
 * The report with the counterexamples that trials have found under a narrower bound. A bound only removes runs, so
 * they have been replayed with the machines, network, timing and faults that the author has declared.
 *
 * @param trials by the property that each has violated
 */
export function withRunsOf(report: CheckReport, trials: ReadonlyMap<string, CheckReport>): CheckReport {
  const open = [...trials].filter(([name]) => report.properties[name]?.verdict === 'unknown')
  const merged = open.reduce((all, [name, trial]) => withRunOf(all, trial, name), report)
  const isOpen = Object.values(merged.properties).some(({ verdict }) => verdict === 'unknown')
  // The advice about the limits of a search is of no use once its properties are decided.
  return open.length === 0 || isOpen
    ? merged
    : { ...merged, limits: [], estimate: undefined, large: undefined, growing: undefined }
}

function withRunOf(report: CheckReport, trial: CheckReport, name: string): CheckReport {
  const found = trial.properties[name]
  // A shorter run may leave the bound.
  const { least: _, ...trace } = { ...found.trace!, shortest: false }
  const text = found.text.replace(distanceText(found.trace!), distanceText(trace))
  const covered = withAssumptions(withCoverageOf(report, trial), foundAssumptions(trial))
  return mergeVerdicts(covered, { [name]: { ...found, text, trace } })
}
