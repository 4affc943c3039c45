/** Report of a sweep: the varied parameter, and the main plot of the results. The rest is folded. */

import type { SweepReport } from '../../../server/common/report/simulation/simulation.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { sweepHeading } from '../../../server/common/wording/blocks/simulation.js'
import { LazyPlots } from '../plots/LazyPlots.js'
import { Blocks } from '../report/Blocks.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Warnings } from '../report/frame/Warnings.js'

export function SweepView({ report }: { report: SweepReport }) {
  const { world = [] } = report
  // The plot of the violations comes first, unless it is folded.
  const isDrawn = !report.plotted
  return (
    <article class="pn-check pn-simulation">
      <Blocks of={[sweepHeading(report, isDrawn)]} />
      <Warnings texts={report.warnings ?? []} />
      <div class="pn-results">
        <LazyPlots value={report} />
        <Details
          subjects={{
            [l10n.t('Assumptions')]: (
              <>
                <p>{l10n.t('All values use the same seeds. Ranges are 95% confidence intervals.')}</p>
                <Assumptions title={l10n.t('The simulated world')} assumptions={world} />
              </>
            ),
          }}
        />
      </div>
    </article>
  )
}
