/** What `fromAsync` and `service` need from the engine, because it takes Node's own modules. */

import { runtimeOfEngine } from '../actions/action.js'
import { clockOfNode } from '../clocks.js'

/** How a call or a function has ended. */
export type Settlement = { readonly value: unknown } | { readonly error: unknown }

/** One thing that a run of an async function has done or learnt. */
export type HistoryEntry =
  | { readonly service: string; readonly method: string; readonly args: readonly unknown[] }
  | { readonly sleepMs: number }
  /** A time, a random number, an id or a choice. */
  | { readonly source: string; readonly drawn: unknown }
  /** What the run has learnt from a pool or a client that it shares, in its access with this number. */
  | { readonly access: number; readonly answer: unknown }
  /** A wait, such as for `a connection of a pool of 2`. It ends when no queue has its ticket any more. */
  | { readonly waitsFor: string; readonly ticket: number }
  /** The end of the call, the sleep or the wait whose index is `settles`. */
  | ({ readonly settles: number } & Settlement)

/** A pool or a client that the runs of a node share, while it differs from how the application has left it. */
export interface SharedClient {
  readonly id: number
  /** Such as `a pool of 2`. */
  readonly name: string
  readonly phase: string
  /** The run that has each connection in use, in ascending order. 0 stands for a run that has ended. */
  readonly holders: readonly number[]
  readonly queue: readonly { readonly run: number; readonly ticket: number; readonly wants: string }[]
}

/** Reads and changes the clients of a node. The usual answer must be `undefined`, which leaves no trace in a history. */
export type Access<Answer> = (clients: readonly SharedClient[]) => {
  readonly clients: readonly SharedClient[]
  readonly answer?: Answer
}

/** The user's functions, which must leave no change outside their node. */
export interface UserCode {
  readonly functions: readonly unknown[]
  /** Names of outside variables that may change all the same. */
  readonly ignore: readonly string[]
}

/** What a handler knows of a service. */
export interface Callee {
  readonly methods: readonly string[]
  readonly client?: (stubs: never, run: number) => unknown
  /** The method that ends a session of several calls. Like the closing of a socket, it is exempt from `failures`. */
  readonly endsSession?: string
  /** Makes the exports of each package that the service stands in for: see protocols/drivers. */
  readonly modules?: { readonly [specifier: string]: (client: () => never) => object }
  /** Makes the client that answers reads while an application loads, outside of any run. */
  readonly atLoad?: (onWrite: (error: Error) => void) => unknown
  /** Stands in for the global `fetch`, and reaches all web services of the running handler. */
  readonly fetch?: (...args: never[]) => Promise<unknown>
}

/** One execution of a handler's function, from its start. Each step of a run makes a new one. */
export interface Execution {
  readonly handler: Handler
  /** By the names of the services. */
  readonly clients: Readonly<Record<string, unknown>>
  /** The same as the function gets them: they notice a member that they lack. */
  readonly checkedClients: Readonly<Record<string, unknown>>
  /** Set if places are wanted. It gives the user's frames that have led to the running code, even in an earlier tick. */
  readonly lines?: { frames(): string } | undefined
  /** The same for the executions of runs that share memory, and so are replayed together. */
  readonly process: object
  /** The id of the run whose code is running. */
  readonly runId: number
  /** Takes effect once. Later executions only get its answer. */
  access<Answer>(access: Access<Answer>): Answer | undefined
  /**
   * Calls back in a later step, when the ticket has left the queues of the node's clients. With 0, it never does.
   * @returns a function that cancels the wait
   */
  wait(waitsFor: string, ticket: number, callback: () => void): () => void
}

export interface Handler extends UserCode {
  readonly run: (clients: never, event: never, node: string) => unknown
  readonly services: { readonly [name: string]: Callee }
  readonly maxAwaits: number
  /** How many calls of each node may fail. */
  readonly maxFailures: number | 'unbounded'
  /** May a call fail or time out? */
  readonly mayFail: boolean
  /** Does the handler have the option `timeoutMs`? */
  readonly timesOut: boolean
  /** Does a run begin when its node starts? */
  readonly atStart: boolean
  /** Does the handler have the option `repeatMs`? */
  readonly repeats: boolean
}

/** The complete state of a run. */
export interface Recording {
  readonly id?: number
  readonly event: unknown
  readonly history: readonly HistoryEntry[]
  /** Those of its node, as they are after that history. */
  readonly clients?: readonly SharedClient[] | undefined
}

export interface Advanced {
  /** The given history, and what the function has done after it. A tick of an interval that did nothing is left out. */
  readonly history: readonly HistoryEntry[]
  /** Indices of the calls and sleeps that are neither settled nor cancelled. */
  readonly open: readonly number[]
  /** Set if the function has ended after the given history. */
  readonly end?: Settlement
  /** Set if the function has accessed them after the given history. */
  readonly clients?: readonly SharedClient[]
  /** Set if the function waits, but for no call or sleep. Only another run can let it go on. */
  readonly isBlocked?: true
  /** The node's memory afterwards, unless it is as the check has found it. */
  readonly memory?: NodeMemory | undefined
  /** Set if the runs have been replayed together, because then a step may advance any of them. */
  readonly together?: {
    /** All of them, also this one. Those whose functions have ended come first, in that order. */
    readonly runs: readonly (Advanced & { readonly id: number })[]
    /** The new entries of their histories, in order. */
    readonly begun: readonly Place[]
  }
}

/** An entry in the history of a run. */
export interface Place {
  readonly run: number
  readonly at: number
}

