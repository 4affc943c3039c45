/** Types that all kinds of plots share: the frame, the view and the values at the cursor. */

import type { FaultBand } from '../../../../server/common/report/simulation/spans.js'
import { bisect } from '../../../../server/common/util/collections.js'
import type { Mark } from './markStyles.js'
import type { Scale } from './scales.js'

/** The visible part of a plot. Plots over the same time share one view. */
export interface PlotView {
  /** Visible part of the x axis. Absent if all of it is visible. */
  readonly x?: readonly [number, number]
  /** Visible part of the y axis. Only scatter plots can have one. */
  readonly y?: readonly [number, number]
  /** Position of the cursor on the x axis. */
  readonly cursor?: number
}

export const wholeView: PlotView = {}

/** Position of the drawing inside of its SVG element, in CSS pixels. */
export interface Frame {
  readonly width: number
  readonly height: number
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  /** Are the names below the x axis slanted? */
  readonly tilted: boolean
}

/** A value that is shown at the cursor. */
export interface Reading {
  readonly name: string
  readonly text: string
  readonly mark?: Mark
}

/** The parts of a chart that pointer input, keyboard input and the readout need. */
export interface Chart {
  readonly frame: Frame
  readonly x: Scale
  readonly y: Scale
  /** The x values that have data, in ascending order. */
  readonly places: readonly number[]
  readonly bands: readonly FaultBand[]
  /** Does the cursor stop only at places with values? */
  readonly snaps: boolean
  /** The plotted values at the x value `place`. */
  read(place: number): readonly Reading[]
}

/** Faults at a time. @param near largest distance at which a fault without duration still counts */
export const faultsAt = (bands: readonly FaultBand[], time: number, near: number): readonly FaultBand[] =>
  bands.filter(({ from, to }) => (from === to ? Math.abs(from - time) <= near : from <= time && time < to))

/** Index of the entry of `places` (sorted ascending) that is nearest to `place`; -1 if there are none. */
export function nearest(places: readonly number[], place: number): number {
  const low = bisect(0, places.length - 1, (at) => places[at] >= place)
  return low > 0 && place - places[low - 1] < places[low] - place ? low - 1 : low < places.length ? low : -1
}
