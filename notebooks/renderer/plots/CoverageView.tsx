/** Coverage of the machines by the runs, and how much of it was new in the later runs. */

import { newsText } from '../../../server/common/wire/blocks/simulation.js'
import type { Covered } from '../../../server/common/wire/simulation/campaign.js'
import type { SimulationReport } from '../../../server/common/wire/simulation/simulation.js'
import { number } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { TableHead } from '../TableHead.js'

const width = 320
const height = 60

export function CoverageView({ report }: { readonly report: SimulationReport }) {
  const { coverage, count } = report
  const { roles, steps, localStates, curve } = coverage
  return (
    <section class="pn-coverage">
      <h4>{l10n.t('Coverage: {0} kinds of steps, {1} local states', number(steps), number(localStates))}</h4>
      {count > 1 && <p class="pn-muted">{newsText(report)}</p>}
      <div class="pn-scroll">
        <table>
          <TableHead titles={[l10n.t('Role'), l10n.t('States'), l10n.t('Transitions'), l10n.t('Never reached')]} />
          <tbody>
            {roles.map(({ role, states, transitions }) => (
              <tr>
                <th scope="row">{role}</th>
                <td class="pn-amount">{shareText(states)}</td>
                <td class="pn-amount">{shareText(transitions)}</td>
                <td>{[...states.missing, ...transitions.missing].join('; ') || l10n.t('everything was reached')}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {curve.steps.length > 1 && (
        <div class="pn-curves">
          <Curve name={l10n.t('New transitions')} values={curve.transitions} report={report} />
          <Curve name={l10n.t('New kinds of steps')} values={curve.steps} report={report} />
          <Curve name={l10n.t('New local states')} values={curve.localStates} report={report} />
        </div>
      )}
    </section>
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

const shareText = ({ reached, all }: Covered): string => (all === 0 ? '–' : l10n.t('{0} of {1}', reached, all))
