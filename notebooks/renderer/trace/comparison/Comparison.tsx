/** Two traces side by side. Common steps appear in the same row, and differences are marked. */

import { useMemo, useRef, useState } from 'preact/hooks'
import type { TraceState } from '../../../../server/common/report/trace/presentState.js'
import type { NodeState, Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { childRows } from '../../../../server/common/wording/children.js'
import { happeningText } from '../../../../server/common/wording/trace/happening.js'
import { numberOf, startOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { nodeText, valueText } from '../../../../server/common/wording/values.js'
import { TableHead } from '../../TableHead.js'
import type { Measure } from '../../textWidth.js'
import { useOwnId } from '../../useOwnId.js'
import { maxHeightPx } from '../diagram/Diagram.js'
import { Drawing } from '../diagram/Drawing.js'
import { LaneHeads } from '../diagram/LaneHeads.js'
import { headsHeight, type Layout, layoutOf } from '../geometry/layout.js'
import { moved } from '../navigation/moved.js'
import { useInView } from '../navigation/useInView.js'
import { useWindow } from '../navigation/useWindow.js'
import { alignmentOf } from '../reading/alignment.js'
import { type Reading, readingOf } from '../reading/reading.js'
import type { Slot } from '../reading/slots.js'
import { contextOf } from '../reading/states.js'
import { wholeView } from '../reading/view.js'

export interface Compared {
  readonly reading: Reading
  readonly compared: Trace
  /** Titles of the two traces. */
  readonly titles: readonly [left: string, right: string]
  /** Step of the left trace that is selected at first. Default: the first difference. */
  readonly step?: number
  /** Available width, in CSS pixels. */
  readonly width: number
  readonly measure: Measure
}

/** What a step does differently shows in the next rows, where its messages arrive. */
const rowsInView = 4

export function Comparison({ reading, compared, titles, step, width, measure }: Compared) {
  const box = useRef<HTMLDivElement>(null)
  const hatch = useOwnId('comparison')
  const { sides, differing } = useSides(reading, compared, width, measure)
  const [row, select] = useState(() =>
    step ? sides[0].slots.findIndex(({ last }) => last >= step) : (firstOf(differing) ?? 0),
  )
  const count = sides[0].slots.length
  const visible = useWindow(maxHeightPx, (row + rowsInView) * rowHeight + headsHeight + 24)
  useInView(box, row * rowHeight, (row + rowsInView) * rowHeight, headsHeight + 24)
  const next = firstOf(differing, row + 1)
  const onKeyDown = (event: KeyboardEvent) => {
    const to = event.key === 'n' ? next : moved(event.key, row, count - 1)
    if (to === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    event.stopPropagation()
    select(to)
  }
  return (
    <section aria-label={l10n.t('{0} beside {1}', titles[0], titles[1])}>
      <p class="pn-beforehand">
        {differing.size === 0
          ? l10n.t('All rows are equal.')
          : l10n.t(
              '{0} of {1} rows differ (marked ≠): one trace has no such step, or the states after the step differ.',
              differing.size,
              count,
            )}{' '}
        <button type="button" disabled={next === undefined} onClick={() => select(next ?? row)}>
          {l10n.t('Next difference (n)')}
        </button>
      </p>
      <div
        class="pn-diagram pn-twofold"
        ref={box}
        {...{
          tabIndex: 0,
          role: 'group',
          'aria-label': l10n.t('Both diagrams; arrow keys move through the rows'),
          onKeyDown,
        }}
        onScroll={visible.onScroll}
      >
        {sides.map(({ reading: { trace }, slots, layout }, index) => (
          <div class="pn-side">
            <div class="pn-sidehead">
              <p title={titles[index]}>{titles[index]}</p>
              <LaneHeads layout={layout} step={slots[row].last} isScrolled={layout.height > maxHeightPx} />
            </div>
            <Drawing
              trace={trace}
              layout={layout}
              selected={row}
              differing={differing}
              hatch={`${hatch}-${index}`}
              extent={visible.extent}
              onSelect={select}
            />
          </div>
        ))}
      </div>
      <div class="pn-details" aria-live="polite">
        {sides.map((side, index) => (
          <p>
            <StepOf side={side} row={row} /> <span class="pn-muted">({titles[index]})</span>
          </p>
        ))}
      </div>
      <Differences left={stateOf(sides[0], row)} right={stateOf(sides[1], row)} />
    </section>
  )
}

/** Name and text of a side's step in a row. */
function StepOf({ side, row }: { side: Side; row: number }) {
  const { trace } = side.reading
  const { kind, last } = side.slots[row]
  const name =
    kind === 'gap' ? l10n.t('No such step.') : last === 0 ? startOf(trace) : l10n.t('Step {0}', numberOf(trace, last))
  const step = kind === 'step' ? trace.steps[last - 1] : undefined
  const sent = [...new Set(step?.sent.map(({ type }) => type))].join(', ')
  return (
    <>
      <b>{name}</b> {step && happeningText(trace, step)}
      {sent && ` · ${l10n.t('sends {0}', sent)}`}
    </>
  )
}

const stateOf = ({ reading, slots }: Side, row: number) => reading.states[slots[row].last]

/** The smallest row index in `rows` that is at least `from`. */
const firstOf = (rows: ReadonlySet<number>, from = 0): number | undefined => {
  const following = [...rows].filter((row) => row >= from)
  return following.length ? Math.min(...following) : undefined
}

/** Two traces, aligned row by row, each with its own drawing. */
const rowHeight = 42

interface Side {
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
function useSides(reading: Reading, compared: Trace, width: number, measure: Measure): Sides {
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

/** Table of what differs between the nodes of two states. */
function Differences({ left, right }: { left: TraceState; right: TraceState }) {
  const rows = Object.keys(left.nodes)
    .filter((id) => right.nodes[id])
    .flatMap((id) => {
      const [one, another] = [factsOf(left.nodes[id]), factsOf(right.nodes[id])]
      return [...new Set([...Object.keys(one), ...Object.keys(another)])]
        .filter((key) => one[key] !== another[key])
        .map((key) => ({ id, key, one: one[key] ?? '–', another: another[key] ?? '–' }))
    })
  if (!rows.length)
    return <p class="pn-beforehand pn-muted">{l10n.t('The nodes have the same states in both traces here.')}</p>
  return (
    <table class="pn-differences">
      <TableHead titles={[l10n.t('Node'), l10n.t('What differs'), l10n.t('Left'), l10n.t('Right')]} />
      <tbody>
        {rows.map(({ id, key, one, another }) => (
          <tr>
            <td>{id}</td>
            <td>{key}</td>
            <td class="pn-code">{one}</td>
            <td class="pn-code">{another}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

type Facts = { readonly [key: string]: string }

/** Values that the table compares, by the name of the row. */
function factsOf(node: NodeState): Facts {
  const values = Object.entries(contextOf(node)).map(([key, value]) => [key, valueText(value)] as const)
  return {
    [l10n.t('state')]: nodeText(node),
    ...Object.fromEntries([...values, ...childRows(node)]),
    [l10n.t('timers')]: node.timers.join(', ') || '–',
  }
}
