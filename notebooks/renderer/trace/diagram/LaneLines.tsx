/** Lines of the lanes, coloured by state, with the operations of clients, and the breaks in them where steps are left out. */
import { type Extent, meets } from '../geometry/box.js'
import type { Layout } from '../geometry/layout.js'

interface Props {
  readonly layout: Layout
  /** The visible vertical range. Nothing outside it is drawn. */
  readonly extent: Extent
}

/** @param hatch id of the pattern that fills crashed nodes */
export function LaneLines({ layout: { stretches, calls, yOf }, hatch, extent }: Props & { readonly hatch: string }) {
  return (
    <>
      {calls.map(({ box, conflicting }) =>
        meets(extent, box.y, box.y + box.height) ? (
          <rect class={`pn-call${conflicting ? ' pn-conflicting' : ''}`} {...box} rx={2} />
        ) : null,
      )}
      {stretches.map((stretch) => {
        const [y1, y2] = [yOf(stretch.from), yOf(stretch.to)]
        if (stretch.absent || y1 === y2 || !meets(extent, y1, y2)) return null
        if (!stretch.down)
          return <path class={`pn-lane pn-c${stretch.colour ?? 'none'}`} d={`M${stretch.x} ${y1}V${y2}`} />
        return (
          <g class="pn-down">
            <rect x={stretch.x - 8} y={y1} width={16} height={y2 - y1} fill={`url(#${hatch})`} />
            <path d={`M${stretch.x - 8} ${y1}V${y2}M${stretch.x + 8} ${y1}V${y2}`} />
          </g>
        )
      })}
    </>
  )
}

/** Breaks in all lanes at the rows that leave steps out. */
export function FoldedRows({ layout: { slots, lanes, rows }, extent }: Props) {
  return slots.map(({ kind }, slot) => {
    const { y } = rows[slot]
    if (kind !== 'folded' || !meets(extent, y, y)) return null
    return lanes.map(({ x }) => (
      <g class="pn-break">
        <rect x={x - 4} y={y - 9} width={8} height={18} />
        <path d={`M${x} ${y - 7}V${y + 8}`} />
      </g>
    ))
  })
}
