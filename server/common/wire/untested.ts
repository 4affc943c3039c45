/** What a `holds` has not tested. `caveats.ts` words it. Plain JSON. */
import type { ImpossibleFault } from './assumptions/kinds.js'

/** A reason why a verdict says less than it seems to. The `warnings` of the report say what to do. */
export type Untested =
  /** The property, `within` or a `when` asks for a state or a tag that the machine does not have. */
  | { readonly kind: 'unknownState' | 'unknownTag'; readonly name: string; readonly meant?: string }
  /** It reads a field that no node, message or child has. `meant` is a similar name that exists. */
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
  /** `quiescent` rejects the values of keys before they expire, and no run leaves better ones. Or the states are too many to tell. */
  | { readonly kind: 'openLivingKeys' }
  /** With these clients, even a store that forgets every write would satisfy the consistency model. */
  | { readonly kind: 'noStaleRead' }
  /** The callback of a method such as `filter` has no `return`. */
  | { readonly kind: 'noResult'; readonly method: string }
  /** Runs that have the probability 0 may violate the property. */
  | { readonly kind: 'almostSure' }
  /** What the property demands reads nothing of the state. */
  | { readonly kind: 'constant' }
  /** No state that the machines declare would violate the property; for `step`, no state after a reachable one. */
  | { readonly kind: 'cannotFail' }
  /** The condition of an implication was never true. */
  | { readonly kind: 'condition'; readonly text: string }
  /** The two sides of a comparison are the same code. */
  | { readonly kind: 'selfComparison'; readonly name: string }
  /** The operations of a type were invoked, and never got a result. */
  | { readonly kind: 'unansweredOperation'; readonly name: string }
  /** The machine of a monitor has no state with the tag `violation` or `pending`. */
  | { readonly kind: 'noViolation' }
  /** `quiescent` has met no state in which nothing can happen. */
  | { readonly kind: 'noQuiescence' }
  /** A timer leads back to the same state. While it is set, no state is a deadlock. */
  | { readonly kind: 'restlessTimer'; readonly name: string }
  /** After some state, steps that take no time repeat for ever, so nothing that is due later happens. */
  | { readonly kind: 'timelock' }
  /** The `when` of an input was never true, or its machine never takes it. */
  | { readonly kind: 'idleInput'; readonly name: string }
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
  /** Connections may break, but no message uses one. */
  | { readonly kind: 'idleConnections' }
  /** The witness, or the way to a goal, may exist only because drifting timers are rounded to whole ticks. */
  | { readonly kind: 'roundedTimes' }
  /** The property asks for a state that is always left in the step in which it is entered. */
  | { readonly kind: 'transientState'; readonly name: string }
  /** The predicate of `eventually` is true in every initial state. */
  | { readonly kind: 'trueAtStart' }
  /** The predicate of `eventually` has come true in the steps of `from`. */
  | { readonly kind: 'trueInPrefix' }
  /** Only the runs that begin with the steps of `from` were checked. */
  | { readonly kind: 'prefix'; readonly steps: number }
  /** A monitor waits for an observation that no node makes. */
  | { readonly kind: 'unseenObservation'; readonly name: string; readonly meant?: string }
  /** The monitor reads `from`, and gets the id of the node in place of this observation's own field. */
  | { readonly kind: 'replacedSender'; readonly name: string }
  /** A violation needs a state that no node ever enters. */
  | { readonly kind: 'unenteredState'; readonly name: string }
  /** A safety property reads only keys of contexts that never change, or one that is never filled. */
  | { readonly kind: 'unchangedKey'; readonly name: string }
  /** A node or a child is absent for ever, or all nodes of a role that the property reads are Byzantine. */
  | { readonly kind: 'idleNode'; readonly name: string }
  /** A node that joins again would get new storage, but none ever leaves. */
  | { readonly kind: 'noNewStorage' }
  /** A machine waits for an event that only an actor could send, whose body is not run. */
  | { readonly kind: 'silentActor'; readonly name: string }
  /** That only the differences of `growing` numbers, or of times, matter was tested on samples. */
  | { readonly kind: 'probedGrowth' | 'probedDate' }
  /** `skew: 0` leaves no room for the declared `drift`. */
  | { readonly kind: 'idleDrift' }
  /** An entry of `actors` applies to nothing. */
  | { readonly kind: 'unknownActor'; readonly name: string }
  /** A promise has no `rejects`, and a guard of its `onError` never accepts the made-up error. */
  | { readonly kind: 'oneError'; readonly name: string }
  /** A child changes in place the `context` object that XState shares among all actors of its machine. */
  | { readonly kind: 'freshContext'; readonly name: string }
  /** A skipped action would send this event later. Only the declared inputs stand for it, with their fields and limits. */
  | { readonly kind: 'laterEvents'; readonly name: string }
  /** A skipped action would change this object, and a step or a property reads a part of it. */
  | { readonly kind: 'skippedChanges'; readonly name: string }
  /** An action has thrown, perhaps only because the model lacks a part of the application. */
  | { readonly kind: 'skippedErrors'; readonly name: string }
  /** A module is missing or throws as it loads, so the actions that use it are skipped. */
  | { readonly kind: 'missingModules'; readonly name: string }
  /** A delay is too long for `setTimeout`, which then does not wait at all. */
  | { readonly kind: 'overlongDelay'; readonly name: string }
  /** Several nodes make observations when they start, and no other order of their starts is tried. */
  | { readonly kind: 'orderedStarts' }
  /** The machine of a monitor or a refinement stays in its initial state. */
  | { readonly kind: 'idleObserver' }
  /** A process invokes an operation again before its result, so the two count as different operations. */
  | { readonly kind: 'repeatedOperation' }
  /** A monitor watches a side effect, and no crash comes between it and the writes before it in its step. */
  | { readonly kind: 'atomicEffects' }
  /** `fairness.timers` names a timer that is never set. */
  | { readonly kind: 'unknownTimer'; readonly name: string }
  /** A `step` property asks for the action `duplicate`, which `duplication: 'unbounded'` does not have. */
  | { readonly kind: 'noDuplicateStep' }
  /** A state has an array, a Set or a Map with a class or properties of its own, which a check does not keep. */
  | { readonly kind: 'lostParts'; readonly text: string }
  /** A function of the property changes a variable outside of it, so one run may excuse another. */
  | { readonly kind: 'remembers' }
  /** A node stops with an error, and `only` has left out the property that would show it. */
  | { readonly kind: 'hiddenError'; readonly role: string }
  /**
   * These lines never ran, and may write what the property reads. With `isOpen`, only some runs were visited. `returned`
   * is the result of their handler, if it is always the same.
   */
  | { readonly kind: 'unrunCode'; readonly place: string; readonly isOpen?: true; readonly returned?: string }
  /** A `catch` in a loop gets errors, and never lets it repeat code that may write what the property reads. */
  | { readonly kind: 'idleRetry'; readonly place: string }
  /** A handler never waited for a call. `text` says how its runs ended, if any began. */
  | { readonly kind: 'idleHandler'; readonly roles: readonly string[]; readonly text?: string }
  /** No run of a handler returns. */
  | { readonly kind: 'throwingHandler'; readonly role: string }
  /** A handler gets one time, or one random number, whenever it asks. */
  | { readonly kind: 'fixedDate' | 'fixedRandom'; readonly role: string }
  /** A node restarts, and a counter in a module keeps its value. */
  | { readonly kind: 'lastingCounter'; readonly name: string }
  /** Steps change and read a variable outside of their machines. */
  | { readonly kind: 'sharedVariable'; readonly name: string }
  /** A service stores one object in two places, which later calls see as two objects. */
  | { readonly kind: 'separatedObjects'; readonly role: string }
  /** A method returns a changed copy of its state, which is only a result. */
  | { readonly kind: 'returnedState'; readonly name: string }
  /** Data that changes in place has a getter, which keeps its first value. */
  | { readonly kind: 'fixedGetters'; readonly name: string }
  /** A call passes an array, a Set or a Map without its class and its own properties. */
  | { readonly kind: 'plainCollections'; readonly role: string }
  /** A method of a service leaves work for later, whose changes of the state are lost. */
  | { readonly kind: 'lateChanges'; readonly role: string }
  /** A statement uses a column that no row ever has. With `isMisused`, rows have it, but in another spelling or type. */
  | { readonly kind: 'unknownColumn'; readonly name: string; readonly isMisused?: true }
  /** `oneOf` has got a single list, which is the only input of the role. */
  | { readonly kind: 'listAsInput'; readonly role: string }
  /** A service gives a handler an instance of this class itself, and no copy. */
  | { readonly kind: 'sharedInstances'; readonly name: string }
  /** `repeatMs` has waited, because two earlier rounds had left calls or sleeps open. */
  | { readonly kind: 'overlappingRounds'; readonly role: string }
  /** `asIfSerial` may put a run before one of another node that had ended when it began. */
  | { readonly kind: 'unorderedNodes' }
  /** A run ends without releasing its connection, so more runs would exhaust the pool. */
  | { readonly kind: 'leakedConnection'; readonly role: string }
  /** Messages may be lost, but no call of a handler can reject. */
  | { readonly kind: 'endlessCall'; readonly role: string }
  /** A service has the method `disconnected`, but the network has no connections. */
  | { readonly kind: 'unconnectedService'; readonly role: string }
  /** The role of a handler or a service has several inputs, which only a machine can read. */
  | { readonly kind: 'ignoredInput'; readonly role: string }
  /** A handler was made with a service whose `client` is not that of the node. */
  | { readonly kind: 'otherClient'; readonly name: string }
  /** A method reads the clock and waits, but no timer wakes it. */
  | { readonly kind: 'timedWaits'; readonly name: string }
  /** A handler or a method names a global or a member of a client that does not exist, and may go on without it. */
  | { readonly kind: 'missingGlobals'; readonly name: string }
  /** Only in the stored reports of releases that filled the holes of arrays. */
  | { readonly kind: 'filledHoles' }
  /** The list `except` of the property has these states. */
  | { readonly kind: 'acceptedEnds' | 'acceptedUnreachable'; readonly states: readonly string[] }
  /** The property is about states, and does not look into these child machines. */
  | { readonly kind: 'childStates'; readonly names: readonly string[] }
  /** No run was seen in these initial states. XState demands one, so they do not violate `noUnreachableState`. */
  | { readonly kind: 'bypassedInitial'; readonly states: readonly string[] }
  /** The list `except` of `noUnhandledError` has these messages. */
  | { readonly kind: 'acceptedErrors'; readonly messages: readonly string[] }
  /** `asIfSerial` holds only because a run that meets another may fail or refuse, without a change. */
  | { readonly kind: 'excusedRun'; readonly threw?: string; readonly returned?: string }
  /** A declared fault cannot happen. */
  | { readonly kind: 'impossibleFault'; readonly fault: ImpossibleFault['fault'] }
  /** `isolate` names only some nodes of a role, and cuts them off from each other, but not from the rest. */
  | { readonly kind: 'partialIsolation'; readonly name: string }
  /** No partition cuts a link that a message takes. */
  | { readonly kind: 'idlePartition' }
  // Only the reports of earlier releases have these.
  | { readonly kind: 'slowFailures'; readonly role: string }
  | { readonly kind: 'earlyStart'; readonly role: string; readonly name: string }
  | { readonly kind: 'undeclaredColumn'; readonly name: string }
  | { readonly kind: 'earlyClocks' }
  | { readonly kind: 'blockedLinks' }
  | { readonly kind: 'noMessage' }
  | { readonly kind: 'throwingInput'; readonly name: string }
  | {
      readonly kind: 'unenteredStates'
      readonly roles: readonly string[]
      readonly states: readonly string[]
      readonly of: number
    }
  | { readonly kind: 'overlappingStarts' }
  | { readonly kind: 'looserCondition' }
  | { readonly kind: 'noObservation' | 'noOperation' }
  | { readonly kind: 'noRead' }
  | { readonly kind: 'noReadingWriter' }
  | { readonly kind: 'certainStart'; readonly role: string }

/** A phrase, and the texts that stand for its `{0}`. */
export type Note = readonly [phrase: string, ...texts: string[]]
