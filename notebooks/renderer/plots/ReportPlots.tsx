/** Plots of a report: the most informative one, then buttons that unfold the playback and the other plots. */
import { useMemo, useState } from 'preact/hooks'
import { isOverTime } from '../../../server/common/plots/axes.js'
import { contentOf, plotsOf } from '../../../server/common/plots/plotsOf.js'
import type { Plot } from '../../../server/common/report/simulation/plot.js'
import type { SimulationReport, SweepReport } from '../../../server/common/report/simulation/simulation.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { Disclosure } from '../report/frame/Disclosure.js'
import { cuesOf, watchText } from '../scenes/cues.js'
import { keptRuns } from '../scenes/keptRuns.js'
import { useOwnId } from '../useOwnId.js'
import { useAuthorsPlots } from './authorsPlots.js'
import { focused, withoutIdleEnd } from './focus.js'
import { PlotGrid, useSharedView } from './PlotGrid.js'

export function ReportPlots({ report }: { report: SimulationReport | SweepReport }) {
  const id = useOwnId('unfolded')
  const shared = useSharedView()
  const { steer } = useHost()
  const [watches, setWatches] = useState(keptRuns.get(report.protocol)?.isResuming === true)
  const [showsMore, setShowsMore] = useState(false)
  const all = useMemo(() => plotsOf(report).map((plot) => ({ ...plot, source: sourceOf(plot, report) })), [report])
  const cues = useMemo(() => (report.type === 'simulation' ? cuesOf(withoutIdleEnd(report.run)) : []), [report])
  const replay = useMemo(() => {
    const isPossible = report.type === 'simulation' && (cues.length > 0 || (steer && !report.driven))
    return isPossible ? ({ type: 'replay', report, cues } as const) : undefined
  }, [report])
  const authors = useAuthorsPlots()
  const unseen = useMemo(() => all.filter((plot) => !authors.has(contentOf(plot))), [all, authors])
  const plots = useMemo(
    () => unseen.map((plot) => (report.type === 'simulation' ? focused(plot, report.run) : plot)),
    [unseen],
  )
  const isDrawn = report.plotted || (report.type === 'simulation' && report.run.trace)
  const first = !isDrawn && unseen.length > 0 && unseen[0] === all[0] ? 1 : 0
  const more = plots.slice(first)
  return (
    <>
      {first > 0 && <PlotGrid plots={plots.slice(0, first)} shared={shared} />}
      {replay && (
        <Disclosure open={watches} onToggle={setWatches} controls={`${id}-playback`}>
          {watchText(cues[0])}
        </Disclosure>
      )}
      {more.length > 0 && (
        <Disclosure open={showsMore} onToggle={setShowsMore} controls={`${id}-plots`}>
          <span title={more.map(({ title }) => title).join('\n')}>
            {first > 0 ? l10n.count(more.length, 'more plot') : l10n.count(more.length, 'plot')}
          </span>
        </Disclosure>
      )}
      <div class="pn-unfolded" id={`${id}-playback`}>
        {watches && replay && <Lazy load={() => import('../scenes/entry.js')} value={replay} />}
      </div>
      <div class="pn-unfolded" id={`${id}-plots`}>
        {showsMore && <PlotGrid plots={more} shared={shared} />}
      </div>
    </>
  )
}

/**
 * Caption with the seed of the run that a time plot shows, if there are several runs. The report's heading omits it.
 */
const sourceOf = (plot: Plot, report: SimulationReport | SweepReport): string =>
  report.type === 'simulation' && report.count > 1 && isOverTime(plot) ? `${l10n.t('seed')} ${report.run.seed}` : ''
