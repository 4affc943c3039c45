/** The selected step: what happens in it, and the state after it. */

import { useMemo } from 'preact/hooks'
import type { Trace, TraceStep } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { awaitLine, awaitsOf } from '../../../../server/common/wording/trace/awaits.js'
import { happeningText } from '../../../../server/common/wording/trace/happening.js'
import { startOf, stateAfter, stepOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { loopTexts, momentIn } from '../../../../server/common/wording/trace/traceTexts.js'
import { Code } from '../../report/Code.js'
import { PictureView } from '../picture/PictureView.js'
import { orderText } from '../reading/orderText.js'
import type { Reading } from '../reading/reading.js'
import { slotText } from '../reading/slots.js'
import type { Viewer } from '../useViewer.js'
import { NodeSummary, type SummaryProps } from './NodeSummary.js'
import { Operations } from './Operations.js'
import { Rule } from './Rule.js'
import { Stepper, type StepperButton } from './Stepper.js'

export function StepPanel({ viewer, protocol }: { viewer: Viewer; protocol: string }) {
  const { reading, row, last, step, pinned, player, select, pickRow, onKeyDown } = viewer
  const { trace, causality } = reading
  const move = (icon: 'previous' | 'next', title: string, to: number): StepperButton => ({
    icon,
    title,
    isPossible: to >= 0 && to <= last,
    go: () => pickRow(to, false),
  })
  return (
    <>
      <Stepper
        moves={[
          move('previous', l10n.t('Previous step (Up, k)'), row - 1),
          move('next', l10n.t('Next step (Down, j)'), row + 1),
        ]}
        isSilent={player.playing}
        onKeyDown={onKeyDown}
      >
        <Position viewer={viewer} />
      </Stepper>
      <div class="pn-after">
        {pinned !== undefined && (
          <p class="pn-order" aria-live="polite">
            {orderText(causality, pinned, step, trace)}
          </p>
        )}
        <Rule viewer={viewer} protocol={protocol} />
        <Operations trace={trace} selected={step} onSelect={select} />
        <StateAfter reading={reading} step={step} schedule={viewer.schedule} />
      </div>
    </>
  )
}

/** The protocol's own picture of a state, or else its nodes. */
export const StateAfter = (props: SummaryProps) =>
  hasPicture(props.reading) ? <TracePicture {...props} /> : <NodeSummary {...props} />

/** Number and text of the selected step. */
function Position({ viewer: { reading, view, row, step } }: { viewer: Viewer }) {
  const { trace } = reading
  const slot = view.slots[row]
  const time = trace.steps[step - 1]?.time
  const repeats = trace.loop !== undefined && step > trace.loop && loopTexts(trace)?.begins
  return (
    <>
      <b>{step === 0 ? startOf(trace) : stepOf(trace, slot.said?.step ?? step)}</b>{' '}
      {time !== undefined && <span class="pn-muted">{momentIn(trace, time)}</span>}
      {repeats && <span class="pn-kind">{repeats}</span>}
      <span class="pn-happening">
        {step > 0 &&
          (slot.said ? (
            <Code {...slot.said} />
          ) : slot.kind === 'step' || slot.kind === 'folded' ? (
            <Happening trace={trace} step={trace.steps[step - 1]} />
          ) : (
            slotText(slot, trace)
          ))}
      </span>
    </>
  )
}

/** The sentence of a step, in which the line of each `await` is a link. */
export function Happening({ trace, step }: { trace: Trace; step: TraceStep }) {
  const text = happeningText(trace, step)
  const links = awaitsOf(step).map((each) => ({ place: `(${awaitLine(each)})`, at: each.place?.at }))
  return text.split(/(?<=:\d+\))/).map((part) => {
    const link = links.find(({ place }) => part.endsWith(place))
    return link ? <Code text={part} link={link} /> : part
  })
}

/** True if the protocol of a trace draws its states. */
export const hasPicture = ({ states }: Reading): boolean => states[0].picture !== undefined

function TracePicture({ reading, step }: SummaryProps) {
  const { trace, states, colourOf } = reading
  const pictures = useMemo(() => states.flatMap(({ picture }) => picture ?? []), [states])
  return (
    <PictureView
      pictures={pictures}
      shown={step}
      title={stateAfter(trace, step)}
      colourOf={(id) => colourOf(id, step)}
      isLost={step > 0 && trace.steps[step - 1].action.type === 'lose'}
    />
  )
}
