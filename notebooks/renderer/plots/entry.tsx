/** Entry of the file that draws plots. LazyPlots.tsx loads it. */
import { useLayoutEffect } from 'preact/hooks'
import type { PlotGroup } from '../../../server/common/report/simulation/plot.js'
import type { SimulationReport, SweepReport } from '../../../server/common/report/simulation/simulation.js'
import { drawingOf } from '../Lazy.js'
import { addAuthorsPlots } from './authorsPlots.js'
import { CoverageView } from './CoverageView.js'
import { PlotGrid } from './PlotGrid.js'
import { plotStyle } from './plotStyle.js'
import { ReportPlots } from './ReportPlots.js'

export type Plotted =
  PlotGroup | SimulationReport | SweepReport | { readonly type: 'coverage'; readonly report: SimulationReport }

export const drawing = drawingOf(plotStyle, (value: Plotted) => {
  if (value.type === 'coverage') return <CoverageView report={value.report} />
  return value.type === 'plots' ? <AuthorsPlots plots={value.plots} /> : <ReportPlots report={value} />
})

function AuthorsPlots({ plots }: Pick<PlotGroup, 'plots'>) {
  useLayoutEffect(() => addAuthorsPlots(plots), [plots])
  return <PlotGrid plots={plots} />
}
