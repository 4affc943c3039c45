/** Entry of the file that plays runs: those of `play` and `simulate`, and a simulation under way. */
import { useMemo } from 'preact/hooks'
import type { LiveOutput } from '../../../server/common/report/progress.js'
import type { Playback } from '../../../server/common/report/simulation/playback.js'
import type { SimulationReport } from '../../../server/common/report/simulation/simulation.js'
import { drawingOf } from '../Lazy.js'
import { stageStyle } from '../stage/stageStyle.js'
import { Cluster } from './Cluster.js'
import type { Cue } from './cues.js'
import { Live } from './Live.js'
import { Replay } from './Replay.js'
import { sceneStyle } from './sceneStyle.js'
import { recordingOf } from './sources.js'

type Played =
  Playback | LiveOutput | { readonly type: 'replay'; readonly report: SimulationReport; readonly cues: readonly Cue[] }

export const drawing = drawingOf(stageStyle + sceneStyle, (value: Played) => {
  if (value.type === 'live') return <Live cell={value.cell} first={value.progress} />
  return value.type === 'replay' ? <Replay report={value.report} cues={value.cues} /> : <Play playback={value} />
})

function Play({ playback }: { playback: Playback }) {
  const recording = useMemo(() => recordingOf(playback), [playback])
  const { protocol, session } = playback
  return (
    <article aria-label={protocol}>
      <Cluster {...{ protocol, session, recording, playback }} plays={false} />
    </article>
  )
}
