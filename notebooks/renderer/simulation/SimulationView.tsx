/** Report of a simulation: the result, a run that is short or shows a violation, and the main plot. The rest is folded. */

import { useMemo } from 'preact/hooks'
import { keyFigures, keyNotes } from '../../../server/common/plots/keyFigures.js'
import {
  firstRunOf,
  type SimulatedProperty,
  type SimulationReport,
} from '../../../server/common/report/simulation/simulation.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { muted } from '../../../server/common/wording/blocks/block.js'
import {
  causeLine,
  causesTitle,
  coverageGaps,
  coverageTotals,
  judgements,
  judgementText,
  simulationHeadline,
  simulationSummary,
  slowPropertyLine,
  toneOfJudged,
} from '../../../server/common/wording/blocks/simulation.js'
import { coverageOfRuns } from '../../../server/common/wording/chartCoverage.js'
import { notSimulatedText } from '../../../server/common/wording/simulatedText.js'
import { Statecharts } from '../chart/Statecharts.js'
import { LazyPlots } from '../plots/LazyPlots.js'
import { Blocks } from '../report/Blocks.js'
import { Code } from '../report/Code.js'
import { Assumptions } from '../report/frame/Assumptions.js'
import { Details } from '../report/frame/Details.js'
import { Warnings } from '../report/frame/Warnings.js'
import { PropertyLine } from '../report/PropertyLine.js'
import { type Shown, TraceButton } from '../report/TraceButton.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'

export function SimulationView({ report }: { report: SimulationReport }) {
  const traceId = useOwnId('simulation')
  const { protocol, properties } = report
  const traces = useMemo(() => tracesOf(report), [report])
  const charted = useMemo(() => {
    const exercised = { ...coverageOfRuns(report), statistics: {} }
    return report.machines && { protocol, machines: report.machines, report: exercised }
  }, [report])
  const { heading, named, world } = simulationSummary(report)
  const lead = named.length > 0 ? properties[named[0]] : undefined
  const traced = lead && firstKeyOf(traces, named[0])
  const hasRun = firstRunKey in traces
  // An author who plots a run has chosen how to look at it.
  const showsRun = report.driven || (hasRun && !report.plotted)
  const opened = useOpenTrace(protocol, traces, traced ?? (showsRun ? firstRunKey : undefined))
  const shown = { open: opened.open, onOpen: opened.setOpen, traceId }
  const leftOut = !traced && report.notSimulated && notSimulatedText(report.notSimulated)
  const warnings = (
    <>
      <Warnings texts={[...warningsOf(report, named), ...(report.warnings ?? [])]} />
      <Blocks of={[slowPropertyLine(report)]} />
    </>
  )
  const subjects = {
    [l10n.t('Properties')]: (Object.keys(properties).length > 0 || hasRun) && (
      <>
        <Blocks of={[judgements(report)]} />
        {Object.entries<SimulatedProperty>(properties).map(([name, property]) => (
          <Causes name={name} property={property} {...shown} />
        ))}
        {hasRun && (
          <p>
            <TraceButton of={firstRunKey} what={l10n.t('the first run')} {...shown} />
          </p>
        )}
      </>
    ),
    [l10n.t('Assumptions')]: <Assumptions title={l10n.t('The simulated world')} assumptions={world} />,
    [l10n.t('Coverage')]: (
      <>
        <Blocks of={[...coverageGaps(report), coverageTotals(report.coverage)]} />
        {report.coverage.curve.steps.length > 1 && <LazyPlots value={{ type: 'coverage', report }} />}
      </>
    ),
  }
  return (
    <article class="pn-check pn-simulation">
      <Blocks of={[{ ...heading, notes: [...heading.notes, leftOut] }]} />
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

/** The causes of a violation, each with an example run, and the checker's run if it is shorter. */
function Causes({ name, property, ...shown }: Shown & { name: string; property: SimulatedProperty }) {
  if (property.causes.length === 0) return null
  return (
    <section class="pn-causes">
      <h4>{causesTitle(name, property)}</h4>
      {property.causes.map(({ trace, checker, chaos }, index) => (
        <div>
          <Blocks of={[causeLine(property, index), checker && muted(checker.text)]} />
          {trace && <TraceButton of={keyOf(name, index, 'simulation')} what={l10n.t('the run')} {...shown} />}{' '}
          {checker?.trace && (
            <TraceButton of={keyOf(name, index, 'checker')} what={l10n.t('the shorter run')} {...shown} />
          )}
          {chaos && (
            <details>
              <summary>{l10n.t('The faults as an option')}</summary>
              <code class="pn-code">chaos: {JSON.stringify(chaos)}</code>
            </details>
          )}
        </div>
      ))}
    </section>
  )
}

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
      report={{ ...report, properties: Object.fromEntries(violated) }}
      open={open && propertyOf(open)}
      onOpen={(name) => onOpen(name && firstKeyOf(traces, name))}
      traceId={traceId}
    />
  )
}

/** The figures with which the report of a simulation begins. */
function KeyFigures({ report }: { report: SimulationReport }) {
  const [figures, notes] = [keyFigures(report), keyNotes(report)]
  if (notes.length === 0) return null
  return (
    <div class="pn-key-figures">
      {figures.length > 0 && (
        <dl>
          {figures.map(({ label, value, margin }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>
                {value} {margin && <small title={l10n.t('95% confidence interval')}>{margin}</small>}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {notes.map((note) => (
        <p key={note}>
          <Code text={note} />
        </p>
      ))}
    </div>
  )
}

/** Key of a run. @param cause index of the cause in its property @param by program that found the run */
const keyOf = (property: string, cause: number, by: 'simulation' | 'checker'): string =>
  JSON.stringify([property, cause, by])

/** Key of the trace of the whole first run. */
const firstRunKey = 'the first run'

/** Traces by their keys, in the order of the report. */
const tracesOf = (report: SimulationReport): Traces =>
  Object.fromEntries([
    ...Object.entries<SimulatedProperty>(report.properties).flatMap(([name, { causes }]) =>
      causes.flatMap(({ trace, checker }, cause) => [
        ...(trace ? [[keyOf(name, cause, 'simulation'), trace] as const] : []),
        ...(checker?.trace ? [[keyOf(name, cause, 'checker'), checker.trace] as const] : []),
      ]),
    ),
    ...[firstRunOf(report) ?? []].flat().map((trace) => [firstRunKey, trace] as const),
  ])

/** Name of the property that the run with this key violates; `undefined` for {@link firstRunKey}. */
const propertyOf = (key: string): string | undefined => (key === firstRunKey ? undefined : JSON.parse(key)[0])

/** Key of the run that shows the most frequent cause of a violation; `undefined` if there is no such run. */
const firstKeyOf = (traces: Traces, property: string): string | undefined =>
  Object.keys(traces).find((key) => propertyOf(key) === property)
