import { type Machines, type Protocol, ProtocolError, type View } from '../../../protocols/model/index.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import { auditsOf } from '../../audits/index.js'
import { reportText } from '../../common/text/report.js'
import { withText } from '../../common/text/style.js'
import { heedingInvariants } from '../../common/wire/invariant.js'
import type { CheckReport } from '../../common/wire/report.js'
import { holdingPatches, inTask, isLateFor, watchLateEvents } from '../confinement/index.js'
import { fromFields } from '../following/writtenSteps.js'
import { type CheckOptions, checkFields, type SearchOptions } from '../search/index.js'
import { placed } from '../semantics/index.js'
import type { Attempt } from './attempts/attempt.js'
import { type EarlierBug, earlierBugsOf } from './attempts/earlierBugs.js'
import { firstAttempt, runFirst } from './attempts/first.js'
import { AttemptLoop, type Helpers, type RemoteSearch } from './attempts/loop.js'
import { noteInterruption } from './attempts/merge.js'
import { thresholds } from './attempts/scheduler/thresholds.js'
import { withBoundTexts } from './bounds.js'
import { withWarnings } from './report.js'
import { forCheck, ignoredByCheck } from './sharedOptions.js'
import { withEstablishedTexts } from './stalls.js'

export type { CheckOptions, EarlierBug }

/**
 * Checks a protocol.
 *
 * @throws ProtocolError when the protocol, a machine or a property is at fault; the stack leads to the place
 */
export async function check<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: CheckOptions<NoInfer<P>, View<NoInfer<R>>> = {},
): Promise<CheckReport<P>> {
  return checkWith({}, protocol, options as CheckOptions<P>)
}

/** Does the same as {@link check}, with helpers. */
export async function checkWith<R extends Machines, P extends string>(
  helpers: Partial<Helpers> &
    Pick<SearchOptions, 'untilViolation'> &
    Partial<Pick<Attempt, 'isSpeculative' | 'thresholds' | 'pool'>> & {
      /** By property, the last version that this call has found violated, before its code was edited. */
      readonly edited?: ReadonlyMap<string, EarlierBug> | undefined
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
    const first = firstAttempt(protocol, { ...options, untilViolation }, helpers.thresholds ?? thresholds)
    const loop = new AttemptLoop({ ...helpers, cluster: cluster.connect, warnings })
    const earlier = await earlierBugsOf(first, helpers.edited, warnings)
    const run = () => searchAndAudit(loop, { ...first, isSpeculative, pool, earlier })
    report = await heedingInvariants(() => holdingPatches(run))
  } catch (error) {
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, callers) : error
  } finally {
    pool?.end()
    await cluster.close()
  }
  return withText(withWarnings(withEstablishedTexts(withBoundTexts(report)), warnings), reportText) as CheckReport<P>
}

function validated(protocol: Protocol, options: CheckOptions): CheckOptions {
  const subject = `The check of "${protocol.name}"`
  validateOptions<CheckOptions>(subject, options, { ...checkFields(protocol), ...fromFields })
  if (options.milestones && options.order !== 'hunt')
    throw new ProtocolError(`${subject}: only a hunt follows \`milestones\`. Set \`order: 'hunt'\`.`)
  const other = options.fixes && optionsWithoutSample.find((name) => isSet(options, name))
  if (other)
    throw new ProtocolError(
      `${subject}: \`fixes\` needs the random runs of a default check. Remove it, or \`${other}\`.`,
    )
  return options
}

const optionsWithoutSample = [
  'order',
  'from',
  'complete',
  'everyFailure',
  'checkpoint',
  'cluster',
  'reductions',
] as const

const isSet = (options: CheckOptions, name: keyof CheckOptions): boolean =>
  name === 'reductions'
    ? options.reductions === 'none' || options.reductions === 'verify'
    : Boolean(options[name]) && options[name] !== 'breadth-first'

async function searchAndAudit(loop: AttemptLoop, first: Attempt): Promise<CheckReport> {
  const { untilViolation, folded, signal } = first.options
  const audits = auditsOf(first.declared, !untilViolation)
  const refuseLateEvents = watchLateEvents(first.declared)
  const { earlier } = first
  for (const { trace } of earlier?.bugs.values() ?? []) if (trace) await inTask(() => earlier!.replay(trace))
  let report = await runFirst(loop, { ...first, audits })
  await refuseLateEvents()
  // Audits are given up only when they are late.
  if (isLateFor(signal)) report = noteInterruption(report)
  if (!untilViolation) for (const audit of audits) report = (await audit.conclude?.(report)) ?? report
  report = earlier?.addTo(report) ?? report
  return folded ? { ...report, repeated: true } : report
}

/** A check that restarts reuses its connection to the cluster. */
function sharedConnection(open: NonNullable<Helpers['cluster']>, warnings: Set<string>) {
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
