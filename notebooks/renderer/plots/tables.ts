/** The numbers of a plot as a table, for the page and for CSV files. */
import { axisTitle } from '../../../server/common/plots/amounts.js'
import {
  type Axis,
  type CurvePlot,
  type HeatPlot,
  type LanePlot,
  type Plot,
  violatedPrefix,
} from '../../../server/common/report/simulation/plot.js'
import { csvText, textField } from '../../../server/common/util/csv.js'

export interface TableData {
  readonly head: readonly string[]
  readonly rows: readonly (readonly (string | number | null)[])[]
}

export function tableOf(plot: Plot): TableData {
  switch (plot.kind) {
    case 'curves':
      return curvesTable(plot)
    case 'heat':
      return heatTable(plot)
    case 'lanes':
      return lanesTable(plot)
  }
}

/** Table of curves. Curves with the same x values get a column each; other curves are listed one after the other. */
function curvesTable({ x, y, curves }: CurvePlot): TableData {
  const [first] = curves
  const same = curves.every((curve) => !curve.reference && !curve.labels && sameList(curve.x, first.x))
  const place = (value: number) => x.names?.[value] ?? value
  const headingOf = (name: string) => (curves.length === 1 && !name.startsWith(violatedPrefix) && y.label) || name
  if (same) {
    const columns = curves.flatMap(({ name, y: values, low, high }) => [
      [axisTitle({ ...y, label: headingOf(name) }), values] as const,
      ...(low && high ? [[`${name}, low`, low] as const, [`${name}, high`, high] as const] : []),
    ])
    return {
      head: [axisTitle(x), ...columns.map(([title]) => title)],
      rows: (first?.x ?? []).map((value, row) => [place(value), ...columns.map(([, values]) => values[row])]),
    }
  }
  const hasInterval = curves.some(({ low }) => low)
  return {
    head: ['curve', axisTitle(x), axisTitle(y), ...(hasInterval ? ['low', 'high'] : [])],
    rows: curves.flatMap((curve) =>
      curve.x.map((value, row) => [
        curve.labels?.[row] ? `${curve.name}: ${curve.labels[row]}` : curve.name,
        place(value),
        curve.y[row],
        ...(hasInterval ? [curve.low?.[row] ?? null, curve.high?.[row] ?? null] : []),
      ]),
    ),
  }
}

function heatTable({ x, y, xEdges, yEdges, unit, cells }: HeatPlot): TableData {
  const ends = (axis: Axis, edges: readonly number[] | undefined, cell: number) =>
    edges ? [edges[cell], edges[cell + 1]] : [axis.names?.[cell] ?? cell]
  const heads = (axis: Axis, edges: readonly number[] | undefined) =>
    edges ? [`${axisTitle(axis)} from`, 'to'] : [axisTitle(axis)]
  return {
    head: [...heads(x, xEdges), ...heads(y, yEdges), unit],
    rows: cells.map(([column, row, amount]) => [...ends(x, xEdges, column), ...ends(y, yEdges, row), amount]),
  }
}

const lanesTable = ({ spans }: LanePlot): TableData => ({
  head: ['node', 'state', 'from (ms)', 'to (ms)'],
  rows: spans.map(({ node, state, from, to }) => [node, state, from, to]),
})

const sameList = (one: readonly number[], other: readonly number[]): boolean =>
  one.length === other.length && one.every((value, index) => value === other[index])

export const csvOf = ({ head, rows }: TableData): string => csvText([head, ...rows].map((row) => row.map(fieldOf)))

/** The names on an axis may be the numbers of a sweep, which a spreadsheet should compute with. */
const fieldOf = (cell: string | number | null) =>
  typeof cell === 'string' && !/^-?(0|[1-9]\d{0,10})(\.\d*[1-9])?$/.test(cell) ? textField(cell) : cell
