/** Explains the value of a property: a table of all sub-expressions by state. */

import { useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import {
  type ExplainedExpression,
  type ExplainedValue,
  type Explanation,
  valueIn,
} from '../../../../server/common/report/trace/explanation.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useHost } from '../../host.js'
import { Icon } from '../../icons.js'
import { stopFrom, useColumnStops } from '../../useColumnStops.js'
import { useWidth } from '../../useSize.js'
import { nearColumns, type TruthColumn, truthColumns } from '../reading/truth.js'

interface Props {
  readonly explanation: Explanation
  /** Numbers of the selected state and of the last one. */
  readonly selected: number
  readonly last: number
  readonly onSelect: (state: number) => void
}

/** Largest number of columns, because more could not be drawn quickly. */
const maxColumns = 60

export function TruthTable({ explanation, selected, last, onSelect }: Props) {
  const all = useMemo(() => truthColumns(explanation, last), [explanation, last])
  const columns = nearColumns(all, selected, maxColumns)
  return (
    <>
      {explanation.expressions.length > 0 && (
        <Parts expressions={explanation.expressions} columns={columns} selected={selected} onSelect={onSelect} />
      )}
      {all.length > columns.length && (
        <p class="pn-muted">
          {l10n.t('The table shows {0} of {1} columns, around the selected step.', columns.length, all.length)}
        </p>
      )}
      {explanation.unfollowed.map((sentence) => (
        <p class="pn-muted">{sentence}</p>
      ))}
    </>
  )
}

interface PartsProps extends Pick<Props, 'selected' | 'onSelect'> {
  readonly expressions: readonly ExplainedExpression[]
  readonly columns: readonly TruthColumn[]
}

/** The parts of the property, each with its values by state. The column of the selected state is always visible. */
function Parts({ expressions, columns, selected, onSelect }: PartsProps) {
  const box = useRef<HTMLElement>(null)
  useColumnStops(box)
  const width = useWidth(box)
  useLayoutEffect(() => showSelected(box.current), [selected, expressions, width])
  const isNow = ({ first, last }: TruthColumn) => first <= selected && selected <= last
  return (
    <section
      class="pn-scroll pn-stops"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
      tabIndex={0}
      ref={box}
      aria-label={l10n.t('The parts of the property, by state')}
    >
      <table>
        <thead>
          <tr>
            <th scope="col" class="pn-muted">
              {l10n.t('after step')}
            </th>
            {columns.map((column) => (
              <th
                scope="col"
                class={isNow(column) ? 'pn-current' : ''}
                aria-current={isNow(column) ? 'step' : undefined}
              >
                <button type="button" class="pn-link" onClick={() => onSelect(column.first)}>
                  {column.first === column.last ? column.first : `${column.first}–${column.last}`}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {expressions.map((expression) => (
            <tr class={expression.decides ? 'pn-decides' : ''}>
              <th scope="row" class={longClass(expression.text, 48)}>
                <Part expression={expression} />
              </th>
              {columns.map((column) => (
                <ValueCell value={valueIn(expression, column.first)} isNow={isNow(column)} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** Scrolls the column of the selected state into view. */
function showSelected(box: HTMLElement | null): void {
  const cell = box?.querySelector<HTMLElement>('th.pn-current')
  const table = box?.querySelector('table')
  if (!box || !cell || !table) return
  // The first column does not scroll, and covers part of the others.
  const covered = table.rows[0].cells[0].offsetWidth
  const left = cell.offsetLeft - box.scrollLeft
  if (left >= covered && left + cell.offsetWidth <= box.clientWidth) return
  const margin = Math.max(0, (box.clientWidth - covered - cell.offsetWidth) / 2)
  box.scrollLeft = Math.min(stopFrom(cell.offsetLeft - covered - margin, table), cell.offsetLeft - covered)
}

function Part({ expression: { text, at, depth, decides, role } }: { expression: ExplainedExpression }) {
  const { openSource } = useHost()
  return (
    <span class="pn-part pn-code" style={{ paddingLeft: `${12 * Math.min(depth, 12)}px` }} title={text}>
      {decides && (
        <span
          class="pn-deciding"
          title={l10n.t('This part decides the property')}
          role="img"
          aria-label={l10n.t('decides')}
        />
      )}
      {openSource ? (
        <button type="button" class="pn-link" onClick={() => openSource(at)}>
          {text}
        </button>
      ) : (
        text
      )}
      {role && <span class="pn-kind">{role}</span>}
    </span>
  )
}

/** CSS class that lets a text longer than `most` wrap. Short texts stay on one line, which keeps the table compact. */
const longClass = (text: string | undefined, most: number): string => ((text ?? '').length > most ? 'pn-long' : '')

interface CellProps {
  readonly value: ExplainedValue | undefined
  readonly isNow: boolean
}

/** The tooltip covers the whole cell, because the dot alone is hard to hover over. */
function ValueCell({ value, isNow }: CellProps) {
  const text = value && (value.text ?? String(value.truth))
  return (
    <td class={`${isNow ? 'pn-current' : ''} ${longClass(text, 28)}`} title={text ?? l10n.t('Not evaluated here')}>
      {value?.truth !== undefined ? (
        <span class={`pn-truthvalue ${value.truth ? 'pn-good' : 'pn-bad'}`}>
          <Icon name={value.truth ? 'ok' : 'wrong'} size={12} />
          <span>{text}</span>
        </span>
      ) : (
        <span class={value ? 'pn-code' : 'pn-muted'}>{text ?? '·'}</span>
      )}
    </td>
  )
}
