/** A schedule as SVG. Like the drawing of messages, it has no state, and only what is near the visible area. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import type { Schedule, Span } from '../../../../server/common/wording/trace/schedule/entries.js'
import type { Line, Piece } from '../../../../server/common/wording/trace/schedule/lines.js'
import { Background } from '../diagram/Background.js'
import type { Highlights } from '../diagram/highlights.js'
import { type Extent, meets } from '../geometry/box.js'
import { gutter } from '../geometry/lanes.js'
import { cellPaddingPx, linePx, rowPaddingPx, type ScheduleLayout } from './layout.js'

interface Props extends Highlights {
  readonly trace: Trace
  readonly schedule: Schedule
  readonly layout: ScheduleLayout
  readonly extent: Extent
}

export function ScheduleDrawing({ trace, schedule, layout, extent, ...highlights }: Props) {
  const { width, height, slots, rows, blocks, places, lefts, right } = layout
  const { emphasis } = highlights
  const edges = [...lefts.filter((left) => left !== undefined), right]
  return (
    <svg
      class="pn-drawing pn-schedule"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={l10n.t('The statements of {0}', schedule.columns.map(({ name }) => name).join(', '))}
    >
      <Background trace={trace} layout={layout} hatch="" behindTexts="" extent={extent} {...highlights} />
      {slots.map(({ said, last }, row) => {
        const { top, height, y } = rows[row]
        if (!meets(extent, top, top + height)) return null
        const borders = blocks[row].some(({ isAcross }) => isAcross) ? [] : edges.map((x) => `M${x} ${top}v${height}`)
        const isDimmed = row > 0 && emphasis && !emphasis.has(said?.step ?? last)
        return (
          <g class={isDimmed ? 'pn-aside' : ''}>
            {row === 0 && <rect class="pn-start" x={gutter} y={top} width={width - gutter} height={height} />}
            <path class="pn-rowrule" d={`M${gutter} ${top + 0.5}H${width}${borders.join('')}`} />
            {blocks[row].map(({ x, offset, lines }) => (
              <Lines lines={lines} x={x} top={top + rowPaddingPx + offset * linePx} />
            ))}
            {places[row] && (
              <text class="pn-place" x={right + 7} y={y + 4}>
                {places[row]}
              </text>
            )}
          </g>
        )
      })}
      {schedule.spans.map((span) => (
        <Bar span={span} layout={layout} />
      ))}
    </svg>
  )
}

/** A transaction is a bar beside its statements. A statement has a line to where it goes on, dotted if it waits. */
function Bar({ span: { kind, column, from, to }, layout }: { span: Span; layout: ScheduleLayout }) {
  const { lefts, rows, slotOf, slots } = layout
  const left = lefts[column]
  if (left === undefined) return null
  const [first, last] = [rows[slotOf[from]], rows[to === undefined ? slots.length : slotOf[to]]]
  if (kind === 'transaction')
    return <path class="pn-transaction" d={`M${left + 7} ${first.y - 5}V${to === undefined ? last.top : last.y + 5}`} />
  const top = first.top + first.height
  return top < last.top ? (
    <path class={kind === 'wait' ? 'pn-blocked' : 'pn-underway'} d={`M${left + 20} ${top}V${last.top + 3}`} />
  ) : null
}

export function Lines({ lines, x, top }: { lines: readonly Line[]; x: number; top: number }) {
  return (
    <>{lines.map((line, at) => line.map((piece) => <Text piece={piece} x={x + piece.x} top={top + at * linePx} />))}</>
  )
}

function Text({ piece: { look, text, width }, x, top }: { piece: Piece; x: number; top: number }) {
  return (
    <>
      {width !== undefined && (
        <rect class={`pn-cellbox pn-is${look}`} x={x - cellPaddingPx} y={top + 0.5} width={width} height={linePx} />
      )}
      <text class={`pn-as-${look}`} x={x} y={top + 13}>
        {text}
      </text>
    </>
  )
}
