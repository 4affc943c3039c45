/** What the reader can do with a trace, and the options of its diagram. */

import { storyOf } from '../../../../server/common/report/trace/shownSteps.js'
import { isRepeatable, type Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useHost } from '../../host.js'
import { type Player, speeds } from '../navigation/usePlayer.js'
import { pageTraces, titleOf } from '../pageTraces.js'
import { colourKeysOf, coneOf } from '../reading/options.js'
import type { Viewer } from '../useViewer.js'
import { Filter } from './Filter.js'

export interface OptionsProps {
  readonly protocol: string
  readonly viewer: Viewer
  /** Trace that is compared with this one; `undefined` if there is none. */
  readonly compared: Trace | undefined
  readonly onCompare: (trace: Trace | undefined) => void
}

export function OptionsBar({ protocol, viewer, compared, onCompare }: OptionsProps) {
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

/** Chooses what the colours of the lanes mean: the states of the nodes, or the values of a context key. */
function ColourChoice({ viewer: { reading, options, setOptions } }: { viewer: Viewer }) {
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

/** Plays a trace, step by step. */
function Playback({ player }: { player: Player }) {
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

/** Chooses the visible steps: all, those in the causal cone, or those that led to a step. */
function ScopeChoice({ viewer: { reading, options, step, setOptions } }: { viewer: Viewer }) {
  const { trace, causality } = reading
  const { scope } = options
  const limit = typeof scope === 'number' ? scope : undefined
  const cone = coneOf(trace)
  const isEvent = step > 0 && !!causality.clockOf(step)
  return (
    <label>
      {l10n.t('Show')}{' '}
      <select
        value={scope}
        onChange={({ currentTarget: { value } }) =>
          setOptions({
            ...options,
            scope: value === 'cone' || value === 'all' ? value : Number(value),
            opened: new Set(),
          })
        }
      >
        {cone && (
          <option value="cone">
            {l10n.t(
              storyOf(trace)
                ? 'an abridged run ({0} of {1})'
                : trace.purpose === 'violation'
                  ? 'steps that led to the violation ({0} of {1})'
                  : 'steps that led to the end ({0} of {1})',
              cone.size,
              trace.steps.length,
            )}
          </option>
        )}
        <option value="all">{l10n.t('all steps')}</option>
        {[...new Set([limit, isEvent ? step : undefined])].map(
          (last) => last !== undefined && <option value={last}>{l10n.t('steps that led to step {0}', last)}</option>,
        )}
      </select>
    </label>
  )
}
