/** The records of caveats about handlers, services and stores. Plain JSON. */

export type HandlerAssumption =
  | { kind: 'failedCalls'; role: string; max: number | 'unbounded'; isSlow?: true }
  | { kind: 'durableStore'; role: string }
  | { kind: 'reliableCalls'; role: string }
  | { kind: 'unwatchedState'; role: string; names: string[] }
  | { kind: 'ormTimeouts'; role: string; names: string[] }
  | { kind: 'summarizedResults'; role: string; names: string[] }
  | { kind: 'orderedCalls'; role: string; names: string[] }
  | { kind: 'restartedTimeouts'; role: string }
  | { kind: 'sampledLifetimes'; role: string }
  | { kind: 'noExpiry'; role: string }
  | { kind: 'replyOrder'; role: string; names: string[] }
  | { kind: 'expiredReceipts'; role: string }
  | { kind: 'extraAborts'; role: string }
  | { kind: 'queueDuplicates'; role: string; max: number }
  | { kind: 'emptyPolls'; role: string; max: number }
  | { kind: 'optionalColumns'; role: string; names: string[] }
  | { kind: 'mixedColumns'; role: string; names: string[] }
  | { kind: 'separatedObjects'; role: string; names: string[] }
  | { kind: 'returnedState'; role: string; names: string[] }
  | { kind: 'plainCollections'; role: string }
  | { kind: 'lateChanges'; role: string }
  | { kind: 'sharedInstances'; role: string; names: string[] }
  | { kind: 'timedWaits'; role: string; names: string[] }
  | { kind: 'missingGlobals'; role: string; names: string[] }
  | { kind: 'sortedRows'; role: string; names: string[] }
  | { kind: 'overlappingRounds'; role: string }
  | { kind: 'separateSubqueries'; role: string }
  | { kind: 'separatePools'; role: string }
  /** A run has ended without releasing a connection, and no more runs come than the protocol declares. */
  | { kind: 'leakedConnection'; role: string }
  | { kind: 'ignoredSettings'; role: string; names: string[] }
  | { kind: 'richColumns'; role: string; names: string[] }
  | { kind: 'reusedCalls' }

export type HandlerUntested =
  /** `quiescent` rejects the values of keys before they expire, and no run leaves better ones. Or the states are too many to tell. */
  | { readonly kind: 'openLivingKeys' }
  /** A monitor watches a side effect, and no crash comes between it and the writes before it in its step. */
  | { readonly kind: 'atomicEffects' }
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
  /** A service stores one object in two places, which later calls see as two objects. */
  | { readonly kind: 'separatedObjects'; readonly role: string }
  /** A method returns a changed copy of its state, which is only a result. */
  | { readonly kind: 'returnedState'; readonly name: string }
  /** A call passes an array, a Set or a Map without its class and its own properties. */
  | { readonly kind: 'plainCollections'; readonly role: string }
  /** A method of a service leaves work for later, whose changes of the state are lost. */
  | { readonly kind: 'lateChanges'; readonly role: string }
  /** A statement uses a column that no row ever has. With `isMisused`, rows have it, but in another spelling or type. */
  | { readonly kind: 'unknownColumn'; readonly name: string; readonly isMisused?: true }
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
  /** `asIfSerial` holds only because a run that meets another may fail or refuse, without a change. */
  | { readonly kind: 'excusedRun'; readonly threw?: string; readonly returned?: string }
  | { readonly kind: 'slowFailures'; readonly role: string }
  | { readonly kind: 'earlyStart'; readonly role: string; readonly name: string }
  | { readonly kind: 'undeclaredColumn'; readonly name: string }
  | { readonly kind: 'throwingInput'; readonly name: string }
