/**
 * Tries a draft, and repairs it until no rule has anything to change. A repair makes the model run, end, or reach
 * further. None removes an error that the machine has thrown.
 */
import type { Draft } from '../draft.js'
import { errorProperty } from '../notebookText.js'
import { narrow } from './bounding.js'
import { declareSystem, ignoreEffect, skipAction } from './cures.js'
import { admitAwaited, nameMissed, nameWaiting, openGuards } from './reaching.js'
import { nameLastStates, nameUndecided } from './resting.js'
import { dropRefusedTiming, dropTiming } from './timing.js'
import { type TrialHost, type TrialOutcome, Trials, type Tried } from './trials.js'

/** Returns a better draft, if it has one. */
type Rule = (tried: Tried, trials: Trials) => Draft | undefined | Promise<Draft | undefined>

/** The first rule that has a better draft wins. States are left out of a property last, when the model is settled. */
const rules: readonly Rule[] = [
  nameLastStates,
  admitAwaited,
  openGuards,
  dropTiming,
  narrow,
  nameWaiting,
  nameMissed,
  nameUndecided,
]

const maxRepairs = 40

export async function repair(proposed: Draft, host: TrialHost): Promise<Draft> {
  const trials = new Trials(host)
  let draft = proposed
  for (let repairs = 0; repairs < maxRepairs; repairs++) {
    const outcome = await trials.check(draft)
    const { report } = outcome
    let better = await cure(draft, outcome, trials)
    if (report) for (const rule of rules) better ??= await rule({ draft, report }, trials)
    if (!better) return draft
    draft = better
  }
  return draft
}

/** Supplies what the check has missed in the model. */
async function cure(draft: Draft, { report, refusal, cure }: TrialOutcome, trials: Trials): Promise<Draft | undefined> {
  if (cure?.kind === 'parent') return draft.hasParent ? undefined : { ...draft, hasParent: true }
  if (cure?.kind === 'declareDelays') return draft.missingDelays ? undefined : { ...draft, missingDelays: cure.names }
  if (cure?.kind === 'ignoreEffect') return ignoreEffect(draft, cure)
  if (cure?.kind === 'skipAction') return skipAction(draft, trials)
  if (refusal !== undefined) return declareSystem(draft, refusal) ?? dropRefusedTiming(draft, refusal, trials)
  return declareSystem(draft, report?.properties[errorProperty].trace?.text ?? '')
}
