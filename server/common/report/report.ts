/**
 * The report of a check. The kernel sends it to the command line, the notebook's output and the renderer. Plain JSON.
 * The state space itself never leaves the kernel.
 */

import type { Assumption, ImpossibleFault } from './assumptions.js'
import type { BoundReport } from './bounds.js'
import type { Established } from './established.js'
import type { Estimate, Growing } from './estimate.js'
import type { MayBeInExercise } from './exercise.js'
import type { Hint } from './hints.js'
import type { LargeParts } from './largeParts.js'
import type { Obstacle, StrongerSearch } from './obstacles.js'
import type { StateOutline } from './outline.js'
import type { ProofReport } from './proof.js'
import type { propertyKinds } from './propertyKinds.js'
import type { RandomSearchReport } from './randomSearch.js'
import type { SourcePosition } from './sourcePosition.js'
import type { Trace, TransitionId } from './trace/trace.js'
import type { Untested } from './untested.js'

/**
 * Verdict on a property. `holds`: it is true in every reachable state of the model, by a full search or a proof.
 * `violated`: there is a counterexample. `unknown`: the search did not reach the states that decide the property,
 * because a limit cut them. For a `reachable` or a liveness property, the model's own bound, `within`, may also have
 * cut them. It is also `unknown` if it depends on something that the check has fixed, replaced or skipped.
 */
export type Verdict = 'holds' | 'violated' | 'unknown'

/** What `expect` of a check may say: a verdict, or `vacuous` for a property that holds without testing anything. */
export type PropertyOutcome = Verdict | 'vacuous'

export type PropertyKind =
  | keyof typeof propertyKinds
  /** Not a declared property: it checks that a recorded run is possible in the protocol. */
  | 'run'

/** A way in which a check searches. */
export type SearchKind = StrongerSearch | 'hunt' | 'walks' | 'finerTick' | 'allStates'

/** An option that only takes runs away: the order `fifo` of a protocol's network, its timing, or `from` of a check. */
export type Restriction = 'fifo' | 'timing' | 'prematureTimeouts' | 'from'

/** The verdict on one property. */
export interface PropertyReport {
  readonly kind: PropertyKind
  readonly verdict: Verdict
  /** One or two sentences for a reader: why the verdict is so, and under which limit. */
  readonly text: string
  /**
   * Verdict that the option `expect` asked for. `undefined` if it did not mention the property; then only a `holds` that
   * is not vacuous is as expected.
   */
  readonly expected?: PropertyOutcome
  readonly asExpected: boolean
  /** Only in the editor: an edit has made the property hold, and `expect` still says `violated`. */
  readonly isFixed?: true
  /** Set on the entries of a progress report's `provisional`. */
  readonly isProvisional?: true
  /** The counterexample of a violation, or the witness of a `reachable` that holds. */
  readonly trace?: Trace
  /** Runs to other dead ends; with `everyFailure`, to the other places that throw, hang or break an invariant. */
  readonly otherTraces?: readonly Trace[]
  /** What the property's list `except` lacks: an entry for each finding, or for each state that is undecided. */
  readonly exceptions?: readonly string[]
  /** True if the verdict is for any number of messages in flight, even if `within` bounds their number. */
  readonly anyMessages?: true
  /** The bounds that have truncated the search, if no run decides the property. The verdict is only about runs inside them. */
  readonly bounds?: readonly BoundReport[]
  /** Reasons why a `holds` says less than it seems to, or has become `unknown`. `undefined` if none is known. */
  readonly untested?: readonly Untested[]
  /** The phrases of `untested`, for the line of the verdict. In each, `{0}` stands for the text after it. */
  readonly notes?: readonly (readonly [phrase: string, ...texts: string[]])[]
  /** True if the property is vacuous: it holds only because nothing was tested. That is not as expected by default. */
  readonly mayBeVacuous?: true
  /** Set if a proof, and no visit of all states, shows that no run inside `within` violates or reaches the property. */
  readonly proof?: ProofReport
  /** Set if the property holds because it holds in a looser model, which lacks these options and has more runs. */
  readonly without?: readonly Restriction[]
  /** What is known about an `unknown` of this property, apart from limits and bounds. */
  readonly hints?: readonly Hint[]
}

