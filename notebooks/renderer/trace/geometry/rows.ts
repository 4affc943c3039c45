/** Heights of the rows. All begin alike, and a row grows if that makes room for a text. */
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import type { Arrow } from './arrows.js'
import type { DiagramRow } from './box.js'
import type { Labels } from './labels.js'
import { losses } from './labelTexts.js'
import type { Mark } from './marks.js'

/** Rows are as high as this total allows, which a laptop shows below a title, a paragraph and a short cell. */
const screenPx = 270
const lowestPx = 30
const highestPx = 42
/** What a row may gain, in the order of trying. */
const growthsPx = [10, 22, 40, 70]
/** For a loss up to `below`: how high a row may get, and by which factor all of them may grow. */
const limits = [
  { below: losses.fault, rowPx: 60, factor: 1.07 },
  { below: losses.deciding, rowPx: 130, factor: 1.35 },
  { below: Number.POSITIVE_INFINITY, rowPx: 130, factor: 2 },
]
/** Each try places all labels, which takes too long for more rows. Those are high from the start. */
const maxGrowingRows = 80
/** Bounds the work of all tries. A try costs one for each row, and more for each text that searches in vain. */
const effort = { total: 1600, perFlaw: 3 }

/** The heights of `count` rows, and of the space below them, for messages in flight and the text of a loop. */
export function leastHeights(
  { loop, stall, property, steps }: Trace,
  count: number,
  given: number | undefined,
): number[] {
  const isSteady = count > maxGrowingRows || property === walked
  const fitting = Math.max(lowestPx, Math.min(highestPx, Math.floor(screenPx / count)))
  const endsInFlight = steps.at(-1)?.sent.some(({ stuck, judged }) => stuck || judged)
  const foot = (loop ?? stall?.round) !== undefined || property === walked || endsInFlight ? 24 : 8
  return [...Array<number>(count).fill(given ?? (isSteady ? highestPx : fitting)), foot]
}

export function rowsOf(heights: readonly number[]): DiagramRow[] {
  let bottom = 0
  return heights.map((height) => {
    const top = bottom
    bottom += height
    return { top, height, y: top + height / 2 }
  })
}

/** Index of the row at a y coordinate, or of the nearest one. */
export const rowAt = (rows: readonly DiagramRow[], y: number): number =>
  rows.filter(({ top }, row) => row > 0 && top <= y).length

interface Laid {
  readonly labels: Labels
  readonly slotOf: readonly number[]
}

/** Lets rows grow for each text that has lost something, the worst loss first. Growth that does not help is undone. */
export function withRoom<L extends Laid>(least: readonly number[], layOut: (heights: readonly number[]) => L): L {
  let heights = least
  let best = layOut(heights)
  if (heights.length > maxGrowingRows + 1) return best
  const tried = new Set<number>()
  let spent = 0
  while (spent < effort.total) {
    const flaws = flawsOf(best)
    const flaw = flaws.find(({ id }) => !tried.has(id))
    if (!flaw) break
    tried.add(flaw.id)
    const { rowPx, factor } = limits.find(({ below }) => flaw.loss < below)!
    const choices = growthsPx.flatMap((growth) => rowsFor(flaw.of, best.slotOf).map((rows) => ({ growth, rows })))
    for (const { growth, rows } of choices) {
      const taller = heights.map((height, row) => (rows.includes(row) ? height + growth : height))
      if (rows.some((row) => taller[row] > rowPx) || sumOf(taller) > factor * Math.max(screenPx, sumOf(least))) continue
      spent += heights.length + effort.perFlaw * flaws.length
      const next = layOut(taller)
      if (totalOf(flawsOf(next)) >= totalOf(flaws)) continue
      ;[heights, best] = [taller, next]
      // What is left of the loss gets another turn.
      tried.delete(flaw.id)
      break
    }
  }
  return best
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0)

const flawsOf = ({ labels }: Laid) =>
  labels.losses.filter(({ loss }) => loss >= losses.note).sort((a, b) => b.loss - a.loss)

const totalOf = (flaws: readonly { readonly loss: number }[]): number =>
  sumOf(flaws.map(({ loss }) => Math.floor(loss / losses.note)))

/** The sets of rows whose growth may make room for the label of a mark or an arrow. */
function rowsFor(of: Arrow | Mark, slotOf: readonly number[]): number[][] {
  if (!('journey' in of)) {
    // Taller neighbours move the arrows that pass the mark.
    const row = slotOf[of.step]
    return [[row], [row + 1], [row - 1], [row + 1, row + 2], [row, row + 1], [row - 1, row]]
  }
  const [from, to] = [slotOf[of.from], slotOf[of.to]]
  return from === to ? [[from + 1], [from]] : [[to], [from], [from, to]]
}
