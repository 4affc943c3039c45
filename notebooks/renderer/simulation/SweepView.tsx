/** Report of a sweep: the varied parameter, and the main plot of the results. The rest is folded. */

import type { SweepReport } from '../../../server/common/wire/simulation/simulation.js'
import { listed } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { LazyPlots } from '../plots/LazyPlots.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Heading } from '../report/frame/Heading.js'
import { Warnings } from '../report/frame/Warnings.js'

export function SweepView({ report }: { report: SweepReport }) {
  const { name, protocol, world = [], parameter, points } = report
  const runs = points[0]?.runs ?? 0
  const values = points.map(({ label }) => label).join(', ')
  const judged = [...new Set(points.flatMap(({ violated }) => Object.keys(violated)))]
  const violated = judged.filter((property) => points.some((point) => point.violated[property] > 0))
  // The plot of the violations comes first, unless it is folded or there is nothing to compare.
  const isDrawn = !report.plotted && points.length > 1
  const isAnyJudged = points.some(({ violated, notJudged = [] }) => Object.keys(violated).length > notJudged.length)
  const open = [...new Set(points.flatMap(({ notJudged = [] }) => notJudged))].map((property) => {
    const labels = points.filter(({ notJudged }) => notJudged?.includes(property)).map(({ label }) => label)
    return `“${property}”${labels.length < points.length ? ` (${labels.join(', ')})` : ''}`
  })
  const found = violated.length === 0 ? l10n.t('no violation') : !isDrawn && l10n.t('violated: {0}', listed(violated))
  return (
    <article class="pn-check pn-simulation">
      <Heading
        tone={undefined}
        notes={[
          isAnyJudged && found,
          open.length > 0 && l10n.t('not judged: {0}', open.join(', ')),
          l10n.t('{0} for each of {1}', l10n.count(runs, 'run'), values),
        ]}
      >
        {l10n.t('{0} by {1}', name ?? protocol, parameter)}
      </Heading>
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