/** A limit that the search reached. */
export interface LimitReport {
  readonly limit: 'depth' | 'states' | 'inFlight' | 'seconds' | 'memory' | 'disk' | 'cancelled' | 'fingerprints'
  /**
   * Value of the limit: levels, states, messages, seconds or bytes. `undefined` for `disk` and `cancelled`, and for
   * `fingerprints` if the options asked for them.
   */
  readonly value?: number
  /** Number of states or successors that the limit cut. */
  readonly cut: number
  /** Sentence that says which limit to raise. */
  readonly advice: string
  /** What is known about why the limit was reached, and what may help. */
  readonly hints?: readonly Hint[]
}

/**
 * Parts of the model that the check never exercised. They reveal properties that hold vacuously, because nothing
 * happens. If the search is not complete, they were not exercised in the explored part; the limits say how much was
 * cut.
 */
export interface VacuityReport {
  /** States that were never entered, as `role: a.b`; those of a child machine as `role.child: a.b`. */
  readonly states: readonly string[]
  /** Transitions that were never taken, as `role: state on event [guard] → target`. */
  readonly transitions: readonly string[]
  /** Named guards that were never true or never evaluated, as `role: name`. */
  readonly guards: readonly string[]
  /**
   * Guards that were never false at one of their transitions, so that the check would not miss them there, as `role:
   * guard in state on event`. `undefined` if there are none, and unless one machine has completed the search.
   */
  readonly neverFalse?: readonly string[]
  /** Messages that were delivered, but that no receiver handled. */
  readonly unhandledMessages: readonly string[]
  /**
   * Messages that were sent but never delivered, as `role: type`, for example because their receivers were down, or
   * because the delivery leads out of the bound.
   */
  readonly undeliveredMessages: readonly string[]
  /** Messages that the machine of a role handles, but that only other roles received, as `role: type`. */
  readonly unreceivedMessages: readonly string[]
  /**
   * Conditions that were never true, so that their property demanded nothing, as `property: condition`. These are the
   * conditions `p` of `leadsTo(p, q)` and `always(p, q)`, and in cells those of `!p || q` and `p ? q : true`.
   */
  readonly antecedents: readonly string[]
  /** Messages that some machine handles or an input declares, but that no node ever sent. */
  readonly unsentMessages: readonly string[]
  /** Observations that a monitor handles, but that no node ever emitted, as `monitor "name": type`. */
  readonly unseenObservations: readonly string[]
}

/** Splits an entry of these lists. Their format, `role: part`, is public, and so does not change with our wording. */
export const partsOfGap = (name: string): string[] => name.split(/: (.*)/s, 2)

/**
 * Empty vacuity report, for when coverage is unknown: after a single run, or a check with a partial-order reduction.
 * Such a reduction computes steps that never happen, and it may skip steps that can happen.
 */
export const unknownVacuity: VacuityReport = {
  states: [],
  transitions: [],
  guards: [],
  unhandledMessages: [],
  unsentMessages: [],
  undeliveredMessages: [],
  unreceivedMessages: [],
  antecedents: [],
  unseenObservations: [],
}

/**
 * How much of a role's machine a check exercised. The numbers count different steps of single nodes. A step is one
 * local state of a node (its state, context and timers) with one event. It counts once, even if it happens in many
 * global states.
 */
export interface ExercisedRole {
  readonly role: string
  /** Number of nodes of the role. */
  readonly nodes: number
  /**
   * Number of different local states reached, over all nodes of the role. Passing time alone makes no new local state.
   */
  readonly localStates: number
  /** All transitions of the machine, in the order of its source. */
  readonly transitions: readonly TransitionCount[]
}

export interface TransitionCount extends TransitionId {
  /** Description: "follower on requestVote [upToDate] → candidate". */
  readonly words: string
  /** Number of different steps in which the transition was taken. */
  readonly steps: number
}

