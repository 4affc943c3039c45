/** The functions with which a cell plots. Only these validate their options, so the renderer needs no validators. */
import type { Plot } from '../report/simulation/plot.js'
import { isObject } from '../wording/values.js'
import { bars } from './bars.js'
import { scaling, scatter, sweepCurves } from './comparisons.js'
import { curves } from './curves.js'
import { cdf, heat, percentiles, traffic } from './distributions.js'
import { barsOptions, curvesOptions, plotOptions, seriesOptions, tradeOff } from './options.js'
import { series, states } from './series.js'

function validated<Make extends (...args: never[]) => Plot>(make: Make, validate: (args: unknown[]) => void): Make {
  return ((...args: never[]) => {
    validate(args)
    return make(...args)
  }) as Make
}

/**
 * Makes plots. If the last expression of a cell is a plot or a list of plots, it is drawn below the cell. `show` draws
 * plots at any place in a cell.
 *
 * @example
 * const result = await simulate(raft, { scenario: cutOff, runs: 20 })
 * show([plot.series(result, 'operations answered'), plot.cdf(result, 'latency')])
 */
export const plot = {
  series: validated(series, (args) => seriesOptions('series', args[2])),
  states: validated(states, (args) => plotOptions('states', args[2])),
  heat: validated(heat, (args) => plotOptions('heat', args[1])),
  cdf: validated(cdf, (args) => plotOptions('cdf', args[2])),
  percentiles: validated(percentiles, (args) => plotOptions('percentiles', args[2])),
  traffic: validated(traffic, (args) => plotOptions('traffic', args[1])),
  sweep: validated(sweepCurves, (args) => plotOptions('sweep', args[2])),
  scaling: validated(scaling, (args) => plotOptions('scaling', args[2])),
  scatter: validated(scatter, ([, what, options]) => {
    tradeOff('scatter', what)
    plotOptions('scatter', options)
  }),
  bars: validated(bars, ([given, what, options]) =>
    what === undefined ? barsOptions('bars', given) : plotOptions('bars', options),
  ),
  curves: validated(curves, (args) => curvesOptions('curves', args[0])),
} as const

/** Is this value a plot? */
export const isPlot = (value: unknown): value is Plot => isObject(value) && value.type === 'plot' && value.version === 1
