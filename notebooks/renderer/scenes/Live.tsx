/**
 * View of a running simulation: its progress, and a recent scene, played slowly enough to follow. The simulation does
 * not wait for the view. When a scene ends or the user skips it, the newest scene follows.
 */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Scene } from '../../../server/common/report/simulation/scene.js'
import type { SimulationProgress } from '../../../server/common/report/simulation/simulation.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { simulatingText } from '../../../server/common/wording/progress.js'
import { useHost } from '../host.js'
import { ScenePlayer } from './ScenePlayer.js'
import { sceneRecording } from './sources.js'
import { usePlayhead } from './useClock.js'

export function Live({ cell, first }: { cell: string; first: SimulationProgress }) {
  const host = useHost()
  const [progress, setProgress] = useState(first)
  const [scene, setScene] = useState<Scene | undefined>(first.scene)
  const newest = useRef<Scene | undefined>(first.scene)
  /** Has the user seen the newest scene? The next one then starts as soon as it arrives. */
  const waits = useRef(false)
  useEffect(
    () =>
      host.onProgress?.(cell, (now) => {
        setProgress(now)
        if (!now.scene) return
        newest.current = now.scene
        setScene((shown) => (waits.current ? now.scene : (shown ?? now.scene)))
        waits.current = false
      }),
    [host, cell],
  )
  const showNewest = () => {
    waits.current = scene === newest.current
    setScene(newest.current)
  }
  const { protocol, run, runs, time, duration } = progress
  return (
    <article class="pn-check pn-live">
      <p>
        <b>{protocol}</b> {l10n.t('is simulated:')} {simulatingText(progress)}
      </p>
      <progress
        max={runs * duration}
        value={(run - 1) * duration + time}
        aria-label={l10n.t('Simulated virtual time')}
      />
      {scene && <RecentScene scene={scene} showNewest={showNewest} />}
    </article>
  )
}

function RecentScene({ scene, showNewest }: { scene: Scene; showNewest: () => void }) {
  const recording = useMemo(() => sceneRecording(scene), [scene])
  return (
    <ScenePlayer playhead={usePlayhead(recording, undefined, true)} onEnd={showNewest}>
      <button type="button" onClick={showNewest} title={l10n.t('Skip to the newest scene')}>
        {l10n.t('Newest')}
      </button>
    </ScenePlayer>
  )
}
