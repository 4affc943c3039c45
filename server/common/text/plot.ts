/** Plots as text: sparklines where there are many values, tables where there are few. */
import { amountText, axisTitle, displayOf, placesText, placeText, rangeText } from '../plots/amounts.js'
import { leastValues, quantileOf, usualPercentiles } from '../plots/points.js'
import type { Axis, Curve, CurvePlot, HeatPlot, LanePlot, Plot, PlotGroup } from '../report/simulation/plot.js'
import type { FaultBand } from '../report/simulation/spans.js'
import { number, plural } from '../util/amounts.js'
import { columnsOf, cut, tableLines, toLeft, toRight } from './columns.js'
import { type Layout, linesText, plainLayout, wrap } from './style.js'

/** Maximum number of points in a table. A longer curve is a sparkline. */
const maxInTable = 16
const maxSparklineColumns = 60
/** Maximum number of rows in a heat map. */
const maxRows = 12
const levels = '▁▂▃▄▅▆▇█'
const shades = ' ░▒▓█'

/** Renders plots as text, without a trailing newline. */
export const plotsText = ({ plots }: PlotGroup, layout: Layout = plainLayout): string =>
  plots.map((plot) => plotText(plot, layout)).join('\n\n')

function plotText(plot: Plot, layout: Layout): string {
  const { style, width } = layout
  const title = `${style.bold(plot.title)}${plot.source ? style.dim(` (${plot.source})`) : ''}`
  return linesText([title, ...linesOf(plot, layout), ...faultLines(plot.bands, plot.x, width).map(style.dim)], style)
}

function linesOf(plot: Plot, layout: Layout): string[] {
  switch (plot.kind) {
    case 'curves':
      return curveLines(plot, layout)
    case 'heat':
      return heatLines(plot)
    case 'lanes':
      return laneLines(plot, layout)
  }
}

function curveLines(plot: CurvePlot, layout: Layout): string[] {
  const { curves } = plot
  if (curves.every(({ drawn }) => drawn === 'bars')) return barLines(plot, layout)
  if (plot.rows) return sparklinesOf(plot, layout)
  if (plot.x.scale === 'share') return percentileTable(plot)
  if (curves.every(({ x }) => x.length <= maxInTable)) return tableOf(plot)
  return sparklinesOf(plot, layout)
}

function percentileTable(plot: CurvePlot): string[] {
  const isShort = plot.curves.every(({ x }) => new Set(x).size <= maxInTable)
  const curves = plot.curves.map((curve): Curve => {
    const { x, y } = curve
    const shares = isShort ? x : usualShares(curve)
    return { ...curve, x: shares, y: shares.map((share) => y[x.findIndex((place) => place >= share)]) }
  })
  return tableOf({ ...plot, curves })
}

const usualShares = ({ x, samples = Number.POSITIVE_INFINITY }: Curve): number[] =>
  usualPercentiles
    .filter((percentile) => leastValues(percentile) <= samples)
    .map(quantileOf)
    .filter((share) => share <= (x.at(-1) ?? 0))

/** Table with a row for each position on the x axis, and a column for each curve. */
function tableOf({ x, y, curves }: CurvePlot): string[] {
  const along = columnOf(
    x,
    curves.flatMap((curve) => curve.x),
  )
  const up = columnOf(
    y,
    curves.flatMap((curve) => [...curve.y, ...(curve.high ?? [])]),
  )
  if (curves.some(({ labels, drawn }) => labels && drawn === 'points')) {
    const rows = curves.flatMap((curve) =>
      curve.x.map((place, index) => [
        curve.labels?.[index] ?? curve.name,
        along.text(place),
        valueText(curve, index, up.text),
      ]),
    )
    return tableLines([['', along.title, up.title], ...rows])
  }
  const places = [...new Set(curves.flatMap((curve) => curve.x))].sort((a, b) => a - b)
  const rows = places.map((place) => [
    along.text(place),
    ...curves.map((curve) => {
      const index = curve.x.lastIndexOf(place)
      return index < 0 ? '' : valueText(curve, index, up.text)
    }),
  ])
  const unit = up.unit && ` (${up.unit})`
  return tableLines([
    [along.title, ...curves.map(({ name }) => (curves.length === 1 ? up.title : `${name}${unit}`))],
    ...rows,
  ])
}

/** Formats the numbers of an axis for a column. Their unit is in the title of the column. */
function columnOf(axis: Axis, values: readonly (number | null)[]) {
  if (axis.names || axis.scale === 'share') {
    return { title: axisTitle(axis), unit: '', text: (value: number) => placeText(value, axis) }
  }
  const sizes = values.flatMap((value) => (value ? [Math.abs(value)] : []))
  const { unit, divisor } = displayOf(axis, Math.max(0, ...sizes))
  const least = Math.min(...sizes)
  // Times from milliseconds to minutes have no common unit in which all of them are readable.
  if (least / divisor < 0.1 && displayOf(axis, least).divisor !== divisor) {
    return { title: axis.label, unit: '', text: (value: number) => amountText(value, axis) }
  }
  return { unit, title: axisTitle(axis, unit), text: (value: number) => number(value / divisor) }
}

