/** The report of a table's open cell. It is an output of its own, so it looks and works as that of a single check. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { TraceMoment } from '../../../server/common/editor/viewer.js'
import { type CheckTable, reportOfRow } from '../../../server/common/report/checkTable.js'
import type { EarlyOutput } from '../../../server/common/report/progress.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { type Host, useHost } from '../host.js'
import type { OpenCell } from './useOpenCell.js'

/** `mount` of the main bundle, which has the views of a check already. */
export type Mount = (
  element: HTMLElement,
  output: unknown,
  host: Host,
) => { showStep(moment: TraceMoment): void; dispose(): void }

export function CellReport({ table, open, mount }: { table: CheckTable; open: OpenCell; mount: Mount }) {
  const place = useRef<HTMLDivElement>(null)
  const mounted = useRef<ReturnType<Mount>>(null)
  const host = useHost()
  useLayoutEffect(() => {
    // The table says how old it is, and passes the requested steps on.
    const { age: _, onShowStep: __, ...inner } = host
    mounted.current = mount(place.current!, outputOf(table, open), inner)
    return mounted.current.dispose
  }, [host, table, open.protocol, open.property])
  useLayoutEffect(() => open.moment && mounted.current?.showStep(open.moment), [open])
  return <div ref={place} />
}

function outputOf(table: CheckTable, { protocol, property }: OpenCell): CheckReport | EarlyOutput {
  const row = table.rows.find((each) => each.protocol === protocol)!
  const report = reportOfRow(table, row)
  if (report) return { ...(property === undefined ? report : partOf(report, property)), repeated: undefined }
  const verdicts = Object.fromEntries(Object.entries(row.verdicts ?? {}).filter(([name]) => name === property))
  const status = l10n.t('The check is still running.')
  // Its status does not change, and the table has the button that stops it.
  return { type: 'early', version: 1, cell: '', protocol, verdicts, status, hasEnded: true }
}

/** What a report says about one property. */
function partOf(report: CheckReport, name: string): CheckReport {
  const { verdict, asExpected } = report.properties[name]
  const isOwn = ({ property }: { readonly property?: string }) => property === name
  return {
    ...report,
    verdict,
    asExpected,
    properties: { [name]: report.properties[name] },
    fixes: report.fixes?.filter(isOwn),
    beyondBound: report.beyondBound?.filter(isOwn),
    suspicions: report.suspicions?.filter(isOwn),
  }
}
