/** Text for a running check or simulation. */

import { isFollowing, isSimulating, type Progress } from '../../server/common/report/progress.js'
import type { CheckProgress } from '../../server/common/report/report.js'
import { compact } from '../../server/common/util/amounts.js'
import { l10n } from '../../server/common/util/l10n.js'
import { rowsText } from '../../server/common/wording/blocks/checkTable.js'
import { estimateText, growthText } from '../../server/common/wording/estimate.js'
import { mainPartText } from '../../server/common/wording/largeParts.js'
import { checkingText, endingText, followingText, simulatingText } from '../../server/common/wording/progress.js'

/** Number of survivors that are listed while a doubt runs. */
const maxSurvivors = 10

/** Text below a running doubt: its latest survivors. The rest is in the status bar of its cell. */
export function interimText(progress: Progress): string {
  const stage = 'stage' in progress ? progress.stage : undefined
  const survivors = stage?.doing === 'doubting' ? stage.survivors.slice(-maxSurvivors) : []
  return survivors.length > 0 ? [l10n.t('Survived so far:'), ...survivors].join('\n  ') : ''
}

/** Text beside the report of a check that runs on. */
export const statusText = (progress: CheckProgress): string =>
  [l10n.t('The check is still running.'), endingText(progress)].filter(Boolean).join(' ')

export function progressText(progress: Progress): string {
  if (isSimulating(progress)) return simulatingText(progress)
  if (isFollowing(progress)) return followingText(progress)
  if ('table' in progress) return rowsText(progress.table)
  if (progress.workers === 0) return l10n.t('waiting for workers')
  return checkingText(progress, l10n.t('{0} states', compact(progress.distinct)), () => searchText(progress))
}

/** Text such as `1.2 M states, depth 14, queue 30 k, 1.9 M/s`, with an estimate of the rest if there is one. */
function searchText(progress: CheckProgress): string {
  const { distinct, depth, queue, statesPerSecond, estimate, growing, large, workers } = progress
  const about = [
    ...(workers ? [l10n.t('workers: {0}', workers)] : []),
    ...(growing ? [growthText(growing)] : estimate?.states ? [estimateText(estimate)] : []),
    ...(large && !growing?.endless ? [mainPartText(large)] : []),
  ]
  // A search has no speed while other work takes its turn.
  const speed = statesPerSecond > 0 ? l10n.t(', {0}/s', compact(statesPerSecond)) : ''
  return l10n.t(
    '{0} states, depth {1}, queue {2}{3}{4}',
    compact(distinct),
    depth,
    compact(queue),
    speed,
    about.map((text) => `; ${text}`).join(''),
  )
}
