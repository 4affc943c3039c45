/** Report of a frontier: for each property, the minimal budgets that break it, with their runs. */

import { useMemo } from 'preact/hooks'
import type { FrontierReport } from '../../../server/common/report/frontier.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { muted, section } from '../../../server/common/wording/blocks/block.js'
import { limitText } from '../../../server/common/wording/blocks/check.js'
import { frontierBlocks, frontierRuns } from '../../../server/common/wording/blocks/frontier.js'
import { Blocks } from '../report/Blocks.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Warnings } from '../report/frame/Warnings.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'

export function FrontierView({ report }: { report: FrontierReport }) {
  const traceId = useOwnId('frontier')
  const { protocol, limits, assumptions } = report
  const { heading, table, effort } = frontierBlocks(report)
  const runs = useMemo(() => frontierRuns(report), [report])
  const traces: Traces = useMemo(() => Object.fromEntries(runs.map(({ key, trace }) => [key, trace])), [runs])
  const charted = useMemo(() => report.machines && { protocol, machines: report.machines }, [report])
  const opened = useOpenTrace(protocol, traces, undefined)
  const shown = runs.find(({ key }) => key === opened.open)
  const legend = l10n.t('The table shows the smallest budgets for each result. Larger budgets allow the same runs.')
  const subjects = {
    [l10n.t('Assumptions')]: (
      <>
        <Assumptions title={l10n.t('The model also assumes')} assumptions={assumptions} />
        <Blocks of={[section('effort', [effort, muted(legend)])]} />
      </>
    ),
  }
  return (
    <article class="pn-check">
      <Blocks of={[heading]} />
      <Warnings texts={[...limits.map(limitText), ...(report.warnings ?? [])]} />
      <Blocks of={[table]} shown={{ open: opened.open, onOpen: opened.setOpen, traceId }} />
      <div id={traceId}>
        {shown && <h4>{shown.title}</h4>}
        <OpenedTrace protocol={protocol} opened={opened} charted={charted} subjects={subjects} />
      </div>
      {!shown && <Details subjects={subjects} />}
    </article>
  )
}
