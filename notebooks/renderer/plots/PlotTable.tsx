/** Table with the numbers of a plot. */

import { rounded } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { TableHead } from '../TableHead.js'
import type { Table } from './tables.js'

/** Largest number of rows on the page. The CSV file contains all. */
const maxRows = 1000

export function PlotTable({ table: { head, rows }, title }: { table: Table; title: string }) {
  return (
    <section class="pn-plottable" tabindex={0} aria-label={l10n.t('Data of {0}', title)}>
      <table>
        <caption class="pn-hidden">{title}</caption>
        <TableHead titles={head} />
        <tbody>
          {rows.slice(0, maxRows).map((row) => (
            <tr>
              {row.map((cell, column) =>
                // The first cell is the row's header.
                column === 0 ? (
                  <th scope="row" class={classOf(cell)}>
                    {shown(cell)}
                  </th>
                ) : (
                  <td class={classOf(cell)}>{shown(cell)}</td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > maxRows && (
        <p class="pn-muted">
          {l10n.t('{0} more rows are not shown. The CSV file has all rows.', rows.length - maxRows)}
        </p>
      )}
    </section>
  )
}

const classOf = (cell: string | number | null) => (typeof cell === 'number' ? 'pn-amount' : '')

const shown = (cell: string | number | null) =>
  cell === null ? '' : typeof cell === 'number' ? rounded(cell, 6) : cell
