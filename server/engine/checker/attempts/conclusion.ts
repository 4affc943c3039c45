/** Post-processes a local search: computes advice, checks liveness, picks the traces to show and builds the report. */

import type { Assumption } from '../../../common/report/assumptions.js'
import type { CheckReport } from '../../../common/report/report.js'
import { withAssumptions } from '../../../common/wording/assumptions.js'
import { hurriedBy, inTask, isLateFor, pure, type SliceRunner, unlessInterrupted } from '../../confinement/index.js'
import {
  type Advisor,
  auditSearch,
  blindSpotsOf,
  type Ended,
  type FairViolation,
  Liveness,
  type SearchRunner,
} from '../../search/index.js'
import { clockOf, isLoosened } from '../../semantics/index.js'
import { loadTraceWriter, placeOf } from '../../traces/index.js'
import { examineWith } from '../audit.js'
import { hasSeenAllBounds, withBounds } from '../bounds.js'
import type { Draft } from '../gate/draft.js'
import { limitsReached } from '../limits.js'
import { reportOf } from '../report.js'
import { shownRuns } from '../shownRuns.js'
import { withStalls } from '../stalls.js'
import type { Attempt } from './attempt.js'
import type { LivenessPasses } from './livenessPasses.js'
import { recordObservations } from './observations.js'
import { namesDecidedWithoutTrace, noteUntested } from './reports.js'
import { shortHorizonText, withHorizonAdvice } from './shortHorizon.js'

/**
 * @param speculate runs one slice of a probe under a timeout
 * @param show is offered the runs before they are shortened, and again before they are explained
 * @returns the report, and `isFinished`, which is false if a later check could resume this search
 */
export async function concludeSearch(
  runner: SearchRunner,
  paths: LivenessPasses,
  ended: Ended | undefined,
  attempt: Attempt,
  speculate: SliceRunner,
  show: (lassos: readonly FairViolation[]) => Promise<void>,
) {
  const { search, options } = runner
  await show([])
  if (!ended) await inTask(() => pure(() => auditSearch(search)))
  const isUnseen = options.untilViolation
  const advice = isUnseen || runner.isSuperseded || attempt.turns ? undefined : await sizeAdviceOn(runner)
  const liveness = new Liveness(search)
  // Save the checkpoint first: the liveness check and the searches with finer ticks are long, and may be interrupted.
  const hasPaths = liveness.isNeeded && search.store.isIndexed
  if (!ended && search.done && (hasPaths || search.model.clock)) await runner.save()
  const cut = ended === 'cancelled' ? ended : await paths.judge(liveness)
  const { seconds } = runner
  const runs = isUnseen || isLoosened(attempt.protocol) ? new Map() : await shownRuns(runner)
  await show(liveness.violations)
  const early = {
    search: ended,
    paths: cut,
    judgedStates: paths.judgedStates,
    ...advice,
    isDiskFull: search.store.files.folder.isFull,
  }
  if (search.findings.length > 0 || search.schedule.stuck) await loadTraceWriter()
  const finished = { search, options, ended: early, seconds }
  const proposed = await hurriedBy(options.signal, reportOf(finished, liveness, runs, attempt.audits))
  const found = await attempt.gate.pass(paths.addEarlyVerdicts(proposed), attempt)
  await recordObservations(attempt.observations, runner, found, speculate)
  if (!isUnseen && !options.task?.overapproximates && !isLoosened(attempt.protocol))
    await unlessInterrupted(options.signal, examineWith(attempt.audits, search, found))
  const bounded = hasSeenAllBounds(search)
    ? await attempt.gate.pass(await withScannedBounds(found, runner), attempt)
    : await hurriedBy(options.signal, withStalls(found, search))
  const blindSpots = isUnseen ? undefined : await unlessInterrupted(options.signal, blindSpotsOf(search, found))
  const report = withPremises(noteUntested(bounded, blindSpots ?? []), attempt, search.isRelative)
  return { report, isFinished: !ended && !(cut && hasPaths) && !isLateFor(options.signal) }
}

/** Explains why a search is large. The advisor is loaded only for a truncated search, or one with a checkpoint. */
async function sizeAdviceOn(runner: SearchRunner): Promise<Advisor['latest'] | undefined> {
  const { search, progress } = runner
  const isCut = !search.done || search.cutByDepth > 0 || search.cutByInFlight > 0
  if (isCut || runner.checkpoint) progress.advisor ??= await runner.loadAdvisor?.()
  return inTask(() => progress.advisor?.conclude(search, () => runner.isGraceOver))
}

/** Adds the bounds that truncated the search. The scan for them is cheap and essential, so no limit stops it. */
async function withScannedBounds(report: CheckReport, { search, options }: SearchRunner): Promise<Draft> {
  const mayCut = search.outside > 0
  const facts = await unlessInterrupted(options.signal, search.border.scanCuts(search, mayCut))
  if (facts || !mayCut) return withBounds(report, search, options, [search.border.cutFacts])
  const text = 'The check ended before it knew whether the bound cuts some transition every time.'
  const open = namesDecidedWithoutTrace(report).map((name) => [
    name,
    { kind: report.properties[name].kind, verdict: 'unknown', text },
  ])
  const limits = limitsReached(search, options, 'cancelled')
  return { ...report, limits, properties: { ...report.properties, ...Object.fromEntries(open) } }
}

/** Lists the search's assumptions in the report. @param isRelative true if it merged shifted times or counters */
export function withPremises(report: CheckReport, { protocol, premises }: Attempt, isRelative = false): CheckReport {
  const { ignoredOrders, orderRead, datesMatter, shortHorizon } = premises
  const { growing } = protocol
  const notes: Assumption[] = []
  if (!ignoredOrders)
    notes.push({ kind: 'ordersKept', place: placeOf(orderRead?.stack)?.text, tooMany: orderRead?.areTooMany })
  if (datesMatter)
    notes.push({ kind: 'datesKept', ...(shortHorizon && { reason: shortHorizonText(protocol, shortHorizon) }) })
  if (isRelative && growing)
    notes.push({ kind: 'probedGrowth', keys: growing.keys, apart: growing.apart, period: growing.period })
  else if (isRelative) notes.push({ kind: 'probedDate', horizon: clockOf(protocol)?.timing.horizon })
  return withAssumptions(shortHorizon ? withHorizonAdvice(report, protocol, shortHorizon) : report, notes)
}
