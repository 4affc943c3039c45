/** An attempt is one search, as plain data. Rules propose attempts, and only the loop runs them. */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { Pool } from '../../../common/threads/pool.js'
import type { Hint } from '../../../common/wire/hints.js'
import type { CheckReport, SearchKind } from '../../../common/wire/report.js'
import { type Hurriable, hurriedBy, type OrderRead, type ShortHorizon, TimedOut } from '../../confinement/index.js'
import type { Rises, Search, SearchOptions, Surveyor } from '../../search/index.js'
import type { Model } from '../../semantics/index.js'
import type { Audit } from '../audit.js'
import type { EarlierBugs } from './earlierBugs.js'
import type { Evidence } from './evidence.js'
import type { Orders } from './orders.js'
import type { Thresholds } from './scheduler/thresholds.js'

export interface Attempt {
  /** Why the attempt is made. */
  readonly purpose: keyof Purposes
  /** The protocol as its author wrote it, and the variant of it that is searched. */
  readonly declared: Protocol
  readonly protocol: Protocol
  readonly options: SearchOptions
  readonly premises: Premises
  /** The search adds to it. */
  readonly evidence: Evidence
  readonly thresholds: Thresholds
  /** The same for the whole check. */
  readonly audits: readonly SearchingAudit[]
  /** The same for the whole check. */
  readonly earlier?: EarlierBugs | undefined
  /** Threads that can load the declared protocol. The same for the whole check, which ends them. */
  readonly pool?: Pool<never, unknown>
  /** Set if it belongs to a strategy. The attempts that follow it up share these turns. */
  readonly turns?: Allowance
  /** May this attempt, or one that it follows up, run the user's code in states that no run reaches? */
  readonly isSpeculative?: boolean
  /** Are only its counts read? Then it needs no advice and no runs. */
  readonly onlyCounts?: true
}

/** All purposes, by name. The core imports no strategy, so `server/strategies/index.ts` adds the members. */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be extended by another module.
export interface Purposes {}

/**
 * A place among the rules of a purpose, at which the verdicts of strategies join the report. Only the strategies of
 * these places take turns with an attempt of that purpose.
 */
export type Place =
  | 'reduced'
  | 'anyMessages'
  | 'withinSets'
  | 'fewMishaps'
  | 'randomRuns'
  | 'variants'
  | 'counters'
  | 'rungs'
  | 'sample'

/** What all attempts with one purpose have in common. */
export interface Purpose {
  /** The rules see an attempt's result in this order. */
  readonly rules: readonly (Rule | Place | 'audits')[]
  /** The options that it inherits. Default: all. */
  readonly inherits?: readonly (keyof SearchOptions)[]
  /** The check can do without it, so it is dropped if the user's code does not end. Default: as the proposer. */
  readonly isSpeculative?: true
  /** The attempt's name in progress reports. Default: by its options and protocol. */
  readonly shownAs?: SearchKind
}

/** The options that say how a search runs, and not what it covers. */
export const ofRunning = ['seconds', 'threads', 'signal', 'progress'] as const

/** The work that an attempt may do before it has to wait; see `scheduler/turns.ts`. */
export interface Allowance {
  readonly isStopped: boolean
  readonly workLeft: number
  /** Set by the scheduler of the attempt: may its search, or one of its strategies, still come to an end? */
  mayFinish?: () => boolean
  /** Counts work, and waits while none is left. @param search the one that has done it, unless that is a nested one */
  spend(work: number, search?: Search): Proposals<void>
}

/** What a search takes for granted in order to merge states, until a step disproves it. */
export interface Premises {
  readonly ignoredOrders: Orders
  /** Why no order is ignored. */
  readonly orderRead?: OrderRead
  readonly datesMatter: boolean
  /** Why dates matter, if the horizon is the reason. */
  readonly shortHorizon?: ShortHorizon
}

/** How the next attempt differs from the one that it follows up. Its `options` override the inherited ones. */
export type Proposal = Pick<Attempt, 'purpose'> & Partial<Omit<Attempt, 'premises'>>

/** A short search that has no report and no rules. Its proposer reads what it has found. */
export interface Probe {
  readonly bytes: number
  /** As for an attempt. If its code does not end, `TimedOut` is thrown into the rule. */
  readonly isSpeculative?: boolean
  run(): Iterable<unknown>
}

/**
 * What a rule may yield to the loop:
 * - a proposal. The rule gets the report of that attempt, or its error is thrown.
 * - a probe, which runs until it ends or meets a limit of the rule's attempt. With `hasGrace`, it may overrun
 *   `seconds` a little.
 * - `suspend`, in a pause, to suspend all attempts that share these turns. Their proposer gets `undefined`, and
 *   continues them by yielding the same proposal again.
 * - `load`, to wait for code that is imported on demand, for another thread, or for {@link hurried} work.
 */
