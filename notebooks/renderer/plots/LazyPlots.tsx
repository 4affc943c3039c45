/** Placeholder for plots and scenes in an output. The code that draws them is loaded when the first one is needed. */
import { Lazy } from '../Lazy.js'
import type { Plotted } from './entry.js'

export function LazyPlots({ value }: { value: Plotted }) {
  return <Lazy class="pn-drawing" load={() => import('./entry.js')} value={value} />
}
