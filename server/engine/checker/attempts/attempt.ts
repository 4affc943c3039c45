/** An attempt is a protocol with all that a search or a check of it needs. A check derives others from its first one. */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport, SearchKind } from '../../../common/report/report.js'
import type { Pool } from '../../../common/threads/pool.js'
import { type OrderRead, type ShortHorizon, TimedOut } from '../../confinement/index.js'
import type { Search, SearchOptions } from '../../search/index.js'
import type { Audit } from '../audit.js'
import { AttemptClock } from './clock.js'
import type { EarlierBugs } from './earlierBugs.js'
import { emptyEvidence, type SearchEvidence } from './evidence.js'
import type { IgnoredOrders } from './orders.js'
import type { Thresholds } from './thresholds.js'

export interface Attempt {
  /** The protocol as its author wrote it, and the variant of it that is searched. */
  readonly declared: Protocol
  readonly protocol: Protocol
  readonly options: SearchOptions
  readonly premises: Premises
  /** The search adds to it. */
  readonly evidence: SearchEvidence
  readonly thresholds: Thresholds
  readonly clock: AttemptClock
  readonly checker: Checker
  readonly audits: readonly SearchingAudit[]
  readonly earlier?: EarlierBugs | undefined
  /** Threads that can load the declared protocol. The same for the whole check, which ends them. */
  readonly pool?: Pool<never, unknown>
  /** Is this the first attempt, or one with which the check has restarted? */
  readonly isMain?: boolean | undefined
  /** Set if it belongs to a strategy. Derived attempts share these turns. */
  readonly turns?: WorkAllowance
  /** May it run the user's code in states that no run reaches? Then it is dropped if that code does not end. */
  readonly isSpeculative?: boolean
  /** Its name in progress reports. Default: by its options and protocol. */
  readonly shownAs?: SearchKind | undefined
}

/** Runs the attempts of one check. */
export interface Checker {
  /** One search, which restarts if a premise fails. */
  search(attempt: Attempt): Promise<CheckReport>
  /** A check in all its phases. @param before ends it at this follow-up, which then has to handle its restarts */
  check(attempt: Attempt, before?: FollowUp): Promise<CheckReport>
}

/** Improves on the report of an attempt. Only its code before the first `await` may take steps without `inTask`. */
export type FollowUp = (report: CheckReport, attempt: Attempt) => CheckReport | Promise<CheckReport>

/** An audit that may follow up the check with searches of its own. */
export interface SearchingAudit extends Audit {
  readonly followUp?: FollowUp
}

declare module '../../code/hooks.js' {
  interface Hooks {
    auditOf(protocol: Protocol): SearchingAudit | undefined
  }
}

/** The work that an attempt may do before it has to wait; see `turns.ts`. */
export interface WorkAllowance {
  readonly isStopped: boolean
  readonly workLeft: number
  /** `false` once the attempt is known to have infinitely many states. */
  mayFinish: boolean
  /** Counts work, and waits while none is left. @param search the one that has done it, unless that is a nested one */
  spend(work: number, search?: Search): Promise<void>
}

/** What a search takes for granted in order to merge states, until a step disproves it. */
export interface Premises {
  readonly ignoredOrders: IgnoredOrders
  /** Why no order is ignored. */
  readonly orderRead?: OrderRead
  readonly datesMatter: boolean
  /** Why dates matter, if the horizon is the reason. */
  readonly shortHorizon?: ShortHorizon
}

/** The options that say how a search runs, and not what it covers. */
export const executionOptions = ['seconds', 'threads', 'signal', 'progress'] as const

/**
 * An attempt that differs from its parent by `changes`. It shares the parent's time, unless it gets `seconds` of its own.
 *
 * @param inherits the options that it keeps. Default: all.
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

/** The changes for another variant of the protocol, of which nothing is known yet. */
export const forProtocol = (protocol: Protocol): Pick<Attempt, 'protocol' | 'evidence'> => ({
  protocol,
  evidence: emptyEvidence(protocol),
})

/** Checks another variant of the protocol in place of this one. */
export const restartWith = (attempt: Attempt, protocol: Protocol, options: SearchOptions = {}): Promise<CheckReport> =>
  attempt.checker.check(deriveAttempt(attempt, { ...forProtocol(protocol), options, isMain: attempt.isMain }))

/** For a follow-up that only explains verdicts: nobody reads the report of a check that looks for any violation. */
export const unlessReportUnread =
  (followUp: FollowUp): FollowUp =>
  (report, attempt) =>
    attempt.options.untilViolation ? report : followUp(report, attempt)

/** Returns the error of a machine or a property, for searches that may reach states which the check does not need. */
export const catchProtocolError = <Result>(work: Promise<Result>): Promise<Result | ProtocolError> =>
  work.catch((error) => (error instanceof ProtocolError ? error : Promise.reject(error)))

/** @returns `undefined` if a speculative search or probe is dropped, because the user's code does not end */
export const unlessTimedOut = <Result>(work: Promise<Result>): Promise<Result | undefined> =>
  work.catch((error) => (error instanceof TimedOut ? undefined : Promise.reject(error)))

/** The protocol with only the named properties. */
export const withOnlyProperties = (protocol: Protocol, names: readonly string[] | undefined): Protocol =>
  names
    ? { ...protocol, properties: Object.fromEntries(names.map((name) => [name, protocol.properties[name]])) }
    : protocol
