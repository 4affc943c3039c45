/** The advice that a short check has tried. */
import { baseName, extendsBound, isOffered } from '../../report/hints.js'
import { l10n } from '../../util/l10n.js'
import { acceptText } from './evidence.js'
import type { Diagnosis, Situation } from './situation.js'

const maxListed = 3
/** Stored reports of earlier releases advise another timing or network, which can hide the bug. */
const changesKind = /^\.with\(\{ (timing|network):/

type Next = Pick<Diagnosis, 'step' | 'trial' | 'code'>

/** Advice that has been tried, or else how to live with the `unknown`. */
export const nextStep = (situation: Situation): Next => triedStep(situation) ?? { step: acceptText(situation) }

export function triedStep({ hint }: Situation): Next | undefined {
  const found = hint('tried')
  if (!found || !isOffered(found) || changesKind.test(found.code)) return undefined
  const { code, triedBound } = found
  return {
    step: extendsBound(code)
      ? l10n.t('Check it `{0}`, where `{1}` is the protocol.', code, baseName)
      : l10n.t('Check it `{0}`.', code),
    code,
    ...(!triedBound && {
      trial: found.verdict === 'violated' ? l10n.t('It is violated in that model.') : holdsText(found.untaken),
    }),
  }
}

function holdsText(untaken: readonly string[] | undefined): string {
  if (!untaken) return l10n.t('It holds in that model, which may leave out transitions.')
  if (untaken.length === 0)
    return l10n.t('It holds in that model, which takes every transition, but may still hide a bug.')
  const names = untaken
    .slice(0, maxListed)
    .map((name) => `\`${name}\``)
    .join(', ')
  return untaken.length > maxListed
    ? l10n.t('It holds in that model, which never takes {0} and {1} more.', names, untaken.length - maxListed)
    : l10n.t('It holds in that model, which never takes {0}.', names)
}
