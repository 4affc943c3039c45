/** Report of a doubt: one screen of findings, worst first. Traces and all other results open on demand. */

import { useMemo } from 'preact/hooks'
import {
  type DoubtEntry,
  type DoubtReport,
  doubtSections,
  isFlaw,
  killsText,
  worstText,
} from '../../../server/common/wire/doubt.js'
import { duration, number } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Code } from '../report/Code.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Heading } from '../report/frame/Heading.js'
import { Warnings } from '../report/frame/Warnings.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { Findings } from './Findings.js'

/** Number of rows that the sections share while they are folded. */
const rows = 10

export function DoubtView({ report }: { report: DoubtReport }) {
  const { protocol, mutants, machines, asExpected, statistics } = report
  const variations = [...report.bounds, ...report.faults]
  const traces: Traces = useMemo(
    () => Object.fromEntries(variations.flatMap(({ name, trace }) => (trace ? [[name, trace]] : []))),
    [report],
  )
  const charted = useMemo(() => machines && { protocol, machines }, [report])
  const opened = useOpenTrace(protocol, traces, undefined)
  const shown = { open: opened.open, onOpen: opened.setOpen, traceId: useOwnId('doubt') }
  const sections = doubtSections(report)
  const accepted = mutants.filter((each) => each.accepted && each.outcome !== 'killed')
  const undecided = variations.filter(({ outcome }) => outcome === 'undecided')
  const isBad = !asExpected || sections.some(({ kind }) => isFlaw(kind))
  const isOpen = sections.length > 0 || undecided.length > 0 || statistics.isCut
  const findings = (byTitle: Record<string, readonly DoubtEntry[]>) => {
    const found = Object.entries(byTitle).filter(([, entries]) => entries.length > 0)
    return (
      found.length > 0 && found.map(([title, entries]) => <Findings {...{ title, entries }} {...shown} most={rows} />)
    )
  }
  const worst = worstText(report)
  const notes = [
    !asExpected && l10n.t('not as expected'),
    accepted.length > 0 && l10n.t('{0} accepted', accepted.length),
    protocol,
    undecided.length > 0 && l10n.t('undecided with {0}', undecided.map(({ name }) => name).join('; ')),
  ]
  return (
    <article class="pn-check pn-doubt">
      <Heading tone={isBad ? 'bad' : isOpen ? 'open' : 'good'} notes={notes}>
        <Code text={worst ?? killsText(report)} />
      </Heading>
      <Warnings texts={report.warnings} />
      {sections.map(({ kind, ...section }) => (
        <Findings
          {...section}
          {...shown}
          tone={isFlaw(kind) ? 'bad' : 'open'}
          most={Math.floor(rows / sections.length)}
        >
          <OpenedTrace protocol={protocol} opened={opened} charted={charted} />
        </Findings>
      ))}
      <Details
        lead={
          <p class="pn-assumed">
            {worst && `${killsText(report)}. `}
            {l10n.t('A mutant is a copy of the protocol with one planted mistake.')}
          </p>
        }
        subjects={{
          [l10n.t('Mutants')]: findings({
            [l10n.t('Accepted survivors')]: accepted,
            [l10n.t('Killed mutants')]: mutants.filter(({ outcome }) => outcome === 'killed'),
          }),
          [l10n.t('Faults and bounds')]: findings({
            [l10n.t('Undecided faults and bounds')]: undecided,
            [l10n.t('Tolerated faults and bounds')]: variations.filter(({ outcome }) => outcome === 'holds'),
          }),
          [l10n.t('Assumptions')]: (
            <>
              <Assumptions title={l10n.t('Properties')} assumptions={report.properties} />
              <Assumptions title={l10n.t('The model also assumes')} assumptions={report.assumptions} />
              <p class="pn-muted">
                {l10n.t(
                  '{0} with {1} distinct states in {2}.',
                  l10n.count(statistics.checks, 'check'),
                  number(statistics.distinct),
                  duration(statistics.seconds),
                )}
              </p>
            </>
          ),
        }}
      />
    </article>
  )
}
