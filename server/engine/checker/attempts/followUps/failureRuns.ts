import type { StateValue } from 'xstate'
import { subjectOf } from '../../../../../protocols/model/errorSubject.js'
import { isMarkedBug } from '../../../../../protocols/model/refusal.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { nodesAfter } from '../../../../common/report/trace/presentState.js'
import type { Trace } from '../../../../common/report/trace/trace.js'
import { plural } from '../../../../common/util/amounts.js'
import { getOrMake } from '../../../../common/util/collections.js'
import { withAssumptions } from '../../../../common/wording/assumptions.js'
import { withOpenLimits } from '../../../../common/wording/smallPrint.js'
import { sentencesOf } from '../../../../common/wording/trace/reason.js'
import { type Hurriable, hurriedBy, inTask, isLateFor, pure, substitutionsOf } from '../../../confinement/index.js'
import { propertiesOf, propertyOf } from '../../../properties/index.js'
import {
  FailureSearch,
  type FoundFailure,
  incidentsOf,
  pathTo,
  prepared,
  stepFactsOf,
  unprepared,
} from '../../../search/index.js'
import { actionOf, actorOf, localEventOf, MachineError, Model, transitionId } from '../../../semantics/index.js'
import { loadTraceWriter, placeOf, traceWriter } from '../../../traces/index.js'
import { withCauses } from '../../failureCauses.js'
import { withWarnings } from '../../report.js'
import { roundingText, sentenceOf, stepCountAfterPrefix } from '../../sentences.js'
import { type Attempt, catchProtocolError } from '../attempt.js'

const maxStates = 200_000
const maxRunsPerProperty = 10

/** Implements `everyFailure`: adds a trace for every other location that throws, deadlocks or breaks an invariant. */
export async function showEveryFailure(report: CheckReport, attempt: Attempt): Promise<CheckReport> {
  if (!attempt.options.everyFailure) return report
  const names = propertiesOf(attempt.protocol).flatMap(([name, { kind, decidedBy }]) =>
    (kind === 'always' || kind === 'noUnhandledError' || decidedBy === 'deadlock') && report.properties[name]?.trace
      ? name
      : [],
  )
  if (names.length === 0) return report
  const model = pure(() => modelOf(attempt))
  const places = new Map(names.map((name) => [name, new FailureLocations(model)]))
  const task = {
    names,
    isRelative: attempt.observations.borders.isRelative,
    maxStates: Math.min(maxStates, statesToVisit(report)),
    onFailure: (failure: FoundFailure) => places.get(failure.property)!.add(failure),
  }
  const search = pure(() => new FailureSearch(model, task))
  await loadTraceWriter()
  await attempt.clock.runProbe(search, true)

  const properties = { ...report.properties }
  const warnings = new Set<string>()
  for (const [name, { failures }] of places) {
    const keyOf = properties[name].kind === 'always' ? lastTransitionsKey : finalStateKey
    const shown = keyOf(properties[name].trace!)
    const traces = await hurriedBy(attempt.options.signal, tracesOf(failures.slice(0, maxRunsPerProperty)))
    const otherTraces = traces.filter((trace) => keyOf(trace) !== shown)
    if (otherTraces.length > 0) properties[name] = { ...properties[name], otherTraces }
    properties[name] = await inTask(() => pure(() => withCauses(model, name, properties[name])))
    const omitted = failures.length - maxRunsPerProperty
    if (omitted > 0) warnings.add(`“${name}” fails in ${plural(omitted, 'more way')}. Fix these first to see the rest.`)
  }
  const isCut =
    !search.isComplete ||
    isLateFor(attempt.options.signal) ||
    report.limits.some(({ limit }) => limit !== 'fingerprints')
  if (isCut && withOpenLimits(report).limits.length === 0)
    warnings.add('Not all states were searched for other failures, so there may be more.')
  return withWarnings(withAssumptions({ ...report, properties }, substitutionsOf(model)), warnings)
}

/** The check's own model, which has cached steps, or a new model if reused ids could cause spurious runs. */
function modelOf({ protocol, declared, observations }: Attempt): Model {
  const incidents = incidentsOf(protocol)
  if (incidents.includes('manyIds') && !incidents.includes('freshIds'))
    return new Model(prepared(unprepared(protocol), declared, [...incidents, 'freshIds']))
  return observations.borders.model ?? new Model(protocol)
}

/** The failure search's state limit: the states that the check expanded, or infinity after a complete reduction. */
function statesToVisit({ statistics: { distinct, complete, reductions }, limits }: CheckReport): number {
  if (complete && reductions) return Number.POSITIVE_INFINITY
  return distinct - (limits.find(({ limit }) => limit === 'seconds' || limit === 'states')?.cut ?? 0)
}

