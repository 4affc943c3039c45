/**
 * The main cause of an `unknown`, and the best next step. The first rule that applies decides. A cause ranks above
 * another if removing the other alone could not lead to a verdict: no higher limit ends an infinite search.
 */

import { l10n } from '../../util/l10n.js'
import { scopeNotes } from '../scope.js'
import { quotedText } from '../source.js'
import { endlessIds, growth, handlerLoop, shortHorizon } from './endless.js'
import { largeSpace } from './large.js'
import type { Diagnosis, Rule, Situation } from './situation.js'

const untried: Rule = ({ hint, property }) => {
  const found = hint('untried')
  if (!found) return undefined
  const accepting =
    property?.expected === 'unknown'
      ? l10n.t('Nothing to change: this is the expected result.')
      : l10n.t("To accept this, set the property to `'unknown'` in `expect`.")
  return {
    cause: l10n.t('Not every case was tried: {0}.', scopeNotes(found).join('; ')),
    step: found.advice ?? accepting,
  }
}

const border: Rule = ({ hint }) =>
  hint('border') && {
    cause: l10n.t('A step that leaves the bound may violate it.'),
    step: l10n.t('Widen that bound.'),
  }

const zeno: Rule = ({ hint }) =>
  hint('zeno') && {
    cause: l10n.t('It fails only in runs in which time stands still, because steps without a delay repeat forever.'),
    step: l10n.t('Give one of these steps a delay, or make `delta` larger than 0.'),
  }

const betweenTicks: Rule = ({ hint }) => {
  const found = hint('tick')
  if (!found) return undefined
  return {
    cause: l10n.t('The answer may lie between two ticks of {0} ms.', found.tick),
    step: found.next
      ? l10n.t('Set `tick: {0}` in the timing.', found.next)
      : l10n.t('Multiply all times by 10, and set `tick: 1` in the timing.'),
  }
}

/** A random search ends at its first violation. */
const endedAtViolation: Rule = ({ report: { verdict, limits, statistics }, name }) => {
  if (verdict !== 'violated' || limits.length > 0 || !statistics.hunt || !name) return undefined
  return {
    cause: l10n.t('The random search ended at the violation of another property.'),
    step: l10n.t('Check this one alone: add `only: [{0}]` to the options.', quotedText(name)),
  }
}

/** Such a check has not used its time, so its other causes are only guesses. */
const afterViolation: Rule = ({ hint }) =>
  hint('afterViolation') && {
    cause: l10n.t('The states seem endless, so the check ended soon after the unexpected violation.'),
    step: l10n.t('Fix that violation. To search on, name it in `expect`, or leave it out with `only`.'),
  }

/** Whoever expects `unknown` has chosen a sample, and the reader may be a student who must not change the options. */
const sample: Rule = ({ report: { statistics }, property, hint }) => {
  if (hint('drawnStarts')) {
    return {
      cause: l10n.t('The initial states are too many to list, so random runs began in a sample of them.'),
      step: l10n.t('To search all of them, use fewer nodes, or fewer choices at their start.'),
    }
  }
  if (!statistics.hunt && !hint('walks')) return undefined
  return {
    cause: l10n.t('Random searches try only some runs, so they cannot prove anything about the others.'),
    step:
      property?.expected === 'unknown'
        ? l10n.t('Nothing to change: this is the expected result.')
        : l10n.t('Remove `order` from the options, to search all states.'),
  }
}

const violatedWithoutBound: Rule = ({ hint }) =>
  hint('violatedWithoutBound') && {
    cause: l10n.t('It is violated, but only by a run that leaves `within`.'),
    step: l10n.t('Remove `within`: the check handles rising counters by itself.'),
  }

/** A higher limit may still find a goal inside the bound, but cannot make a liveness property hold. */
const bound: Rule = ({ report: { statistics, limits }, property, isLiveness }) => {
  const declared = (property?.bounds ?? []).filter(({ kind }) => !['depth', 'inFlight', 'premature'].includes(kind))
  const hasCut = declared.length > 0 || statistics.outside > 0
  if (!hasCut || (limits.length > 0 && !isLiveness)) return undefined
  const { kind = 'within', text = 'within' } = declared.find(({ alwaysCuts }) => alwaysCuts) ?? declared[0] ?? {}
  if (!isLiveness) {
    return {
      cause: l10n.t('The answer may lie beyond the bound `{0}`.', text),
      step: l10n.t('Widen that bound.'),
    }
  }
  const cause = l10n.t('The bound `{0}` truncates runs, and liveness depends on how they go on.', text)
  if (kind === 'timer') return { cause, step: l10n.t('Remove that budget from `timers`.') }
  return { cause, step: l10n.t('Check this property without that bound.') }
}

const disk: Rule = ({ limit }) => {
  const found = limit('disk')
  return found && { cause: l10n.t('The states fit neither in memory nor on disk.'), step: found.advice }
}

const shallow: Rule = ({ limit }) => {
  const found = limit('depth', 'inFlight')
  if (!found) return undefined
  return {
    cause: l10n.t('`{0}: {1}` truncates some runs.', found.limit, found.value ?? 0),
    step: l10n.t('Remove `{0}` from the options.', found.limit),
  }
}

const askedForFingerprints: Rule = ({ limit, report: { statistics } }) => {
  if (!limit('fingerprints') || statistics.storage?.exactUntil !== undefined) return undefined
  return {
    cause: l10n.t('Two states can have the same fingerprint, so one may have been missed.'),
    step: l10n.t("Remove `storage: 'fingerprints'` from the options."),
  }
}

const ranking: readonly Rule[] = [
  // The method cannot decide the property, however small the model is.
  untried,
  border,
  zeno,
  betweenTicks,
  endedAtViolation,
  afterViolation,
  sample,
  // The model has no end.
  shortHorizon,
  handlerLoop,
  endlessIds,
  growth,
  // Runs or states are left out, however long the search takes.
  violatedWithoutBound,
  bound,
  askedForFingerprints,
  // The model is too large for the limits.
  disk,
  largeSpace,
  shallow,
]

export const diagnose = (situation: Situation): Diagnosis | undefined =>
  ranking.map((rule) => rule(situation)).find(Boolean)
