/** Report of a frontier: for each property, the minimal budgets that break it, with their runs. */

import { useMemo } from 'preact/hooks'
import { budgetText, type FrontierProperty, type FrontierReport } from '../../../server/common/wire/frontier.js'
import { duration, number } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { limitText } from '../../../server/common/wire/text/smallPrint.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Heading } from '../report/frame/Heading.js'
import { Warnings } from '../report/frame/Warnings.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { FrontierTable, keyOf } from './FrontierTable.js'

export function FrontierView({ report }: { report: FrontierReport }) {
  const traceId = useOwnId('frontier')
  const { protocol, upTo, limits, assumptions, asExpected, statistics } = report
  const properties: [string, FrontierProperty][] = Object.entries(report.properties)
  const breaking = useMemo(
    () =>
      new Map(properties.flatMap(([name, { minimal }]) => minimal.map((one) => [keyOf(name, one.name), one] as const))),
    [report],
  )
  const traces: Traces = useMemo(
    () => Object.fromEntries([...breaking].map(([key, { trace }]) => [key, trace])),
    [breaking],
  )
  const charted = useMemo(() => report.machines && { protocol, machines: report.machines }, [report])
  const opened = useOpenTrace(protocol, traces, undefined)
  const { open, setOpen } = opened
  const shown = open === undefined ? undefined : breaking.get(open)
  const isOpen = properties.some(([, { unknown }]) => unknown.length > 0)
  const isBroken = properties.some(([, { verdict }]) => verdict === 'violated')
  const tone = isOpen ? 'open' : asExpected && !isBroken ? 'good' : 'bad'
  const remark = isOpen ? l10n.t('some results are unknown') : !asExpected && l10n.t('not as expected')
  const { budgets, checks, distinct, seconds } = statistics
  const subjects = {
    [l10n.t('Assumptions')]: (
      <>
        <Assumptions title={l10n.t('The model also assumes')} assumptions={assumptions} />
        <p class="pn-muted">
          {l10n.t(
            '{0} of budgets, explored by {1} with {2} distinct states in {3}. The table shows the smallest budgets for each result. Larger budgets allow the same runs.',
            l10n.count(budgets, 'combination'),
            l10n.count(checks, 'check'),
            number(distinct),
            duration(seconds),
          )}
        </p>
      </>
    ),
  }
  return (
    <article class="pn-check">
      <Heading tone={tone} notes={[remark, protocol]}>
        {l10n.t('Fault budgets up to {0}', budgetText(upTo))}
      </Heading>
      <Warnings texts={[...limits.map(limitText), ...(report.warnings ?? [])]} />
      <FrontierTable report={report} open={open} onOpen={setOpen} traceId={traceId} />
      <div id={traceId}>
        {shown && <h4>{l10n.t('With {0}:', shown.name)}</h4>}
        <OpenedTrace protocol={protocol} opened={opened} charted={charted} subjects={subjects} />
      </div>
      {!shown && <Details subjects={subjects} />}
    </article>
  )
}