/** Reductions of the search. The numbers of the report are those of the reduced search. */
export interface ReductionReport {
  /** Symmetry reduction: of all states that differ only in the names of nodes of these roles, the search keeps one. */
  readonly symmetry?: {
    readonly roles: readonly string[]
    /** Number of ways to rename the nodes. */
    readonly renamings: number
    /** Always `false`: the properties are compared under all renamings. */
    readonly sampled: boolean
  }
  /** Message sets: for each configuration, the search keeps only the largest sets of messages that can be in flight. */
  readonly messageSets?: {
    /** Types of the messages that a delivery uses up. The search lets all others arrive any number of times. */
    readonly counted: readonly string[]
  }
  /**
   * Some verdicts come from the steps of single nodes. The report counts only the states that were visited until then,
   * and its lists of unused parts may lack some.
   */
  readonly proofs?: {
    /** Numbers of the local states of all nodes, and of the messages, that may occur. */
    readonly localStates: number
    readonly messages: number
  }
  /**
   * Macro steps: a step that nothing can notice is joined with another, and a message that its receiver will always ignore
   * is dropped. The report counts only the states between macro steps, and its lists of unused parts may lack some.
   */
  readonly macroSteps?: {
    /** Number of searches until one had assumed nothing wrong. */
    readonly rounds: number
  }
  /** Partial-order reduction: if actions are independent of each other, the search does not follow all their orders. */
  readonly partialOrder?: {
    /** Number of states in which only the actions of some nodes were followed. */
    readonly reduced: number
    /** Size of the state space with this reduction. Only if the check verifies its reductions. */
    readonly distinct?: number
    readonly generated?: number
  }
  /**
   * Size of the state space without reductions, which gave the same verdicts. Only if the check verifies its
   * reductions.
   */
  readonly full?: { readonly distinct: number; readonly generated: number }
  /** Lower bound: without reductions, there are more states than this. Only if the check chose a reduction itself. */
  readonly fullAbove?: number
  /** Reasons why a reduction was not used. */
  readonly refused?: readonly string[]
}

/** Storage of visited states, if they were not stored exactly. */
export interface StorageReport {
  /** Only a hash of each visited state is stored. Two states with the same hash count as one. */
  readonly kind: 'fingerprints'
  readonly bits: number
  /** Memory for each visited state, in bytes. */
  readonly bytesPerState: number
  /**
   * Largest number of bytes on disk, for the queue of states to expand and for the way to each state. 0 if the disk was
   * not used.
   */
  readonly diskBytes: number
  /** Probability that a state was missed, assuming that fingerprints are random. */
  readonly missProbability: number
  /**
   * Number of distinct states that were stored exactly before memory became scarce. `undefined` if the options asked
   * for fingerprints.
   */
  readonly exactUntil?: number
}

/** Numbers of a search: states, steps, time and memory. */
export interface CheckStatistics {
  /** Number of different reachable global states, including the initial state. */
  readonly distinct: number
  /** Number of computed successors, including repeated ones, plus 1 for the initial state. */
  readonly generated: number
  /** Number of breadth-first levels. The initial state is the first level. */
  readonly depth: number
  /** Duration of the search, in seconds of real time. */
  readonly seconds: number
  /** Size of all tables at the end of the search, in bytes. */
  readonly memoryBytes: number
  /** Number of successors outside the bound: outside `within`, or with more live children than a node may have. */
  readonly outside: number
  /** Names of the options that make up the bound. `undefined` if it is only `within`, or if no successor is outside. */
  readonly bounds?: readonly string[]
  /** Probability that a state was missed. 0 if states are stored exactly. */
  readonly missProbability: number
  /** Number of macrosteps that XState computed. All other steps were found in a table. */
  readonly localSteps: number
  /**
   * Number of different configurations: combinations of the local states of all nodes. A large search counts only those
   * that it keeps to judge them.
   */
  readonly configurations: number
  /** True if every reachable state within the model was visited. */
  readonly complete: boolean
  /**
   * True if the search ended in the middle of a level, because the last property was decided there. Then `distinct`,
   * `generated`, `depth`, `outside`, `localSteps` and `configurations` count only complete levels, so that they do not
   * depend on the number of threads.
   */
  readonly wholeLevels?: true
  /** Details of the storage of states as fingerprints. `undefined` if states were stored exactly. */
  readonly storage?: StorageReport
  /** The symmetry and partial-order reductions of the search. `undefined` if there were none. */
  readonly reductions?: ReductionReport
  /** What a random search has covered. Only with `order: 'hunt'`. */
  readonly hunt?: RandomSearchReport
}

