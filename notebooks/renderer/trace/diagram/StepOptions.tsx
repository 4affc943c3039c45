/** The rows of the diagram as options of a list box. They lie over the drawing, and say in words what it shows. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { loopTexts } from '../../../../server/common/wording/trace/traceTexts.js'
import { type Extent, meets } from '../geometry/box.js'
import type { Frame } from '../geometry/layout.js'
import { linesOf } from '../reading/stepTexts.js'

interface Props {
  /** Prefix for the element ids of the options. */
  readonly id: string
  readonly trace: Trace
  readonly layout: Frame
  /** The vertical range near the visible area. */
  readonly extent: Extent
  /** Index of the selected row. */
  readonly selected: number
  readonly pinned: number | undefined
  readonly note: ((step: number) => string) | undefined
  readonly onSelect: (slot: number, extended: boolean) => void
  readonly onOpen: ((slot: number) => void) | undefined
}

export function StepOptions({ id, trace, layout, extent, selected, pinned, note, ...on }: Props) {
  const { slots, rows } = layout
  const loop = loopTexts(trace)
  return slots.map((slot, row) => {
    // The selected row is always in the document, because `aria-activedescendant` refers to it.
    if (!meets(extent, rows[row].top, rows[row + 1].top) && row !== selected) return null
    const [text, consequences] = linesOf(slot, trace)
    const words = [
      ...[text, consequences, pinned === slot.last && l10n.t('marked')],
      ...[slot.last > (trace.loop ?? slot.last) && loop?.begins, row === slots.length - 1 && loop?.ends],
    ]
    const remark = note?.(slot.last)
    return (
      // biome-ignore lint/a11y/useKeyWithClickEvents: the listbox takes the keys for its options
      // biome-ignore lint/a11y/useFocusableInteractive: the listbox has the focus, and names the active option
      <div
        key={row}
        id={`${id}-${row}`}
        class={`pn-step pn-is-${slot.kind}`}
        role="option"
        aria-selected={row === selected}
        aria-setsize={slots.length}
        aria-posinset={row + 1}
        style={{ height: `${rows[row].height}px`, top: `${rows[row].top}px` }}
        onClick={({ shiftKey }) => (slot.kind === 'folded' && on.onOpen ? on.onOpen(row) : on.onSelect(row, shiftKey))}
      >
        <span class="pn-hidden">{words.filter(Boolean).join(' · ')}</span>
        {remark && <span class="pn-remark">{remark}</span>}
      </div>
    )
  })
}
