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
  | { kind: 'returnedState'; role: string; names: string[] }
  | { kind: 'plainCollections'; role: string }
  | { kind: 'lateChanges'; role: string }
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
  /** These lines never ran, and write what the property reads. `returned` is the result of their handler, if it has only one. */
  | { readonly kind: 'unrunCode'; readonly place: string; readonly returned?: string }
  /** Calls fail, but no `catch` ever repeats code that may write what the property reads. */
  | { readonly kind: 'idleRetry'; readonly place: string }
  /** A handler never waited for a call. `text` says how its runs ended, if any began. */
  | { readonly kind: 'idleHandler'; readonly roles: readonly string[]; readonly text?: string }
  /** No run of a handler returns. */
  | { readonly kind: 'throwingHandler'; readonly role: string }
  /** A handler without `failures` catches errors, and the property was not shown to hold if one call fails. */
  | { readonly kind: 'reliableCalls'; readonly role: string }
  /** A method returns a changed copy of its state, which is only a result. */
  | { readonly kind: 'returnedState'; readonly name: string }
  /** A call passes an array, a Set or a Map without its class and its own properties. */
  | { readonly kind: 'plainCollections'; readonly role: string }
  /** A method of a service leaves work for later, whose changes of the state are lost. */
  | { readonly kind: 'lateChanges'; readonly role: string }
  /** A statement uses a column that no row ever has. With `isMisused`, rows have it, but in another spelling or type. */
  | { readonly kind: 'unknownColumn'; readonly name: string; readonly isMisused?: true }
  /** `repeatMs` has waited, because two earlier rounds had left calls or sleeps open. */
  | { readonly kind: 'overlappingRounds'; readonly role: string }
  /** `asIfSerial` may put a run before one of another node that had ended when it began. */
  | { readonly kind: 'unorderedNodes' }
  /** A run ends without releasing its connection, so more runs would exhaust the pool. */
  | { readonly kind: 'leakedConnection'; readonly role: string }
  /** A service has the method `disconnected`, but the network has no connections. */
  | { readonly kind: 'unconnectedService'; readonly role: string }
  /** The role of a handler or a service has several inputs, which only a machine can read. */
  | { readonly kind: 'ignoredInput'; readonly role: string }
  /** A handler was made with a service whose `client` is not that of the node. */
  | { readonly kind: 'otherClient'; readonly name: string }
  /** A method reads the clock and waits, but no timer wakes it. */
  | { readonly kind: 'timedWaits'; readonly name: string }
  /** A handler or a method has read a global or a member of a client that does not exist. */
  | { readonly kind: 'missingGlobals'; readonly name: string }
  /** `asIfSerial` holds only because a run that overlaps another may fail or refuse, without a change. */
  | { readonly kind: 'excusedRun'; readonly threw?: string; readonly returned?: string }
  /** Only some orders of a table's rows, or of the reply to a Redis command, were tried. */
  | { readonly kind: 'sortedRows'; readonly name: string }
  | { readonly kind: 'replyOrder'; readonly name: string }
  /** Only the two ends of a timeout were tried: after a restart of the store, or when a TTL is read. */
  | { readonly kind: 'restartedTimeouts'; readonly role: string }
  | { readonly kind: 'sampledLifetimes'; readonly role: string }
  /** A setting or a hook of a database connection is not modelled. */
  | { readonly kind: 'ignoredSettings'; readonly name: string }
  /** The runs of a node each have their own copy of a pool or a client that they would share. */
  | { readonly kind: 'separatePools'; readonly role: string }
