/** The evidence for a property that stays unknown: a bound that was searched, and random runs that an old bug measures. */

import type { TriedBound, Work } from '../../report/hints.js'
import { listed, number } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { withTimeoutsText } from '../bounds.js'
import { keyText } from '../source.js'
import type { Situation } from './situation.js'

export interface Evidence {
  readonly text: string
  /** Would it have shown the old bug? Without such a bug, a bound counts as strong. */
  readonly isStrong: boolean
}

/** Random runs are strong evidence once they should have hit the old bug so often. */
export const enoughMeetings = 10
/** Below this share of violating runs, more of them are unlikely to help soon. */
const rarely = 0.01

/** The time that a check in CI needs for such evidence, and the limit of a check that has none of its own, in seconds. */
const seconds = { inCi: 10, endless: 120 }

/** "No violation for `token` ≤ 6, with any number of retries. The counterexample needed 2." */
export function boundEvidence(situation: Situation): Evidence | undefined {
  const { hint, report } = situation
  const { triedBound, untaken = [] } = hint('tried') ?? {}
  if (!triedBound) return undefined
  // The transitions that the check has taken outside the bound, for example in random runs.
  const excluded = untaken.filter((name) => !report.vacuity.transitions.includes(name)).map((name) => `“${name}”`)
  const left = excluded.length > 0 ? listed(excluded) : l10n.count(untaken.length, 'transition')
  const gap = untaken.length > 0 && l10n.t('That leaves out {0}.', left)
  const isStrong = triedBound.includesBug !== false && !hint('sampled')?.lost
  return {
    text: [scopeText(triedBound), !isBesideBug(situation) && neededText(triedBound), gap].filter(Boolean).join(' '),
    isStrong,
  }
}

/** Does the old version violate only other properties, as far as is known? */
const isBesideBug = ({ name, report: { fixes = [] } }: Situation): boolean =>
  fixes.length > 0 && fixes.every(({ property }) => property !== name)

function scopeText({ limits, prematureTimeouts, inputs, anyMessages }: TriedBound): string {
  const sizes = Object.entries(limits).map(([name, limit]) => `\`${name}\` ≤ ${number(limit)}`)
  const scopes = [
    sizes.length > 0 && l10n.t('for {0}', listed(sizes)),
    inputs !== undefined && l10n.t('with at most {0} of each input', number(inputs)),
    prematureTimeouts !== undefined && withTimeoutsText(prematureTimeouts),
    anyMessages && l10n.t('with any number of retries'),
  ]
  return l10n.t('No violation {0}.', scopes.filter(Boolean).join(', '))
}

function neededText({ needed, neededTimeouts, isOtherRun, includesBug }: TriedBound): string | undefined {
  const all = Object.entries(needed ?? {})
  const sizes = listed(all.map(([name, size]) => (all.length > 1 ? `\`${name}\` ${number(size)}` : number(size))))
  if (!needed && neededTimeouts === undefined)
    return includesBug === false ? l10n.t('The old bug may lie beyond that bound.') : undefined
  if (!includesBug) return l10n.t('But the counterexample needed {0}.', sizes)
  return l10n.t(isOtherRun ? 'A counterexample needed {0}.' : 'The counterexample needed {0}.', neededTimeouts ?? sizes)
}

/** "Before your edit, 232 of 8,900 random runs violated it. Now none of 41,220 does." */
export function sampleEvidence(situation: Situation): Evidence | undefined {
  const { hint, name, report } = situation
  const { established } = report
  const [then, now] = [hint('sampled'), established?.properties.includes(name!) ? established.sample : undefined]
  if (!then || !now || (then.violating === 0 && isBesideBug(situation))) return undefined
  const { of, violating, lost } = then
  if (lost) return { text: lostText(lost[0]), isStrong: false }
  const runs = l10n.count(then.runs, 'random run')
  if (violating === 0)
    return {
      text: l10n.t('Random runs say little here: none of {0} hit the old bug.', number(then.runs)),
      isStrong: false,
    }
  const unconfirmed = now.unconfirmed[name!]
  // The sample ends soon after a violation, so one of them may be luck.
  const isStrong = !unconfirmed && ((violating - 1) * now.runs) / then.runs >= enoughMeetings
  const why =
    violating < rarely * then.runs
      ? l10n.t('That says little, since they rarely hit the old bug.')
      : l10n.t('These are too few to say much.')
  const sentences = [
    of === undefined
      ? l10n.t('Before your edit, {0} of {1} violated it.', number(violating), runs)
      : l10n.t('Without the fix, {0} of {1} violated it.', number(violating), runs),
    unconfirmed
      ? l10n.t('Now {0} of {1} seem to, but none was confirmed.', number(unconfirmed), number(now.runs))
      : l10n.t('Now none of {0} does.', number(now.runs)),
    !isStrong && !unconfirmed && why,
  ]
  return { text: sentences.filter(Boolean).join(' '), isStrong }
}

const lostText = (work: Work): string =>
  'key' in work
    ? l10n.t(
        'The fix may just refuse the work: unlike before, no transition of {0} changes `{1}`.',
        work.role,
        work.key,
      )
    : l10n.t(
        'The fix may just refuse the work: unlike before, no transition of {0} enters `{1}`.',
        work.role,
        work.state,
      )

/** Would the check have shown the old bug, if it were still there? */
export function hasEvidence(situation: Situation): boolean {
  const tried = situation.hint('tried')
  // Another smaller model is advised only if the faulty version is violated in it.
  const holdsInSmaller = tried?.verdict === 'holds' && !tried.triedBound && !situation.hint('sampled')?.lost
  return holdsInSmaller || [boundEvidence(situation), sampleEvidence(situation)].some((each) => each?.isStrong)
}

export function noEvidenceText({ hint, limit }: Situation): string {
  const step = !hint('noEvidence')?.isComparable
    ? l10n.t('Change only the machines')
    : hint('sampled')?.lost
      ? l10n.t('Make the fix do that work')
      : limit('cancelled')
        ? l10n.t('Let the check run longer')
        : l10n.t('Raise the limit')
  return l10n.t('{0}, or remove `fixes`: so far, the check could have missed the old bug.', step)
}

/** What to do if the evidence is all that can be had. */
export function acceptText({ report, names, property, limit, hint }: Situation): string {
  if (property?.expected === 'unknown') return l10n.t('Nothing to change: this is the expected result.')
  // Accepting the `unknown` would give up on a known bug.
  if (property?.expected === 'violated') return l10n.t('Let the check run longer.')
  if (names.length === 0) return l10n.t('No smaller model is known to finish.')
  const hasLimit = limit('states') || (limit('seconds')?.value ?? seconds.endless) !== seconds.endless
  const verdicts = `{ ${names.map((name) => `${keyText(name)}: 'unknown'`).join(', ')} }`
  const expect = `expect: ${report.inTable ? `{ ${keyText(report.protocol)}: ${verdicts} }` : verdicts}`
  const options = hasLimit ? expect : `seconds: ${seconds.inCi}, ${expect}`
  const accept = l10n.t('To accept this in CI, add `{0}`.', options)
  return hint('tried')?.triedBound ? accept : `${l10n.t('No smaller model is known.')} ${accept}`
}
