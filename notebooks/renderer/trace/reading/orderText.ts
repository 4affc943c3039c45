/** Order of two steps, in words. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { numberOf, startOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import type { Causality } from './causality.js'

/** @param pinned number of the marked step @param selected number of the step to compare it with */
export function orderText(
  causality: Causality,
  pinned: number,
  selected: number,
  trace: Pick<Trace, 'part'> = {},
): string {
  const number = (step: number) => numberOf(trace, step)
  const nameOf = (step: number) =>
    step > 0 ? l10n.t('Step {0}', number(step)) : trace.part ? startOf(trace) : l10n.t('The initial state')
  // A chain of two steps adds nothing to the sentence.
  const chainText = (chain: readonly number[]) =>
    chain.length > 2 ? l10n.t(', through steps {0}', chain.map(number).join(' → ')) : ''
  const [first, second] = [nameOf(pinned), nameOf(selected)]
  switch (causality.order(pinned, selected)) {
    case 'same':
      return l10n.t('{0} is marked. Select another step to see which of the two happened before the other.', first)
    case 'before':
      return beforeText(first, second, chainText(causality.chain(pinned, selected)))
    case 'after':
      return beforeText(second, first, chainText(causality.chain(selected, pinned)))
    case 'concurrent':
      return l10n.t(
        'Steps {0} and {1} are concurrent: neither could know of the other.',
        number(pinned),
        number(selected),
      )
    case 'apart':
      return l10n.t(
        causality.clockOf(pinned)
          ? 'Steps {0} and {1} are unordered: the latter happens at no node.'
          : 'Steps {0} and {1} are unordered: the former happens at no node.',
        number(pinned),
        number(selected),
      )
  }
}

const beforeText = (first: string, second: string, chain: string): string =>
  l10n.t('{0} happened before {1}{2}.', first, second.toLowerCase(), chain)