/** The result of `check(...)`. `P` are the names of the properties. */
export interface CheckReport<P extends string = string> extends MayBeInExercise {
  readonly type: 'check'
  readonly version: 1
  /** Name of the protocol. */
  readonly protocol: string
  /**
   * True if the trace starts folded: the option `folded` is set, or an earlier check of the same cell has a similar
   * counterexample.
   */
  readonly repeated?: true
  /** Only for a regression test: the property that its steps once violated. */
  readonly regression?: string
  /** Only in outputs: the report is a row of a table, whose `expect` goes by row. */
  readonly inTable?: true
  /** Assumptions of the model, one phrase each: "unordered network", "loss unbounded", "at most 1 crash", ... */
  readonly assumptions: readonly string[]
  /** The same assumptions as records, in the same order. Stored reports of earlier releases lack them. */
  readonly assumed?: readonly Assumption[]
  /** The sizes, faults and bounds in short, for one line. */
  readonly briefAssumptions?: readonly string[]
  /**
   * Declared faults that can never happen; `assumptions` names them, too. Some show only in a complete search.
   * `undefined` if there are none.
   */
  readonly impossibleFaults?: readonly ImpossibleFault[]
  /**
   * Non-fatal failures, such as a checkpoint that could not be written, and declarations that are probably wrong or
   * missing. One sentence each; `undefined` if there are none.
   */
  readonly warnings?: readonly string[]
  /** The bounds of all properties. `undefined` if no verdict depends on a bound. */
  readonly bounds?: readonly BoundReport[]
  /** Only in stored reports of earlier releases: runs that violate a property just beyond the bound, with their `warnings`. */
  readonly beyondBound?: readonly (Trace & { readonly warning: string })[]
  /** What has become of the counterexamples of the option `fixes`, or of this call before its code was edited. */
  readonly fixes?: readonly Fix[]
  /** Runs after which a system seems stuck, although no loop was proved. Each has its sentence in `warnings`. */
  readonly suspicions?: readonly (Trace & { readonly warning: string })[]
  /** What is known about the properties that are `unknown`. */
  readonly established?: Established
  /** `violated` if any property is violated; otherwise `unknown` if any is unknown; otherwise `holds`. */
  readonly verdict: Verdict
  /** True if every property has its expected verdict. */
  readonly asExpected: boolean
  /** Results of the properties, by name. An undeclared `noUnhandledError` is among them only if it is violated. */
  readonly properties: { readonly [K in P]: PropertyReport }
  readonly statistics: CheckStatistics
  /** Limits that kept the search from seeing all states. */
  readonly limits: readonly LimitReport[]
  /** What has ruled out each stronger search, if a limit leaves a property unknown. The limit's `advice` says it, too. */
  readonly obstacles?: readonly Obstacle[]
  /** Parts of the protocol that the check never used, such as states that were never entered. */
  readonly vacuity: VacuityReport
  /**
   * Events that a machine handles, but that no input gives and no action names, so a `holds` says nothing about their
   * transitions. `undefined` if there are none, and unless all properties hold.
   */
  readonly missingInputs?: readonly string[]
  /** Outline of each role's machine, for drawing. `undefined` if the report is not that of a check. */
  readonly machines?: { readonly [role: string]: StateOutline }
  /**
   * How much of each machine the check exercised. `undefined` if this is not known, because fingerprints do not keep
   * all local steps, and a partial-order reduction does not take all of them. With a symmetry reduction the numbers are
   * those of the reduced search.
   */
  readonly exercised?: readonly ExercisedRole[]
  /** What the handlers and the services of the user have done. Only if some property holds. */
  readonly functions?: readonly FunctionReport[]
  /** Estimate of the rest of a search that a limit ended, from the sizes of its levels. */
  readonly estimate?: Estimate
  /** Value that grew until a limit ended the search, so that the state space may be infinite. */
  readonly growing?: Growing
  /** Parts of the protocol that multiply its states. Only if the search was long, or if a limit ended it. */
  readonly large?: LargeParts
}

