/** Arranges the names of faults above a plot in rows, so that they do not overlap. */
import type { FaultBand } from '../../../../server/common/report/simulation/spans.js'

/** Height of a row, in CSS pixels. */
export const rowHeight = 15
const maxRows = 4

/** Row of each fault. If all rows are full, the last one is used. */
export function placedBands(
  bands: readonly FaultBand[],
): readonly { readonly band: FaultBand; readonly row: number }[] {
  const ends: number[] = []
  const sorted = [...bands].sort((a, b) => a.from - b.from)
  return sorted.map((band) => {
    const free = ends.findIndex((end) => end <= band.from)
    const row = free >= 0 ? free : Math.min(ends.length, maxRows - 1)
    ends[row] = Math.max(ends[row] ?? 0, band.to)
    return { band, row }
  })
}

export const bandRows = (bands: readonly FaultBand[]): number =>
  bands.length === 0 ? 0 : 1 + Math.max(...placedBands(bands).map(({ row }) => row))
