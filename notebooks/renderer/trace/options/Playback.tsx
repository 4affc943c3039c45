/** Plays a trace, step by step. */
import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { type Player, speeds } from '../navigation/usePlayer.js'

export function Playback({ player }: { player: Player }) {
  return (
    <span class="pn-playback">
      <button
        type="button"
        title={l10n.t(player.playing ? 'Pause (Space, p)' : 'Play (Space, p)')}
        onClick={player.toggle}
      >
        {l10n.t(player.playing ? 'Pause' : 'Play')}
      </button>
      <select
        aria-label={l10n.t('Speed')}
        title={l10n.t('Steps per second (+, −)')}
        value={player.speed}
        onChange={({ currentTarget }) => player.setSpeed(Number(currentTarget.value))}
      >
        {speeds.map((speed) => (
          <option value={speed}>{speed}×</option>
        ))}
      </select>
    </span>
  )
}
