/** Report of a doubt: one screen of findings, worst first. Traces and all other results open on demand. */

import { useMemo } from 'preact/hooks'
import type { DoubtReport } from '../../../server/common/report/doubt.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { doubtHeading, otherResults, type Results } from '../../../server/common/wording/blocks/doubt.js'
import { effortText } from '../../../server/common/wording/blocks/stateSpace.js'
import { doubtSections, isFlaw, killsText } from '../../../server/common/wording/doubt.js'
import { Blocks } from '../report/Blocks.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Warnings } from '../report/frame/Warnings.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { Findings } from './Findings.js'

/** Number of rows that the sections share while they are folded. */
const rows = 10

export function DoubtView({ report }: { report: DoubtReport }) {
  const { protocol, machines, statistics } = report
  const variations = [...report.bounds, ...report.faults]
  const traces: Traces = useMemo(
    () => Object.fromEntries(variations.flatMap(({ name, trace }) => (trace ? [[name, trace]] : []))),
    [report],
  )
  const charted = useMemo(() => machines && { protocol, machines }, [report])
  const opened = useOpenTrace(protocol, traces, undefined)
  const shown = { open: opened.open, onOpen: opened.setOpen, traceId: useOwnId('doubt') }
  const sections = doubtSections(report)
  const { accepted, killed, undecided, tolerated } = otherResults(report)
  const findings = (...results: Results[]) => {
    const found = results.filter(({ entries }) => entries.length > 0)
    return found.length > 0 && found.map((each) => <Findings {...each} {...shown} max={rows} />)
  }
  return (
    <article class="pn-check pn-doubt">
      <Blocks of={[doubtHeading(report)]} />
      <Warnings texts={report.warnings} />
      {sections.map(({ kind, ...section }) => (
        <Findings {...section} {...shown} tone={isFlaw(kind) ? 'bad' : 'open'} max={Math.floor(rows / sections.length)}>
          <OpenedTrace protocol={protocol} opened={opened} charted={charted} />
        </Findings>
      ))}
      <Details
        lead={
          <p class="pn-assumed">
            {sections.length > 0 && `${killsText(report)}. `}
            {l10n.t('A mutant is a copy of the protocol with one planted mistake.')}
          </p>
        }
        subjects={{
          [l10n.t('Mutants')]: findings(accepted, killed),
          [l10n.t('Faults and bounds')]: findings(undecided, tolerated),
          [l10n.t('Assumptions')]: (
            <>
              <Assumptions title={l10n.t('Properties')} assumptions={report.properties} />
              <Assumptions title={l10n.t('The model also assumes')} assumptions={report.assumptions} />
              <p class="pn-muted">{effortText(statistics)}</p>
            </>
          ),
        }}
      />
    </article>
  )
}
