/** What follows each search in this process: advice, liveness properties, the runs to show, and its report. */

import { type Assumption, withAssumptions } from '../../../common/wire/assumptions.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { hurriedBy, inTask, pure, type SliceRunner, Slices } from '../../confinement/index.js'
import { type Advisor, auditSearch, blindSpotsOf, type Ended, Liveness, type SearchRunner } from '../../search/index.js'
import { clockOf, isLoosened } from '../../semantics/index.js'
import { loadTraceWriter, placeOf } from '../../traces/index.js'
import { examineWith } from '../audit.js'
import { hasMetAllBounds, withBounds } from '../bounds.js'
import { reportOf } from '../report.js'
import { shownRuns } from '../shownRuns.js'
import { withStalls } from '../stalls.js'
import type { Attempt } from './attempt.js'
import { gatherEvidence } from './evidence.js'
import { noteUntested } from './merge.js'
import type { PathJudging } from './pathJudging.js'
import { shortHorizonText, withHorizonAdvice } from './shortHorizon.js'

/**
 * @param speculate runs a slice of a probe, with a time limit
 * @returns `isFinished`: is nothing left that another check could continue?
 */
export async function concludeSearch(
  runner: SearchRunner,
  paths: PathJudging,
  ended: Ended | undefined,
  attempt: Attempt,
  speculate: SliceRunner,
) {
  const { search, options } = runner
  if (!ended) await inTask(() => pure(() => auditSearch(search)))
  const isUnseen = options.untilViolation || attempt.onlyCounts
  const advice = isUnseen || runner.isSuperseded || attempt.turns ? undefined : await adviceOn(runner)
  const liveness = new Liveness(search)
  // Save first: the liveness check and finer ticks take as long as the search, which an interruption must not lose.
  const hasPaths = liveness.isNeeded && search.store.isIndexed
  if (!ended && search.done && (hasPaths || search.model.clock)) await runner.save()
  const cut = ended === 'cancelled' ? ended : await paths.judge(liveness)
  const { seconds } = runner
  const runs = isUnseen || isLoosened(attempt.protocol) ? new Map() : await shownRuns(runner)
  const early = {
    search: ended,
    paths: cut,
    judgedStates: paths.judgedStates,
    ...advice,
    isDiskFull: search.store.files.folder.isFull,
  }
  if (search.findings.length > 0 || search.schedule.stuck) await loadTraceWriter()
  const finished = { search, options, ended: early, seconds }
  const found = paths.addEarlyVerdicts(
    await hurriedBy(options.signal, reportOf(finished, liveness, runs, attempt.audits)),
  )
  await gatherEvidence(attempt.evidence, runner, found, speculate)
  if (!isUnseen && !options.task?.overapproximates && !isLoosened(attempt.protocol))
    await new Slices().run(examineWith(attempt.audits, search, found))
  const bounded = hasMetAllBounds(search)
    ? await surveyed(found, runner)
    : await hurriedBy(options.signal, withStalls(found, search))
  const report = isUnseen ? bounded : noteUntested(bounded, await new Slices().run(blindSpotsOf(search, found)))
  return { report: withPremises(report, attempt, search.isRelative), isFinished: !ended && !(cut && hasPaths) }
}

/** A short search has no advisor yet. It needs one only if it is unfinished, or may have continued a long one. */
async function adviceOn(runner: SearchRunner): Promise<Advisor['latest'] | undefined> {
  const { search, progress } = runner
  const isCut = !search.done || search.cutByDepth > 0 || search.cutByInFlight > 0
  if (isCut || runner.checkpoint) progress.advisor ??= await runner.loadAdvisor?.()
  return inTask(() => progress.advisor?.conclude(search, () => runner.isGraceOver))
}

/** The survey heeds no limit and no signal: a `holds` must not stand without it, and it is short beside the search. */
async function surveyed(report: CheckReport, { search, options }: SearchRunner): Promise<CheckReport> {
  await new Slices().run(search.border.survey(search, search.outside > 0))
  return withBounds(report, search, options, [search.border.cutFacts])
}

/** @param isRelative has the search merged states that differ only in absolute time or in the size of growing numbers? */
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
