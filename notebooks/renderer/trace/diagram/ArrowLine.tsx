/** Arrow of a message. Each fate has its own stroke and end, so that it does not depend on colour. */
import { type Arrow, pointOn } from '../geometry/arrows.js'

type Props = Pick<Arrow, 'x1' | 'y1' | 'x2' | 'y2' | 'via' | 'kind' | 'ignored' | 'order'> & {
  /** Index into `Layout.arrows`, for the hover card. Absent in a protocol's own picture. */
  index?: number
  selected?: boolean
  /**
   * Does the message arrive in the selected step? If so, its flight is animated, unless the
   * user prefers reduced motion.
   */
  arriving?: boolean
  dimmed?: boolean
  stressed?: boolean
  harmless?: boolean
  /** Length clipped off the start of the arrow, in CSS pixels. The dash pattern is offset by it, to stay in place. */
  cut?: number
}

export function ArrowLine(props: Props) {
  const { x1, y1, x2, y2, via, kind, ignored, order, index, selected, arriving, dimmed, stressed, cut } = props
  const path = `M${x1} ${y1}${via ? `Q${via.x} ${via.y} ` : 'L'}${x2} ${y2}`
  return (
    <g
      class={`pn-arrow pn-${kind}${order === 'duplicate' ? ' pn-copy' : ''}${ignored ? ' pn-ignored' : ''}${stressed ? ' pn-deviation' : ''}${selected ? ' pn-selected' : ''}${dimmed ? ' pn-aside' : ''}${props.harmless ? ' pn-harmless' : ''}`}
      data-arrow={index}
    >
      <path class="pn-reach" d={path} />
      <path class="pn-stroke" d={path} stroke-dashoffset={cut || undefined} />
      {order === 'duplicate' && <path class="pn-core" d={path} />}
      {arriving && kind !== 'lost' && kind !== 'inFlight' && <path class="pn-flight" d={path} pathLength={1} />}
      <End {...props} />
    </g>
  )
}

function End(arrow: Props) {
  const { x2: x, y2: y, kind, ignored } = arrow
  const { angle } = pointOn(arrow, 1)
  if (kind === 'lost') return <path class="pn-end" d={`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`} />
  if (kind === 'inFlight') return <circle class="pn-end" cx={x} cy={y} r={3} />
  const at = (distance: number, turn: number) =>
    `${(x - distance * Math.cos(angle + turn)).toFixed(1)} ${(y - distance * Math.sin(angle + turn)).toFixed(1)}`
  return <path class={`pn-end ${ignored ? 'pn-hollow' : ''}`} d={`M${x} ${y}L${at(9, 0.42)}L${at(9, -0.42)}Z`} />
}