function valueText({ y, low, high, labels, drawn }: Curve, index: number, text: (value: number) => string): string {
  const value = y[index]
  if (value === null) return '-'
  const [from, to] = [low?.[index], high?.[index]]
  const label = labels?.[index] && drawn !== 'points' ? `, ${labels[index]}` : ''
  return from == null || to == null || from === to
    ? `${text(value)}${label}`
    : `${text(value)} (${text(from)} to ${text(to)})${label}`
}

/** One sparkline for each curve, all with the same scale and width. */
function sparklinesOf({ x, y, curves }: CurvePlot, { width }: Layout): string[] {
  const names = Math.max(...curves.map(({ name }) => columnsOf(name)))
  const columns = Math.max(10, Math.min(maxSparklineColumns, width - names - 24))
  const values = curves.flatMap((curve) => curve.y.filter((value) => value !== null))
  const top = Math.max(y.to ?? Number.NEGATIVE_INFINITY, ...values)
  const bottom = Math.min(y.from ?? Number.POSITIVE_INFINITY, ...values)
  const places = curves.flatMap((curve) => curve.x)
  const from = x.from ?? Math.min(...places)
  const to = x.to ?? Math.max(...places)
  const lines = curves.map((curve) => {
    const means = meansOf(curve, x, from, to, columns)
    const line = means
      .map((value) =>
        value === undefined
          ? ' '
          : levels[Math.min(7, Math.max(0, Math.floor((8 * (value - bottom)) / (top - bottom || 1))))],
      )
      .join('')
    const own = curve.y.filter((value) => value !== null)
    const range = own.length > 0 ? rangeText(Math.min(...own), Math.max(...own), y) : 'nothing'
    return `  ${toLeft(curve.name, names)}  ${line}  ${range}`
  })
  return [...lines, `  ${' '.repeat(names)}  ${axisRange(from, to, x)}`]
}

/** Label and range of an axis: `time: 0 to 10 s`. */
const axisRange = (from: number, to: number, axis: Axis): string =>
  `${axis.label && `${axis.label}: `}${placesText(from, to, axis)}`

/** Mean in each column of a sparkline; `undefined` if there is no value. */
function meansOf(
  { x, y, drawn }: Curve,
  { scale }: Axis,
  from: number,
  to: number,
  columns: number,
): (number | undefined)[] {
  const sums = new Array<number>(columns).fill(0)
  const counts = new Array<number>(columns).fill(0)
  // Columns in which nothing was measured. The line has a gap there.
  const gaps = new Set<number>()
  const bent = (place: number) => (scale === 'log' ? Math.log(place) : place)
  x.forEach((place, index) => {
    const value = y[index]
    if (scale === 'log' && place <= 0) return
    const part = (bent(place) - bent(from)) / (bent(to) - bent(from) || 1)
    const column = Math.min(columns - 1, Math.max(0, Math.floor(columns * part)))
    if (value === null) {
      gaps.add(column)
      return
    }
    sums[column] += value
    counts[column]++
  })
  const means = sums.map((sum, column) => (counts[column] > 0 ? sum / counts[column] : undefined))
  if (drawn === 'points') return means
  // In a column without a point, a line keeps its last value.
  let last: number | undefined
  return means.map((mean, column) => {
    last = mean ?? (gaps.has(column) ? undefined : last)
    return last
  })
}

/** A small heat map with two named axes becomes a table of numbers; any other is drawn in shades. */
function heatLines(plot: HeatPlot): string[] {
  const { x, y, xEdges, yEdges, cells, unit } = plot
  if (x.names && y.names && x.names.length <= maxInTable) return gridTable(x.names, y, x.label, cells)
  const most = Math.max(...cells.map(([, , amount]) => amount))
  const columns = 1 + Math.max(...cells.map(([column]) => column))
  const all = 1 + Math.max(...cells.map(([, row]) => row))
  const step = Math.ceil(columns / maxSparklineColumns)
  // Rows with names are not merged.
  const height = y.names ? 1 : Math.ceil(all / maxRows)
  const rows = Math.ceil(all / height)
  const grid = Array.from({ length: rows }, () => new Array<number>(Math.ceil(columns / step)).fill(0))
  for (const [column, row, amount] of cells)
    grid[Math.floor(row / height)][Math.floor(column / step)] += amount / step / height
  const name = (row: number) => y.names?.[row] ?? placeText(yEdges?.[Math.min(all, (row + 1) * height)] ?? row, y)
  const wide = Math.max(...grid.map((_, row) => columnsOf(name(row))))
  const darkest = Math.max(...grid.flat())
  const lines = grid.map(
    (row, index) =>
      `  ${toRight(name(index), wide)} ${row.map((amount) => shades[amount > 0 ? Math.max(1, Math.ceil((4 * amount) / darkest)) : 0]).join('')}`,
  )
  const ends = x.names ? `${x.names[0]} to ${x.names.at(-1)}` : axisRange(xEdges?.[0] ?? 0, xEdges?.at(-1) ?? 0, x)
  return [
    ...(y.names ? lines : lines.reverse()),
    `  ${' '.repeat(wide)} ${ends}; at most ${amountText(most, { unit })} in a cell`,
  ]
}

