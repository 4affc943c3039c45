/** Units and axes of plots. */

import { metricOf, shownUnit } from '../report/simulation/metrics.js'
import type { Axis, AxisScale, Plot } from '../report/simulation/plot.js'
import type { Series, SimulationReport } from '../report/simulation/simulation.js'

/** Options of an axis. */
export interface AxisOptions {
  readonly label?: string
  /** Unit shown after the numbers: "ms", "messages". */
  readonly unit?: string
  readonly scale?: 'linear' | 'log'
  /** Start of the axis. Default: 0 or the smallest number, depending on the plot. */
  readonly from?: number
  /** End of the axis. Default: the greatest number. */
  readonly to?: number
}

/** Options that all plots have. */
export interface PlotOptions {
  readonly title?: string
  readonly x?: AxisOptions
  readonly y?: AxisOptions
}

export const axis = (label: string, unit: string, options: AxisOptions = {}, scale: AxisScale = 'linear'): Axis => ({
  label,
  unit,
  scale,
  ...options,
})

/** Normalises an axis argument: a plain string is the label. */
export const sideOf = (given: string | AxisOptions): AxisOptions =>
  typeof given === 'string' ? { label: given } : given

/** Axis of virtual time up to the actual end of the run, which may be long before the requested duration. */
export const timeAxis = (reports: readonly SimulationReport[], options?: AxisOptions): Axis =>
  axis('time', 'ms', { from: 0, to: Math.max(...reports.map(({ run, duration }) => run.time || duration)), ...options })

export const isOverTime = ({ x }: Plot): boolean => x.label === 'time' && x.unit === 'ms'

/** Unit of a series in a plot. The unit of a rate is per second. */
export const unitOfSeries = ({ unit, kind }: Series): string => `${shownUnit(unit)}${kind === 'rate' ? '/s' : ''}`

/**
 * Words that several names have in common, at their beginning or at their end: "messages" for "messages sent" and
 * "messages lost", "queue" for "queue of server1", ...; "messages sent" for "map sent" and "reduce sent".
 */
export function commonName(names: readonly string[]): string {
  const words = names.map((name) => name.split(' '))
  const beginning = commonWords(words).join(' ')
  if (beginning) return beginning.replace(/( (of|at|in|for|a|the))+$/, '')
  const end = commonWords(words.map((each) => each.toReversed()))
    .toReversed()
    .join(' ')
  return end && names.every((name) => metricOf(name).metric.startsWith('<message>')) ? `messages ${end}` : end
}

function commonWords([first = [], ...others]: readonly (readonly string[])[]): readonly string[] {
  const end = first.findIndex((word, index) => others.some((words) => words[index] !== word))
  return end < 0 ? first : first.slice(0, end)
}
