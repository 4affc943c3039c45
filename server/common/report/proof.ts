/** Why a proved property holds. Each fact is true at every moment of every run inside `within`. */
import type { TransitionId } from './trace/trace.js'

export interface ProofReport {
  /**
   * Number of facts that the proof combines. Those that differ only in the names of nodes count once. It is 0 if the
   * states that the nodes can be in, alone and in pairs, already decide the property.
   */
  readonly facts: number
  /** The main ones. With 0 facts, they describe those states. */
  readonly reasons: readonly ProofReason[]
}

export interface ProofReason {
  readonly fact: ProofFact
  /** The fact as a sentence, with code between backticks. */
  readonly text: string
  /** Number of further facts of the same form, with other values. */
  readonly similar: number
  /** Some transitions of the fact's role that send its messages or lead to its states. */
  readonly transitions: readonly (TransitionId & { readonly words: string })[]
}

/** Values as text, by what they are of: `{ 'matches.leader': 'true', 'context.term': '2' }`. */
export type ValuePattern = { readonly [key: string]: string }

/**
 * A node that has sent all of `sent`, and matches one of `states`. In a message such as `append(commit 1, …)`, the other
 * fields may have any values.
 */
export interface Situation {
  readonly role: string
  /** Without it, the fact is about each node of the role. */
  readonly node?: string
  readonly sent: readonly { readonly message: string; readonly to?: string }[]
  readonly states?: readonly ValuePattern[]
  /** If set, the node takes a step from there to a state that matches this. */
  readonly next?: ValuePattern
}

export type ProofFact = {
  readonly of: Situation
} & (
  | {
      /** The node has received some of `messages` from at least `senders` nodes, or has used one of `budgets`. */
      readonly kind: 'needs'
      readonly messages: readonly string[]
      readonly senders: number
      /** Set if `senders` is the smallest majority `of` the nodes of their role. */
      readonly majority?: { readonly of: number; readonly withItself: boolean }
      readonly budgets: readonly { readonly name: string; readonly uses: number }[]
    }
  /** The situation never occurs, or never while another node is in `other`. */
  | { readonly kind: 'never'; readonly other?: Situation }
  /** The node sends its message to at most one node. */
  | { readonly kind: 'oneReceiver' }
  /** A key of the context has at most `count` values. They are listed if they are few. */
  | { readonly kind: 'values'; readonly key: string; readonly count: number; readonly values?: readonly string[] }
  /** A step changes a key of the context only from the first to the second value of one of these pairs. */
  | { readonly kind: 'changes'; readonly key: string; readonly changes: readonly (readonly [string, string])[] }
  /** No step changes a key of the context while it has one of these values. */
  | { readonly kind: 'keeps'; readonly key: string; readonly values: readonly string[] }
  | { readonly kind: 'budget'; readonly name: string; readonly max: number }
)
