/** A check of several protocols: a table of short verdicts, and below it the report of the cell that is open. */
import type { ComponentChildren } from 'preact'
import { useMemo } from 'preact/hooks'
import { type CheckTable, hasEnded, withReports } from '../../../server/common/report/checkTable.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { type ShortVerdict, type WordedRow, wordedTable } from '../../../server/common/wording/blocks/checkTable.js'
import { asFixed } from '../../../server/common/wording/fixes.js'
import { useHost } from '../host.js'
import { Code } from '../report/Code.js'
import { Heading } from '../report/frame/Heading.js'
import { ToneIcon } from '../report/ToneIcon.js'
import { useOwnId } from '../useOwnId.js'
import { CellReport, type Mount } from './CellReport.js'
import { handleKey } from './keys.js'
import { useOpenCell } from './useOpenCell.js'

export interface ShownTable {
  readonly table: CheckTable
  readonly mount: Mount
}

export function CheckTableView({ table, mount }: ShownTable) {
  const { heading, columns, rows, footnotes } = useMemo(() => wordedTable(withReports(table, asFixed)), [table])
  const [open, setOpen] = useOpenCell(table)
  const { stopCheck } = useHost()
  const reportId = useOwnId('cell')
  const isRunning = !table.rows.every(hasEnded) && !table.isAbandoned

  const opener = (protocol: string, property: string | undefined, label: ComponentChildren) => {
    const isOpen = open?.protocol === protocol && open.property === property
    const toggle = () => setOpen(isOpen ? undefined : { protocol, property })
    return (
      <button type="button" aria-expanded={isOpen} aria-controls={reportId} onClick={toggle}>
        {label}
      </button>
    )
  }
  const cited = (numbers: readonly number[]) =>
    numbers.length > 0 && <sup title={numbers.map((number) => footnotes[number - 1]).join('\n')}>{numbers.join()}</sup>
  const verdictCell = ({ row }: WordedRow, verdict: ShortVerdict, property?: string) => {
    const { tone, text, surprise } = verdict
    const label = (
      <>
        {tone && <ToneIcon tone={tone} />}
        <span>
          {text}
          {cited(verdict.footnotes)}
          {surprise && <small> {surprise}</small>}
        </span>
      </>
    )
    return (
      <td
        class={`${tone ? `pn-${tone}` : ''} ${surprise && 'pn-surprise'}`}
        colSpan={property === undefined ? columns.length : undefined}
      >
        {row.error === undefined ? opener(row.protocol, property, label) : <div>{label}</div>}
      </td>
    )
  }
  const cellsOf = (worded: WordedRow) =>
    worded.whole
      ? verdictCell(worded, worded.whole)
      : worded.cells.map((cell, column) =>
          typeof cell === 'object' ? (
            verdictCell(worded, cell, columns[column])
          ) : (
            <td class="pn-muted">
              <div class={cell && isRunning ? 'pn-pending' : undefined}>{emptyText(cell, isRunning)}</div>
            </td>
          ),
        )

  return (
    <article class="pn-designs">
      <div class="pn-designshead">
        <Heading tone={heading.tone} notes={[!open && !isRunning && l10n.t('Click a verdict for its report')]}>
          {heading.text}
        </Heading>
        {isRunning && stopCheck && (
          <button type="button" class="pn-link" onClick={stopCheck}>
            {l10n.t('Stop here')}
          </button>
        )}
      </div>
      <div class="pn-designsgrid">
        <table onKeyDown={(event) => handleKey(event, open && (() => setOpen(undefined)))}>
          <thead>
            <tr>
              <td />
              {columns.map((name) => (
                <th scope="col">{name}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((worded) => {
              const { protocol, report } = worded.row
              const name = (
                <span>
                  {protocol}
                  {cited(worded.footnotes)}
                </span>
              )
              return (
                <tr>
                  <th scope="row">{report && !worded.whole ? opener(protocol, undefined, name) : <div>{name}</div>}</th>
                  {cellsOf(worded)}
                </tr>
              )
            })}
          </tbody>
        </table>
      </div>
      <ol class="pn-footnotes">
        {footnotes.map((text) => (
          <li>
            <Code text={text} />
          </li>
        ))}
      </ol>
      <div id={reportId} class="pn-cellreport">
        {open && <CellReport table={table} open={open} mount={mount} />}
      </div>
    </article>
  )
}

function emptyText(cell: 'pending' | undefined, isRunning: boolean): string {
  if (!cell) return '–'
  return isRunning ? l10n.t('checking…') : l10n.t('no verdict')
}
