/**
 * Table of causes: one row for each cause of a violation, with an example run, and the checker's run if it is shorter.
 */

import { seedsText } from '../../../server/common/wire/blocks/simulation.js'
import { runText } from '../../../server/common/wire/simulation/simulatedText.js'
import type { SimulatedProperty, SimulationReport } from '../../../server/common/wire/simulation/simulation.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { type Shown, TraceButton } from '../report/TraceButton.js'
import { TableHead } from '../TableHead.js'
import { keyOf } from './causes.js'

interface Props extends Shown {
  readonly report: SimulationReport
}

export function CausesTable({ report, ...shown }: Props) {
  const rows = Object.entries<SimulatedProperty>(report.properties).flatMap(([name, property]) =>
    property.causes.map((cause, index) => ({ name, property, cause, index })),
  )
  if (rows.length === 0) return null
  const runTitle = <span class="pn-hidden">{l10n.t('Run')}</span>
  return (
    <div class="pn-scroll">
      <table class="pn-causes">
        <caption>
          {l10n.t('Causes of violations')} <span class="pn-muted">({comparedText(report)})</span>
        </caption>
        <TableHead titles={[l10n.t('Property'), l10n.t('Runs'), l10n.t('Seeds'), l10n.t('Shown'), runTitle]} />
        <tbody>
          {rows.map(({ name, property, cause, index }) => (
            <tr>
              <th scope="row">
                {name}
                {property.causes.length > 1 && <span class="pn-muted"> {l10n.t('cause {0}', index + 1)}</span>}
              </th>
              <td class="pn-amount">{l10n.t('{0} of {1}', cause.count, property.compared)}</td>
              <td class="pn-code">{seedsText(cause)}</td>
              <td>
                {runText(cause)} {cause.checker?.text}
                {cause.chaos && (
                  <details>
                    <summary>{l10n.t('By chance: {0}', cause.chance ?? '')}</summary>
                    <code class="pn-code">chaos: {JSON.stringify(cause.chaos)}</code>
                  </details>
                )}
              </td>
              <td>
                {cause.trace && (
                  <TraceButton of={keyOf(name, index, 'simulation')} what={l10n.t('the run')} {...shown} />
                )}{' '}
                {cause.checker?.trace && (
                  <TraceButton of={keyOf(name, index, 'checker')} what={l10n.t('the shorter run')} {...shown} />
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function comparedText({ properties, count }: SimulationReport): string {
  const violated = Object.values<SimulatedProperty>(properties).filter(({ causes }) => causes.length > 0)
  const compared = violated.reduce((sum, property) => sum + property.compared, 0)
  const all = violated.reduce((sum, property) => sum + property.count, 0)
  if (compared < all) return l10n.t('{0} of {1} violations were compared by the events before them', compared, all)
  return l10n.t(count === 1 ? 'from one run' : 'runs with the same events before the violation have the same cause')
}
