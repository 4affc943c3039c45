/** Placeholder for plots in an output. The code that draws them is loaded when the first one is needed. */

import type { Plot } from '../../../server/common/report/simulation/plot.js'
import { Lazy } from '../Lazy.js'
import { gridHeight } from './charts/heights.js'
import type { Plotted } from './entry.js'

const load = () => import('./entry.js')

export function LazyPlots({ value }: { value: Plotted }) {
  return (
    <Lazy class="pn-drawing" load={load} value={value} reserve={(width) => gridHeight(expectedPlots(value), width)} />
  )
}

/** A report opens with one plot, unless its cell draws plots itself or it has a trace. */
function expectedPlots(value: Plotted): readonly (Plot | undefined)[] {
  if (value.type === 'plots') return value.plots
  if (value.type === 'coverage') return []
  return value.plotted || (value.type === 'simulation' && value.run.trace) ? [] : [undefined]
}
