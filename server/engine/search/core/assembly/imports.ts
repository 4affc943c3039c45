/**
 * Callbacks into the checker (the TypeScript side), for machines, properties and files. Only the main thread may call
 * them. A worker thread defers the state instead, and the main thread expands it later.
 * During a parallel round, the main thread only requests moves, and judgements of configurations and states. If a
 * machine or predicate throws then, the callback answers "unknown".
 */

/** Values of `what` in {@link fill}; must match `moveLists.ts`. */
export namespace requestKind {
  /** Contents of a node's mailbox. */
  export const contents: u32 = 0
  /** Moves of the message at a position of the mailbox. */
  export const effects: u32 = 1
  /** Mailbox after the message at a position is delivered, and after it is lost. */
  export const delivered: u32 = 2
  export const lost: u32 = 3
  /** A node's moves that need no message. If `node` equals the node count, the environment's moves. */
  export const own: u32 = 4
  /** Moves that depend on the whole mailbox of a node. */
  export const mailboxMoves: u32 = 5
  /** The conditional moves behind gate `position`; see `isGate`. */
  export const gated: u32 = 8
  /** Messages that a node's full queue may reject, with their moves. */
  export const rejections: u32 = 9
}

/** Records moves or mailboxes of a node in the state in `shown` (thread.ts). @returns `false` if a machine fails */
export declare function fill(what: u32, node: u32, position: u32): bool
/** Records and returns the mailbox after an envelope is added; -1 after a failure. */
export declare function putIn(mailbox: u32, envelope: u32): u32
/** Records and returns an observer's state after the observations of a step; -1 if the observer fails. */
export declare function observe(observer: u32, state: u32, observations: u32): u32
/** Evaluates an input's `when` in `shown`. @returns a result code from `tables/conditions.ts`; 0 after a failure */
export declare function judgeCondition(condition: u32): u32
/** Whether a timer is premature in the state in `shown`. @returns the same as {@link judgeCondition} */
export declare function isPremature(node: u32, timer: u32): u32
/** Records how node ids occur in a value; see `symmetry/shapes.ts`. @returns the record's address; 0 after a failure */
export declare function describe(component: u32, value: u32): u32
/**
 * Records and returns a value after a renaming; -1 after a failure. The renaming (`to`) and the result's cells are
 * 64-bit lists, each passed as two 32-bit halves; see `symmetry/shapes.ts`.
 */
export declare function rename(component: u32, value: u32, toLow: u32, toHigh: u32, family: u32, low: u32, high: u32): u32
/**
 * Judges the configuration of the successor in `shown`.
 *
 * @returns its flags, see `tables/configurations.ts`; 0 if a predicate fails
 */
export declare function judgeConfiguration(configuration: u32): u32
/** Is the successor in `shown` inside `within`? Called if that depends on the messages in flight. */
export declare function isInside(configuration: u32): bool
/** Judges the new state in `shown`. Can stop the search. */
export declare function judgeState(state: u32, configuration: u32): void
/**
 * Judges the new state in `shown` during a parallel round.
 *
 * @returns `false` if it must be judged again after the round
 */
export declare function judgeInRound(configuration: u32): bool
/**
 * Judges a transition to the state in `shown`. Can stop the search.
 *
 * @returns `true` if the same action need not be judged again
 */
export declare function judgeStep(parent: u32, kind: u32, a: u32, b: u32, configuration: u32): bool
/** Judges a deadlocked state, in which only faults are enabled. Can stop the search. */
export declare function judgeStuck(state: u32): void

/** Reads record `index` of a file of `bytes`-sized records into memory. */
export declare function readFile(file: u32, index: u32, into: u32, bytes: u32): void
/** Writes a record of a file; see {@link readFile}. @returns `false` if the disk is full */
export declare function writeFile(file: u32, index: u32, from: u32, bytes: u32): bool
