/** Buttons that play a scene, with its speed and the current time. */

import type { ComponentChildren } from 'preact'
import { amountText } from '../../../server/common/plots/amounts.js'
import { clockTime } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Icon } from '../icons.js'
import { speedText } from './moment.js'
import { type Clock, speeds } from './useClock.js'

export function SceneBar({ clock, children }: { clock: Clock; children: ComponentChildren }) {
  return (
    <div class="pn-scenebar">
      <button type="button" onClick={clock.toggle} title={l10n.t(clock.playing ? 'Pause (space)' : 'Play (space)')}>
        <Icon name={clock.playing ? 'pause' : 'play'} />
        {l10n.t(clock.playing ? 'Pause' : 'Play')}
      </button>
      <button
        type="button"
        onClick={() => clock.step(-1)}
        aria-label={l10n.t('Previous event')}
        title={l10n.t('Previous event (←)')}
      >
        <Icon name="previous" />
      </button>
      <button
        type="button"
        onClick={() => clock.step(1)}
        aria-label={l10n.t('Next event')}
        title={l10n.t('Next event (→)')}
      >
        <Icon name="next" />
      </button>
      <label>
        <span class="pn-muted">{l10n.t('Speed')}</span>
        <select
          value={String(clock.speed)}
          onChange={({ currentTarget }) => clock.setSpeed(Number(currentTarget.value))}
          title={l10n.t(
            'Speed compared with virtual time (+ and -). One second shows {0}',
            amountText(clock.pace * clock.speed, { unit: 'ms' }),
          )}
        >
          {speeds.map((speed) => (
            <option value={String(speed)}>{speedText(clock.pace * speed)}</option>
          ))}
        </select>
      </label>
      {children}
      <b class="pn-scenetime">{clockTime(clock.time)}</b>
    </div>
  )
}
