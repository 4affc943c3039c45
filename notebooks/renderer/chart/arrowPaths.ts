/** Paths of a chart's arrows. */
import type { ChartArrow } from '../../../server/common/report/chart/chart.js'

type Points = ChartArrow['points']

/** Path of an arrow, with rounded corners. It ends where the arrowhead begins. */
export function roundedWay(points: Points): string {
  const parts = [`M${points[0].join(' ')}`]
  const end = points.length - 1
  points.forEach(([x, y], index) => {
    if (index === 0) return
    const [px, py] = points[index - 1]
    if (index === end) {
      const [ux, uy] = unit(points[index - 1], points[index])
      parts.push(`L${x - 5 * ux} ${y - 5 * uy}`)
      return
    }
    const [nx, ny] = points[index + 1]
    const bend = Math.min(6, Math.hypot(x - px, y - py) / 2, Math.hypot(nx - x, ny - y) / 2)
    const [ax, ay] = unit(points[index - 1], points[index])
    const [bx, by] = unit(points[index], points[index + 1])
    parts.push(`L${x - bend * ax} ${y - bend * ay}Q${x} ${y} ${x + bend * bx} ${y + bend * by}`)
  })
  return parts.join('')
}

export function tipOf(points: Points): string {
  const [x, y] = points[points.length - 1]
  const [ux, uy] = unit(points[points.length - 2], points[points.length - 1])
  const [bx, by] = [x - 8 * ux, y - 8 * uy]
  return `M${x} ${y}L${bx - 4 * uy} ${by + 4 * ux}L${bx + 4 * uy} ${by - 4 * ux}Z`
}

function unit([ax, ay]: Points[number], [bx, by]: Points[number]): [number, number] {
  const length = Math.hypot(bx - ax, by - ay) || 1
  return [(bx - ax) / length, (by - ay) / length]
}
