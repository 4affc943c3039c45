/** The state after a step of a run, on the stage. With a walk along that run, the reader can branch off. */
import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import { traitsOf } from '../../../server/common/report/propertyKinds.js'
import { actsOn } from '../../../server/common/report/trace/actions.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { startOf, stepOf } from '../../../server/common/wording/trace/stepNumbers.js'
import { changesText } from '../../../server/common/wording/values.js'
import type { WalkInView } from '../explore/useWalk.js'
import { Icon } from '../icons.js'
import type { Reading } from '../trace/reading/reading.js'
import { useWidth } from '../useSize.js'
import { BreakButton, Hint } from './Adversary.js'
import { Narration } from './Narration.js'
import { Stage } from './Stage.js'
import { castOf, frameOf, violatorsIn } from './traceFrames.js'
import { type Values, Watched } from './Watched.js'
import { steeringOf } from './walkSteering.js'

export interface RunStageProps {
  readonly reading: Reading
  readonly step: number
  readonly player: { readonly playing: boolean; readonly toggle: () => void }
  readonly walk?: WalkInView | undefined
  /** After the buttons. */
  readonly children?: ComponentChildren
}

const maxWidthPx = 900
const maxChanges = 3

export function RunStage({ reading, step, player, walk, children }: RunStageProps) {
  const root = useRef<HTMLDivElement>(null)
  const width = Math.min(maxWidthPx, useWidth(root))
  const { trace } = reading
  const namedStates = walk?.exploration.namedStates
  const latest = useMemo(() => ({ ...castOf(reading), namedStates }), [reading, namedStates])
  // A walk has a new reading after each step, but the stage must keep its layout.
  const cast = useMemo(() => latest, [JSON.stringify(latest)])
  const frame = useMemo(() => frameOf(reading, cast, step), [reading, step])
  const colourOf = (node: number) => reading.colourOf(cast.nodes[node].id, step)
  const taken = trace.steps[step - 1]
  const isViolation = trace.purpose === 'violation' && (step === trace.steps.length || step > (trace.loop ?? step))
  const { id = '', keys = [] } = cast.nodes.find((node) => taken && node.id === actsOn(taken.action)) ?? {}
  const changes = taken?.changes[id]?.filter(({ path }) =>
    keys.some((key) => path.startsWith(`context.${key.split('.')[0]}`)),
  )
  return (
    <div class="pn-tracestage" ref={root}>
      <div class="pn-stagebar">
        <button type="button" onClick={player.toggle}>
          <Icon name={player.playing ? 'pause' : 'play'} />
          {l10n.t(player.playing ? 'Pause' : 'Play')}
        </button>
        {walk && <BreakButton walk={walk} step={step} />}
        {children}
      </div>
      {walk && <Hint walk={walk} step={step} onPlay={() => player.playing || player.toggle()} />}
      {width > 0 && (
        <Stage
          {...{ cast, frame, width, colourOf }}
          time={step}
          steering={walk?.step === step ? steeringOf(walk, cast) : undefined}
          violators={isViolation ? violatorsIn(trace) : undefined}
        />
      )}
      <Narration
        lead={taken ? stepOf(trace, step) : startOf(trace)}
        event={taken && { ...taken, text: happeningText(trace, taken) }}
        changes={changes && changesText(changes.slice(0, maxChanges))}
        isSilent={player.playing}
      />
      <Watched values={valuesAt(walk, step, isViolation ? trace.property : undefined)} />
    </div>
  )
}

/** @param violated the property of a counterexample that ends or repeats here. A walk does not know that its steps repeat. */
function valuesAt(walk: WalkInView | undefined, step: number, violated: string | undefined): Values {
  const { properties = [], moments = [], path = [] } = walk?.exploration ?? {}
  const values = moments[path[step]]?.values.flatMap(
    (value, index): Values => (traitsOf(properties[index].kind).isGoal ? [] : [[properties[index].name, value]]),
  )
  return [...new Map([...(values ?? []), ...(violated ? [[violated, 'violated'] as const] : [])])]
}
