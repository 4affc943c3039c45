/** Playback of a finished run, from shortly before one of its moments. */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { inSeconds } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { scrollNotebookTo } from '../beside/scrollTo.js'
import { type Cue, startOf } from './cues.js'
import { ScenePlayer } from './ScenePlayer.js'
import { prefersReducedMotion } from './useClock.js'

export function Replay({ cues }: { cues: readonly Cue[] }) {
  const [chosen, choose] = useState(0)
  const cue = cues[chosen]
  const start = useMemo(() => startOf(cue), [cue])
  const root = useRef<HTMLDivElement>(null)
  const isRevealed = useRevealed(root)
  return (
    <div ref={root}>
      {' '}
      <ScenePlayer scene={cue.scene} start={start} plays={isRevealed && !prefersReducedMotion()}>
        {cues.length > 1 && (
          <select
            aria-label={l10n.t('Moment to watch')}
            value={String(chosen)}
            onChange={({ currentTarget }) => choose(Number(currentTarget.value))}
          >
            {cues.map((each, index) => (
              <option value={String(index)}>{cueText(each)}</option>
            ))}
          </select>
        )}
      </ScenePlayer>
    </div>
  )
}

export const watchText = ({ kind }: Cue): string =>
  kind === 'fault'
    ? l10n.t('Watch the first fault')
    : l10n.t(kind === 'violation' ? 'Watch the violation' : 'Watch the run')

function cueText({ kind, about = '', at }: Cue): string {
  if (kind === 'beginning' || kind === 'end') return l10n.t(kind === 'end' ? 'The end' : 'The beginning')
  return `${inSeconds(at, 2)} s: ${kind === 'fault' ? about : l10n.t('{0} is violated', `“${about}”`)}`
}

/** Share of an element that must be visible after scrolling. A low window cannot show all of it. */
const minShare = 0.5

/** Scrolls a new element into view, unless it is there already. @returns whether it has come into view */
function useRevealed(element: { current: HTMLElement | null }): boolean {
  const [isRevealed, setRevealed] = useState(false)
  useEffect(() => {
    let hasScrolled = false
    // The page of a notebook's outputs is taller than the window, so only an observer knows what is visible.
    const observer = new IntersectionObserver(
      (entries) => {
        const { intersectionRatio: share } = entries[entries.length - 1]
        if (!hasScrolled && share < 0.99) scrollNotebookTo(element.current!)
        hasScrolled = true
        if (share >= minShare) setRevealed(true)
      },
      { threshold: minShare },
    )
    observer.observe(element.current!)
    return () => observer.disconnect()
  }, [])
  return isRevealed
}
