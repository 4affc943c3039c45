/** A proof as data: what the search hands to the checker. */
import type { ProofGoal } from './goals/classes.js'

/** The literals of a variable. Variable `n` says that signal `n` occurs in the run; the classes' variables follow. */
export const pos = (variable: number): number => 2 * variable
export const neg = (variable: number): number => 2 * variable + 1

/**
 * A fact about one node: if it sends all of `sends`, it receives one of `needs` or ends in one of the classes `ends`.
 * It ignores paths that receive a message which never occurs together with one of `sends`.
 */
export interface Lemma {
  readonly node: number
  readonly sends: readonly number[]
  readonly needs: readonly number[]
  readonly ends: readonly number[]
  /** The lemma of which this one is a renaming. */
  readonly original?: Lemma
}

/** Why a clause is true of every run to the goal. */
export type ClauseReason =
  /** The clause states the goal, a budget, or a pair that never occurs; see `formula.ts`. */
  | { readonly kind: 'given' }
  | { readonly kind: 'lemma'; readonly lemma: Lemma }
  /**
   * If `message` is sent, some node sends a message of the circle before it has received one. Each sender has a lemma
   * about the paths on which it does so.
   */
  | {
      readonly kind: 'circle'
      readonly message: number
      readonly circle: readonly number[]
      readonly lemmas: readonly Lemma[]
    }
  /** A search of all nodes together has excluded one guess; see `searchJointly`. */
  | { readonly kind: 'searched' }
  /** A blocking clause, not known to be true: it only makes the solver guess another run. No proof may use it. */
  | { readonly kind: 'excluded' }
  /** The clause follows from earlier clauses by unit propagation. */
  | { readonly kind: 'derived'; readonly from: readonly Clause[] }

export interface Clause {
  readonly literals: readonly number[]
  readonly reason: ClauseReason
}

/** Shows that no run reaches a goal. */
export interface Proof {
  readonly goal: ProofGoal
  /** By node and class: the variable which says that the node ends there. */
  readonly endsIn: readonly (readonly number[])[]
  /** Only the clauses that the refutation uses, each after those from which it is derived. The last one is empty. */
  readonly clauses: readonly Clause[]
}
