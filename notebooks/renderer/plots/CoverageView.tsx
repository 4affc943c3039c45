/** How much of the coverage was new in the later runs. */
import type { SimulationReport } from '../../../server/common/report/simulation/simulation.js'
import { number } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'

const width = 320
const height = 60

export function CoverageView({ report }: { readonly report: SimulationReport }) {
  const { curve } = report.coverage
  return (
    <div class="pn-curves">
      <Curve name={l10n.t('New transitions')} values={curve.transitions} report={report} />
      <Curve name={l10n.t('New kinds of steps')} values={curve.steps} report={report} />
      <Curve name={l10n.t('New local states')} values={curve.localStates} report={report} />
    </div>
  )
}

/** Bars for the number of new items in each group of runs. The label says the same as text. */
function Curve({ name, values, report }: { name: string; values: readonly number[]; report: SimulationReport }) {
  const { runs } = report.coverage.curve
  // The last group can have fewer runs.
  const endOf = (stretch: number) => Math.min(report.count, (stretch + 1) * runs)
  const most = Math.max(1, ...values)
  const step = width / values.length
  const text = values.map((value, stretch) => l10n.t('{0} up to run {1}', value, endOf(stretch))).join(', ')
  return (
    <figure>
      <figcaption>
        {name} <span class="pn-muted">{l10n.t(runs === 1 ? 'in each run' : 'in each {0} runs', runs)}</span>
      </figcaption>
      <svg viewBox={`0 0 ${width} ${height + 14}`} role="img" aria-label={`${name}: ${text}`}>
        {values.map((value, stretch) => (
          <rect
            x={stretch * step}
            y={height - (height * value) / most}
            width={Math.max(0.5, step - 1)}
            height={(height * value) / most}
          >
            <title>
              {l10n.t(
                runs === 1 ? '{0} new in run {2}' : '{0} new in runs {1} to {2}',
                value,
                stretch * runs + 1,
                endOf(stretch),
              )}
            </title>
          </rect>
        ))}
        <line x1="0" y1={height} x2={width} y2={height} />
        <text x="0" y={height + 11}>
          1
        </text>
        <text x={width} y={height + 11} text-anchor="end">
          {l10n.t('run {0}', number(report.count))}
        </text>
        <text x={width} y="9" text-anchor="end">
          {number(most)}
        </text>
      </svg>
    </figure>
  )
}
