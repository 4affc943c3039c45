/** Plots of simulations: made here, drawn by the renderer. */
export type { AxisOptions, PlotOptions } from './axes.js'
export type { CurvesOptions, TradeOff } from './options.js'
export { isPlot, plot } from './plot.js'
export { plotsOf } from './plotsOf.js'