function gridTable(columns: readonly string[], { names = [], label }: Axis, across: string, cells: HeatPlot['cells']) {
  const amounts = new Map(cells.map(([column, row, amount]) => [`${column} ${row}`, amount]))
  return tableLines([
    [`${label} \\ ${across}`, ...columns],
    ...names.map((name, row) => [name, ...columns.map((_, column) => number(amounts.get(`${column} ${row}`) ?? 0))]),
  ])
}

/** One line for each node, with a letter for its state at each time. */
function laneLines({ x, lanes, spans }: LanePlot, { width }: Layout): string[] {
  const states = [...new Set(spans.map(({ state }) => state))]
  const letters = new Map<string, string>()
  for (const state of states) {
    const used = new Set(letters.values())
    const wanted = [...state, ...'abcdefghijklmnopqrstuvwxyz0123456789'].find(
      (letter) => /\w/.test(letter) && !used.has(letter),
    )
    letters.set(state, wanted ?? '?')
  }
  const names = Math.max(...lanes.map(columnsOf))
  const columns = Math.max(10, Math.min(maxSparklineColumns, width - names - 4))
  const to = x.to ?? Math.max(...spans.map((span) => span.to))
  const from = x.from ?? 0
  const lines = lanes.map((lane) => {
    const own = spans.filter(({ node }) => node === lane)
    const line = Array.from({ length: columns }, (_, column) => {
      const at = from + ((column + 0.5) * (to - from)) / columns
      const span = own.find((each) => each.from <= at && at < each.to)
      return span ? (letters.get(span.state) ?? ' ') : ' '
    })
    return `  ${toLeft(lane, names)}  ${line.join('')}`
  })
  const key = states.map((state) => `${letters.get(state)} ${state}`).join(', ')
  return [...lines, `  ${' '.repeat(names)}  ${axisRange(from, to, x)}`, ...wrap(key, width, '  ')]
}

function faultLines(bands: readonly FaultBand[], x: Axis, width: number): string[] {
  if (bands.length === 0) return []
  const most = 6
  const texts = bands.slice(0, most).map(({ text, from, to }) => {
    return from === to ? `${text} at ${placeText(from, x)}` : `${text} from ${placesText(from, to, x)}`
  })
  const more = bands.length > most ? [`and ${plural(bands.length - most, 'more fault')}`] : []
  return wrap(cut([...texts, ...more].join(', '), 4 * width), width, '  ', '    ')
}

const maxBarColumns = 40
/** Block characters for the fractional end of a bar, indexed by eighths of a column. */
const ends = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉']

/**
 * Bars as text: a line for each bar, and its value.
 * Lines of a plot with bars. Bars of several curves are grouped by the names on the x axis.
 */
function barLines({ x, y, curves }: CurvePlot, { width }: Layout): string[] {
  const names = x.names ?? []
  const isGrouped = curves.length > 1
  const values = curves.flatMap((curve) => curve.y.map((value) => Math.abs(value ?? 0)))
  const most = Math.max(y.to ?? 0, ...values)
  const nameWidth = Math.max(columnsOf(x.label), ...names.map(columnsOf))
  const curveWidth = isGrouped ? 2 + Math.max(...curves.map(({ name }) => columnsOf(name))) : 0
  const room = Math.max(8, Math.min(maxBarColumns, width - nameWidth - curveWidth - 30))
  const lines = names.flatMap((name, place) => {
    const present = curves.filter((curve) => curve.y[place] !== null)
    return present.map(({ name: curve, y: all, low, high }, index) => {
      const value = all[place] as number
      const [from, to] = [low?.[place], high?.[place]]
      const interval = from == null || to == null || from === to ? '' : ` (${rangeText(from, to, y)})`
      const head = `${toLeft(index === 0 ? name : '', nameWidth)}${isGrouped ? `  ${toLeft(curve, curveWidth - 2)}` : ''}`
      return `  ${head}  ${[barOf(value, most, room), `${amountText(value, y)}${interval}`].filter(Boolean).join(' ')}`
    })
  })
  const head = `  ${toLeft(x.label, nameWidth + curveWidth)}  ${y.label}`.trimEnd()
  return head ? [head, ...lines] : lines
}

/** Draws a bar for the absolute value. The sign is shown with the number. */
function barOf(value: number, most: number, room: number): string {
  const eighths = Math.round((8 * room * Math.abs(value)) / (most || 1))
  return '█'.repeat(eighths >> 3) + ends[eighths & 7]
}
