/** Two traces, aligned row by row, each with its own drawing. */
import { useMemo } from 'preact/hooks'
import type { Trace } from '../../../../server/common/wire/trace/trace.js'
import type { Measure } from '../../textWidth.js'
import { type Layout, layoutOf } from '../geometry/layout.js'
import { alignmentOf } from '../reading/alignment.js'
import { type Reading, readingOf } from '../reading/reading.js'
import type { Slot } from '../reading/slots.js'
import { wholeView } from '../reading/view.js'

export const rowHeight = 42

export interface Side {
  readonly reading: Reading
  /** Rows. Both sides have the same number of them. */
  readonly slots: readonly Slot[]
  readonly layout: Layout
}

interface Sides {
  readonly sides: readonly [left: Side, right: Side]
  readonly differing: ReadonlySet<number>
}

/** @param width width for both sides, in CSS pixels */
export function useSides(reading: Reading, compared: Trace, width: number, measure: Measure): Sides {
  const other = useMemo(() => readingOf(compared), [compared])
  const { left, right, differing } = useMemo(() => alignmentOf(reading, other), [reading, other])
  const sides = useMemo(() => {
    const size = { width: (width - 14) / 2, fixedRowHeight: rowHeight }
    const sideOf = (reading: Reading, slots: readonly Slot[]): Side => {
      const { trace } = reading
      return { reading, slots, layout: layoutOf(trace, size, measure, { ...wholeView(trace), slots }) }
    }
    return [sideOf(reading, left), sideOf(other, right)] as const
  }, [reading, other, left, right, width, measure])
  return { sides, differing }
}
