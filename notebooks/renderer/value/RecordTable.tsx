/** Records as a table. A long one shows its first rows, and the others on request. */
import { useState } from 'preact/hooks'
import type { Datum, DisplayedTable } from '../../../server/common/report/display.js'
import { number } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { cellText } from '../../../server/common/wording/notation.js'
import { Tree } from './Tree.js'

const firstRows = 25

export function RecordTable({ table: { columns, rows, isKeyed, omitted } }: { table: DisplayedTable }) {
  const [isWhole, setWhole] = useState(false)
  const shown = isWhole ? rows : rows.slice(0, firstRows)
  const total = rows.length + omitted
  const classOf = (column: number) => (columns[column].isNumeric ? 'pn-numeric' : undefined)
  return (
    <>
      <div class="pn-records">
        <table>
          <thead>
            <tr>
              {columns.map(({ title }, column) =>
                title === '' ? (
                  <td />
                ) : (
                  <th scope="col" class={classOf(column)}>
                    {title}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {shown.map((row) => (
              <tr>
                {row.map((cell, column) =>
                  isKeyed && column === 0 ? (
                    <th scope="row" class={classOf(column)}>
                      {cell && <Cell datum={cell} />}
                    </th>
                  ) : (
                    <td class={classOf(column)}>{cell && <Cell datum={cell} />}</td>
                  ),
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {(omitted > 0 || rows.length > firstRows) && (
        <p class="pn-rowcount pn-muted">
          {l10n.t('{0} of {1} rows', number(shown.length), number(total))}{' '}
          {rows.length > firstRows && (
            <button type="button" class="pn-quiet" onClick={() => setWhole(!isWhole)}>
              {isWhole ? l10n.t('Show fewer') : l10n.t('Show {0} more', rows.length - firstRows)}
            </button>
          )}
        </p>
      )}
    </>
  )
}

function Cell({ datum }: { datum: Datum }) {
  const text = cellText(datum)
  if (text === undefined) return <Tree datum={datum} />
  // A number may have been rounded.
  return <span title={datum.kind === 'number' && datum.text !== text ? datum.text : undefined}>{text}</span>
}
