/** Chooses what the colours of the lanes mean: the states of the nodes, or the values of a context key. */
import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { colourKeysOf } from '../reading/options.js'
import type { Viewer } from '../useViewer.js'

export function ColourChoice({ viewer: { reading, options, setOptions } }: { viewer: Viewer }) {
  const keys = colourKeysOf(reading)
  if (keys.length === 0) return null
  return (
    <label>
      {l10n.t('Lanes show')}{' '}
      <select
        value={options.colourBy ?? ''}
        onChange={({ currentTarget: { value } }) => setOptions({ ...options, colourBy: value || undefined })}
      >
        <option value="">{l10n.t('state')}</option>
        {keys.map((key) => (
          <option value={key}>{key}</option>
        ))}
      </select>
    </label>
  )
}
