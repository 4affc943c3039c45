/** The option `everyFailure`: adds a run for each other place that throws, hangs or breaks an invariant. No verdict changes. */

import { withAssumptions } from '../../../../common/wire/assumptions.js'
import type { CheckReport } from '../../../../common/wire/report.js'
import { plural } from '../../../../common/wire/text/amounts.js'
import { withOpenLimits } from '../../../../common/wire/text/smallPrint.js'
import { nodesAfter } from '../../../../common/wire/trace/presentState.js'
import { sentencesOf } from '../../../../common/wire/trace/reason.js'
import type { Trace } from '../../../../common/wire/trace/trace.js'
import { pure, substitutionsOf } from '../../../confinement/index.js'
import { propertiesOf } from '../../../properties/index.js'
import {
  FailureSearch,
  type FoundFailure,
  incidentsOf,
  prepared,
  stepFactsOf,
  unprepared,
} from '../../../search/index.js'
import { Model } from '../../../semantics/index.js'
import { loadTraceWriter, traceWriter } from '../../../traces/index.js'
import { withCauses } from '../../failureCauses.js'
import { FailurePlaces } from '../../failurePlaces.js'
import { withWarnings } from '../../report.js'
import { roundingText, searchedSteps, sentenceOf } from '../../sentences.js'
import type { Attempt, Proposals, Rule } from '../attempt.js'

const maxStates = 200_000
const maxRunsPerProperty = 10

export const showEveryFailure: Rule = (attempt) =>
  attempt.options.everyFailure ? { onReport: (report) => addRuns(report, attempt) } : undefined

function* addRuns(report: CheckReport, attempt: Attempt): Proposals {
  const names = propertiesOf(attempt.protocol).flatMap(([name, { kind, decidedBy }]) =>
    (kind === 'always' || kind === 'noUnhandledError' || decidedBy === 'deadlock') && report.properties[name]?.trace
      ? name
      : [],
  )
  if (names.length === 0) return report
  const model = pure(() => modelOf(attempt))
  const places = new Map(names.map((name) => [name, new FailurePlaces(model)]))
  const task = {
    names,
    isRelative: attempt.evidence.borders.isRelative,
    maxStates: Math.min(maxStates, statesToVisit(report)),
    onFailure: (failure: FoundFailure) => places.get(failure.property)!.add(failure),
  }
  const search = pure(() => new FailureSearch(model, task))
  yield { load: loadTraceWriter }
  yield { probe: search, hasGrace: true }

  const properties = { ...report.properties }
  const warnings = new Set<string>()
  for (const [name, { failures }] of places) {
    const keyOf = properties[name].kind === 'always' ? lastTransitionsOf : endOf
    const shown = keyOf(properties[name].trace!)
    const traces = failures.slice(0, maxRunsPerProperty).map(traceOfFailure)
    const otherTraces = traces.filter((trace) => keyOf(trace) !== shown)
    if (otherTraces.length > 0) properties[name] = { ...properties[name], otherTraces }
    properties[name] = pure(() => withCauses(model, name, properties[name]))
    const omitted = failures.length - traces.length
    if (omitted > 0) warnings.add(`“${name}” fails in ${plural(omitted, 'more way')}. Fix these first to see the rest.`)
  }
  const isCut = !search.isComplete || report.limits.some(({ limit }) => limit !== 'fingerprints')
  if (isCut && withOpenLimits(report).limits.length === 0)
    warnings.add('Not all states were searched for other failures, so there may be more.')
  return withWarnings(withAssumptions({ ...report, properties }, substitutionsOf(model)), warnings)
}

/** The model of the check, which has its steps cached, unless it reuses ids: then a run might not be real. */
function modelOf({ protocol, declared, evidence }: Attempt): Model {
  const incidents = incidentsOf(protocol)
  if (incidents.includes('manyIds') && !incidents.includes('freshIds'))
    return new Model(prepared(unprepared(protocol), declared, [...incidents, 'freshIds']))
  return evidence.borders.model ?? new Model(protocol)
}

/** As many as the check has expanded. After a reduction, each of those stands for many. */
function statesToVisit({ statistics: { distinct, complete, reductions }, limits }: CheckReport): number {
  if (complete && reductions) return Number.POSITIVE_INFINITY
  return distinct - (limits.find(({ limit }) => limit === 'seconds' || limit === 'states')?.cut ?? 0)
}

function traceOfFailure({ makeRun }: FoundFailure): Trace {
  const shown = pure(makeRun)
  const { model } = shown.run
  const trace = traceWriter().traceOfRun(shown, 'violation', sentenceOf(shown.run, shown.finding))
  return { ...trace, text: trace.text + roundingText({ model, stepFacts: stepFactsOf(model) }) }
}

/** Recognises the failure that the report shows already, although the check may have chosen another run to it. */
function endOf(trace: Trace): string {
  const last = nodesAfter(trace, trace.steps.length)
  const states = trace.nodes.map(({ id, role }) => JSON.stringify([role, last[id]?.status, last[id]?.value]))
  const step = trace.steps.at(-1)
  const hasThrown = step && Object.values(step.nodes).some(({ status }) => status === 'error')
  return JSON.stringify([states.sort(), hasThrown && [sentencesOf(trace.text)[0], step.text]])
}

/** The same for an invariant. */
function lastTransitionsOf(trace: Trace): string {
  if (searchedSteps(trace) === 0) return endOf(trace)
  const { action, taken } = trace.steps.at(-1)!
  const role = trace.nodes.find(({ id }) => 'node' in action && id === action.node)?.role
  return JSON.stringify([role, taken ?? action.type])
}
