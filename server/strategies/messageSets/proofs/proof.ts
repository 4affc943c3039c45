/** The data of a proof, which the prover passes to the independent proof checker. */
import type { ProofGoal } from './goals/classes.js'

/** A variable's positive and negative literal. Variable `n` says that signal `n` occurs; for the rest, see `endsIn`. */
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
  /** The lemma from which this lemma was derived by permuting node ids. */
  readonly original?: Lemma
}

/** Why a clause is true of every run to the goal. */
export type ClauseReason =
  /** The clause encodes the goal, a budget, or two facts that are never true together; see `formula.ts`. */
  | { readonly kind: 'given' }
  | { readonly kind: 'lemma'; readonly lemma: Lemma }
  /**
   * `circle` is a circular wait. If `message` is sent, some node sends a message of `circle` before it has received
   * any. `lemmas` has, for each sender, a lemma about the paths on which the sender does so.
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
  /** For each node and class of local states: the variable which says that the node ends the run in that class. */
  readonly endsIn: readonly (readonly number[])[]
  /** Only the clauses that the refutation uses, each after those from which it is derived. The last one is empty. */
  readonly clauses: readonly Clause[]
}
