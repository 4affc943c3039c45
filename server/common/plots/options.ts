/** Options of plots, and their validation. */

import {
  anything,
  type Fields,
  flag,
  number,
  object,
  oneOf,
  type Shape,
  text,
} from '../../../protocols/model/validation/shape.js'
import type { Curve } from '../report/simulation/plot.js'
import type { AxisOptions, PlotOptions } from './axes.js'
import { PlotError } from './sources.js'

/** Metrics of a scatter plot, and the direction in which each is better. */
export interface TradeOff {
  /** Name of the metric on the horizontal axis. */
  readonly x: string
  /** Name of the metric on the vertical axis. */
  readonly y: string
  /** Is more or less better? If given, a line connects the points that no other point beats in both metrics. */
  readonly better?: { readonly x: 'more' | 'less'; readonly y: 'more' | 'less' }
}

export type Points = readonly (readonly [x: number, y: number])[]

/** Options of `plot.curves`. */
export interface CurvesOptions {
  readonly title: string
  /** Label of the axis, or its options. */
  readonly x: string | AxisOptions
  readonly y: string | AxisOptions
  /** Curves by name: a list of points, or an object with the points and options. */
  readonly curves: {
    readonly [name: string]:
      | Points
      | {
          readonly points: Points
          /** Default: a line. */
          readonly drawn?: Exclude<Curve['drawn'], 'bars'>
          /** Marks a curve with which the others are compared, such as a theoretical prediction. */
          readonly reference?: boolean
        }
  }
}

/** Options of `plot.bars` for an author's own numbers. */
export interface BarsOptions {
  readonly title: string
  /** Label of the axis with the names, or its options. */
  readonly x?: string | AxisOptions
  readonly y: string | AxisOptions
  /** Numbers by name; or several such lists by name, which are drawn side by side. */
  readonly bars: NumbersByName | { readonly [group: string]: NumbersByName }
}

export interface NumbersByName {
  readonly [name: string]: number
}

/** Options of `plot.series`. */
export interface SeriesOptions extends PlotOptions {
  /** Gives each time series a row of its own, all with the same scale. Useful for the gauges of many nodes. */
  readonly rows?: boolean
}

// Validation of plot options. Without it, a misspelt option would have no effect, and no message.

const anyNumber = number('a number', () => true)

const side = object<AxisOptions>({
  label: text,
  unit: text,
  scale: oneOf('linear', 'log'),
  from: anyNumber,
  to: anyNumber,
})

const labelOrSide: Shape<string | AxisOptions> = (value, path, fail) => {
  if (typeof value !== 'string') side(value, path, fail)
}

const plotFields: Fields<PlotOptions> = { title: text, x: side, y: side }

const curvesFields: Fields<CurvesOptions> = {
  title: { needed: text },
  x: { needed: labelOrSide },
  y: { needed: labelOrSide },
  curves: { needed: anything },
}

const barsFields: Fields<BarsOptions> = {
  title: { needed: text },
  x: labelOrSide,
  y: { needed: labelOrSide },
  bars: { needed: anything },
}

const direction = oneOf('more', 'less')

const tradeOffFields: Fields<TradeOff> = {
  x: { needed: text },
  y: { needed: text },
  better: object<NonNullable<TradeOff['better']>>({ x: { needed: direction }, y: { needed: direction } }),
}

/** Builds a validator that throws a `PlotError` for the first invalid option. */
const checked =
  <T extends object>(fields: Fields<T>) =>
  (word: string, given: unknown = {}): void => {
    object(fields)(given as T, '', (message) => {
      throw new PlotError(`plot.${word}(): ${message}`)
    })
  }

export const plotOptions = checked(plotFields)
export const seriesOptions = checked<SeriesOptions>({ ...plotFields, rows: flag })
export const curvesOptions = checked(curvesFields)
export const barsOptions = checked(barsFields)
export const tradeOff = checked(tradeOffFields)
