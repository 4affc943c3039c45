/** Plots whose curves have a row each: the axis with the names of the rows, and the scale that all rows share. */
import { rangeText } from '../../../../server/common/plots/amounts.js'
import type { CurvePlot } from '../../../../server/common/report/simulation/plot.js'
import type { Sides } from './chartFrame.js'

/** Smallest and greatest value of all rows. */
export function rowRange({ curves, y }: CurvePlot): readonly [number, number] {
  const values = curves.flatMap((curve) => curve.y).filter((value) => value !== null)
  const low = y.from ?? Math.min(0, ...values)
  return [low, y.to ?? Math.max(low, ...values)]
}

export function rowsSide(plot: CurvePlot): Sides['y'] {
  const { curves, y } = plot
  const [low, high] = rowRange(plot)
  const names = curves.map(({ name }) => name).reverse()
  return {
    axis: { label: `${y.label}: ${rangeText(low, high, y)} in each row`, unit: '', scale: 'names', names },
    domain: [0, names.length - 1],
    nice: false,
  }
}
