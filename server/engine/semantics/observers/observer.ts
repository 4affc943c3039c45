import type { EventObject } from 'xstate'

/** An observer's state in two parts: `place` contains no node ids, `data` may contain some. */
export interface ObserverContent {
  /** Text without node ids, such as the active states of a monitor's machine. */
  readonly place: string
  readonly data: object
}

/**
 * A property with a state of its own, such as a monitor or a history of operations. The observations of the nodes
 * change this state. It is a component of the global state, so global states are equal only if their observers' states
 * are equal.
 *
 * States are numbers from 0, given by the observer. The same state must always have the same number. `after` must
 * depend on nothing but its arguments, because its results are cached.
 */
export interface Observer {
  /** The name of the property. */
  readonly property: string
  /** The state before any node has started. */
  readonly initial: number
  /**
   * State after an observation. It is not called for a state that violates the property, because such a state is never
   * left.
   *
   * @param node index of the node that made the observation
   * @param observation the emitted event, without `from`. It is canonical: equal observations are one frozen object.
   */
  after(state: number, node: number, observation: EventObject): number
  /**
   * State after a node has received a message, before its observations in the same step. Default: unchanged.
   *
   * @param envelope id of the envelope without a time
   * @param isLost true if the node is absent, and does not notice the message
   */
  received?(state: number, node: number, envelope: number, isLost: boolean): number
  /** State after a FIFO link has lost a message. Default: unchanged. @param copy number of equal ones ahead of it */
  dropped?(state: number, envelope: number, copy: number): number
  /**
   * State after all observations of a step. Default: the last one.
   *
   * @param passed the state before them, and the state after each
   */
  ended?(passed: readonly number[]): number
  /** State after a node has sent messages, after its observations in the same step. Default: unchanged. */
  sent?(state: number, node: number, envelopes: readonly number[]): number
  /** Estimate of the memory that the states take. Default: 0. */
  readonly bytes?: number
  /** Reason why the state violates the property, as a sentence for readers of the trace; `undefined` if it does not. */
  violation(state: number): string | undefined
  /** Is this a state that must not last forever? Default: no state is. */
  pending?(state: number): boolean
  /**
   * For eventual consistency: nonzero if the latest response was inconsistent. The value changes with each such step,
   * and the property requires that these steps eventually stop. Default: 0.
   */
  mistake?(state: number): number
  /** Has the author written the sentence about the violation in this state? */
  hasOwnText?(state: number): boolean
  /** The state as a trace shows it, in plain values. Default: a trace does not show it. */
  shown?(state: number): { readonly value: unknown; readonly context: unknown }
  /** Contents of the state as plain values, which may contain ids. Equal states have equal contents, others do not. */
  content(state: number): ObserverContent
  /** The state after a renaming of ids. @param rename renames the ids in any value */
  renamed(state: number, rename: (value: unknown) => unknown): number
  /**
   * True if the observer has a liveness condition (`pending` or `mistake`), so that infinite paths must be checked too.
   */
  readonly mayPend?: boolean
}
