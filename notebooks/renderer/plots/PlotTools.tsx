/** Buttons of a plot: zoom, the numbers as a table, and files to save. */
import { l10n } from '../../../server/common/util/l10n.js'
import { zoomStep } from './charts/viewChanges.js'
import type { ChartInput } from './useChart.js'

interface Props {
  /** Title of the plot. */
  readonly title: string
  readonly zoomed: boolean
  readonly asTable: boolean
  readonly input: ChartInput
  readonly onTable: () => void
  readonly onSave: (kind: 'csv' | 'svg') => void
}

export function PlotTools({ title, zoomed, asTable, input, onTable, onSave }: Props) {
  return (
    <div class="pn-plottools" role="toolbar" aria-label={l10n.t('Tools of {0}', title)}>
      {zoomed && (
        <button type="button" onClick={input.reset} title={l10n.t('Show all (0, or double-click)')}>
          {l10n.t('All')}
        </button>
      )}
      {!asTable && (
        <>
          <button
            type="button"
            onClick={() => input.zoom(zoomStep)}
            aria-label={l10n.t('Zoom in')}
            title={l10n.t('Zoom in (+, or drag over a part)')}
          >
            +
          </button>
          <button
            type="button"
            onClick={() => input.zoom(1 / zoomStep)}
            aria-label={l10n.t('Zoom out')}
            title={l10n.t('Zoom out (-)')}
            disabled={!zoomed}
          >
            −
          </button>
        </>
      )}
      <button type="button" aria-pressed={asTable} onClick={onTable} title={l10n.t('Show the data as a table')}>
        {l10n.t('Table')}
      </button>
      <button type="button" onClick={() => onSave('csv')} title={l10n.t('Save the data (CSV)')}>
        CSV
      </button>
      <button type="button" onClick={() => onSave('svg')} title={l10n.t('Save the drawing (SVG)')} disabled={asTable}>
        SVG
      </button>
    </div>
  )
}
