/** Trial checks of smaller models, which a report can suggest to the user. No `holds` depends on them. */

import type { Protocol } from '../../../../protocols/model/index.js'
import type { Hint } from '../../../common/report/hints.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { CheckReport } from '../../../common/report/report.js'
import { untestedFields } from '../../../common/wording/caveats.js'
import { distanceText } from '../../../common/wording/trace/reason.js'
import { neverTaken } from '../../../common/wording/transitions.js'
import { inTask } from '../../confinement/index.js'
import { optionForAllStates, prepared, type SearchOptions } from '../../search/index.js'
import { type Evidence, runsOf } from '../gate/evidence.js'
import { type Attempt, followUp, type SearchingAudit, withOnlyProperties } from './attempt.js'
import { variantOf } from './extraSearches.js'
import { isIgnorableError } from './ignorableErrors.js'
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
  const audits = attempt.audits.flatMap(({ read, ofTrial }): SearchingAudit[] =>
    ofTrial ? [{ read }, ofTrial(declared)] : [{ read }],
  )
  const followUps = audits.flatMap((audit) => audit.followUp ?? [])
  const changes = { declared, options: { ...own, ...limits }, thresholds, audits, earlier: undefined }
  const check = async (trial: Attempt) => followUp(await trial.checker.check(trial), trial, followUps)
  return new Turns(variantOf(attempt, protocol, changes), isIgnorableError, check)
}

/** The portions of work for a brief trial. A counterexample is known already, so the author should not wait long. */
const briefPortions = 4

/** Checks one property in another version of the protocol, for a moment. */
export async function briefTrial(attempt: Attempt, version: Protocol, name: string): Promise<Turns> {
  const trial = await inTask(() => trialOf(attempt, version, [name], {}))
  while (!trial.hasEnded && trial.work < briefPortions * attempt.thresholds.portion) await trial.runTurn()
  await trial.stop()
  return trial
}

/** Is some property vacuous in a trial, although the author does not expect that? */
export const hasVacuousProperty = ({ properties }: CheckReport, { options }: Attempt): boolean =>
  Object.entries(properties).some(
    ([name, { untested = [] }]) => untestedFields(untested).mayBeVacuous && options.expect?.[name] !== 'vacuous',
  )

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

/** A trial's counterexample, as a proposal for the check itself. A shorter one may lie outside the trial's bound. */
export function counterexampleOf(trial: Turns, name: string): Evidence[] {
  const run = runsOf(trial).find(({ property, found }) => property === name && found.verdict === 'violated')
  if (!run) return []
  const { found } = run
  const { least: _, ...trace } = { ...found.trace!, shortest: false }
  return [
    { ...run, found: { ...found, text: found.text.replace(distanceText(found.trace!), distanceText(trace)), trace } },
  ]
}
