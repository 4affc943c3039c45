/** A trace with the data that follows from it, computed once for all views. */

import type { Palette } from '../../../../server/common/report/chart/stateColours.js'
import { statesOf, type TraceState } from '../../../../server/common/report/trace/presentState.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { Causality } from './causality.js'
import { type ColourOf, coloursOf } from './colours.js'
import { type Journey, journeysOf } from './journeys.js'
import type { Slot } from './slots.js'

export interface Reading {
  readonly trace: Trace
  /** States by step; 0 is the initial state. */
  readonly states: readonly TraceState[]
  readonly journeys: readonly Journey[]
  readonly causality: Causality
  readonly palette: Palette
  readonly colourOf: ColourOf
  /** Like `slotsOf`, but machinery has no rows of its own. Only a schedule has it. */
  readonly scheduleSlots?: ((shown: (step: number) => boolean, opened: ReadonlySet<number>) => Slot[]) | undefined
}

export function readingOf(trace: Trace, scheduleSlots?: Reading['scheduleSlots']): Reading {
  const states = statesOf(trace)
  return {
    trace,
    scheduleSlots,
    states,
    journeys: journeysOf(trace),
    causality: new Causality(trace),
    ...coloursOf(trace, states),
  }
}
