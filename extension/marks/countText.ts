/** Texts for the counts at the end of a source line. */

import type { CountPlace } from '../../server/common/wire/editor/places.js'
import { l10n } from '../../server/common/wire/text/l10n.js'

/** Text of the counts in one line: `12×` or, for several transitions, `vote 12× · timeout ⚠ 0×`. */
export function countText(counts: readonly CountPlace[]): string {
  const transitions = counts
    .filter(({ kind }) => kind === 'transition')
    .sort((a, b) => a.range.start.character - b.range.start.character)
  const machines = counts.filter(({ kind }) => kind === 'machine')
  const isOne = transitions.length === 1
  return [
    ...machines.map(({ count, words }) => `${words}: ${l10n.count(count, 'local state')}`),
    ...transitions.map(({ count, words }) => `${isOne ? '' : `${words} `}${count === 0 ? '⚠ 0×' : `${count}×`}`),
  ].join(' · ')
}

/** Is there a transition that was never taken? */
export const hasUntaken = (counts: readonly CountPlace[]): boolean =>
  counts.some(({ kind, count }) => kind === 'transition' && count === 0)
