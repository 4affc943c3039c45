/** One protocol variant, plus everything needed to search it. A check derives further attempts from the first. */

import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport, SearchKind } from '../../../common/report/report.js'
import type { Pool } from '../../../common/threads/pool.js'
import { inTask, type OrderRead, type ShortHorizon, TimedOut } from '../../confinement/index.js'
import type { Search, SearchOptions } from '../../search/index.js'
import type { Audit } from '../audit.js'
import type { Draft } from '../gate/draft.js'
import type { Gate } from '../gate/gate.js'
import { AttemptClock } from './clock.js'
import type { EarlierBugs } from './earlierBugs.js'
import { emptyObservations, type ModelObservations } from './observations.js'
import type { IgnoredOrders } from './orders.js'
import type { Thresholds } from './thresholds.js'

export interface Attempt {
  /** `declared` is the protocol as its author wrote it; `protocol` is the variant that is searched. */
  readonly declared: Protocol
  readonly protocol: Protocol
  readonly options: SearchOptions
  readonly premises: Premises
  /** Facts about the model that the searches accumulate as they run. */
  readonly observations: ModelObservations
  readonly thresholds: Thresholds
  readonly clock: AttemptClock
  readonly checker: Checker
  readonly gate: Gate
  readonly audits: readonly SearchingAudit[]
  readonly earlier?: EarlierBugs | undefined
  /** Worker threads that can load the declared protocol. The whole check shares them, and terminates them. */
  readonly pool?: Pool<never, unknown>
  /** True for the check's first attempt, and for any attempt that replaces it after a restart. */
  readonly isMain?: boolean | undefined
  /** The work budget of the strategy that owns this attempt, if any. Derived attempts share it. */
  readonly turns?: WorkAllowance
  /** True if the attempt may run user code in unreachable states. It is abandoned if that code hangs. */
  readonly isSpeculative?: boolean
  /** The search's name in progress reports. By default it is inferred from the options and the protocol. */
  readonly shownAs?: SearchKind | undefined
}

/** Runs the attempts of one check. */
export interface Checker {
  /** Runs a single search, restarting it if one of its {@link Premises} is disproved. */
  search(attempt: Attempt): Promise<CheckReport>
  /** Runs all phases of a check. @param before the follow-up at which to stop; the caller then handles restarts */
  check(attempt: Attempt, before?: FollowUp): Promise<CheckReport>
}

/** A post-processing step for a report. After its first `await`, the step must run machines inside `inTask`. */
export type FollowUp = (report: CheckReport, attempt: Attempt) => Draft | Promise<Draft>

/** Applies follow-ups in order. The draft of each passes the gate. */
export async function followUp(first: Draft, attempt: Attempt, followUps: readonly FollowUp[]): Promise<CheckReport> {
  let report = await attempt.gate.pass(first, attempt)
  for (const next of followUps) report = await attempt.gate.pass(await inTask(() => next(report, attempt)), attempt)
  return report
}

/** An audit that may run extra searches after the main search has ended. */
export interface SearchingAudit extends Audit {
  readonly followUp?: FollowUp
  /** Creates an audit for a trial of a smaller model, which has its own results. */
  ofTrial?(smaller: Protocol): SearchingAudit
}

declare module '../../code/hooks.js' {
  interface Hooks {
    auditOf(protocol: Protocol): SearchingAudit | undefined
  }
}

/** The work budget of an attempt that shares the thread with others; see `turns.ts`. */
export interface WorkAllowance {
  readonly isStopped: boolean
  readonly workLeft: number
  /** `false` once the attempt is known to have infinitely many states. */
  mayFinish: boolean
  /** Charges work to the budget, and waits while it is exhausted. @param search the working search, unless nested */
  spend(work: number, search?: Search): Promise<void>
}

/** Optimistic assumptions that let a search merge states. The search restarts if a step disproves one. */
export interface Premises {
  readonly ignoredOrders: IgnoredOrders
  /** The place where user code observed the order of a collection. If this is set, no order can be ignored. */
  readonly orderRead?: OrderRead
  readonly datesMatter: boolean
  /** Set if absolute times cannot be ignored because the timing's `horizon` is too short. */
  readonly shortHorizon?: ShortHorizon
}

/** The options that control how a search runs, as opposed to which states it covers. */
export const executionOptions = ['seconds', 'threads', 'signal', 'progress'] as const

/**
 * Creates a child attempt with `changes` applied. It shares the parent's time limit unless it sets `seconds`.
 *
 * @param inherits the parent's options to keep. Default: all.
 */
export function deriveAttempt(
  parent: Attempt,
  changes: Partial<Attempt>,
  inherits?: readonly (keyof SearchOptions)[],
): Attempt {
  const kept: SearchOptions = inherits
    ? Object.fromEntries(inherits.map((name) => [name, parent.options[name]]))
    : parent.options
  const sharesTime = kept.seconds !== undefined && changes.options?.seconds === undefined
  const options = { ...kept, spentSeconds: sharesTime ? parent.clock.spentSeconds : 0, ...changes.options }
  const clock = new AttemptClock(options, parent.clock, changes.isMain)
  return { ...parent, isMain: false, shownAs: undefined, ...changes, options, clock }
}

/** The attempt fields to override when switching to another protocol variant: the variant, and no observations yet. */
export const forProtocol = (protocol: Protocol): Pick<Attempt, 'protocol' | 'observations'> => ({
  protocol,
  observations: emptyObservations(protocol),
})

/** Restarts the check with another variant of the protocol. */
export const restartWith = (attempt: Attempt, protocol: Protocol, options: SearchOptions = {}): Promise<CheckReport> =>
  attempt.checker.check(deriveAttempt(attempt, { ...forProtocol(protocol), options, isMain: attempt.isMain }))

/** Skips an explanatory follow-up under `untilViolation`, because no user reads the report of such a check. */
export const unlessReportUnread =
  (followUp: FollowUp): FollowUp =>
  (report, attempt) =>
    attempt.options.untilViolation ? report : followUp(report, attempt)

/** Returns a `ProtocolError` instead of throwing it: extra searches may reach states that the check does not need. */
export const catchProtocolError = <Result>(work: Promise<Result>): Promise<Result | ProtocolError> =>
  work.catch((error) => (error instanceof ProtocolError ? error : Promise.reject(error)))

/** @returns `undefined` if a speculative search or probe was dropped because user code hung */
export const unlessTimedOut = <Result>(work: Promise<Result>): Promise<Result | undefined> =>
  work.catch((error) => (error instanceof TimedOut ? undefined : Promise.reject(error)))

export const withOnlyProperties = (protocol: Protocol, names: readonly string[] | undefined): Protocol =>
  names
    ? { ...protocol, properties: Object.fromEntries(names.map((name) => [name, protocol.properties[name]])) }
    : protocol
