/** Causes of an infinite state space. */
import type { Growing } from '../../report/estimate.js'
import { listed } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { growthClause } from '../estimate.js'
import { causeAt, type Diagnosis, type Rule, type Situation } from './situation.js'
import { nextStep, triedStep } from './tried.js'

export const shortHorizon: Rule = (situation) => {
  const found = situation.hint('horizon')
  if (!found) return undefined
  if (found.isGuess)
    return {
      cause: l10n.t('The code computes with ever older times, so every moment is a new state.'),
      ...nextStep(situation),
    }
  return {
    cause: l10n.t('The code uses times that are older than the horizon, so every moment is a new state.'),
    step: l10n.t('Set `horizon: {0}` in the timing.', found.horizon),
  }
}

export const handlerLoop: Rule = (situation) => {
  const found = situation.hint('loop')
  if (!found) return undefined
  const cause = l10n.t('A run of `{0}` loops: it sleeps and calls `{1}` again and again.', found.role, found.call)
  const next = triedStep(situation) ?? { step: l10n.t('No smaller model is known to finish. Simplify that loop.') }
  if (!found.code || found.code !== situation.hint('tried')?.code) return { cause, ...next }
  // A budget alone would hide the runs that end only after all their retries. It stops what never ends by itself, such
  // as the renewal of a lock.
  return { cause, ...next, step: l10n.t('Allow no retries, and stop its other sleeps: `{0}`.', found.code) }
}

export const endlessIds: Rule = (situation) => {
  const { hint } = situation
  const roles = hint('ids')?.roles.map((role) => `\`${role}\``)
  if (!roles && !hint('readIds')) return undefined
  const step = l10n.t('No smaller model is known to finish. Look at the input or the timer that leads to new ids.')
  return {
    cause: roles
      ? l10n.t('Each new id of {0} makes new states.', listed(roles))
      : l10n.t('Each new id makes new states, because a property or a condition reads its value.'),
    ...(triedStep(situation) ?? { step }),
  }
}

export const growth: Rule = (situation) => {
  const { growing, limits } = situation.report
  if (!growing || limits.length === 0) return undefined
  const dead = growing.unit === 'messages' && !growing.timer && !growing.others && situation.hint('deadLetters')
  const next = stepAgainst(growing, situation)
  if (dead)
    return { cause: l10n.t('Messages pile up at {0}, which has crashed and never restarts.', dead.node), ...next }
  const clause = growing.endless
    ? l10n.t('The states are infinite: {0}', growthClause(growing))
    : l10n.t('The states seem infinite: {0}', growthClause(growing))
  return { ...causeAt(clause, growing), ...next }
}

function stepAgainst({ unit, isUnread }: Growing, situation: Situation): Pick<Diagnosis, 'step' | 'trial' | 'code'> {
  if (isUnread) return { step: l10n.t('Remove it: nothing reads it, so no verdict changes.') }
  if (unit === 'age') return { step: l10n.t('Give the timing a `horizon`: the greatest age that the code compares.') }
  return nextStep(situation)
}
