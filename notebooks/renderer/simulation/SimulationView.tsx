/** Report of a simulation: the result, a run that is short or shows a violation, and the main plot. The rest is folded. */

import { useMemo } from 'preact/hooks'
import { coverageOfRuns } from '../../../server/common/wire/chart/chartCoverage.js'
import { notSimulated, simulatedText } from '../../../server/common/wire/simulation/simulatedText.js'
import type { SimulatedProperty, SimulationReport } from '../../../server/common/wire/simulation/simulation.js'
import { number } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Statecharts } from '../chart/Statecharts.js'
import { LazyPlots } from '../plots/LazyPlots.js'
import { Code } from '../report/Code.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Heading } from '../report/frame/Heading.js'
import { Warnings } from '../report/frame/Warnings.js'
import { PropertyLine } from '../report/PropertyLine.js'
import { type Shown, TraceButton } from '../report/TraceButton.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { CausesTable } from './CausesTable.js'
import { firstKeyOf, firstRunKey, propertyOf, tracesOf } from './causes.js'
import { JudgementTable, judgementText } from './JudgementTable.js'
import { KeyFigures } from './KeyFigures.js'
import { simulationHeadline, toneOfJudged } from './simulationHeadline.js'

export function SimulationView({ report }: { report: SimulationReport }) {
  const traceId = useOwnId('simulation')
  const { protocol, scenario, properties, count } = report
  const traces = useMemo(() => tracesOf(report), [report])
  const charted = useMemo(() => {
    const exercised = { ...coverageOfRuns(report), statistics: {} }
    return report.machines && { protocol, machines: report.machines, report: exercised }
  }, [report])
  const headline = simulationHeadline(report)
  const [name] = headline?.names ?? []
  const lead = headline?.tone && headline.tone !== 'good' ? properties[name] : undefined
  const traced = lead && firstKeyOf(traces, name)
  const hasRun = firstRunKey in traces
  // An author who plots a run has chosen how to look at it.
  const showsRun = report.driven || (hasRun && !report.plotted)
  const opened = useOpenTrace(protocol, traces, traced ?? (showsRun ? firstRunKey : undefined))
  const shown = { open: opened.open, onOpen: opened.setOpen, traceId }
  const subject = scenario ? `${protocol}, ${scenario}` : protocol
  const share =
    lead?.judgement === 'violated' && count > 1 && l10n.t('{0} of {1}', number(lead.count), l10n.count(count, 'run'))
  const leftOut = !traced && report.world.find((phrase) => phrase.startsWith(notSimulated))
  const warnings = (
    <Warnings texts={[...warningsOf(report, lead ? (headline?.names ?? []) : []), ...(report.warnings ?? [])]} />
  )
  const subjects = {
    [l10n.t('Properties')]: (Object.keys(properties).length > 0 || hasRun) && (
      <>
        <JudgementTable report={report} />
        <CausesTable report={report} {...shown} />
        {hasRun && (
          <p>
            <TraceButton of={firstRunKey} what={l10n.t('the first run')} {...shown} />
          </p>
        )}
      </>
    ),
    [l10n.t('Assumptions')]: (
      <Assumptions
        title={l10n.t('The simulated world')}
        assumptions={share ? [simulatedText(report), ...report.world] : report.world}
      />
    ),
    [l10n.t('Coverage')]: <LazyPlots value={{ type: 'coverage', report }} />,
  }
  return (
    <article class="pn-check pn-simulation">
      <Heading
        tone={headline?.tone}
        notes={[
          lead?.asExpected && l10n.t('as expected'),
          headline && subject,
          share || simulatedText(report),
          leftOut,
        ]}
      >
        {headline?.text ?? subject}
      </Heading>
      {lead && !traced && (
        <p class={opened.trace ? 'pn-aftermath' : 'pn-reason'}>
          <Code text={lead.text} />
        </p>
      )}
      {!traced && <KeyFigures report={report} />}
      <Violated report={report} traces={traces} {...shown} />
      <div id={traceId}>
        <OpenedTrace protocol={protocol} opened={opened} charted={charted} warnings={warnings} subjects={subjects} />
      </div>
      {!opened.trace && warnings}
      {traced && <KeyFigures report={report} />}
      <div class="pn-results">
        <LazyPlots value={report} />
        {!opened.trace && (
          <Details subjects={{ ...subjects, [l10n.t('Statechart')]: charted && <Statecharts charted={charted} /> }} />
        )}
      </div>
    </article>
  )
}

/** Properties that are neither fine nor violated, and that the heading does not name. */
const warningsOf = ({ properties }: SimulationReport, named: readonly string[]): string[] =>
  Object.entries<SimulatedProperty>(properties)
    .filter(([name, each]) => !named.includes(name) && each.judgement !== 'violated' && toneOfJudged(each) !== 'good')
    .map(([name, { judgement }]) => `“${name}”: ${judgementText(judgement)}`)

interface ViolatedProps extends Shown {
  readonly report: SimulationReport
  readonly traces: Traces
}

/** Lists the violated properties, so that the user can open a run for each. Omitted if it would repeat the heading. */
function Violated({ report, traces, open, onOpen, traceId }: ViolatedProps) {
  const violated = Object.entries<SimulatedProperty>(report.properties)
    .filter(([, { judgement }]) => judgement === 'violated')
    .map(([name, { text, asExpected }]) => {
      const trace = traces[firstKeyOf(traces, name) ?? '']
      return [name, { kind: 'run', verdict: 'violated', text, asExpected, trace }] as const
    })
  if (violated.length === 0) return null
  if (violated.length === 1 && simulationHeadline(report)?.names[0] === violated[0][0]) return null
  return (
    <PropertyLine
      properties={Object.fromEntries(violated)}
      open={open && propertyOf(open)}
      onOpen={(name) => onOpen(name && firstKeyOf(traces, name))}
      traceId={traceId}
    />
  )
}
