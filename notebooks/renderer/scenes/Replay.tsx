/** Playback of the run that a simulation's report shows, from shortly before one of its moments. */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { type Playback, sessionOf } from '../../../server/common/report/simulation/playback.js'
import type { SimulationReport } from '../../../server/common/report/simulation/simulation.js'
import { inSeconds } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { scrollNotebookTo } from '../beside/scrollTo.js'
import { useHost } from '../host.js'
import { Cluster } from './Cluster.js'
import { type Cue, startOf } from './cues.js'
import { keptRuns } from './keptRuns.js'
import { recordingOf, sceneRecording } from './sources.js'
import { prefersReducedMotion } from './useClock.js'

/** @param cues empty if the report has no recording, as with many nodes */
export function Replay({ report, cues }: { report: SimulationReport; cues: readonly Cue[] }) {
  const { protocol, run, driven } = report
  const session = sessionOf(report)
  const [chosen, choose] = useState(0)
  const cue: Cue | undefined = cues[chosen]
  const start = useMemo(() => cue && startOf(cue), [cue])
  const opened = useOpened(cue ? undefined : session)
  const recording = useMemo(() => (cue ? sceneRecording(cue.scene) : opened && recordingOf(opened)), [cue, opened])
  const root = useRef<HTMLDivElement>(null)
  const isRevealed = useRevealed(root)
  const [isResuming] = useState(() => keptRuns.get(protocol)?.isResuming)
  return (
    <div ref={root}>
      {' '}
      {opened === null && <p>{l10n.t('The report has no recording of this run. Run the cell again to watch it.')}</p>}
      {recording && (
        <Cluster
          {...{ protocol, recording, start }}
          session={driven ? undefined : session}
          end={run.time}
          plays={isRevealed && !isResuming && !prefersReducedMotion()}
        >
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
        </Cluster>
      )}
    </div>
  )
}

/** Asks the kernel for the beginning of a run. @returns `null` if it does not have the run */
function useOpened(session: string | undefined): Playback | null | undefined {
  const { steer } = useHost()
  const [opened, setOpened] = useState<Playback | null>()
  useEffect(() => {
    if (session)
      void steer?.({ do: 'open', session }).then((answer) => setOpened('playback' in answer ? answer.playback : null))
  }, [])
  return opened
}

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
