/** Table of the properties and deadlines of a simulation, with what the runs say about each. */
import { isOfOneRun } from '../../../server/common/wire/simulation/simulatedText.js'
import type {
  Judgement,
  SimulatedProperty,
  SimulationReport,
} from '../../../server/common/wire/simulation/simulation.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Code } from '../report/Code.js'
import { ToneIcon } from '../report/ToneIcon.js'
import { toneOfJudged } from './simulationHeadline.js'

export const judgementText = (judgement: Judgement): string =>
  ({
    violated: l10n.t('violated'),
    'not violated': l10n.t('not violated'),
    'not judged': l10n.t('not judged'),
    reached: l10n.t('reached'),
    'not reached': l10n.t('not reached'),
  })[judgement]

export function JudgementTable({ report }: { report: SimulationReport }) {
  const properties = Object.entries<SimulatedProperty>(report.properties)
  if (properties.length === 0) return null
  return (
    <section>
      <table class="pn-verdicts">
        <tbody>
          {properties.map(([name, property], index) => (
            <tr class={`pn-${toneOfJudged(property)}`}>
              <td class="pn-verdict">
                {!(property.asExpected && isOfOneRun(report, property)) && <ToneIcon tone={toneOfJudged(property)} />}
                <b>{judgementText(property.judgement)}</b>
              </td>
              <th scope="row">
                {name} <span class="pn-kind">{property.kind}</span>
              </th>
              <td>
                {property.text === properties[index - 1]?.[1].text ? (
                  <span class="pn-muted">{l10n.t('likewise')}</span>
                ) : (
                  <Code text={property.text} />
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
