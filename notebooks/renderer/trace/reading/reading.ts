/** A trace with the data that follows from it, computed once for all views. */

import type { Palette } from '../../../../server/common/wire/chart/stateColours.js'
import type { Trace } from '../../../../server/common/wire/trace/trace.js'
import { Causality } from './causality.js'
import { type ColourOf, coloursOf } from './colours.js'
import { type Journey, journeysOf } from './journeys.js'
import { statesOf, type TraceState } from './states.js'

export interface Reading {
  readonly trace: Trace
  /** States by step; 0 is the initial state. */
  readonly states: readonly TraceState[]
  readonly journeys: readonly Journey[]
  readonly causality: Causality
  readonly palette: Palette
  readonly colourOf: ColourOf
}

export function readingOf(trace: Trace): Reading {
  const states = statesOf(trace)
  return { trace, states, journeys: journeysOf(trace), causality: new Causality(trace), ...coloursOf(trace, states) }
}
