/** Outline of a machine: its states and transitions, for drawing. Plain JSON. */

/** A state of a machine, with all its inner states. */
export interface StateOutline {
  readonly key: string
  readonly type: 'atomic' | 'compound' | 'parallel' | 'final' | 'history'
  /** Key of the initial inner state. For a history state: the key of its default target. */
  readonly initial?: string
  /** True for a deep history state, which also remembers inner states. */
  readonly deep?: true
  /** Names of entry actions, exit actions and invoked actors. `undefined` if there are none. */
  readonly entry?: readonly string[]
  readonly exit?: readonly string[]
  readonly invokes?: readonly string[]
  readonly transitions: readonly TransitionOutline[]
  readonly states: readonly StateOutline[]
}

export interface TransitionOutline {
  /** Trigger: "on requestVote", "after electionTimeout", "always", "when done". */
  readonly on: string
  readonly guard?: string
  /** The guard as a chart shows it, if that says more than its name in `guard`: `event.term > term`. */
  readonly condition?: string
  /** Paths of the target states. */
  readonly target: readonly string[]
  /** Names of the actions. `undefined` if there are none. */
  readonly actions?: readonly string[]
  /** True if the transition exits and enters its own state again, even if its target is an inner state. */
  readonly reenter?: true
}
