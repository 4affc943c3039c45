/** What to do about a state space that may be finite, but has not fitted into the limits. */
import { estimateText } from '../../estimate.js'
import { boundText, factorText, type LargePart, nameOf, symmetryText } from '../../largeParts.js'
import { unfinished } from '../../obstacles.js'
import type { LimitReport } from '../../report.js'
import { rounded } from '../amounts.js'
import { l10n } from '../l10n.js'
import { keyText } from '../source.js'
import { timerBudgets } from './endless.js'
import { causeAt, type Diagnosis, maxLineChars, type Rule, type Situation } from './situation.js'

/** A search below these limits is short enough to be repeated with higher ones. */
const modest = { states: 100_000, seconds: 10 }
/** A limit is raised by this factor. With an estimate, the end counts as near if that suffices. */
const raise = 10

export const largeSpace: Rule = (situation) => {
  const limit = situation.limit('states', 'seconds', 'memory', 'cancelled') ?? situation.limit('fingerprints')
  if (!limit) return undefined
  const found = firstStep(limit, situation)
  // Then the search that the report counts is not the one that had most of the time, and no reduction would end it.
  const { obstacles = [] } = situation.report
  const countersRise = obstacles.some(({ search, reason }) => search === 'growing' && reason === unfinished)
  if (!situation.isLiveness || !countersRise) return found
  return {
    cause: l10n.t('Counters rise without end, and a second search, with relative counters, did not finish.'),
    step: found.step,
  }
}

/** Steps that keep the question come before those that ask it of a smaller model. */
function firstStep(limit: LimitReport, situation: Situation): Diagnosis {
  const higher = higherLimit(limit, situation)
  return (
    freeSaving(situation) ??
    (isWorthRaising(limit, situation) ? higher : undefined) ??
    smallerModel(situation) ??
    higher ?? {
      cause: remainderText(limit, situation),
      step: situation.isLiveness
        ? l10n.t('Check fewer nodes, or lower the budgets.')
        : l10n.t('Bound the model with `within`, or lower its budgets.'),
    }
  )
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

function isWorthRaising({ limit, value = 0 }: LimitReport, { report, hint }: Situation): boolean {
  const { estimate, statistics } = report
  // A search that was stopped has met no limit at all.
  if (limit === 'cancelled' && statistics.seconds < modest.seconds) return true
  if (statistics.complete || hint('memory')) return true
  if (estimate?.states && estimate.states[1] < (raise - 1) * statistics.distinct) return true
  return (limit === 'states' || limit === 'seconds') && value < modest[limit] && !report.large
}

function higherLimit(limit: LimitReport, situation: Situation): Diagnosis | undefined {
  const { limit: name, value = 0 } = limit
  const cause = remainderText(limit, situation)
  if (name === 'cancelled') return { cause, step: l10n.t('Run the check again, and let it finish.') }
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
  if (statistics.complete)
    return l10n.t('All states were visited, but the search for endless runs among them did not end.')
  if (estimate?.states) return l10n.t('Remaining work: {0}.', estimateText(estimate))
  if (estimate && estimate.growth >= 1.05)
    return l10n.t('The states multiply: each further step finds {0} times as many.', rounded(estimate.growth, 2))
  return cut > 0
    ? l10n.t('The search had at least {0} left to explore.', l10n.count(cut, 'state'))
    : l10n.t('The search had not come to its end.')
}

const smallerModel: Rule = (situation) => {
  const { report, isLiveness, hint } = situation
  for (const part of report.large?.parts ?? []) {
    const step = stepAgainst(part, isLiveness)
    if (step) return { ...causeOf(part), step }
  }
  const [timers, nodes] = [hint('timers'), hint('nodes')]
  if (timers && !isLiveness)
    return { cause: l10n.t('Timers may fire any number of times.'), step: timerBudgets(timers) }
  if (!nodes) return undefined
  const many = l10n.t('The {0} nodes of `{1}` multiply the states.', nodes.count, nodes.role)
  return { cause: asymmetryText(situation) ?? many, step: fewerNodes(nodes.role, nodes.count) }
}

function stepAgainst({ kind, name, role = '', values, bound }: LargePart, isLiveness: boolean): string | undefined {
  if (kind === 'sender') return fewerNodes(role, values)
  if (bound && !isLiveness) return l10n.t('Bound it with {0}.', boundText(role, name, bound.size, bound.most))
  const isBudget = kind === 'fault' || kind === 'input' || (kind === 'timer' && !isLiveness)
  return isBudget && values > 1 ? l10n.t('Lower its budget to `max: {0}`.', values - 1) : undefined
}

/** Half of them, because one node less seldom brings the end into reach. */
const fewerNodes = (role: string, count: number): string =>
  l10n.t('Check fewer nodes: `.with({ nodes: { {0}: { count: {1} } } })`.', keyText(role), Math.ceil(count / 2))

/** Why symmetry has not merged the nodes, if that can be said in a line. */
function asymmetryText({ report: { obstacles } }: Situation): string | undefined {
  const obstacle = obstacles?.find(({ search, reason }) => search === 'symmetry' && reason !== unfinished)
  const text = obstacle && l10n.t('No symmetry: {0}.', obstacle.reason)
  return text && text.length <= maxLineChars ? text : undefined
}
