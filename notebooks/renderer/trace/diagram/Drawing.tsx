/**
 * The space-time diagram as SVG. Only parts near the visible area are in the document, because a trace can have
 * thousands of steps. The components have no state, because pictures are also drawn without a page.
 */
import { l10n } from '../../../../server/wire/text/l10n.js'
import type { Trace } from '../../../../server/wire/trace/trace.js'
import { loopTexts } from '../../../../server/wire/trace/traceTexts.js'
import { type Extent, meets } from '../geometry/box.js'
import type { Layout } from '../geometry/layout.js'
import { Arrows } from './Arrows.js'
import { Background } from './Background.js'
import type { Highlights } from './highlights.js'
import { FoldedRows, LaneLines } from './LaneLines.js'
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
  const { rowHeight, width, height, slots, marks, arrows, labels, notices } = layout
  const now = slots[selected]
  const isNow = (step: number) => now !== undefined && step >= now.first && step <= now.last
  const isDimmed = (...steps: number[]) => !!emphasis && !steps.every((step) => emphasis.has(step))
  const near = (top: number, bottom: number) => meets(extent, top, bottom)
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
        onSelect?.(Math.max(0, Math.min(slots.length - 1, Math.floor(y / rowHeight))), event.shiftKey)
      }}
    >
      <defs>
        <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path d="M0 0V6" />
        </pattern>
      </defs>
      <Background trace={trace} layout={layout} hatch={hatch} extent={extent} {...highlights} />
      <LaneLines layout={layout} hatch={hatch} extent={extent} />
      {chain && <Chain layout={layout} steps={chain} />}
      <FoldedRows layout={layout} extent={extent} />
      <Arrows arrows={arrows} extent={extent} isNow={isNow} isDimmed={isDimmed} />
      {marks.map((mark, index) =>
        near(mark.y, mark.y) ? (
          <MarkShape
            mark={mark}
            index={index}
            selected={isNow(mark.step)}
            dimmed={mark.step > 0 && isDimmed(mark.step)}
          />
        ) : null,
      )}
      {notices.map((notice) =>
        near(notice.box.y, notice.box.y) ? (
          <NoticeBar notice={notice} width={width} selected={notice.slot === selected} />
        ) : null,
      )}
      <Labels labels={labels} extent={extent} isNow={isNow} isDimmed={isDimmed} />
    </svg>
  )
}

interface LabelsProps {
  readonly labels: Layout['labels']
  readonly extent: Extent
  readonly isNow: (step: number) => boolean
  readonly isDimmed: (...steps: number[]) => boolean
}

/** Texts of the arrows and marks near the visible area. */
function Labels({ labels, extent, isNow, isDimmed }: LabelsProps) {
  return (
    <>
      {labels.near(extent).map((label) => {
        const { of, index, box } = label
        if (!meets(extent, box.y, box.y)) return null
        const isArrow = 'journey' in of
        return (
          <LabelText
            label={label}
            place={isArrow ? { 'data-arrow': index } : { 'data-mark': index }}
            selected={isNow(isArrow ? of.to : of.step)}
            dimmed={isArrow ? isDimmed(of.from, of.to) : isDimmed(of.step)}
          />
        )
      })}
    </>
  )
}

/** Line through the steps that lead from one step to another. */
function Chain({ layout: { marks, yOf }, steps }: { layout: Layout; steps: readonly number[] }) {
  const xOf = new Map(marks.filter(({ kind }) => kind !== 'state').map(({ step, x }) => [step, x]))
  const points = steps.flatMap((step) => {
    const x = xOf.get(step)
    return x === undefined ? [] : [`${x} ${yOf(step)}`]
  })
  return points.length > 1 ? <path class="pn-chain" d={`M${points.join('L')}`} /> : null
}