/** Builds a trace for each failure, and stops early if time runs out. */
function* tracesOf(failures: readonly FoundFailure[]): Hurriable<Trace[]> {
  const traces: Trace[] = []
  for (const { makeRun } of failures) {
    if (yield) break
    const shown = makeRun()
    const { model } = shown.run
    const trace = yield* traceWriter().traceOfRun(shown, 'violation', sentenceOf(shown.run, shown.finding))
    traces.push({ ...trace, text: trace.text + roundingText({ model, stepFacts: stepFactsOf(model) }) })
  }
  return traces
}

/** Identifies a failure by its final state, so that a reported failure is recognised even by a different run. */
function finalStateKey(trace: Trace): string {
  const last = nodesAfter(trace, trace.steps.length)
  const states = trace.nodes.map(({ id, role }) => JSON.stringify([role, last[id]?.status, last[id]?.value]))
  const step = trace.steps.at(-1)
  const hasThrown = step && Object.values(step.nodes).some(({ status }) => status === 'error')
  return JSON.stringify([states.sort(), hasThrown && [sentencesOf(trace.text)[0], step.text]])
}

/** Identifies an invariant violation by the transitions of its last step. */
function lastTransitionsKey(trace: Trace): string {
  if (stepCountAfterPrefix(trace) === 0) return finalStateKey(trace)
  const { action, taken } = trace.steps.at(-1)!
  const role = trace.nodes.find(({ id }) => 'node' in action && id === action.node)?.role
  return JSON.stringify([role, taken ?? action.type])
}

// Decides which unhandled errors, deadlocks and invariant violations differ enough to get a trace of their own.

/** Maximum number of traces per failing location. One assertion may catch several bugs, by different transitions. */
const maxRunsPerLocation = 3

/** Groups the failures of one property by location. */
class FailureLocations {
  /** The first failure found, by location and then by the transition that led there. */
  readonly #failuresByLocation = new Map<string, Map<string, FoundFailure>>()

  constructor(readonly model: Model) {}

  add(failure: FoundFailure): void {
    const [place, way] = this.#locationOf(failure)
    const ways = getOrMake(this.#failuresByLocation, place, () => new Map<string, FoundFailure>())
    if (!ways.has(way) && ways.size < maxRunsPerLocation) ways.set(way, failure)
  }

  /** One failure per location first, followed by the other ways to reach those locations. */
  get failures(): FoundFailure[] {
    const byPlace = [...this.#failuresByLocation.values()].map((ways) => [...ways.values()])
    return [...byPlace.map(([first]) => first), ...byPlace.flatMap((ways) => ways.slice(1))]
  }

  #locationOf({ property, locals, last }: FoundFailure): [place: string, way: string] {
    const { nodes, localStates } = this.model
    const chartOf = (node: number) => localStates.all[locals[node]].chart
    if (!last) {
      const states = nodes.map(({ role }, node) => JSON.stringify([role, chartOf(node)?.status, chartOf(node)?.value]))
      return [[...new Set(states)].sort().join(), '']
    }
    const node = actorOf(this.model, last.action.kind, last.action.a)
    if (propertyOf(this.model.protocol, property)!.kind !== 'noUnhandledError') {
      const { type } = actionOf(this.model, last.action, last.before[last.action.a])
      return [JSON.stringify([nodes[node]?.role, last.step?.transitions.map(transitionId) ?? type]), '']
    }
    const { actor, stack } = last.step!.failure!
    // XState does not report a transition that throws.
    const before = localStates.all[last.before[node]].chart
    const type = localEventOf(this.model, last.action, last.before)?.event.type ?? ''
    const source = before?._nodes.findLast(({ transitions }) => transitions.has(type))
    const way = source ? `${source.id} on ${type}` : outerStateOf(before?.value)
    return [`${nodes[node].role} ${placeOf(stack)?.text ?? `${actor} ${way}`}`, way]
  }
}

/** The active state's path, cut at the first parallel state, whose regions would multiply one error into many. */
function outerStateOf(value: StateValue = ''): string {
  if (typeof value === 'string') return value
  const keys = Object.keys(value)
  return keys.length === 1 ? `${keys[0]}.${outerStateOf(value[keys[0]])}` : ''
}

/** Attaches a trace to the error that aborted the check. An unreduced search finds the trace. */
export async function attachRunToError(error: unknown, attempt: Attempt): Promise<never> {
  const isOfStep = error instanceof MachineError || isMarkedBug(error) || subjectOf(error).role !== undefined
  if (isOfStep && !attempt.options.untilViolation) await catchProtocolError(findRunToError(error as Error, attempt))
  throw error
}

async function findRunToError(error: Error, attempt: Attempt): Promise<void> {
  const task = { names: [], isRelative: false, maxStates, error, onFailure() {} }
  const search = await inTask(() => pure(() => new FailureSearch(new Model(attempt.protocol), task)))
  await loadTraceWriter()
  await attempt.clock.runProbe(search, true)
  const found = search.runToError
  if (!found) return
  const path = pathTo(found.run.states, found.finding.state)
  traceWriter().attachRun(
    error,
    await hurriedBy(attempt.options.signal, traceWriter().plainTraceOf(found.run, '', path, '')),
  )
}
