/** Entry of the file that draws plots and scenes. The placeholders of LazyPlots.tsx load it when they need it. */
import { render, type VNode } from 'preact'
import type { PlotGroup } from '../../../server/common/wire/simulation/plot.js'
import type {
  SimulationProgress,
  SimulationReport,
  SweepReport,
} from '../../../server/common/wire/simulation/simulation.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Live } from '../scenes/Live.js'
import { sceneStyle } from '../scenes/sceneStyle.js'
import { addAuthorsPlots } from './authorsPlots.js'
import { CoverageView } from './CoverageView.js'
import { PlotGrid } from './PlotGrid.js'
import { plotStyle } from './plotStyle.js'
import { ReportPlots } from './ReportPlots.js'

/** Draws plots, or the plots of a report. @returns a function that removes them */
function drawPlots(element: HTMLElement, value: PlotGroup | SimulationReport | SweepReport): () => void {
  if (value.type !== 'plots') return drawn(element, <ReportPlots report={value} />)
  const remove = drawn(element, <PlotGrid plots={value.plots} />)
  const withdraw = addAuthorsPlots(value.plots)
  return () => {
    remove()
    withdraw()
  }
}

/**
 * Draws a running simulation.
 * @param onProgress calls `listen` with each progress report; returns a function that stops the calls
 */
function drawLive(
  element: HTMLElement,
  first: SimulationProgress,
  onProgress: (listen: (progress: SimulationProgress) => void) => () => void,
): () => void {
  return drawn(element, <Live first={first} onProgress={onProgress} />)
}

const drawCoverage = (element: HTMLElement, report: SimulationReport): (() => void) =>
  drawn(element, <CoverageView report={report} />)

function drawn(element: HTMLElement, view: VNode): () => void {
  render(
    <>
      <style>{plotStyle + sceneStyle}</style>
      {view}
    </>,
    element,
  )
  return () => render(null, element)
}

/** Functions that this file exports to the renderer. */
export const drawing = { drawPlots, drawLive, drawCoverage, translate: l10n.use } as const
export type Drawing = typeof drawing
