/**
 * Callbacks into the checker (the TypeScript side), for machines, properties and files. Only the main thread may call
 * them. A worker thread defers the state instead, and the main thread expands it later.
 * During a parallel round, the main thread only requests moves, and evaluations of predicates in configurations and
 * states. If a machine or predicate throws during a round, the callback answers "unknown".
 */

/** Values of `what` in {@link fill}; must match `moveLists.ts`. */
export namespace requestKind {
  /** Contents of a node's mailbox. */
  export const contents: u32 = 0
  /** The moves (cached steps) that the message at a position of the mailbox enables. */
  export const effects: u32 = 1
  /** The mailbox that remains once the message at a position is delivered, and once that message is lost. */
  export const delivered: u32 = 2
  export const lost: u32 = 3
  /** A node's moves that need no message. If `node` equals the node count, the environment's moves. */
  export const own: u32 = 4
  /** Moves that depend on the whole mailbox of a node. */
  export const mailboxMoves: u32 = 5
  /** The conditional moves of an input or timer, whose gate id is passed as `position`; see `gateBit`. */
  export const gated: u32 = 8
  /** Messages that a node's full queue may reject, with their moves. */
  export const rejections: u32 = 9
}

/** Records a node's moves or mailboxes for the state in `checkerVector`. @returns `false` if a machine throws */
export declare function fill(what: u32, node: u32, position: u32): bool
/** Records and returns the mailbox after an envelope is added; -1 after a failure. */
export declare function putIn(mailbox: u32, envelope: u32): u32
/** Records and returns an observer's state after the observations of a step; -1 if the observer fails. */
export declare function observe(observer: u32, state: u32, observations: u32): u32
/** Evaluates an input's `when` in `checkerVector`. @returns a code from `tables/conditions.ts`; 0 after a failure */
export declare function judgeCondition(condition: u32): u32
/** Whether a timeout would be premature in the state in `checkerVector`. @returns as {@link judgeCondition}, or 3 if it is excused */
export declare function isPremature(node: u32, timer: u32): u32
/** Records how node ids occur in a value; see `symmetry/shapes.ts`. @returns the record's address; 0 after a failure */
export declare function describe(component: u32, value: u32): u32
/**
 * Permutes the node ids in a value, and records and returns the new value's id; -1 after a failure. The permutation
 * (`to`) and the result's `shape_cells` are 64-bit words, each passed as two halves; see `symmetry/shapes.ts`.
 */
export declare function rename(component: u32, value: u32, toLow: u32, toHigh: u32, family: u32, low: u32, high: u32): u32
/**
 * Evaluates `within` for the configuration (the state without its mailboxes) of the successor in `checkerVector`.
 *
 * @returns the configuration's flags, see `tables/configurations.ts`; 0 if a predicate throws
 */
export declare function judgeConfiguration(configuration: u32): u32
/** Whether the successor in `checkerVector` satisfies `within`. Called only if `within` reads messages in flight. */
export declare function isInside(configuration: u32): bool
/** Evaluates the properties in the new state in `checkerVector`. May stop the search. */
export declare function judgeState(state: u32, configuration: u32): void
/**
 * Evaluates the properties in the new state in `checkerVector`, during a parallel round.
 *
 * @returns `false` if the state must be evaluated again after the round
 */
export declare function judgeInRound(configuration: u32): bool
/**
 * Evaluates the step properties on a transition to the state in `checkerVector`. May stop the search.
 *
 * @returns `true` if the same action from the same configuration need not be evaluated again
 */
export declare function judgeStep(parent: u32, kind: u32, a: u32, b: u32, configuration: u32): bool
/** Evaluates the deadlock properties in a state where nothing but faults is enabled. May stop the search. */
export declare function judgeStuck(state: u32): void

/** Reads record `index` of a file of `bytes`-sized records into memory. */
export declare function readFile(file: u32, index: u32, into: u32, bytes: u32): void
/** Writes a record of a file; see {@link readFile}. @returns `false` if the disk is full */
export declare function writeFile(file: u32, index: u32, from: u32, bytes: u32): bool
