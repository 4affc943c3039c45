/** Table of verdicts, with a button for each counterexample or witness. */

import type { CheckReport, PropertyReport } from '../../../server/common/wire/report.js'
import { storedDistanceText } from '../../../server/common/wire/storedReports.js'
import { expectationText, toneOf, verdictText } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { distanceText } from '../../../server/common/wire/trace/reason.js'
import { Code } from './Code.js'
import { ToneIcon } from './ToneIcon.js'
import { type Shown, TraceButton } from './TraceButton.js'

interface Props extends Shown {
  readonly report: CheckReport
  /** Texts that appear elsewhere in the output. */
  readonly said: readonly string[]
}

export function VerdictTable({ report, said, ...shown }: Props) {
  const properties = Object.entries<PropertyReport>(report.properties)
  if (!properties.length) return null
  const texts = properties.map(([name, { text, trace }]) => {
    const distance = trace && (report.assumed ? distanceText(trace) : storedDistanceText(text))
    // An open trace shows its own length.
    const redundant = distance && name === shown.open ? [distance, ...said] : said
    return redundant.reduce((rest, part) => rest.replace(part, ''), text).trim()
  })
  return (
    <section>
      <table class="pn-verdicts">
        <tbody>
          {properties.map(([name, property], index) => (
            <tr class={`pn-${toneOf(property)}`}>
              <td class="pn-verdict">
                <ToneIcon tone={toneOf(property)} />
                <span>
                  <b>{verdictText(property.verdict)}</b>
                  <span class="pn-expectation">{expectationText(property)}</span>
                </span>
              </td>
              <th scope="row">
                {name} <span class="pn-kind">{property.kind}</span>
              </th>
              <td>
                {texts[index] && texts[index] === texts[index - 1] ? (
                  <span class="pn-muted">{l10n.t('likewise')}</span>
                ) : (
                  <Code text={texts[index]} />
                )}
              </td>
              <td>{property.trace && <TraceButton of={name} what={traceNameOf(property)} {...shown} />}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

export const traceNameOf = ({ kind, verdict }: PropertyReport): string =>
  verdict === 'violated' ? l10n.t('counterexample') : l10n.t(kind === 'run' ? 'trace' : 'witness')
