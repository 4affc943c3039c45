/**
 * Data of plots. Plain JSON, limited in size and complete in itself. The functions of `plot` (server/common/plots) make it,
 * the renderer draws it, and text outputs describe it.
 */
import type { StateOrder } from '../chart/stateColours.js'
import type { FaultBand, StateSpan } from './spans.js'

/**
 * Scale of an axis. `share`: numbers from 0 to 1, placed by their distance from 1, so that p90, p99 and p99.9 have
 * equal distances. `names`: each name has one place, given by its index.
 */
export type AxisScale = 'linear' | 'log' | 'share' | 'names'

/** An axis of a plot. */
export interface Axis {
  /** Label of the axis: "latency", "time". */
  readonly label: string
  /** Unit: "ms", "messages/s"; empty for plain counts. Long times in "ms" are shown in s, min or h. */
  readonly unit: string
  readonly scale: AxisScale
  /** Names on the axis, for the scale `names`. */
  readonly names?: readonly string[]
  /** Ends of the axis. Default: the smallest and the largest number. */
  readonly from?: number
  readonly to?: number
}

/** A line, a set of points or a set of bars. All its lists have the same length. `null`: there is no value. */
export interface Curve {
  readonly name: string
  /** `steps`: each value stays until the next one. `bars`: the x axis has names, and each name has a bar. */
  readonly drawn: 'line' | 'steps' | 'points' | 'bars'
  /** Ascending numbers. Points may have any order. */
  readonly x: readonly number[]
  readonly y: readonly (number | null)[]
  /** Interval around each value, such as a confidence interval, or the smallest and largest sample. */
  readonly low?: readonly (number | null)[]
  readonly high?: readonly (number | null)[]
  /** Meaning of `low` and `high`: "95% confidence", "least and greatest". */
  readonly interval?: string
  /** Number of values behind a curve of percentiles. */
  readonly samples?: number
  /** A name for each point. */
  readonly labels?: readonly string[]
  /** True if the curve is a reference for the others, such as the ideal speed-up. It is drawn behind them. */
  readonly reference?: boolean
}

/** Beginning of the name of a curve that counts the runs that violate a property. */
export const violatedPrefix = 'violated: '

interface PlotBase {
  readonly type: 'plot'
  readonly version: 1
  readonly title: string
  /** Source of the numbers in a phrase: protocol, scenario, seed. */
  readonly source: string
}

/** A plot of lines, points or bars over two axes. */
export interface CurvePlot extends PlotBase {
  readonly kind: 'curves'
  readonly x: Axis
  readonly y: Axis
  readonly curves: readonly Curve[]
  /** True if each curve has a row of its own. All rows have the same scale. */
  readonly rows?: boolean
  /** Faults, drawn behind the curves if the plot has a time axis. */
  readonly bands: readonly FaultBand[]
}

/** A heat map: a grid whose cells are coloured by their amount. */
export interface HeatPlot extends PlotBase {
  readonly kind: 'heat'
  readonly x: Axis
  readonly y: Axis
  /** Borders of the cells, one more than there are cells. `undefined` for an axis of names. */
  readonly xEdges?: readonly number[]
  readonly yEdges?: readonly number[]
  /** Unit of the amounts: "messages". */
  readonly unit: string
  /** Non-empty cells. */
  readonly cells: readonly (readonly [column: number, row: number, amount: number])[]
  /** Faults, drawn behind the cells if the plot has a time axis. */
  readonly bands: readonly FaultBand[]
}

/** States of nodes over time, with one lane for each node. */
export interface LanePlot extends PlotBase {
  readonly kind: 'lanes'
  readonly x: Axis
  readonly lanes: readonly string[]
  /** States with their times. `node` is the name of a lane. */
  readonly spans: readonly StateSpan[]
  /** Order of the machines' states, which decides their colours. `undefined` if it is not known. */
  readonly stateOrder?: StateOrder
  readonly bands: readonly FaultBand[]
}

/** A plot: lines, points or bars over two axes, a heat map, or lanes. */
export type Plot = CurvePlot | HeatPlot | LanePlot

/** Plots that a cell shows together, side by side if there is enough room. */
export interface PlotGroup {
  readonly type: 'plots'
  readonly version: 1
  readonly plots: readonly Plot[]
}
