/** One plot: title, drawing, legend, table and export. The drawing has a cursor and can be zoomed. */
import { useMemo, useRef, useState } from 'preact/hooks'
import type { Plot } from '../../../server/common/report/simulation/plot.js'
import { rounded } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { TableHead } from '../TableHead.js'
import { toggled } from '../toggled.js'
import { useOwnId } from '../useOwnId.js'
import { useMeasure, useWidth } from '../useSize.js'
import { chartOf } from './charts/chartOf.js'
import { isScatter } from './charts/curveChart.js'
import { type PlotView, wholeView } from './charts/frame.js'
import { entriesOf, Legend } from './Legend.js'
import { HeatKey } from './marks/HeatMarks.js'
import { PlotDrawing } from './PlotDrawing.js'
import { PlotTools } from './PlotTools.js'
import { savePlot } from './saving.js'
import { type TableData, tableOf } from './tables.js'
import { useChart } from './useChart.js'

/** Visible part of several plots over the same axis. */
export interface SharedView {
  readonly view: PlotView
  readonly setView: (view: PlotView) => void
}

interface Props {
  readonly plot: Plot
  /** False if the source is named once for several plots. */
  readonly hasSource: boolean
  /** View that is shared with other plots over the same axis. If absent, the plot has its own. */
  readonly shared?: SharedView
}

export function PlotFigure({ plot, hasSource, shared }: Props) {
  const root = useRef<HTMLElement>(null)
  const id = useOwnId('plot')
  const width = useWidth(root)
  const measure = useMeasure(root)
  const [own, setOwn] = useState<PlotView>(wholeView)
  const { view, setView } = shared ?? { view: own, setView: setOwn }
  const [hidden, setHidden] = useState<ReadonlySet<string>>(new Set())
  const [pointed, point] = useState<string>()
  const [asTable, showTable] = useState(false)
  const table = useMemo(() => tableOf(plot), [plot])
  const chart = useMemo(
    () => (width ? chartOf(plot, width, view, hidden, measure) : undefined),
    [plot, width, view.x, view.y, hidden, measure],
  )
  const input = useChart(chart, view, setView, plot.kind === 'curves' && isScatter(plot))
  return (
    <figure class="pn-plot" ref={root}>
      <figcaption>
        <b>{plot.title}</b>
        <PlotTools
          title={plot.title}
          zoomed={view.x !== undefined || view.y !== undefined}
          asTable={asTable}
          input={input}
          onTable={() => showTable(!asTable)}
          onSave={(kind) => root.current && savePlot(root.current, plot.title, kind, table, measure)}
        />
        {hasSource && plot.source && (
          <span class="pn-source pn-muted" title={plot.source}>
            {plot.source}
          </span>
        )}
      </figcaption>
      {asTable ? (
        <PlotTable table={table} title={plot.title} />
      ) : (
        chart && <PlotDrawing {...{ plot, chart, view, hidden, pointed, input, measure, id }} />
      )}
      {plot.kind === 'heat' && !asTable && <HeatKey plot={plot} />}
      <Legend
        plot={plot}
        patterns={id}
        hidden={hidden}
        onToggle={(name, alone) => setHidden(hiddenAfter(hidden, name, alone, plot))}
        onPoint={point}
      />
    </figure>
  )
}

/**
 * The hidden legend entries after a click on `name`.
 *
 * @param alone show only this entry; if it already is the only one, show all again
 */
function hiddenAfter(hidden: ReadonlySet<string>, name: string, alone: boolean, plot: Plot): ReadonlySet<string> {
  if (!alone) return toggled(hidden, name)
  const others = entriesOf(plot)
    .map((entry) => entry.name)
    .filter((each) => each !== name)
  return new Set(others.every((each) => hidden.has(each)) ? [] : others)
}

/** Largest number of rows on the page. The CSV file contains all. */
const maxRows = 1000

/** Table with the numbers of a plot. */
function PlotTable({ table: { head, rows }, title }: { table: TableData; title: string }) {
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
