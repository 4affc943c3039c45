/** The records of caveats about what a property has tested. Plain JSON. */

export type PropertyAssumption =
  { kind: 'replacedSender'; role: string; names: string[] } | { kind: 'partialErrorSearch'; states: number }

export type PropertyUntested =
  /** The property or a guard reads a field that no message or child has. `meant` is a similar name that exists. */
  | { readonly kind: 'unknownField'; readonly name: string; readonly meant?: string }
  /** It compares a field with a text that no run has, and no code provides. */
  | { readonly kind: 'unknownValue'; readonly name: string; readonly meant?: string }
  /** Its declaration has a type error. */
  | { readonly kind: 'typeError' }
  /** A limit has ended the search for a premise of the property, so it may never occur. */
  | { readonly kind: 'openPremise'; readonly text: string }
  /** The states are too many to tell whether the note `of` applies. */
  | { readonly kind: 'openTrap'; readonly of: 'timelock' | 'restless' }
  /** An interruption has ended the search for what the verdict has not tested, or for a violation beyond the bound. */
  | { readonly kind: 'interrupted' }
  /** With these clients, even a store that forgets every write would satisfy the consistency model. */
  | { readonly kind: 'noStaleRead' }
  /** Runs that have the probability 0 may violate the property. */
  | { readonly kind: 'almostSure' }
  /** What the property demands reads nothing of the state. */
  | { readonly kind: 'constant' }
  /** No state that the machines declare would violate the property; for `step`, no state after a reachable one. */
  | { readonly kind: 'cannotFail' }
  /** The condition of an implication was never true. */
  | { readonly kind: 'condition'; readonly text: string }
  /** The goal of a liveness property is true whenever it is demanded. Except for `leadsTo`, nothing has disturbed it either. */
  | { readonly kind: 'neverPending' }
  /** A `step` property is true of every action that runs take, whatever the states before and after it. */
  | { readonly kind: 'noRiskyAction' }
  /** These instances of a `forEach` demand nothing in any run. */
  | { readonly kind: 'idleInstances'; readonly names: readonly string[] }
  /** A violation needs more nodes of a role than the `max` of its inputs can start. */
  | { readonly kind: 'scarceInputs'; readonly role: string; readonly max: number }
  /** The two sides of a comparison are the same code. */
  | { readonly kind: 'selfComparison'; readonly name: string }
  /** The operations of a type were invoked, and never got a result. */
  | { readonly kind: 'unansweredOperation'; readonly name: string }
  /** `quiescent` found no state in which nothing can happen. */
  | { readonly kind: 'noQuiescence' }
  /** A timer leads back to the same state. While it is set, no state is a deadlock. */
  | { readonly kind: 'restlessTimer'; readonly name: string }
  /** After some state, steps that take no time repeat forever, so nothing that is due later happens. */
  | { readonly kind: 'timelock' }
  /** The machine of an input never takes it; or its `when` was never true, and the input could violate the property. */
  | { readonly kind: 'idleInput'; readonly name: string }
  /** The `when` of an input was never true, and the input is not known to matter to the property. */
  | { readonly kind: 'disabledInput'; readonly role: string; readonly name: string }
  /** A machine has been in a state that waits for an input, but no guard has ever let it pass. */
  | { readonly kind: 'refusedInput'; readonly name: string }
  /** A timer fires, and never changes or sends anything. With `isRetry`, it targets its own state without re-entering it. */
  | { readonly kind: 'idleTimer'; readonly name: string; readonly isRetry: boolean }
  /** The nodes of a role neither send nor receive a message, although others do. */
  | { readonly kind: 'loneRole'; readonly role: string }
  /** In some runs no state is quiescent, and the predicate of `quiescent` can never be true again. */
  | { readonly kind: 'restless' }
  /** A callback returns something that `method` ignores, or always takes for true. */
  | { readonly kind: 'ignoredResult'; readonly method: string }
  /** The property reads a key that no context ever has. */
  | { readonly kind: 'unknownKey'; readonly name: string; readonly meant?: string }
  /** The messages of a type are never sent, have no link, or only go to machines that do not know them. */
  | { readonly kind: 'lostMessage'; readonly name: string }
  /** No machine handles the messages `name`, and their receiver waits for the type `awaited`, which nothing sends. */
  | { readonly kind: 'unmatchedMessage'; readonly name: string; readonly awaited: string }
  /** The property asks for a state that is always left in the step in which it is entered. */
  | { readonly kind: 'transientState'; readonly name: string }
  /** The predicate of `eventually` is true in every initial state. */
  | { readonly kind: 'trueAtStart' }
  /** The predicate of `eventually` has come true in the steps of `from`. */
  | { readonly kind: 'trueInPrefix' }
  /** A monitor waits for an observation that no node makes. */
  | { readonly kind: 'unseenObservation'; readonly name: string; readonly meant?: string }
  /** A violation needs a state that no node ever enters. */
  | { readonly kind: 'unenteredState'; readonly name: string }
  /** A safety property reads only keys of contexts that never change, or one that is never filled. */
  | { readonly kind: 'unchangedKey'; readonly name: string }
  /** A node or a child is absent forever, or all nodes of a role that the property reads are Byzantine. */
  | { readonly kind: 'idleNode'; readonly name: string }
  /** Several nodes make observations when they start, and the monitor can tell orders that are not tried. */
  | { readonly kind: 'orderedStarts' }
  /** The machine of a monitor or a refinement stays in its initial state. */
  | { readonly kind: 'idleObserver' }
  /** A process invokes an operation again before its result, so the two count as different operations. */
  | { readonly kind: 'repeatedOperation' }
  /** `fairness.timers` or a `step` property names a timer that is never set. */
  | { readonly kind: 'unknownTimer'; readonly name: string; readonly meant?: string }
  /** A `step` property asks for the action `duplicate`, which `duplication: 'unbounded'` does not have. */
  | { readonly kind: 'noDuplicateStep' }
  /** A node stops with an error, and `only` has left out the property that would show it. */
  | { readonly kind: 'hiddenError'; readonly role: string }
  /** The list `except` of the property has these states. */
  | { readonly kind: 'acceptedEnds' | 'acceptedUnreachable'; readonly states: readonly string[] }
  /** The property is about states, and does not look into these child machines. */
  | { readonly kind: 'childStates'; readonly names: readonly string[] }
  /** No run was seen in these initial states. XState demands one, so they do not violate `noUnreachableState`. */
  | { readonly kind: 'bypassedInitial'; readonly states: readonly string[] }
  /** The list `except` of `noUnhandledError` has these messages. */
  | { readonly kind: 'acceptedErrors'; readonly messages: readonly string[] }
  /** No operation has a result. */
  | { readonly kind: 'noOperation' }
  /** The check has ended at its last witness, and a limit has ended the search for unhandled errors after it. */
  | { readonly kind: 'partialErrorSearch' }
