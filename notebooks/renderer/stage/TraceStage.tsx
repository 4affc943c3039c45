/** The state after a step of a trace, on the stage. */
import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import type { Cast } from '../../../server/common/wire/simulation/frame.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Icon } from '../icons.js'
import type { Reading } from '../trace/reading/reading.js'
import { useWidth } from '../useSize.js'
import { Stage, type Steering } from './Stage.js'
import { castOf, frameOf } from './traceFrames.js'

export interface TraceStageProps {
  readonly reading: Reading
  readonly step: number
  readonly player: { readonly playing: boolean; readonly toggle: () => void }
  readonly steeringOf?: (cast: Cast) => Steering
  /** Beside the button that plays. */
  readonly children?: ComponentChildren
}

const maxWidthPx = 900

export function TraceStage({ reading, step, player, steeringOf, children }: TraceStageProps) {
  const root = useRef<HTMLDivElement>(null)
  const width = Math.min(maxWidthPx, useWidth(root))
  const latest = useMemo(() => castOf(reading), [reading])
  // A walk has a new reading after each step, but the stage must keep its markers.
  const cast = useMemo(() => latest, [JSON.stringify(latest)])
  const frame = useMemo(() => frameOf(reading, cast, step), [reading, step])
  const colourOf = (node: number) => reading.colourOf(cast.nodes[node].id, step)
  return (
    <div class="pn-tracestage" ref={root}>
      <div class="pn-stagebar">
        <button type="button" onClick={player.toggle}>
          <Icon name={player.playing ? 'pause' : 'play'} />
          {l10n.t(player.playing ? 'Pause' : 'Play')}
        </button>
        {children}
      </div>
      {width > 0 && <Stage {...{ cast, frame, width, colourOf }} time={step} steering={steeringOf?.(cast)} />}
    </div>
  )
}
