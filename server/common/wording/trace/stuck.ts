/** What diagrams say of a message that can never arrive. */

import type { NodeId, TraceMessage } from '../../report/trace/trace.js'
import { l10n } from '../../util/l10n.js'

/** The text that names the receivers, and a shorter one that does not. */
export function stuckTexts(stuck: NonNullable<TraceMessage['stuck']>, receivers: readonly NodeId[]): [string, string] {
  const ids = receivers.join(', ')
  switch (stuck) {
    case 'refused':
      return [l10n.t('not accepted by {0}', ids), l10n.t('not accepted')]
    case 'down':
      return [l10n.t(receivers.length > 1 ? '{0} are down' : '{0} is down', ids), l10n.t('receiver down')]
    case 'cutOff':
      return [l10n.t('cut off from {0}', ids), l10n.t('cut off')]
    case 'queued':
      return [l10n.t('stuck in the queue to {0}', ids), l10n.t('stuck in the queue')]
  }
}
