/** Builds the report of a single search. */

import { type CheckReport, type PropertyReport, unknownVacuity, type Verdict } from '../../common/report/report.js'
import { assuming } from '../../common/wording/assumptions.js'
import type { Hurriable } from '../confinement/index.js'
import { awaitedNames, isAlmostSure, isImplied, propertiesOf, propertyOf } from '../properties/index.js'
import { type Liveness, mayPend, type Search, type ShownRun } from '../search/index.js'
import { machinesOf } from '../traces/index.js'
import type { Audit, FinishedSearch } from './audit.js'
import { limitsReached, uncheckedText, unknownText } from './limits.js'
import { pathVerdict } from './pathVerdict.js'
import { boundsOf, stepCountAfterPrefix } from './sentences.js'
import { deadEndVerdict, findingVerdict, unreachableVerdict } from './stateVerdicts.js'

/** @param runs by property, a shorter or canonical run to show instead of the run that the search found */
export function* reportOf(
  finished: Omit<FinishedSearch, 'isComplete'>,
  liveness: Liveness,
  runs: ReadonlyMap<string, ShownRun>,
  audits: readonly Audit[],
): Hurriable<CheckReport> {
  const { search, options, ended, seconds } = finished
  const { model } = search
  const { protocol } = model
  const ofSearch = limitsReached(search, options, ended.search, ended.isDiskFull)
  const complete = search.done && ofSearch.length === 0
  const limits = ofSearch.length === 0 ? limitsReached(search, options, ended.paths) : ofSearch
  const notes = audits.flatMap(({ read }) => read?.({ ...finished, isComplete: complete }) ?? [])
  const unjudged = liveness.finished ? [] : liveness.undecided
  const judgedStates = ended.judgedStates ?? 0
  const properties: Record<string, PropertyReport> = {}
  for (const [name, property] of propertiesOf(protocol)) {
    const finding = search.findings.find((found) => found.property === name)
    const { kind, decidedBy, demand } = property
    const proof = search.schedule.proved?.get(name)
    const isCovered = search.schedule.proved ? proof !== undefined : complete
    const isUnjudged = unjudged.includes(name)
    const unknown = isUnjudged
      ? uncheckedText(search, limits, judgedStates)
      : isCovered
        ? undefined
        : unknownText(search, limits, property)
    const isOfPaths = decidedBy === 'path' || (finding === undefined && mayPend(model, name))
    const judged =
      property.kind === 'noDeadEnd'
        ? yield* deadEndVerdict(liveness, name, property.states, unknown)
        : property.kind === 'noUnreachableState'
          ? unreachableVerdict(search, property.states, unknown)
          : demand && isOfPaths
            ? yield* pathVerdict(liveness, name, demand, unknown)
            : yield* findingVerdict(search, property, finding, unknown, runs.get(name), proof?.facts)
    if (isImplied(property) && isFindingThreadDependent(search, name, judged.trace)) {
      properties[name] = { kind, verdict: 'unknown', text: '', asExpected: false }
      continue
    }
    const expected = options.expect?.[name]
    const untested =
      judged.verdict === 'holds' && !judged.trace ? notes.flatMap((each) => each.untested?.(name, property) ?? []) : []
    if (judged.verdict === 'holds' && demand && isOfPaths && isAlmostSure(model.protocol, property))
      untested.unshift({ kind: 'almostSure' })
    properties[name] = {
      kind,
      ...judged,
      ...(untested.length > 0 && { untested }),
      ...(proof && { proof }),
      ...(judged.verdict === 'unknown' &&
        search.sampled &&
        !search.schedule.unknownText && { hints: [{ kind: 'walks' }] }),
      ...(judged.verdict === 'unknown' && search.model.starts.areDrawn && { hints: [{ kind: 'drawnStarts' }] }),
      ...(judged.verdict === 'unknown' && isUnjudged && { hints: [{ kind: 'partlyJudged', states: judgedStates }] }),
      ...(expected && { expected }),
      asExpected: judged.verdict === (expected ?? 'holds'),
    }
  }
  const verdicts = Object.values(properties).map(({ verdict }) => verdict)
  // The `undefined` placeholders, which the audits fill in, fix the order of the fields in JSON.
  let report: CheckReport = {
    type: 'check',
    version: 1,
    protocol: protocol.name,
    ...assuming([]),
    impossibleFaults: undefined,
    warnings: undefined,
    verdict: overallVerdict(verdicts, complete),
    asExpected: verdicts.length ? Object.values(properties).every((property) => property.asExpected) : complete,
    properties,
    statistics: statisticsOf(search, seconds, complete),
    limits,
    estimate: undefined,
    large: undefined,
    growing: undefined,
    vacuity: unknownVacuity,
    exercised: undefined,
    machines: machinesOf(protocol),
  }
  for (const each of notes) report = each.annotate?.(report) ?? report
  // Recompute the statistics to include the local steps that the audits computed.
  report = { ...report, statistics: statisticsOf(search, seconds, complete) }
  return Object.fromEntries(Object.entries(report).filter(([, value]) => value !== undefined)) as CheckReport
}

/** The liveness violations that a pass over the first BFS levels of a running search has found. */
export function* violationsIn(liveness: Liveness): Hurriable<Record<string, Omit<PropertyReport, 'asExpected'>>> {
  const verdicts: Record<string, Omit<PropertyReport, 'asExpected'>> = {}
  for (const name of liveness.undecided) {
    const property = propertyOf(liveness.search.model.protocol, name)!
    const unknown = 'The search goes on.'
    const judged = yield* property.kind === 'noDeadEnd'
      ? deadEndVerdict(liveness, name, property.states, unknown)
      : pathVerdict(liveness, name, property.demand!, unknown)
    if (judged.trace) verdicts[name] = { kind: property.kind, ...judged }
  }
  return verdicts
}

/**
 * True if the trace was found in the last, unfinished BFS level, for a property that does not keep the search going.
 * With a different number of threads, the search might have missed that trace.
 */
const isFindingThreadDependent = (search: Search, name: string, trace: PropertyReport['trace']): boolean =>
  trace !== undefined &&
  search.result.endedInLevel &&
  search.result.levelEnds.length > 0 &&
  stepCountAfterPrefix(trace) >= search.result.counts.depth &&
  !awaitedNames(search.model.protocol).includes(name)

function statisticsOf(search: Search, seconds: number, complete: boolean): CheckReport['statistics'] {
  const { distinct, generated, depth, outside, localSteps, configurations } = search.result.counts
  const bounds = outside > 0 && boundsOf(search)
  return {
    distinct,
    generated,
    depth,
    seconds,
    memoryBytes: search.result.bytes,
    outside,
    ...(bounds && { bounds }),
    missProbability: search.storage?.missProbability ?? 0,
    localSteps,
    configurations,
    complete,
    ...(search.result.endedInLevel && { wholeLevels: true }),
    ...(search.storage && { storage: search.storage }),
    ...(search.reductions && { reductions: search.reductions }),
    ...search.schedule.statistics,
  }
}

/** Prepends warnings to a report. New warnings come first, because a folded view shows only the first warning. */
export function withWarnings<Report extends Pick<CheckReport, 'warnings'>>(
  report: Report,
  more: ReadonlySet<string>,
): Report {
  return more.size === 0 ? report : { ...report, warnings: [...more, ...(report.warnings ?? [])] }
}

export function overallVerdict(verdicts: readonly Verdict[], complete: boolean): Verdict {
  if (verdicts.includes('violated')) return 'violated'
  if (verdicts.includes('unknown')) return 'unknown'
  return verdicts.length || complete ? 'holds' : 'unknown'
}
