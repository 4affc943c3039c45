/** Shows the protocol's own picture of the state after a step of a trace. */
import { useMemo } from 'preact/hooks'
import { stateAfter } from '../../../../server/common/wire/trace/stepNumbers.js'
import type { Reading } from '../reading/reading.js'
import type { SummaryProps } from '../step/NodeSummary.js'
import { PictureView } from './PictureView.js'

/** True if the protocol of a trace draws its states. */
export const hasPicture = ({ states }: Reading): boolean => states[0].picture !== undefined

export function TracePicture({ reading, step }: SummaryProps) {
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
