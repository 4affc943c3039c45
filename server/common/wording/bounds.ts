/** How a verdict names the bounds that have truncated its search. */

import type { BoundReport } from '../report/bounds.js'
import { l10n } from '../util/l10n.js'

/** Phrases for the line of a verdict: `only term ≤ 2, ≤ 3 messages`, and what these never let happen. */
export function boundNotes(bounds: readonly BoundReport[] = []): string[] {
  if (bounds.length === 0) return []
  const [first, ...others] = new Set(bounds.flatMap(({ alwaysCuts = [] }) => alwaysCuts))
  const more = others.length > 0 ? ` (+${others.length})` : ''
  const cutting = new Set(bounds.flatMap(({ kind, text }) => (kind === 'premature' ? [] : text)))
  const premature = bounds.find(({ kind }) => kind === 'premature')
  return [
    ...(premature ? [withTimeoutsText(premature.value!)] : []),
    ...(cutting.size > 0 ? [l10n.t('only for {0}', [...cutting].join(', '))] : []),
    ...(first === undefined ? [] : [l10n.t('the bound always cuts “{0}”', first) + more]),
  ]
}

export const withTimeoutsText = (max: number): string =>
  max === 0 ? l10n.t('if no timeout is premature') : l10n.t('with at most {0}', l10n.count(max, 'premature timeout'))
