/** Report of a check on one screen: the verdict, then its trace or what it assumed. The rest is folded. */

import { useMemo } from 'preact/hooks'
import type { CheckReport, PropertyReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { present, section } from '../../../server/common/wording/blocks/block.js'
import {
  holdingNotes,
  reachedLimits,
  traceNameOf,
  verdicts,
  whatRan,
} from '../../../server/common/wording/blocks/check.js'
import { headingIn } from '../../../server/common/wording/exercise.js'
import { asFixed, fixedIn } from '../../../server/common/wording/fixes.js'
import {
  byUrgency,
  expectationNote,
  headlineOf,
  isPlain,
  notesBesideName,
  othersHold,
} from '../../../server/common/wording/headline.js'
import { briefAssumptions, warningsOf, withOpenLimits } from '../../../server/common/wording/smallPrint.js'
import { storedDistanceText } from '../../../server/common/wording/storedReports.js'
import { distanceText } from '../../../server/common/wording/trace/reason.js'
import { unknownSummaries } from '../../../server/common/wording/unknown/summary.js'
import { Statecharts } from '../chart/Statecharts.js'
import { useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { type Traces, useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { Blocks } from './Blocks.js'
import { Code } from './Code.js'
import { Assumptions } from './frame/Assumptions.js'
import { Details } from './frame/Details.js'
import { Heading } from './frame/Heading.js'
import { Warnings } from './frame/Warnings.js'
import { PropertyLine } from './PropertyLine.js'
import { TraceButton } from './TraceButton.js'
import { Fixes, Unknowns } from './Unknowns.js'
import { WhyItHolds } from './WhyItHolds.js'

export function CheckView({ report: given }: { report: CheckReport }) {
  const report = useMemo(() => asFixed(given), [given])
  const { followAdvice } = useHost()
  const traceId = useOwnId('check')
  const limited = withOpenLimits(report)
  const { protocol, properties, limits } = limited
  const traces = useMemo(() => tracesOf(report), [report])
  const charted = useMemo(() => report.machines && { protocol, machines: report.machines, report }, [report])
  const { tone, text, names } = headlineOf(report)
  const traced = byUrgency(properties).filter((name) => properties[name].trace)
  const first = traced.find((name) => !tone || properties[name].verdict === 'violated')
  const opened = useOpenTrace(protocol, traces, report.repeated ? undefined : first)
  const shown = { open: opened.open, onOpen: opened.setOpen, traceId }

  const all = Object.values<PropertyReport>(properties)
  const plain = all.filter(isPlain).length
  const heading = headingIn(report, { tone, text })
  const isGood = tone === 'good'
  const scope = notesBesideName(report)
  // Omit the list of properties if it would only repeat the heading.
  const others = all.length - plain - names.filter((name) => !isPlain(properties[name])).length
  const isFolded = report.repeated && !opened.trace
  const hasLine = isGood ? !!opened.trace && all.length > 1 : !isFolded && (others > 0 || traced.length > 1)
  const { verdict, asExpected, trace } = properties[names[0]] ?? {}
  const summaries = unknownSummaries(report)
  const isSummarised = summaries.some((each) => each.names.includes(names[0]))
  // Without a trace or a summary, show the verdict's text as the reason.
  const reason =
    !trace && !isSummarised && (verdict === 'violated' || verdict === 'unknown') && properties[names[0]].text
  const unknowns = <Unknowns report={report} />
  const warnings = <Warnings texts={warningsOf(report)} />
  const offered = isGood || !hasLine ? (traced.find((name) => name === opened.open) ?? traced.at(0)) : undefined
  const assumed = briefAssumptions(report).join(' · ')
  const beyond = (report.beyondBound ?? []).map(({ property }, _, runs) => (
    <TraceButton
      of={property}
      what={runs.length === 1 ? l10n.t('the run beyond the bound') : l10n.t('“{0}” beyond the bound', property)}
      {...shown}
    />
  ))
  const suspected = (report.suspicions ?? []).map(({ property }, _, runs) => (
    <TraceButton
      of={property}
      what={runs.length === 1 ? l10n.t('the run that may be stuck') : l10n.t('where “{0}” may be stuck', property)}
      {...shown}
    />
  ))
  const warned = [...beyond, ...suspected]
  const openProperty = traced.find((name) => runsOf(report, name).some(([key]) => key === opened.open))
  const runs = runsOf(report, openProperty ?? first).map(([key], index) => (
    <TraceButton of={key} what={l10n.t('run {0}', index + 1)} {...shown} />
  ))
  const unsaid = ({ text, trace }: PropertyReport, name: string) => {
    // An open trace shows its own length.
    const distance = trace && name === opened.open && (report.assumed ? distanceText(trace) : storedDistanceText(text))
    const said = present([distance, reason, opened.trace?.text])
    return said.reduce((rest, part) => rest.replace(part, ''), text).trim()
  }
  const subjects = {
    [l10n.t('Limits')]: limits.length > 0 && <Blocks of={[reachedLimits(limited)]} />,
    [l10n.t('What ran')]: report.functions && <Blocks of={[section('functions', whatRan(report))]} />,
    [l10n.t('Assumptions')]: report.assumptions.length > 0 && (
      <Assumptions title={l10n.t('The model assumes')} assumptions={report.assumptions} />
    ),
    [l10n.t('Properties')]: all.length > 0 && <Blocks of={[verdicts(report, unsaid)]} shown={shown} />,
    [l10n.t('State space')]: <Lazy load={() => import('../further/entry.js')} value={report} />,
  }
  // The small print stays above the run of a warning, so that the button of that run keeps its place.
  const hasSmallPrint = isGood || !opened.trace || (warned.length > 0 && first === undefined)
  return (
    <article class="pn-check">
      <Heading
        tone={heading.tone}
        notes={[
          (asExpected || names.length === 1) && expectationNote(properties[names[0]]),
          ...(isGood ? holdingNotes(report) : [protocol, !hasLine && plain > 0 && othersHold(plain), ...scope]),
        ]}
      >
        {heading.text}
      </Heading>
      {reason && (
        <p class={opened.trace ? 'pn-aftermath' : 'pn-reason'}>
          <Code text={reason} />
        </p>
      )}
      <Fixes report={report} />
      <StaleExpectation report={report} />
      {hasSmallPrint && unknowns}
      {hasLine && !isGood && <PropertyLine report={report} {...shown} open={openProperty} />}
      {hasSmallPrint && (
        <Details
          lead={
            <>
              {assumed && (
                <p class="pn-assumed" title={report.assumptions.join('\n')}>
                  {l10n.t('Assumes {0}', assumed)}
                </p>
              )}
              {offered !== undefined && <TraceButton of={offered} what={traceNameOf(properties[offered])} {...shown} />}
            </>
          }
          below={warnings}
          subjects={
            opened.trace
              ? undefined
              : { ...subjects, [l10n.t('Statechart')]: charted && <Statecharts charted={charted} /> }
          }
        />
      )}
      <WhyItHolds report={report} />
      {hasLine && isGood && <PropertyLine report={report} {...shown} />}
      {warned.length > 0 && <p class="pn-beyondbound">{warned}</p>}
      {runs.length > 1 && <p class="pn-beyondbound">{runs}</p>}
      <div id={traceId}>
        <OpenedTrace
          protocol={protocol}
          opened={opened}
          charted={charted}
          warnings={!hasSmallPrint && [unknowns, warnings]}
          applyFix={followAdvice && ((code) => followAdvice(report, code))}
          subjects={subjects}
        />
      </div>
    </article>
  )
}

/** After a fix, `expect` still fails the notebook in a terminal and in the Testing view. */
function StaleExpectation({ report }: { report: CheckReport }) {
  const { dropExpect } = useHost()
  const names = fixedIn(report)
  if (names.length === 0) return null
  return (
    <p class="pn-fix">
      {l10n.t('The cell still expects a violation, so it fails as a test.')}{' '}
      {dropExpect && (
        <button type="button" class="pn-advice" onClick={() => dropExpect(report, names)}>
          {l10n.t('Remove the expectation')}
        </button>
      )}
    </p>
  )
}

/** A property has both kinds of traces if a finer tick violates it inside the bound. Then its own one counts. */
function tracesOf(report: CheckReport): Traces {
  const { properties, beyondBound = [], suspicions = [] } = report
  const own = Object.keys(properties).flatMap((name) => runsOf(report, name))
  const warned = [...beyondBound, ...suspicions].map((trace) => [
    trace.property,
    properties[trace.property]?.trace ?? trace,
  ])
  return Object.fromEntries([...own, ...warned])
}

/** The traces of a property, with their keys. The key of the first is the property's name. */
function runsOf({ properties }: CheckReport, name = ''): [key: string, trace: Trace][] {
  const { trace, otherTraces = [] } = properties[name] ?? {}
  return trace ? [trace, ...otherTraces].map((each, index) => [index ? `${name}\n${index}` : name, each]) : []
}
