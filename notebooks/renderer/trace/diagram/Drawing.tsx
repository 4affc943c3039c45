/**
 * The space-time diagram as SVG. Only parts near the visible area are in the document, because a trace can have
 * thousands of steps. The components have no state, because pictures are also drawn without a page.
 */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { loopTexts } from '../../../../server/common/wording/trace/traceTexts.js'
import type { Arrow } from '../geometry/arrows.js'
import { type Extent, meets, partOf } from '../geometry/box.js'
import type { Layout } from '../geometry/layout.js'
import { rowAt } from '../geometry/rows.js'
import { cornersOf, type Shape, shapeOfBox } from '../geometry/shape.js'
import { ArrowLine } from './ArrowLine.js'
import { Background } from './Background.js'
import type { Highlights, StepLooks } from './highlights.js'
import { LabelText, MarkShape, NoticeBar } from './shapes.js'

export interface DrawingProps extends Highlights {
  readonly trace: Trace
  readonly layout: Layout
  /** Id of the pattern that fills crashed nodes and blocked areas. It must be unique in the page. */
  readonly hatch: string
  /** The visible vertical range. Nothing outside it is drawn. */
  readonly extent: Extent
  /** @param slot index of the row @param extended did the user hold Shift, to compare two steps? */
  readonly onSelect?: (slot: number, extended: boolean) => void
}

export function Drawing({ trace, layout, hatch, extent, onSelect, ...highlights }: DrawingProps) {
  const { selected, chain, emphasis } = highlights
  const { rows, width, height, slots, marks, arrows } = layout
  const labels = layout.labels.near(extent).filter(({ shape }) => meets(extent, shape.y, shape.y))
  const near = (top: number, bottom: number) => meets(extent, top, bottom)
  const notices = layout.notices.filter(({ box }) => near(box.y, box.y))
  const texts = [...labels.map(({ shape }) => shape), ...notices.map(({ box }) => shapeOfBox(box))]
  const behindTexts = `url(#${hatch}-texts)`
  const now = slots[selected]
  const isNow = (step: number) => now !== undefined && step >= now.first && step <= now.last
  const isHarmless = (step: number) =>
    trace.blame?.steps.includes(step) === false && /^(lose|crash)$/.test(trace.steps[step - 1]?.action.type)
  // A crash is the fault, and not the messages that it takes along.
  const isHarmlessLoss = (step: number) =>
    isHarmless(step) || (trace.blame !== undefined && trace.steps[step - 1]?.action.type === 'crash')
  const isDimmed = (...steps: number[]) => !!emphasis && !steps.every((step) => emphasis.has(step))
  const looks = { isNow, isDimmed, isHarmless, isHarmlessLoss }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the box around it takes the keys
    <svg
      class="pn-drawing"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={l10n.t(
        'Space-time diagram of {0} nodes and {1}',
        trace.nodes.length,
        loopTexts(trace)?.length ?? l10n.count(trace.steps.length, 'step'),
      )}
      onClick={(event) => {
        const y = event.clientY - event.currentTarget.getBoundingClientRect().top
        onSelect?.(Math.min(slots.length - 1, rowAt(rows, y)), event.shiftKey)
      }}
    >
      <defs>
        <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path d="M0 0V6" />
        </pattern>
        <clipPath id={`${hatch}-texts`}>
          <path clip-rule="evenodd" d={`M0 0H${width}V${height}H0Z${texts.map(outlineOf).join('')}`} />
        </clipPath>
      </defs>
      <Background trace={trace} layout={layout} {...{ hatch, behindTexts, extent }} {...highlights} />
      <g clip-path={behindTexts}>
        <LaneLines layout={layout} hatch={hatch} extent={extent} />
        <FoldedRows layout={layout} extent={extent} />
      </g>
      {chain && <Chain layout={layout} steps={chain} />}
      <Arrows arrows={arrows} extent={extent} {...looks} />
      {marks.map((mark, index) => near(mark.y, mark.y) && <MarkShape {...{ mark, index, ...looks }} />)}
      {notices.map((notice) => (
        <NoticeBar notice={notice} width={width} selected={notice.slot === selected} />
      ))}
      {labels.map((label) => (
        <LabelText label={label} {...looks} />
      ))}
    </svg>
  )
}

/** A lane is interrupted where a text crosses it. A patch of the background would show on a tinted row. */
const outlineOf = (shape: Shape): string =>
  `M${cornersOf(shape)
    .map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)
    .join('L')}Z`

/** Line through the steps that lead from one step to another. */
function Chain({ layout: { marks, yOf }, steps }: { layout: Layout; steps: readonly number[] }) {
  const xOf = new Map(marks.filter(({ kind }) => kind !== 'state').map(({ step, x }) => [step, x]))
  const points = steps.flatMap((step) => {
    const x = xOf.get(step)
    return x === undefined ? [] : [`${x} ${yOf(step)}`]
  })
  return points.length > 1 ? <path class="pn-chain" d={`M${points.join('L')}`} /> : null
}

/**
 * Largest number of arrows that cross the visible area without beginning or ending near it. If there
 * are more, they are not drawn.
 */
const maxPassing = 100
/** Length by which a cut arrow continues beyond the visible area, in CSS pixels, so that the cut is never seen. */
const overhangPx = 20

interface ArrowsProps extends StepLooks {
  readonly arrows: readonly Arrow[]
  readonly extent: Extent
}

/** Arrows of the messages near the visible area. */
function Arrows({ arrows, extent, isNow, isDimmed, isHarmlessLoss }: ArrowsProps) {
  const isNear = ({ y1, y2 }: Arrow) => meets(extent, y1, y2)
  const endsNear = ({ y1, y2 }: Arrow) => meets(extent, y1, y1) || meets(extent, y2, y2)
  // Arrows that only cross the visible area are drawn if there are few enough to tell them apart.
  const passing = arrows.filter((arrow) => isNear(arrow) && !endsNear(arrow)).length
  const isDrawn = (arrow: Arrow) => endsNear(arrow) || (passing <= maxPassing && isNear(arrow))
  return arrows.map((arrow, index) =>
    isDrawn(arrow) ? (
      <ArrowLine
        {...arrow}
        {...(arrow.via ? {} : drawnPart(arrow, extent))}
        index={index}
        selected={isNow(arrow.to) || isNow(arrow.from)}
        arriving={isNow(arrow.to)}
        dimmed={isDimmed(arrow.from, arrow.to)}
        harmless={arrow.kind === 'lost' && isHarmlessLoss(arrow.to)}
      />
    ) : null,
  )
}

/** The part of a long arrow near the visible area. Browsers draw very long dashed lines slowly. */
function drawnPart(arrow: Arrow, { top, bottom }: Extent) {
  const { line, cut } = partOf(arrow, { top: top - overhangPx, bottom: bottom + overhangPx })
  return { ...line, cut }
}

interface LaneLinesProps {
  readonly layout: Layout
  /** The visible vertical range. Nothing outside it is drawn. */
  readonly extent: Extent
}

/**
 * Lines of the lanes, coloured by state, with the operations of clients, and breaks where steps are left out.
 * @param hatch id of the pattern that fills crashed nodes
 */
function LaneLines({ layout: { stretches, calls, yOf }, hatch, extent }: LaneLinesProps & { readonly hatch: string }) {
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
function FoldedRows({ layout: { slots, lanes, rows }, extent }: LaneLinesProps) {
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
