/** Table of a frontier: one row for each minimal combination of budgets, and one column for each budget. */

import {
  type Breaking,
  budgetEntries,
  budgetText,
  type FrontierProperty,
  type FrontierReport,
} from '../../../server/common/wire/frontier.js'
import { traitsOf } from '../../../server/common/wire/propertyKinds.js'
import { toneOf } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { ToneIcon } from '../report/ToneIcon.js'
import { type Shown, TraceButton } from '../report/TraceButton.js'

interface Props extends Shown {
  readonly report: FrontierReport
}

export function FrontierTable({ report, ...shown }: Props) {
  const columns = budgetEntries(report.upTo)
  return (
    <div class="pn-scroll">
      <table class="pn-budgets">
        <thead>
          <tr>
            <th scope="col">{l10n.t('Property')}</th>
            {columns.map(({ name }) => (
              <th scope="col" class="pn-amount">
                {name}
              </th>
            ))}
            <th scope="col" class="pn-meaning">
              {l10n.t('Result')}
            </th>
            <th scope="col">
              <span class="pn-hidden">{l10n.t('Run')}</span>
            </th>
          </tr>
        </thead>
        {Object.entries<FrontierProperty>(report.properties).map(([name, property]) => (
          <tbody>
            {property.minimal.length > 0 ? (
              property.minimal.map((one, index) => (
                <tr>
                  {index === 0 && <Name name={name} property={property} rows={property.minimal.length} />}
                  {budgetEntries(one.budgets).map(({ max }) => (
                    <td class={`pn-amount${max === 0 ? ' pn-muted' : ''}`}>{max}</td>
                  ))}
                  <td class="pn-meaning">{meaning(property, one)}</td>
                  <td>
                    <TraceButton of={keyOf(name, one.name)} what={l10n.t('trace')} {...shown} />
                  </td>
                </tr>
              ))
            ) : (
              <tr>
                <Name name={name} property={property} rows={1} />
                <td colSpan={columns.length + 2}>{property.text}</td>
              </tr>
            )}
            {property.minimal.length > 0 && (property.unknown.length > 0 || property.expected) && (
              <tr>
                <td colSpan={columns.length + 3} class="pn-muted">
                  {property.unknown.length > 0 ? property.text : expectation(property)}
                </td>
              </tr>
            )}
          </tbody>
        ))}
      </table>
    </div>
  )
}

/** Key of a run in the report. */
export const keyOf = (property: string, budgets: string): string => `${property}\n${budgets}`

function Name({ name, property, rows }: { name: string; property: FrontierProperty; rows: number }) {
  const { kind, asExpected, unknown, expected } = property
  const tone = unknown.length > 0 ? 'open' : toneOf({ ...property, asExpected: asExpected || !expected })
  return (
    <th scope="rowgroup" rowSpan={rows} class={`pn-${tone}`}>
      <span class="pn-verdict">
        <ToneIcon tone={tone} />
        <span>
          {name} <span class="pn-kind">{kind}</span>
        </span>
      </span>
    </th>
  )
}

const meaning = ({ kind }: FrontierProperty, { least }: Breaking) =>
  l10n.t(traitsOf(kind).isGoal ? 'reached' : 'violated') + (least ? '' : l10n.t('; smaller budgets may be enough'))

function expectation({ expected = [], asExpected }: FrontierProperty): string {
  const wanted = expected.length > 0 ? expected.map(budgetText).join(l10n.t(', or ')) : l10n.t('nothing')
  return asExpected ? l10n.t('As expected.') : l10n.t('Expected: {0}.', wanted)
}
