/** What to do about a state space that may be finite, but has not fitted into the limits. */

import { type LargePart, nameOf } from '../../report/largeParts.js'
import { unfinished } from '../../report/obstacles.js'
import type { LimitReport } from '../../report/report.js'
import { rounded } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { estimateText } from '../estimate.js'
import { factorText, symmetryText } from '../largeParts.js'
import { causeAt, type Diagnosis, maxLineChars, type Rule, type Situation } from './situation.js'
import { nextStep } from './tried.js'

/** A search below these limits is short enough to be repeated with higher ones. */
const modest = { states: 100_000, seconds: 10 }
/** A limit is raised by this factor. */
const raise = 10

export const largeSpace: Rule = (situation) => {
  const limit = situation.limit('states', 'seconds', 'memory', 'cancelled') ?? situation.limit('fingerprints')
  if (!limit) return undefined
  // Then the search that the report counts is not the one that had most of the time, and no reduction would end it.
  const { obstacles = [] } = situation.report
  const countersRise = obstacles.some(({ search, reason }) => search === 'growing' && reason === unfinished)
  if (!situation.isLiveness || !countersRise) return firstStep(limit, situation)
  return {
    cause: l10n.t('Counters rise without end, and a second search, with relative counters, did not finish.'),
    ...nextStep(situation),
  }
}

/** Steps that keep the question come before those that ask it of a smaller model. */
function firstStep(limit: LimitReport, situation: Situation): Diagnosis {
  const higher = isWorthRaising(limit, situation) ? higherLimit(limit, situation) : undefined
  return freeSaving(situation) ?? higher ?? smallerModel(limit, situation)
}

const causeOf = (part: LargePart) =>
  causeAt(l10n.t('The states are multiplied {0} by {1}', factorText(part), nameOf(part)), part)

/** A part whose removal changes no verdict. */
const freeSaving: Rule = ({ report: { large } }) => {
  const part = large?.parts.find(({ kind, isUnread }) => isUnread || kind === 'symmetry')
  if (!part) return undefined
  const step = part.isUnread
    ? l10n.t('Remove it: nothing reads it, so no verdict changes.')
    : l10n.t('Add {0} to the options.', symmetryText(part))
  return { ...causeOf(part), step }
}

function isWorthRaising({ limit, value = 0 }: LimitReport, { report, hint, property }: Situation): boolean {
  const { statistics } = report
  if (hint('tried')?.triedBound?.includesBug || (property?.expected === 'unknown' && hint('sampled'))) return false
  // A search that was stopped has not hit any limit.
  if (limit === 'cancelled' && statistics.seconds < modest.seconds) return true
  if (statistics.complete || hint('memory')) return true
  return (limit === 'states' || limit === 'seconds') && value < modest[limit] && !report.large
}

function higherLimit(limit: LimitReport, situation: Situation): Diagnosis | undefined {
  const { limit: name, value = 0 } = limit
  const cause = remainderText(limit, situation)
  if (name === 'cancelled') return { cause, step: l10n.t('Let the check run longer.') }
  const raised =
    name === 'states' || name === 'seconds' ? Math.max(raise * value, modest[name]) : situation.hint('memory')?.bytes
  if (!raised) return undefined
  const option = name === 'fingerprints' ? 'memory' : name
  const digits = raised < 10_000 ? `${raised}` : `${Math.ceil(raised)}`.replace(/\B(?=(\d{3})+$)/g, '_')
  return { cause, step: l10n.t('Set `{0}: {1}` in the options.', option, digits) }
}

function remainderText({ limit, cut }: LimitReport, { report: { estimate, statistics } }: Situation): string {
  if (limit === 'fingerprints')
    return l10n.t('Memory was too small to store the states exactly, so one may have been missed.')
  if (statistics.complete) return l10n.t('All states were visited, but the liveness check on them did not end.')
  if (estimate?.states) return l10n.t('The search still needs {0}.', estimateText(estimate))
  if (estimate && estimate.growth >= 1.05)
    return l10n.t('The states multiply: each further step finds {0} times as many.', rounded(estimate.growth, 2))
  return cut > 0
    ? l10n.t('The search had at least {0} left to explore.', l10n.count(cut, 'state'))
    : l10n.t('The search had not come to its end.')
}

function smallerModel(limit: LimitReport, situation: Situation): Diagnosis {
  const part = situation.report.large?.parts[0]
  const asymmetry = situation.hint('nodes') && asymmetryText(situation)
  return {
    ...(part ? causeOf(part) : { cause: asymmetry ?? remainderText(limit, situation) }),
    ...nextStep(situation),
  }
}

/** Why symmetry has not merged the nodes, if that can be said in a line. */
function asymmetryText({ report: { obstacles } }: Situation): string | undefined {
  const obstacle = obstacles?.find(({ search, reason }) => search === 'symmetry' && reason !== unfinished)
  const text = obstacle && l10n.t('No symmetry: {0}.', obstacle.reason)
  return text && text.length <= maxLineChars ? text : undefined
}
