/** Parts of the model that were never exercised. */

import type { CheckReport, VacuityReport } from '../../../server/common/wire/report.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { neverTaken } from '../../../server/common/wire/text/transitions.js'

const titlesOf = (): Record<keyof VacuityReport, string> => ({
  antecedents: l10n.t('Conditions that were never true'),
  states: l10n.t('States never entered'),
  transitions: l10n.t('Transitions never taken'),
  guards: l10n.t('Guards that were never true'),
  neverFalse: l10n.t('Guards that were never false'),
  unhandledMessages: l10n.t('Messages sent but never handled'),
  undeliveredMessages: l10n.t('Messages sent but never delivered'),
  unreceivedMessages: l10n.t('Messages that a role handles but never received'),
  unsentMessages: l10n.t('Messages handled but never sent'),
  unseenObservations: l10n.t('Observations expected but never made'),
})

export function Vacuity({ report }: { report: CheckReport }) {
  const vacuity: Required<VacuityReport> = { neverFalse: [], ...report.vacuity, transitions: neverTaken(report) }
  const titles = titlesOf()
  const complete = report.statistics.complete && report.statistics.outside === 0
  const groups = (Object.keys(titles) as (keyof VacuityReport)[]).filter((key) => vacuity[key].length > 0)
  const count = groups.reduce((sum, key) => sum + vacuity[key].length, 0)
  if (count === 0) return null
  return (
    <section class="pn-vacuity">
      <h4>{l10n.t(complete ? 'Never exercised ({0})' : 'Never exercised in the explored part ({0})', count)}</h4>
      {groups.map((key) => (
        <section>
          <h5>
            {titles[key]} ({vacuity[key].length})
          </h5>
          <ul>
            {vacuity[key].map((text) => (
              <li class="pn-code">{text}</li>
            ))}
          </ul>
        </section>
      ))}
    </section>
  )
}
