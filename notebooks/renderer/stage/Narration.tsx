/** Says what has just happened on the stage, and by which rule. */
import type { FrameEvent } from '../../../server/common/report/simulation/frame.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { Code } from '../report/Code.js'

interface Props {
  /** Number or time of the event. */
  readonly lead: string
  readonly event: FrameEvent | undefined
  /** The values that it has changed. */
  readonly changes?: string | undefined
  /** Do events follow each other too fast for a screen reader? */
  readonly isSilent: boolean
}

export function Narration({ lead, event, changes, isSilent }: Props) {
  const { text, refusal, condition, transitions = [] } = event ?? {}
  // An eventless transition may follow the one that the event has taken.
  const rules = transitions.filter((rule, index) => index === 0 || rule.includes('→')).slice(0, 2)
  const place = l10n.t('Refused')
  return (
    <p class="pn-narration" aria-live={isSilent ? 'off' : 'polite'}>
      <b>{lead}</b> {text}{' '}
      {refusal ? (
        <span class="pn-refusal">
          <Code text={`${place}: ${refusal.text}`} link={refusal.at && { place, at: refusal.at }} />
        </span>
      ) : (
        <span class="pn-muted">
          {[...rules, condition?.text.replaceAll('`', ''), changes].filter(Boolean).join(' · ')}
        </span>
      )}
    </p>
  )
}
