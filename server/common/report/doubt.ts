/** The report of `doubt`: what a check that holds may hide. Plain JSON. */

import type { Assumption, ImpossibleFault } from './assumptions.js'
import type { MayBeInExercise } from './exercise.js'
import type { StateOutline } from './outline.js'
import type { SourcePosition } from './sourcePosition.js'
import type { Trace, TransitionId } from './trace/trace.js'

/** A copy of the protocol with one planted mistake, and what a check says about it. */
export interface MutantReport {
  /** Unique name without line numbers, for `expect`: `server: candidate on vote without guard sameTerm`. */
  readonly name: string
  readonly kind: 'guard' | 'comparison' | 'action' | 'sync' | 'durable' | 'call' | 'isolation'
  readonly role: string
  /** The transition that has the guard or the action. */
  readonly transition?: TransitionId
  /** The guard, action or call that the mutant leaves out, on one line, without types, and cut if it is long. */
  readonly code?: string
  /** Source location for a reader, such as `raft.protocol.md:44`. */
  readonly place?: string
  /** Position for the editor; `undefined` outside a notebook. */
  readonly at?: SourcePosition
  /**
   * `killed`: the check fails. `narrow`: it fails only beyond the declared bound. `survived`: every property still
   * holds. `undecided`: a limit ended the search.
   */
  readonly outcome: 'narrow' | 'survived' | 'undecided' | 'killed'
  /** A sentence that explains the outcome. */
  readonly text: string
  /** The property that kills the mutant; `undefined` if none does, or if its code throws. */
  readonly property?: string
  /** With `narrow`: the wider bound that kills the mutant, such as `context.term <= 3`. */
  readonly raise?: string
  /** True if `expect` lists the mutant. */
  readonly accepted?: true
}

/** A check of the unchanged machines with one more kind of fault, or with one bound raised. */
export interface VariationReport {
  /** What was added or raised: `one partition`, `context.term <= 3`. */
  readonly name: string
  readonly outcome: 'breaks' | 'undecided' | 'holds'
  /** A sentence that explains the outcome. */
  readonly text: string
  readonly property?: string
  /** The counterexample. */
  readonly trace?: Trace
}

/** The result of `doubt(...)`. Each list has its worst entries first. */
export interface DoubtReport extends MayBeInExercise {
  readonly type: 'doubt'
  readonly version: 1
  /** Name of the protocol. */
  readonly protocol: string
  readonly assumptions: readonly string[]
  /** The same assumptions as records, in the same order. Stored reports of earlier releases lack them. */
  readonly assumed?: readonly Assumption[]
  /** The properties that hold, and were doubted. */
  readonly properties: readonly string[]
  readonly mutants: readonly MutantReport[]
  /** Faults that the protocol does not declare, one at a time. */
  readonly faults: readonly VariationReport[]
  /** The protocol's bounds, raised by one, one at a time. */
  readonly bounds: readonly VariationReport[]
  /** Declared faults that never happen. */
  readonly impossibleFaults: readonly ImpossibleFault[]
  /** With `expect`: the names in it whose mutants are killed, or do not exist. `undefined` without `expect`. */
  readonly stale?: readonly string[]
  /** True without `expect`, and if it lists exactly the mutants that are not killed. */
  readonly asExpected: boolean
  /** What was not tried, and why. One sentence each. */
  readonly warnings: readonly string[]
  /** Outline of each role's machine, for drawing. */
  readonly machines?: { readonly [role: string]: StateOutline }
  readonly statistics: {
    /** Number of checks, and of their distinct states in total. */
    readonly checks: number
    readonly distinct: number
    /** Number of mutants that the counterexample of another one killed, without a search. */
    readonly replayed: number
    /** Wall time of everything, and of the check of the unchanged protocol. */
    readonly seconds: number
    readonly checkSeconds: number
    /** True if the time limit or an interruption left work undone. */
    readonly isCut: boolean
  }
}
