/** Several plots, side by side if there is room. Plots over time share their view. */

import { useState } from 'preact/hooks'
import { isOverTime } from '../../../server/common/plots/axes.js'
import type { Plot } from '../../../server/common/report/simulation/plot.js'
import { type PlotView, wholeView } from './charts/frame.js'
import { PlotFigure, type SharedView } from './PlotFigure.js'

interface Props {
  readonly plots: readonly Plot[]
  /** View that is shared with the plots of another grid. */
  readonly shared?: SharedView
}

export function PlotGrid({ plots, shared }: Props) {
  const own = useSharedView()
  const [{ source = '' } = {}] = plots
  const common = plots.every((plot) => plot.source === source) ? source : ''
  return (
    <div class="pn-plots">
      {plots.map((plot) => (
        <PlotFigure key={plot} plot={plot} hasSource={!common} {...(isOverTime(plot) && { shared: shared ?? own })} />
      ))}
      {common && <p class="pn-source pn-muted">{common}</p>}
    </div>
  )
}

export function useSharedView(): SharedView {
  const [view, setView] = useState<PlotView>(wholeView)
  return { view, setView }
}
