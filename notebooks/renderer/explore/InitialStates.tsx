import type { Exploration } from '../../../server/common/wire/exploring/exploring.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'

interface Props {
  readonly exploration: Exploration
  readonly enabled: boolean
  readonly onBegin: (start: number) => void
}

/** Choice of the initial state, if the protocol has several. */
export function InitialStates({ exploration: { starts, moments, path }, enabled, onBegin }: Props) {
  if (!starts) return null
  const current = starts.findIndex(({ state }) => state === moments[path[0]].state)
  return (
    <label class="pn-reach">
      {l10n.t('Initial state')}{' '}
      <select
        value={current}
        disabled={!enabled}
        onChange={({ currentTarget }) => onBegin(Number(currentTarget.value))}
      >
        {starts.map(({ text }, start) => (
          <option value={start}>{text}</option>
        ))}
      </select>
    </label>
  )
}
