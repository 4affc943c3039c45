/** The moments of a walk that the reader can return to. */

import { l10n } from '../../../../server/common/util/l10n.js'
import { Icon } from '../../icons.js'
import type { WalkInView } from '../useWalk.js'
import { branchRows } from './branchRows.js'

export function Bookmarks({ walk: { exploration, idle, go } }: { walk: WalkInView }) {
  const { moments, at } = exploration
  const marked = branchRows(moments).filter(({ moment }) => moments[moment].bookmark !== undefined)
  if (marked.length === 0) return null
  return (
    <p class="pn-bookmarks">
      {l10n.t('Bookmarks:')}{' '}
      {marked.map(({ moment, step }) => (
        <button type="button" disabled={!idle} onClick={() => go(moment)} aria-current={moment === at}>
          {moments[moment].bookmark} <span class="pn-muted">{l10n.t('step {0}', step)}</span>
        </button>
      ))}
    </p>
  )
}

/** All moments, as a tree. */
export function Branches({ walk: { exploration, idle, go } }: { walk: WalkInView }) {
  const { moments, at, path } = exploration
  return (
    <ol class="pn-branches">
      {branchRows(moments).map(({ moment, depth, step }) => (
        <li style={{ paddingLeft: `${depth * 18}px` }}>
          <button
            type="button"
            class="pn-link"
            disabled={!idle}
            aria-current={moment === at ? 'step' : undefined}
            onClick={() => go(moment)}
          >
            {step}. {moments[moment].text}
          </button>
          {moment === at && <span class="pn-kind">{l10n.t('here')}</span>}
          {!path.includes(moment) && <span class="pn-kind">{l10n.t('another branch')}</span>}
          {moments[moment].values.includes('violated') && (
            <span class="pn-bad">
              <Icon name="wrong" size={12} /> {l10n.t('violation')}
            </span>
          )}
        </li>
      ))}
    </ol>
  )
}