export type Request =
  | Proposal
  | { readonly probe: Probe; readonly hasGrace?: true }
  | { readonly suspend: Allowance }
  | { readonly load: () => Promise<void> }

export type Proposals<Result = CheckReport> = Generator<Request, Result, CheckReport | undefined>

/** How a rule follows up one attempt. The members are in the order in which the loop uses them. */
export interface FollowUp {
  /** Comes before the search, and uses some of its time. */
  prepare?(): Proposals<void>
  /** See {@link Search.pauseAbove}. @param searched the attempt, or its latest retry */
  pauseAbove?(searched: Attempt): number
  /** The search has paused, for this rule or another. @returns `true` if it need not go on */
  onPause?(search: Search, searched: Attempt): Proposals<boolean>
  /** The search has failed. @returns the attempt that takes its place, with the same rules and clock */
  retry?(error: unknown, searched: Attempt): Attempt | undefined
  /** The search or an earlier rule has failed. Rethrows what it cannot recover from. */
  onError?(error: unknown): Proposals
  /** Changes the report of the earlier rules without a search. */
  amend?(report: CheckReport): CheckReport
  /** Improves on that report by more searches. */
  onReport?(report: CheckReport): Proposals
}

/** The random runs that look for growth, as rules see them; see `scheduler/surveying.ts`. */
interface SurveyOfRules {
  readonly rises: Rises
  readonly surveyor: Surveyor | undefined
  complete(maxWork: number, portion: number): Proposals<void>
  tables(): Proposals<Model | undefined>
  probe(work: (surveyor: Surveyor) => Iterable<void>): Proposals<void>
}

/** The scheduler of an attempt, as rules see it. */
export interface Scheduling {
  /** Does the search go on only for shorter runs, or without the hope of an end? Then no reduction of it is of use. */
  readonly isLeftToOthers: boolean
  /**
   * May the scheduler end the search soon, because of an unexpected violation? Then nobody needs advice on its size.
   */
  readonly mayGiveUp: boolean
  readonly surveying: SurveyOfRules
  /** The work of the search and of all strategies, in the units of a search for bugs. */
  readonly totalWork: number
  hintsOn(name: string): readonly Hint[]
  /** Set by a rule that has hints before the check ends. */
  hintsOfRule?: (name: string) => readonly Hint[]
  /** Runs after each turn of a strategy, for a rule that cannot wait: one pause may last most of the time. */
  afterTurn?: (search: Search) => Proposals<void>
}

/** @returns `undefined` if the rule does not apply to the attempt */
export type Rule = (
  attempt: Attempt,
  secondsLeft: () => number | undefined,
  scheduler: Scheduling,
) => FollowUp | undefined

/** An audit that may follow up the check with searches of its own. */
export interface SearchingAudit extends Audit {
  readonly rule?: Rule
}

/** For a rule that only explains verdicts: nobody reads the report of a check that looks for any violation. */
export const forReader =
  (rule: Rule): Rule =>
  (attempt, ...rest) =>
    attempt.options.untilViolation ? undefined : rule(attempt, ...rest)

/** Proposes an attempt that never waits. */
export function* propose(proposal: Proposal): Proposals {
  return (yield proposal)!
}

/** Does a rule's own long work in slices, so that it learns of an interruption. */
export function* hurried<Result>({ options }: Attempt, work: Hurriable<Result>): Proposals<Result> {
  let result: Result
  yield {
    async load() {
      result = await hurriedBy(options.signal, work)
    },
  }
  return result!
}

/** Returns the error of a machine or a property, for searches that may reach states which the check does not need. */
export function* catchProtocolError<Result>(proposals: Proposals<Result>): Proposals<Result | ProtocolError> {
  try {
    return yield* proposals
  } catch (error) {
    if (error instanceof ProtocolError) return error
    throw error
  }
}

/** @returns `undefined` if a speculative search or probe is dropped, because the user's code does not end */
export function* unlessTimedOut<Result>(proposals: Proposals<Result>): Proposals<Result | undefined> {
  try {
    return yield* proposals
  } catch (error) {
    if (error instanceof TimedOut) return undefined
    throw error
  }
}

/** The protocol with only the named properties. */
export const only = (protocol: Protocol, names: readonly string[] | undefined): Protocol =>
  names
    ? { ...protocol, properties: Object.fromEntries(names.map((name) => [name, protocol.properties[name]])) }
    : protocol
