import { type Machines, type Protocol, ProtocolError, type View } from '../../../protocols/model/index.js'
import { auditsOf } from '../../audits/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { reportText } from '../../common/text/report.js'
import { withText } from '../../common/text/style.js'
import { heedingInvariants } from '../../common/util/invariant.js'
import { holdingPatches, inTask, isLateFor, watchLateEvents } from '../confinement/index.js'
import type { CheckOptions, SearchOptions } from '../search/index.js'
import { placed } from '../semantics/index.js'
import { unexplained } from '../traces/index.js'
import { applyCaveats } from './attempts/applyCaveats.js'
import type { Attempt } from './attempts/attempt.js'
import { type EarlierBug, earlierBugsOf } from './attempts/earlierBugs.js'
import { checkFirst, firstAttempt } from './attempts/first.js'
import { noteInterruption } from './attempts/reports.js'
import type { CheckHelpers, FirstAttempt, RemoteSearch } from './attempts/searches.js'
import { thresholds } from './attempts/thresholds.js'
import { withBoundTexts } from './bounds.js'
import { warningsAboveMaximum } from './maxima.js'
import { withWarnings } from './report.js'
import { forCheck, ignoredByCheck } from './sharedOptions.js'
import { withEstablishedTexts } from './stalls.js'
import { checkRows } from './table/checkRows.js'
import { type Design, type RowReports, rowsOf, type TableOptions } from './table/rows.js'
import { withCoverageOfTraces } from './traceCoverage.js'
import { validated } from './validOptions.js'

export type { CheckOptions, EarlierBug }

/** Selects the type for a list of protocols or for a single one, whose `Row` is `unknown` or `never`. */
type IfList<Row, List, Single> = unknown extends Row ? Single : [Row] extends [never] ? Single : List

/**
 * Checks a protocol. Given a list of protocols, checks each of them, and returns their reports by name. A notebook shows
 * these as one table.
 *
 * @throws ProtocolError when the protocol, a machine or a property is at fault; the stack leads to the place. With a
 * list, the other rows end first.
 * @example
 * const { verdict } = await check(raft, { seconds: 60 })
 * await check([raft, noVoteCheck], { expect: { 'No vote check': { 'one leader': 'violated' } } })
 */
export function check<R extends Machines, P extends string, Row = unknown>(
  protocol: Protocol<R, P> | readonly (Row & Design)[],
  options?: IfList<Row, TableOptions<NoInfer<Row>>, CheckOptions<NoInfer<P>, View<NoInfer<R>>>>,
): Promise<IfList<Row, RowReports, CheckReport<P>>>
// Callers see one signature, because with two, a misspelt option would be reported as "No overload matches this call".
export async function check(subject: Protocol | readonly Design[], options = {}): Promise<CheckReport | RowReports> {
  const checkOne = (protocol: Protocol, own: CheckOptions) =>
    checkWith({ warnings: warningsAboveMaximum(own) }, protocol, own)
  if (!Array.isArray(subject)) return checkOne(subject as Protocol, options)
  return checkRows(rowsOf(subject, options), (row) => checkOne(row.protocol, row.options))
}

/** Like {@link check}, but with the internal services and settings that notebooks and tools provide. */
export async function checkWith<R extends Machines, P extends string>(
  helpers: Partial<CheckHelpers> &
    Pick<SearchOptions, 'untilViolation'> &
    Partial<Pick<Attempt, 'isSpeculative' | 'thresholds' | 'pool'>> & {
      /** For each property, the last protocol version that violated it in this call, before the code was edited. */
      readonly edited?: ReadonlyMap<string, EarlierBug> | undefined
      /** True if nobody will read the counterexamples, so that they need no explanation. */
      readonly isUnseen?: boolean
    },
  typed: Protocol<R, P>,
  given: CheckOptions<NoInfer<P>>,
): Promise<CheckReport<P>> {
  const protocol = typed as unknown as Protocol
  const options = validated(protocol, forCheck(given))
  const { warnings = new Set<string>(), untilViolation, isSpeculative, pool } = helpers
  for (const warning of ignoredByCheck(given)) warnings.add(warning)
  const callers = new Error().stack ?? ''
  const cluster = sharedConnection(helpers.cluster ?? noCluster, warnings)
  let report: CheckReport
  try {
    const first = firstAttempt(
      helpers.isUnseen ? unexplained(protocol) : protocol,
      { ...options, untilViolation },
      helpers.thresholds ?? thresholds,
    )
    const own = { ...helpers, cluster: cluster.connect, warnings }
    const earlier = await earlierBugsOf(first, helpers.edited, warnings)
    const run = () => searchAndAudit({ ...first, isSpeculative, pool, earlier }, own)
    report = await heedingInvariants(() => holdingPatches(run))
  } catch (error) {
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, callers) : error
  } finally {
    pool?.end()
    await cluster.close()
  }
  return withText(withWarnings(withEstablishedTexts(withBoundTexts(report)), warnings), reportText) as CheckReport<P>
}

async function searchAndAudit(first: FirstAttempt, helpers: CheckHelpers): Promise<CheckReport> {
  const { untilViolation, folded, signal } = first.options
  const audits = auditsOf(first.declared, !untilViolation)
  const refuseLateEvents = watchLateEvents(first.declared)
  const { earlier } = first
  for (const { trace } of earlier?.bugs.values() ?? []) if (trace) await inTask(() => earlier!.replay(trace))
  let report = await checkFirst({ ...first, audits }, helpers)
  await refuseLateEvents()
  if (helpers.workerTask) return report
  // Audits are skipped only if an interrupt's grace period has run out.
  if (isLateFor(signal)) report = noteInterruption(report)
  if (!untilViolation) {
    for (const audit of audits) report = (await audit.conclude?.(report)) ?? report
  }
  report = await first.gate.pass(untilViolation ? report : applyCaveats(report), { ...first, isMain: true })
  report = withCoverageOfTraces(earlier?.addTo(report) ?? report)
  return folded ? { ...report, repeated: true } : report
}

/** Connects to the cluster lazily and at most once, so that a restarted check reuses the connection. */
function sharedConnection(open: NonNullable<CheckHelpers['cluster']>, warnings: Set<string>) {
  let cluster: RemoteSearch | undefined
  let connecting: Promise<RemoteSearch | undefined> | undefined
  return {
    connect: async () => (cluster = await (connecting ??= open())),
    close: () => cluster?.close().catch(({ message }) => warnings.add(`The queue could not be cleaned up: ${message}`)),
  }
}

async function noCluster(): Promise<undefined> {
  console.warn('Only notebooks can share a check with other machines, so this machine checks alone.')
}
