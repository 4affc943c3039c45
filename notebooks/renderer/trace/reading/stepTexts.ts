/** Texts for the effects of a step. */

import { actsOn } from '../../../../server/common/report/trace/actions.js'
import type { Trace, TraceStep } from '../../../../server/common/report/trace/trace.js'
import { appendTo } from '../../../../server/common/util/collections.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { happeningText } from '../../../../server/common/wording/trace/happening.js'
import { changesText, eventText, watcherChangesText } from '../../../../server/common/wording/values.js'
import { type Slot, slotText } from './slots.js'

/** Changes and sent messages of a step: `follower → candidate, term 0 → 1 · sends vote(term 1) to server2`. */
export function consequencesText(step: TraceStep): string {
  const changed = Object.entries(step.changes).flatMap(([node, changes]) => {
    const texts = changesText(changes)
    if (!texts) return []
    return [node === actsOn(step.action) ? texts : `${node}: ${texts}`]
  })
  const text = [...changed, watcherChangesText(step), sentText(step)].filter(Boolean).join(' · ')
  return text || (step.action.type === 'tick' ? '' : l10n.t('no node changes'))
}

/** Sent messages of a step. Equal messages to several nodes are listed once: `sends vote(term 1) to a, b`. */
export function sentText({ sent }: Pick<TraceStep, 'sent'>): string {
  const receivers = new Map<string, string[]>()
  for (const { event, to } of sent) appendTo(receivers, eventText(event), to)
  const texts = [...receivers].map(([text, nodes]) => l10n.t('{0} to {1}', text, nodes.join(', ')))
  return texts.length ? l10n.t('sends {0}', texts.join('; ')) : ''
}

/** Text of a row in two lines: the action, and its consequences. */
export function linesOf(slot: Slot, trace: Trace): readonly [text: string, consequences: string] {
  const { kind, last, said } = slot
  if (said) return [said.text, '']
  if (last === 0) return [l10n.t('Initial state'), sentText(trace.initial) || l10n.t('nothing in flight')]
  if (kind !== 'step') return [slotText(slot, trace), '']
  const step = trace.steps[last - 1]
  return [happeningText(trace, step), consequencesText(step)]
}
