/** Background of the diagram: partitions, row numbers, the selected row, and the rows that decide the verdict. */
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { inMs } from '../../../../server/common/util/amounts.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { namedDeviations } from '../../../../server/common/wording/trace/deviations.js'
import { timesOf } from '../../../../server/common/wording/trace/mergedTicks.js'
import { Icon } from '../../icons.js'
import { type Extent, meets } from '../geometry/box.js'
import { gutter } from '../geometry/lanes.js'
import type { Frame } from '../geometry/layout.js'
import { slotNumber } from '../reading/slots.js'
import { falseSince } from '../reading/truth.js'
import type { Highlights } from './highlights.js'

interface Props extends Highlights {
  readonly trace: Trace
  readonly layout: Frame
  /** Id of the pattern that fills blocked areas. */
  readonly hatch: string
  /** Clip path that leaves out the places of texts. */
  readonly behindTexts: string
  /** The visible vertical range. Nothing outside it is drawn. */
  readonly extent: Extent
}

/** Fits a range of steps such as 18–19 into the gutter. */
const squeezed = { textLength: gutter - 11, lengthAdjust: 'spacingAndGlyphs' }

export function Background({ trace, layout, selected, pinned, differing, hatch, behindTexts, extent }: Props) {
  const { rows, width, slots, slotOf, yOf, partitions } = layout
  const bottom = rows[slots.length].top
  const isJudged = trace.purpose !== 'record' && trace.property !== walked
  // The run of a warning, such as a suspicion, decides no verdict.
  const meaning = 'warning' in trace ? 'warning' : trace.purpose
  const marked = slotOf[falseSince(trace) ?? Number.NaN] ?? slots.length - 1
  // Top of the rows that decide the verdict: the whole loop if there is one, or else all from the marked row on.
  const judged = rows[slotOf[(layout.loop?.to ?? Number.NaN) + 1] ?? marked].top
  // The verdict's icon goes beside a short step number, and below a long one.
  const isLong = slotNumber(slots[marked], trace.part?.before).length > 2
  const iconTop = rows[marked].y + (isLong ? 5 : -6)
  const times = timesOf(trace)
  const stressed = namedDeviations(trace).map(({ step }) => slotOf[step])
  return (
    <>
      {selected >= 0 && (
        <rect
          class={`pn-selectedrow ${isJudged && rows[selected].top >= judged ? `pn-deciding pn-${meaning}` : ''}`}
          x={1}
          y={rows[selected].top + 1}
          width={width - 2}
          height={rows[selected].height - 2}
          rx={4}
        />
      )}
      {partitions.map(({ from, to, walls, text }) => {
        const [y1, y2] = [yOf(from), yOf(to)]
        if (y1 === y2 || !meets(extent, y1, y2)) return null
        return (
          <g class="pn-partition">
            <title>{l10n.t('partition: {0}', text)}</title>
            <rect class="pn-tint" x={0} y={y1} width={width} height={y2 - y1} />
            {walls.map(({ x, blocks }) => (
              <g clip-path={behindTexts}>
                <rect x={x - 5} y={y1} width={10} height={y2 - y1} fill={`url(#${hatch})`} />
                {blocks !== 'left' && <path d={`M${x - 5} ${y1}V${y2}`} />}
                {blocks !== 'right' && <path d={`M${x + 5} ${y1}V${y2}`} />}
              </g>
            ))}
          </g>
        )
      })}
      {pinned !== undefined && slotOf[pinned] !== undefined && (
        <rect
          class="pn-pinnedrow"
          x={2}
          y={rows[slotOf[pinned]].top + 2}
          width={width - 4}
          height={rows[slotOf[pinned]].height - 4}
          rx={4}
        />
      )}
      {slots.map((slot, row) => {
        const { y, top, height } = rows[row]
        if (!meets(extent, y, y)) return null
        const number = slotNumber(slot, trace.part?.before)
        return (
          <>
            {differing?.has(row) && (
              <g class="pn-differs">
                <rect x={0} y={top} width={width} height={height} />
                <text x={4} y={y - 8}>
                  ≠
                </text>
              </g>
            )}
            {!differing?.has(row) && row > 0 && times[slot.last] !== times[slots[row - 1].last] && (
              <text class="pn-time" x={2} y={y - 7}>
                {inMs(times[slot.last])}
              </text>
            )}
            <text
              class={`pn-rownumber ${row === selected ? 'pn-selected' : ''}${stressed.includes(row) ? ' pn-deviation' : ''}`}
              x={gutter - 8}
              y={y + 4}
              {...(number.length === 5 && squeezed)}
            >
              {number.length > 5 ? '⋮' : number}
            </text>
          </>
        )
      })}
      <LoopBracket layout={layout} />
      {isJudged && (
        <g class={`pn-verdictmark pn-${meaning}`}>
          <rect x={0} y={judged} width={width} height={bottom - judged} rx={4} />
          <Icon
            name={meaning === 'warning' ? meaning : meaning === 'violation' ? 'wrong' : 'ok'}
            at={{ x: 3, y: iconTop }}
            size={12}
          />
        </g>
      )}
    </>
  )
}

/**
 * Bracket beside the rows that repeat forever. It leads from below the last row back to the
 * state in which the loop begins.
 */
function LoopBracket({ layout }: { layout: Frame }) {
  const { loop, yOf } = layout
  if (!loop) return null
  const { box, text, to } = loop
  const [x, y, end] = [gutter - 5, box.y + box.height / 2, gutter + 3]
  const top = yOf(to)
  return (
    <g class="pn-loop">
      <path d={`M${box.x} ${y}H${x + 6}Q${x} ${y} ${x} ${y - 6}V${top + 6}Q${x} ${top} ${x + 6} ${top}H${end}`} />
      <path class="pn-tip" d={`M${end - 6} ${top - 4}L${end + 1} ${top}L${end - 6} ${top + 4}Z`} />
      <text x={box.x + 3} y={box.y + 12}>
        {text}
      </text>
    </g>
  )
}
