/** Chooses the visible steps: all, those in the causal cone, or those that led to a step. */
import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { coneOf } from '../reading/options.js'
import type { Viewer } from '../useViewer.js'

export function ScopeChoice({ viewer: { reading, options, step, setOptions } }: { viewer: Viewer }) {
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
              trace.stall?.shown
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
