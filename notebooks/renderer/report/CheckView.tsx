/** Report of a check: the verdict first, then the reasons for it. */

import { useMemo } from 'preact/hooks'
import { type Estimate, estimateText } from '../../../server/wire/estimate.js'
import type { CheckReport } from '../../../server/wire/report.js'
import { capital } from '../../../server/wire/text/amounts.js'
import { l10n } from '../../../server/wire/text/l10n.js'
import { Statecharts } from '../chart/Statecharts.js'
import { Icon } from '../icons.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { Code } from './Code.js'
import { headlineOf } from './headline.js'
import { LargeParts } from './LargeParts.js'
import { Limit } from './Limit.js'
import { Statistics } from './Statistics.js'
import { ToneIcon } from './ToneIcon.js'
import { Vacuity } from './Vacuity.js'
import { VerdictTable } from './VerdictTable.js'

export function CheckView({ report }: { report: CheckReport }) {
  const traceId = useOwnId('check')
  const { protocol, properties, assumptions, limits } = report
  const traces = useMemo(() => tracesOf(properties), [properties])
  const charted = useMemo(
    () => report.machines && { protocol: report.protocol, machines: report.machines, report },
    [report],
  )
  const opened = useOpenTrace(protocol, traces, firstViolated(report))
  const { tone, text } = headlineOf(report)
  return (
    <article class="pn-check">
      <h3 class={`pn-headline pn-${tone}`}>
        <ToneIcon tone={tone} size={20} />
        <span>{text}</span>
      </h3>
      {limits.map((limit) => (
        <Limit limit={limit} />
      ))}
      {report.warnings?.map((warning) => (
        <p class="pn-limit">
          <Icon name="warning" />
          <span>
            <Code text={warning} />
          </span>
        </p>
      ))}
      {report.estimate && <p class="pn-growth">{remaining(report.estimate)}</p>}
      <LargeParts report={report} />
      <VerdictTable report={report} open={opened.open} onOpen={opened.setOpen} traceId={traceId} />
      <div id={traceId}>
        <OpenedTrace protocol={protocol} opened={opened} charted={charted} />
      </div>
      {!opened.trace && charted && <Statecharts charted={charted} />}
      {assumptions.length > 0 && (
        <section class="pn-assumptions">
          <h4>{l10n.t('The model assumes')}</h4>
          <ul>
            {assumptions.map((assumption) => (
              <li>{assumption}</li>
            ))}
          </ul>
        </section>
      )}
      <Statistics report={report} />
      <Vacuity report={report} />
    </article>
  )
}

const remaining = (estimate: Estimate): string =>
  estimate.states ? l10n.t('Remaining work: {0}.', estimateText(estimate)) : `${capital(estimateText(estimate))}.`

const tracesOf = (properties: CheckReport['properties']): Traces =>
  Object.fromEntries(Object.entries(properties).flatMap(([name, { trace }]) => (trace ? [[name, trace]] : [])))

/** Name of the first violated property with a counterexample. Its trace is open at first. */
const firstViolated = ({ properties }: CheckReport): string | undefined =>
  Object.keys(properties).find((name) => properties[name].verdict === 'violated' && properties[name].trace)
