/** Options of a state-space map: its depth, whether it includes faults, and how states are grouped. */
import { l10n } from '../../../../server/common/util/l10n.js'
import type { WalkInView } from '../useWalk.js'
import type { Grouping } from './mapGraph.js'
import type { StateMapInView } from './useMap.js'

const depths = [1, 2, 3, 4, 6, 10]

const groupings = (): readonly (readonly [Grouping, string])[] => [
  ['state', l10n.t('each state')],
  ['nodes', l10n.t('each combination of node states')],
  ['roles', l10n.t('each number of nodes per state')],
]

export function MapOptions({ walk: { map, idle }, view }: { walk: WalkInView; view: StateMapInView }) {
  const { depth, faults, grouping, collapsed, waiting, redraw, group, expandAll } = view
  return (
    <div class="pn-options">
      <label>
        {l10n.t('Steps from here')}
        <select
          value={depth}
          disabled={!idle || map?.complete}
          onChange={({ currentTarget }) => redraw(Number(currentTarget.value), faults)}
        >
          {depths.map((each) => (
            <option value={each}>{each}</option>
          ))}
        </select>
      </label>
      <label>
        <input
          type="checkbox"
          checked={faults}
          disabled={!idle}
          onChange={({ currentTarget }) => redraw(depth, currentTarget.checked)}
        />
        {l10n.t('with faults')}
      </label>
      <label title={l10n.t('States with the same value are drawn as one place')}>
        {l10n.t('A place for')}
        <select value={grouping} onChange={({ currentTarget }) => group(currentTarget.value as Grouping)}>
          {groupings().map(([value, text]) => (
            <option value={value}>{text}</option>
          ))}
        </select>
      </label>
      {collapsed.size > 0 && (
        <button type="button" onClick={expandAll}>
          {l10n.t('Expand all')}
        </button>
      )}
      {map && (
        <span>
          {l10n.t(
            !map.complete
              ? '{0} states near the current one; there are more'
              : faults
                ? '{0} states in total'
                : '{0} states in total, without faults',
            map.states.length,
          )}
          {waiting && l10n.t('; drawing …')}
        </span>
      )}
    </div>
  )
}
