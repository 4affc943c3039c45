/**
 * The space-time diagram in a box that scrolls. Nodes are lanes, time runs downwards, and messages are arrows. For the
 * keyboard and for screen readers, its rows are the list of steps.
 */

import { useMemo, useRef, useState } from 'preact/hooks'
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import type { Measure } from '../../textWidth.js'
import { useOwnId } from '../../useOwnId.js'
import type { Arrow } from '../geometry/arrows.js'
import { headsHeight, layoutOf } from '../geometry/layout.js'
import type { Mark } from '../geometry/marks.js'
import { useInView } from '../navigation/useInView.js'
import { useWindow } from '../navigation/useWindow.js'
import type { Reading } from '../reading/reading.js'
import type { View } from '../reading/view.js'
import { Drawing } from './Drawing.js'
import { HoverCard } from './HoverCard.js'
import type { Highlights } from './highlights.js'
import { LaneHeads } from './LaneHeads.js'
import { StepOptions } from './StepOptions.js'
import type { ScheduleView } from './scheduleView.js'

/** Height of the box of a diagram that scrolls, in CSS pixels. */
export const maxHeightPx = 650
/** The box of a walk is lower, because the next steps stand beside it. */
const walkHeightPx = 450
/** A notebook scrolls the heads of the lanes out of view, so a taller diagram repeats them at its end. */
const maxHeightWithOneHeadPx = 560
const scrollBarPx = 12
/** A trace with at most this many rows is shown whole, because its cause is often in the first steps. */
const maxWholeRows = 36

export interface DiagramProps extends Highlights {
  readonly reading: Reading
  readonly schedule?: ScheduleView | undefined
  readonly view: View
  /** Available width, in CSS pixels. */
  readonly width: number
  readonly measure: Measure
  /** Returns an additional text for a step. */
  readonly note?: ((step: number) => string) | undefined
  readonly onSelect: (slot: number, extended: boolean) => void
  /** Shows the steps that a row leaves out. */
  readonly onOpen?: (slot: number) => void
  readonly onKeyDown: (event: KeyboardEvent) => void
}

export function Diagram(props: DiagramProps) {
  const { reading, schedule, view, width, measure, note, onSelect, onOpen, onKeyDown, ...highlights } = props
  const { selected, pinned } = highlights
  const { trace } = reading
  const box = useRef<HTMLDivElement>(null)
  const id = useOwnId('diagram')
  const [pointed, point] = useState<{ part: Arrow | Mark; x: number; y: number }>()
  const limit = trace.property === walked ? walkHeightPx : view.slots.length > maxWholeRows ? maxHeightPx : undefined
  const room = limit ? width - scrollBarPx : width
  const layout = useMemo(
    () => schedule?.layoutOf(view, room, measure) ?? layoutOf(trace, { width: room }, measure, view),
    [trace, room, measure, view],
  )
  const { rows, slots } = layout
  const height = limit ?? layout.height + headsHeight
  const bottom = selected === slots.length - 1 ? layout.height : rows[selected + 1].top
  const visible = useWindow(height, bottom + headsHeight)
  useInView(box, rows[selected]?.top ?? 0, bottom, headsHeight)
  const onPointerMove = ({ clientX: x, clientY: y }: PointerEvent) => {
    if (!box.current) return
    // The listbox options cover the drawing and receive its events, so find the arrow or mark by hit testing.
    const { arrow, mark } =
      (box.current.getRootNode() as Document | ShadowRoot)
        .elementsFromPoint(x, y)
        .map((element) => element.closest<SVGElement>('[data-arrow],[data-mark]'))
        .find(Boolean)?.dataset ?? {}
    const part = arrow ? layout.arrows[Number(arrow)] : mark ? layout.marks[Number(mark)] : undefined
    const { left, top } = box.current.getBoundingClientRect()
    if (part !== pointed?.part) point(part && { part, x: x - left, y: y - top })
  }
  return (
    <div
      class="pn-diagram"
      style={{ maxHeight: limit ? `${limit}px` : 'none' }}
      ref={box}
      role="listbox"
      tabIndex={0}
      aria-label={l10n.t('Steps of the trace')}
      aria-activedescendant={`${id}-${selected}`}
      onKeyDown={onKeyDown}
      onScroll={visible.onScroll}
    >
      <LaneHeads layout={layout} step={slots[selected]?.last ?? 0} isScrolled={layout.height + headsHeight > height} />
      <div class="pn-body" onPointerMove={onPointerMove} onPointerLeave={() => point(undefined)}>
        <StepOptions {...{ id, trace, layout, selected, pinned, note, onSelect, onOpen }} extent={visible.extent} />
        {'draw' in layout ? (
          layout.draw(highlights, visible.extent)
        ) : (
          <Drawing trace={trace} layout={layout} {...highlights} hatch={id} extent={visible.extent} />
        )}
      </div>
      {!limit && height > maxHeightWithOneHeadPx && <LaneHeads layout={layout} step={0} isScrolled={false} />}
      {pointed && <HoverCard {...pointed} reading={reading} box={box.current} />}
    </div>
  )
}
