/** What the reader has done to a run, and the button that keeps it. */
import { useState } from 'preact/hooks'
import { moment } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { useHost } from '../host.js'
import { Icon } from '../icons.js'
import { interventionText } from './interventions.js'
import { keptRuns } from './keptRuns.js'
import type { Playhead } from './playhead.js'
import { goTo } from './SceneBar.js'
import type { Live } from './useLive.js'

interface Props {
  readonly protocol: string
  readonly session: string
  readonly playhead: Playhead
  readonly live: Live
}

export function History({ protocol, session, playhead, live: { interventions, ask, replace } }: Props) {
  const { keepRun } = useHost()
  const [earlier] = useState(() => keptRuns.get(protocol))
  const keep = async ({ detail: clicks }: MouseEvent) => {
    if (clicks > 1) return
    goTo(playhead, playhead.shownTime)
    const kept = await ask('keep', { at: playhead.time, interventions })
    if (kept) keepRun?.(session, kept)
  }
  if (interventions.length === 0) {
    return earlier?.interventions.length ? (
      <button type="button" onClick={() => replace(earlier.interventions, earlier.time)}>
        {l10n.t('Repeat your last interventions')}
      </button>
    ) : null
  }
  return (
    <div class="pn-history">
      <ol aria-label={l10n.t('Interventions')}>
        {interventions.map((each) => (
          <li class={each.at > playhead.time ? 'pn-isahead' : ''}>
            <button type="button" onClick={() => goTo(playhead, each.at)} title={l10n.t('Go to this moment')}>
              <span class="pn-muted">{moment(each.at, 2)}</span> {interventionText(each)}
            </button>
            <button
              type="button"
              onClick={() => replace(interventions.filter((other) => other !== each))}
              aria-label={l10n.t('Undo: {0}', interventionText(each))}
            >
              <Icon name="wrong" size={10} />
            </button>
          </li>
        ))}
      </ol>
      <button type="button" onClick={keep} title={l10n.t('Add a cell that repeats the run up to this moment')}>
        {l10n.t('Keep as a cell')}
      </button>
    </div>
  )
}
