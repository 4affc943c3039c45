/** Fairness of a label; see `FairnessLevel` in the library. An action that need not happen has no label. */
export const Level = { weak: 1, strong: 2 } as const

/**
 * Labels of what a fair path owes, such as the delivery of a message. States owe labels, and edges settle them. A path
 * is unfair if from some moment on it never settles a label that is weak and owed in every state, or strong and owed
 * again and again.
 */
export interface Labels {
  /** Returns the {@link Level} of a label. */
  levelOf(label: number): number
  /** The label's group: a label that no state owes, and that settles all its members. The label itself if none. */
  groupOf(label: number): number
}

/** Is a label among the settled ones, by itself or with its group? */
export const isSettled = (labels: Labels, label: number, settled: readonly number[]): boolean =>
  settled.includes(label) || settled.includes(labels.groupOf(label))

/**
 * Graph of states with labels for fairness. The edges are not stored: `expand` computes those of one state.
 *
 * Every state has an implicit edge to itself that settles nothing, because a path may stay in a state for ever. Such a
 * path is fair only if the state owes nothing.
 */
export interface LabelledGraph extends Labels {
  readonly size: number
  /** State to which each edge leads; -1 if the search has not stored that state. */
  readonly targets: Int32Array
  /** Labels that each edge settles. */
  readonly settled: readonly (readonly number[])[]
  /** Labels that the state owes, each once. */
  readonly owed: readonly number[]
  /** A cheap test: if `true`, the state owes a label that no edge to itself settles. */
  readonly mustLeave?: boolean
  /** Computes the edges and labels of a state, always in the same order. @returns the number of edges */
  expand(state: number): number
}

/** A graph in which paths can be chosen. */
export interface FairGraph extends LabelledGraph {
  /**
   * Indexes of the edges that were computed last, in an order that does not depend on the numbers of states or
   * messages.
   *
   * @param count number of these edges
   */
  inOrder(count: number): Iterable<number>
  /**
   * State from which this one is reached first; -1 for an initial state. A state that is nearer to the initial states
   * has a lower number.
   */
  predecessor(state: number): number
}

/** Set of states, given by a function that returns `true` for its members. */
export type StateTest = (state: number) => boolean