/** What the code of a role with a handler or a service has done in the runs that a check has visited. */
export interface FunctionReport {
  readonly role: string
  /** The different results of a handler, as sorted texts. Beyond eight, the last is `…`. */
  readonly returned: readonly string[]
  /** The same for the errors with which its runs have ended. */
  readonly threw: readonly string[]
  readonly neverRan: readonly UnrunLines[]
}

/** Consecutive statements that never ran. */
export interface UnrunLines {
  /** Such as `redeem.ts:7–9`. */
  readonly place: string
  /** Set if other code on one of their lines has run, such as the other arm of a `?:`. */
  readonly isPartial?: true
  /** Where each of their lines begins. Empty outside a notebook. */
  readonly starts: readonly SourcePosition[]
}

/** Progress of a running check, reported about four times a second. */
export interface CheckProgress {
  readonly protocol: string
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  /** Number of states that were found but not expanded yet. */
  readonly queue: number
  readonly statesPerSecond: number
  readonly memoryBytes: number
  /** Number of workers that share the check; 0 while it waits for the first one. Absent if this computer works alone. */
  readonly workers?: number
  /**
   * The searches that take turns at present, the strongest first. The numbers are those of the largest one. `undefined`
   * if there is only the search of all states.
   */
  readonly searches?: readonly SearchKind[]
  /** Estimate of the rest of the search, from the sizes of its levels. */
  readonly estimate?: Estimate
  /**
   * The verdicts that are final already, by property, once the check has run for two seconds. A `trace` may follow in a
   * later report, and the check's report may have a shorter one. Only that report says whether a `holds` tests anything.
   */
  readonly verdicts?: { readonly [name: string]: PropertyReport }
  /**
   * The violations that have no trace in `verdicts` yet, once the check has run for a quarter of a second. Each has its
   * counterexample as it was found: confirmed, but neither shortened nor explained.
   */
  readonly provisional?: { readonly [name: string]: PropertyReport }
  /** The runs that may be stuck, of the properties that are still open. They come together with `verdicts`. */
  readonly suspicions?: CheckReport['suspicions']
  /**
   * The report on the properties that are still open, as an interruption would give it, once the check has run for two
   * seconds or has `fixes`. Of the numbers in its `statistics`, only those are counted that the progress has, too.
   */
  readonly report?: CheckReport
  /** What is known so far about the properties that are still open. */
  readonly established?: Established
  /** What ends the check unless it finishes first, once it has run for two seconds. Empty if nothing does. */
  readonly endsBy?: {
    /** Time until the limit in `seconds`. */
    readonly seconds?: number
    /** The limit in `states`. */
    readonly states?: number
    /** Time until a check without limits gives up, in seconds, if its states still seem endless then. */
    readonly givingUp?: number
  }
  /** A value that is still growing, possibly without bound. */
  readonly growing?: Growing
  /** Parts of the protocol that multiply its states. Only if the search has taken long. */
  readonly large?: LargeParts
  /**
   * Work on the known states while the search pauses or after it: storing fingerprints because memory is full, checking
   * liveness, looking for smaller counterexamples or for proofs, or writing a checkpoint.
   */
  readonly stage?:
    | { readonly doing: 'storing'; readonly share: number }
    | { readonly doing: 'paths' }
    | { readonly doing: 'minimising' }
    | { readonly doing: 'saving' }
    | { readonly doing: 'proving' }
    /** Before the search, for `asIfSerial`. Only the distinct states are counted. */
    | { readonly doing: 'serialOrders' }
    /** Progress of `doubt`: how many mutants were tried, and the names of those that have survived. */
    | {
        readonly doing: 'doubting'
        readonly done: number
        readonly total: number
        readonly survivors: readonly string[]
      }
}

/** An earlier counterexample, followed in the edited protocol. It has no part in any verdict. */
export interface Fix {
  readonly property: string
  /** Where the runs part: "server2 now refuses `requestVote` in step 7." */
  readonly text: string
  /** Number of that step. */
  readonly step: number
  /** True if these steps no longer violate the property. For liveness, only a `holds` shows that. */
  readonly isGone?: true
  /** Name of the faulty protocol, if the option `fixes` has given it. */
  readonly of?: string
  readonly before: Trace
  /** Its steps in the edited protocol, without those that are no longer possible. */
  readonly after: Trace
}
