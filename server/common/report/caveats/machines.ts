/** The records of caveats about the code of machines, and what a check replaces in it. Plain JSON. */

export type MachineAssumption =
  | { kind: 'ids'; role: string }
  | { kind: 'reusedIds'; role: string }
  /** `role`: the name of a property, or a condition such as `within`. */
  | { kind: 'dependsOnIds'; role: string }
  /** `role`: a role, the name of a property or its monitor, or a condition such as `within`. */
  | { kind: 'decidesByIds'; role: string }
  | { kind: 'randomBytes'; role: string }
  | { kind: 'random'; role: string; values: 'distinct' | readonly number[] }
  | { kind: 'roundedDelay'; role: string; names: string[] }
  | { kind: 'equalObjects'; role: string }
  | { kind: 'fixedDate'; role: string; now: number }
  | { kind: 'startDate'; start: number }
  /** `ran`: they send or change the context, so only their writes to other memory are left out. */
  | { kind: 'skippedActions'; role: string; names: string[]; ran?: true }
  | { kind: 'skippedErrors'; role: string; names: string[] }
  | { kind: 'actorBodies'; role: string; names: string[]; behaviour: ActorBehaviour }
  | { kind: 'laterEvents'; role: string; names: string[] }
  | { kind: 'skippedChanges'; role: string; names: string[] }
  | { kind: 'idCounters'; role: string; names: string[] }
  | { kind: 'browserStorage'; role: string }
  | { kind: 'blankPage'; role: string; names: string[] }
  | { kind: 'loadedInBlankPage'; names: string[] }
  /** Only in stored reports of earlier releases. */
  | { kind: 'drawnAtLoad'; names: string[] }
  | { kind: 'noBrowser'; names: string[] }
  | { kind: 'missingModules'; names: string[] }
  | { kind: 'replacedModules'; names: string[] }
  | { kind: 'fixedGetters'; role: string; names: string[] }
  | { kind: 'outsideActors'; role: string; names: string[] }
  | { kind: 'absentActors'; role: string; names: string[] }
  | { kind: 'separateClones'; role: string }
  | { kind: 'separateOutcomes'; role: string }
  | { kind: 'outsideParent'; role: string }
  | { kind: 'undeclaredDelay'; role: string; name: string }
  | { kind: 'sampledReruns'; after: number }
  | { kind: 'pureCallbacks' }
  | { kind: 'unreadCode'; names: string[] }
  | { kind: 'keptSources'; names: string[] }

export type MachineUntested =
  /** A machine waits for an event that only an actor could send, whose body is not run. */
  | { readonly kind: 'silentActor'; readonly name: string }
  /** An entry of `actors` applies to nothing. */
  | { readonly kind: 'unknownActor'; readonly name: string }
  /** Something is decided by a value of which the check has tried only one. */
  | { readonly kind: 'fixedValue'; readonly source: 'id' | 'number' | 'draw' | 'browser'; readonly name: string }
  /** A promise has no `rejects`, and something is decided by the made-up error. */
  | { readonly kind: 'oneError'; readonly name: string }
  /** A child changes in place the `context` object that XState shares among all actors of its machine. */
  | { readonly kind: 'freshContext'; readonly name: string }
  /** A skipped action would send this event later. Only the declared inputs stand for it, with their fields and limits. */
  | { readonly kind: 'laterEvents'; readonly name: string }
  /** A skipped action would change this object, and a step or a property reads a part of it. */
  | { readonly kind: 'skippedChanges'; readonly name: string }
  /** An action may throw, perhaps only because the model lacks a part of the application. */
  | { readonly kind: 'skippedErrors'; readonly name: string }
  /** A module is missing or throws as it loads, so the actions that use it are skipped. */
  | { readonly kind: 'missingModules'; readonly name: string }
  /** A delay is too long for `setTimeout`, which then does not wait at all. */
  | { readonly kind: 'overlongDelay'; readonly name: string }
  /** A state has an array, a Set or a Map with a class or properties of its own, which a check does not keep. */
  | { readonly kind: 'lostParts'; readonly text: string }
  /** A handler gets one time, or one random number, whenever it asks. */
  | { readonly kind: 'fixedDate' | 'fixedRandom'; readonly role: string }
  /** Steps change and read a variable outside of their machines. */
  | { readonly kind: 'sharedVariable'; readonly name: string }
  /** Data that changes in place has a getter, which keeps its first value. */
  | { readonly kind: 'fixedGetters'; readonly name: string }

/** What stands in for the body of an actor. `timed`: its `takes` applies. */
export type ActorBehaviour = { timed: boolean } & (
  | { as: 'call'; callee?: string }
  | { as: 'promise'; resolves: ActorOutcome; rejects: ActorOutcome; hangs: boolean }
  | { as: 'source'; sends: boolean; max?: number; listens: boolean; completes: boolean; fails: boolean }
)

export type ActorOutcome = 'never' | 'declared' | 'default'
