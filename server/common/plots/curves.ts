/** Plots of an author's own numbers. */

import type { Curve, CurvePlot } from '../report/simulation/plot.js'
import { number } from '../util/amounts.js'
import { sumOf } from '../util/collections.js'
import { axis, sideOf } from './axes.js'
import type { CurvesOptions } from './options.js'
import { PlotError } from './sources.js'

/** Maximum number of points in all curves together, because no screen shows more. */
const maxPoints = 50_000

/**
 * Plots curves of numbers that a cell has calculated itself.
 *
 * @throws PlotError if a value is not a number, or if there are more points than can be drawn
 * @example
 * plot.curves({
 *   title: 'Waiting in a queue', x: 'utilisation', y: { label: 'wait', unit: 'ms' },
 *   curves: { measured: points, theory: { points: theory, reference: true } },
 * })
 */
export function curves(options: CurvesOptions): CurvePlot {
  const { title, x, y, curves } = options
  const count = sumOf(Object.values(curves), (given) => ('points' in given ? given.points : given).length)
  if (count > maxPoints) {
    throw new PlotError(
      `'${title}' has ${number(count)} points, but the limit is ${number(maxPoints)}. Leave some out: points.filter((_, i) => i % 10 === 0).`,
    )
  }
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    title,
    source: '',
    bands: [],
    x: axis('', '', sideOf(x)),
    y: axis('', '', sideOf(y)),
    curves: Object.entries(curves).map(([name, given]): Curve => {
      const { points, drawn = 'line', reference } = 'points' in given ? given : { points: given }
      const wrong = points.find((point) => !point.every((value) => typeof value === 'number' && !Number.isNaN(value)))
      if (wrong) throw new PlotError(`The curve '${name}' has a point that is not a pair of numbers: [${wrong}].`)
      const sorted = drawn === 'points' ? points : [...points].sort(([a], [b]) => a - b)
      return {
        name,
        drawn,
        ...(reference && { reference }),
        x: sorted.map(([along]) => along),
        y: sorted.map(([, up]) => up),
      }
    }),
  }
}
