/** Text for a running check or simulation. */

import { estimateText, growthText } from '../../server/common/wire/estimate.js'
import { mainPartText } from '../../server/common/wire/largeParts.js'
import {
  checkingText,
  followingText,
  isFollowing,
  isSimulating,
  type Progress,
  simulatingText,
} from '../../server/common/wire/progress.js'
import type { CheckProgress } from '../../server/common/wire/report.js'
import { compact } from '../../server/common/wire/text/amounts.js'
import { establishedLines } from '../../server/common/wire/text/established.js'
import { l10n } from '../../server/common/wire/text/l10n.js'

/** Number of survivors that are listed while a doubt runs. */
const maxSurvivors = 10

/** Text below a running cell: what a check has established, or a doubt's latest survivors. The rest is in its status bar. */
export function interimText(progress: Progress): string {
  if ('established' in progress) return establishedLines(progress).join('\n  ')
  const survivors = 'stage' in progress && progress.stage?.doing === 'doubting' ? progress.stage.survivors : []
  return survivors.length > 0 ? [l10n.t('Survived so far:'), ...survivors.slice(-maxSurvivors)].join('\n  ') : ''
}

/** Text above the verdicts of a check that runs on. */
export const statusText = (progress: CheckProgress): string =>
  [l10n.t('The check is still running.'), ...establishedLines(progress)].join(' ')

export function progressText(progress: Progress): string {
  if (isSimulating(progress)) return simulatingText(progress)
  if (isFollowing(progress)) return followingText(progress)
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
  return l10n.t(
    '{0} states, depth {1}, queue {2}, {3}/s{4}',
    compact(distinct),
    depth,
    compact(queue),
    compact(statesPerSecond),
    about.map((text) => `; ${text}`).join(''),
  )
}
