/** What the reader can do with a trace, and the options of its diagram. */

import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { isRepeatable, type Trace } from '../../../../server/common/wire/trace/trace.js'
import { useHost } from '../../host.js'
import { pageTraces, titleOf } from '../pageTraces.js'
import type { Viewer } from '../useViewer.js'
import { ColourChoice } from './ColourChoice.js'
import { Filter } from './Filter.js'
import { Playback } from './Playback.js'
import { ScopeChoice } from './ScopeChoice.js'

interface Props {
  readonly protocol: string
  readonly viewer: Viewer
  /** Trace that is compared with this one; `undefined` if there is none. */
  readonly compared: Trace | undefined
  readonly onCompare: (trace: Trace | undefined) => void
}

export function OptionsBar({ protocol, viewer, compared, onCompare }: Props) {
  const { exploreFrom, exportTrace } = useHost()
  const { reading, step, keys, toggleKeys } = viewer
  const { trace } = reading
  const others = pageTraces().filter((other) => other.trace !== trace)
  return (
    <section aria-label={l10n.t('Options')}>
      <div class="pn-options">
        {!compared && <StepButtons viewer={viewer} />}
        {isRepeatable(trace) && exploreFrom && (
          <button
            type="button"
            title={l10n.t('Add a cell where you choose what happens after the selected step')}
            onClick={() => exploreFrom(protocol, trace, step)}
          >
            {l10n.t('Explore from here')}
          </button>
        )}
        {exportTrace && (
          <button type="button" onClick={() => exportTrace(protocol, trace)}>
            {l10n.t('Export...')}
          </button>
        )}
        <button type="button" aria-expanded={keys} onClick={toggleKeys}>
          {l10n.t('Keys (?)')}
        </button>
      </div>
      <div class="pn-options">
        {!compared && (
          <>
            <ScopeChoice viewer={viewer} />
            <ColourChoice viewer={viewer} />
            <Filter viewer={viewer} />
          </>
        )}
        {others.length > 0 && (
          <label>
            {l10n.t('Compare with')}{' '}
            <select
              class="pn-others"
              value={compared ? others.findIndex((other) => other.trace === compared) : ''}
              onChange={({ currentTarget: { value } }) => onCompare(value ? others[Number(value)].trace : undefined)}
            >
              <option value="">{l10n.t('no other trace')}</option>
              {others.map((other, index) => (
                <option value={index}>{titleOf(other)}</option>
              ))}
            </select>
          </label>
        )}
      </div>
    </section>
  )
}

/** Buttons for the steps of a single trace. */
function StepButtons({ viewer: { player, clocks, pinned, toggleClocks, togglePin } }: { viewer: Viewer }) {
  return (
    <>
      <Playback player={player} />
      <button
        type="button"
        aria-pressed={pinned !== undefined}
        title={l10n.t(
          'Mark this step, then select another one to see which happened first (m, or Shift+click on the other step)',
        )}
        onClick={togglePin}
      >
        {pinned === undefined ? l10n.t('Mark step') : l10n.t('Step {0} marked', pinned)}
      </button>
      <button
        type="button"
        aria-pressed={clocks}
        title={l10n.t('Vector clocks: what each node knows of the others (c)')}
        onClick={toggleClocks}
      >
        {l10n.t('Clocks')}
      </button>
    </>
  )
}