/** A primitive, the name of something that has been there from the start, or the number of a new object. */
export type SavedPart = string | number | bigint | boolean | null | undefined | readonly [string | number]

/** See server/features/handlers/replay/savedMemory.ts. */
export interface SavedMemory {
  readonly cells: readonly (readonly SavedPart[])[]
  readonly objects: readonly (readonly SavedPart[])[]
}

/** What the runs of a node have done to variables and objects outside of them. */
export interface NodeMemory {
  /** As it was when it was last plain data, and no run was under way. */
  readonly saved: SavedMemory
  /** The run of each step since. */
  readonly steps: readonly number[]
  /** Those of these runs that are over. */
  readonly ended: readonly Recording[]
}

/** What a step needs to know of its node. */
export interface NodeOfRuns {
  readonly runs: readonly Recording[]
  readonly memory?: NodeMemory | undefined
}

/** A way in which a service differs from a real one. server/common/wording/caveats.ts words each. */
type Approximation =
  | { kind: 'orderedCalls'; names: string[] }
  | { kind: 'restartedTimeouts' | 'sampledLifetimes' | 'noExpiry' }
  | { kind: 'replyOrder'; names: string[] }
  | { kind: 'expiredReceipts' }
  | { kind: 'extraAborts' | 'overlappingRounds' | 'separateSubqueries' | 'separatePools' | 'leakedConnection' }
  | { kind: 'missingGlobals' | 'timedWaits' | 'sortedRows' | 'ignoredSettings' | 'ormTimeouts'; names: string[] }
  | { kind: 'queueDuplicates' | 'emptyPolls'; max: number }
  | { kind: 'optionalColumns' | 'mixedColumns' | 'richColumns'; names: string[] }

/** A `numeral` is a number as text. */
export type ValueType = 'null' | 'string' | 'numeral' | 'date as text' | 'number' | 'boolean' | 'date' | 'json'

/** A row of a `rowStore`, or what a statement does with some columns, without the values. */
export interface ColumnUse {
  readonly store: string
  readonly table: string
  /**
   * `compares` includes sorting and adding. A unique key and a test for null only `names` a column. A statement `wraps`
   * a value if that may be the syntax of Prisma, such as `{ decrement: 1 }`.
   */
  readonly use: 'initial' | 'row' | 'sets' | 'compares' | 'names' | 'wraps'
  readonly types: Readonly<Record<string, ValueType>>
  /** The columns that the filter of a statement compares, which `sets` these. */
  readonly compared?: readonly string[]
}

/** A call of a method of the user's service, after it has run. */
export interface MethodCall {
  readonly name: string
  readonly method: (...args: never) => unknown
  readonly before: object
  readonly after: object
  readonly result: unknown
}

export interface AsyncRuntime {
  /** Tells the engines that steps may run async functions from now on. */
  enable(): void
  /** Runs the function through its history, and on until it waits. */
  advance(handler: Handler, recording: Recording, node: string, state?: NodeOfRuns): Advanced
  /** Runs a method of a service. Only a mistake in the code, such as a `TypeError`, is thrown. */
  attempt(code: UserCode, method: () => unknown): Settlement
  /** Notes what a method expects of its state, and a copy cannot give. */
  inspectState(call: MethodCall): void
  /** A number that grows whenever a node's clock is read. */
  clockReads(): number
  /** What the running node has to measure time with. Without a timing, even a timer has no duration. */
  time(): 'clocks' | 'timers' | 'none'
  /** Is the function of a handler running, or a method of the user's service? */
  isInUserCode(): boolean
  /** Set while the function of a handler is running. */
  execution(): Execution | undefined
  /** May the running node crash, and does this key of its context survive that? */
  survivesCrash(key: string): boolean
  /** The nodes to which the running node has a connection. */
  connected(): readonly string[]
  /**
   * What the running code gets for a member that a client lacks: `undefined`, which the report names. If that would
   * throw, as in a call, this refuses it.
   *
   * @param path name of the client
   * @param trap the function that is asked for the member
   */
  missingMember(path: string, key: string, trap: (...args: never) => unknown, refuse: () => never): unknown
  /** Has a built-in called the running method, as in `.then(message.ack)`? */
  isCallback(method: (...args: never) => unknown): boolean
  /** Makes an error point to a function that is no longer on the stack. */
  blame(error: Error, culprit: (...args: never) => unknown): Error
  /** Notes for the report that the running step relies on an approximation. */
  assume(approximation: Approximation): void
  /** Notes a use of columns, which is judged when the search has ended. */
  noteColumns(use: ColumnUse): void
  /** A deep copy that may be changed. */
  copy<T>(value: T): T
  /** Like {@link copy}, but an object that the value holds twice stays one object. */
  copyState<T>(value: T): T
  /** The items of a Set, for library code that does the same in any order. A check then tries no other order. */
  unordered<T>(set: Set<T>): T[]
  /** Is a copy still equal to the value from which it was made? */
  equalsStored(value: unknown, stored: unknown): boolean
  /** A number that the running node has never given to a call, not even before a crash. */
  takeCallNumber(): number
  /** May a handler reuse the number of an answered call? Not with duplicates, or if the model frees numbers itself. */
  keepsAnsweredNumbers(): boolean
}

export const asyncRuntime = (): AsyncRuntime =>
  // Inside a handler, the clock is a wrapper that records its readings.
  Reflect.get(globalThis, clockOfNode)?.[runtimeOfEngine] ?? Reflect.get(globalThis, runtimeOfEngine)
