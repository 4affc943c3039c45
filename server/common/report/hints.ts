/** What a check has learnt about an `unknown` that its numbers do not show. `text/unknown` ranks and words it. */

import type { Note } from './untested.js'

/** In the code of a `tried` hint, the name of the protocol whose `within` the code extends. */
export const baseName = 'base'

export const extendsBound = (code: string): boolean => code.includes(`=> ${baseName}.within!(`)

/** A bound that the check has chosen itself, and has searched completely. */
export interface TriedBound {
  /** The largest size of each rising value, by its expression, such as `term` or `log.length`. */
  readonly limits: { readonly [name: string]: number }
  readonly prematureTimeouts?: number
  /** Only in stored reports of release 0.9.0: the largest budget that an input has inside the bound. */
  readonly inputs?: number
  /** The least budget of premature timeouts with which an earlier version is violated. */
  readonly neededTimeouts?: number
  /** Set if it is violated with that budget in another run than its known counterexample. */
  readonly isOtherRun?: true
  /** True if messages may pile up inside the bound. */
  readonly anyMessages?: true
  /** The largest sizes in the counterexample of an earlier version, and in its steps after the fix. */
  readonly needed?: { readonly [name: string]: number }
  /** Is the bug of that version known to lie inside the bound? `undefined` if there is no earlier version. */
  readonly includesBug?: boolean
  /** Set if it leaves no room for anything to go wrong, or makes a property vacuous. It is then not offered. */
  readonly isTooNarrow?: true
}

/** 0 for a bound that may be offered, 1 if it is only evidence, and 2 if a faulty version might hold under it too. */
function weaknessOf(hint: Hint): number {
  const { includesBug, isTooNarrow } = (hint.kind === 'tried' && hint.triedBound) || {}
  return includesBug === false ? 2 : isTooNarrow ? 1 : 0
}

/** Is it a smaller model that a report recommends? */
export const isOffered = (hint: Hint): hint is Hint & { kind: 'tried' } =>
  hint.kind === 'tried' && weaknessOf(hint) === 0

/** A report shows the first hint of each kind. */
export const bestFirst = (hints: readonly Hint[]): Hint[] =>
  hints.toSorted((one, other) => weaknessOf(one) - weaknessOf(other))

/** Something that nodes of a role do: they enter a state, or change a key of their context. */
export type Work = { readonly role: string } & ({ readonly state: string } | { readonly key: string })

/** A cause of an `unknown`, or a change that may lead to a verdict. */
export type Hint =
  /** The states seem endless, so the check has ended soon after an unexpected violation of another property. */
  | { readonly kind: 'afterViolation' }
  /** No violation was found, but the check has fixed, replaced or skipped something. `advice` says what to write. */
  | { readonly kind: 'untried'; readonly notes: readonly Note[]; readonly advice?: string }
  /** No run inside the bound violates the property, but the steps that leave it were not all judged. */
  | { readonly kind: 'border' }
  /** Only random walks were made. */
  | { readonly kind: 'walks' }
  /** The runs of a liveness property were judged only in this many of the first states. */
  | { readonly kind: 'partlyJudged'; readonly states: number }
  /** The property fails only in runs in which time stands still. */
  | { readonly kind: 'zeno' }
  /**
   * The answer may lie between two ticks of `tick` ms. `next` is the tick to try, if there is a finer one.
   * `isOfDraws` if what lies between them is the value of a random delay.
   */
  | { readonly kind: 'tick'; readonly tick: number; readonly next?: number; readonly isOfDraws?: true }
  /**
   * Code depends on ages beyond the timing's horizon. `horizon` suffices for the ages that it compares. `isGuess` if it
   * computes with them, so that no horizon is known to suffice.
   */
  | { readonly kind: 'horizon'; readonly horizon: number; readonly isGuess?: true }
  /** Nodes of these roles make ids in a loop. */
  | { readonly kind: 'ids'; readonly roles: readonly string[] }
  /** A run of a handler of this role sleeps and makes this call, again and again. */
  | { readonly kind: 'loop'; readonly role: string; readonly call: string; readonly code?: string }
  /** Ids cannot be reused, because the property or a condition depends on their values. */
  | { readonly kind: 'readIds' }
  /**
   * A short check of the protocol with `code` appended has given the property this verdict. `untaken` lists the
   * transitions that it never took, if it could tell. `triedBound` is set if the code only sets a bound.
   */
  | {
      readonly kind: 'tried'
      readonly code: string
      readonly verdict: 'holds' | 'violated'
      readonly untaken?: readonly string[]
      readonly triedBound?: TriedBound
    }
  /**
   * Number of random runs of a faulty version that violated the property. `of` is its name, if the option `fixes`
   * has given it. `Established.sample` counts the same runs of the checked version. `lost` is what the faulty version
   * does in harmless runs, and the checked one never does.
   */
  | {
      readonly kind: 'sampled'
      readonly runs: number
      readonly violating: number
      readonly of?: string
      readonly lost?: readonly Work[]
    }
  /** The option `fixes` has named a faulty version, but nothing would have shown its bug. `expect` cannot accept this. */
  | { readonly kind: 'noEvidence'; readonly isComparable: boolean }
  /** Timers set themselves again. `code` gives each a budget. Only stored reports of earlier releases have it. */
  | { readonly kind: 'timers'; readonly code: string }
  /** A run that raises counters forever violates the property, so it leaves every `within` that bounds them. */
  | { readonly kind: 'violatedWithoutBound' }
  /** The network may be made a set. Only stored reports of earlier releases have it, and it is not shown. */
  | { readonly kind: 'setNetwork' }
  /** Messages pile up at a node that has crashed permanently. */
  | { readonly kind: 'deadLetters'; readonly node: string }
  /** The initial states were too many to list, so the runs began in a sample of them. */
  | { readonly kind: 'drawnStarts' }
  /** The role with the most nodes, if it has more than two. */
  | { readonly kind: 'nodes'; readonly role: string; readonly count: number }
  /** Nothing is known against a symmetry of these roles. */
  | { readonly kind: 'symmetry'; readonly roles: readonly string[] }
  /** A random search is possible, if need be in place of the option `reductions`. */
  | { readonly kind: 'hunt'; readonly replacesReductions: boolean }
  /** The option `memory` may be raised up to `bytes`. */
  | { readonly kind: 'memory'; readonly bytes: number }
