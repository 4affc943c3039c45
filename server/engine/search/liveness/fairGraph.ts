/** Fairness level of a label; see `FairnessLevel` in the library. An action without fairness has no label. */
export const LabelLevel = { weak: 1, strong: 2 } as const

/**
 * A label names a fairness obligation, such as delivering a message. States enable labels, and edges discharge them. A
 * path is unfair if from some point on it never discharges a weak label that is continuously enabled, or a strong label
 * that is enabled infinitely often.
 */
export interface FairnessLabels {
  /** Returns the {@link LabelLevel} of a label. */
  levelOf(label: number): number
  /** A label's group: a never-enabled label that discharges all its members. An ungrouped label is its own group. */
  groupOf(label: number): number
}

/** Whether a label is discharged, directly or through its group. */
export const isDischarged = (labels: FairnessLabels, label: number, discharged: readonly number[]): boolean =>
  discharged.includes(label) || discharged.includes(labels.groupOf(label))

/**
 * A state graph with fairness labels. Edges are not stored: `expand` computes them for one state at a time.
 * Every state has an implicit stuttering self-loop that discharges nothing, so staying in a state forever is fair only
 * if it enables no label.
 */
export interface LabelledGraph extends FairnessLabels {
  readonly size: number
  /** State to which each edge leads; -1 if the search has not stored that state. */
  readonly targets: Int32Array
  /** For each edge, the labels of the fairness obligations that the edge discharges. */
  readonly discharged: readonly (readonly number[])[]
  /** Labels enabled in the expanded state, without duplicates. */
  readonly enabled: readonly number[]
  /** Fast path: `true` means that the expanded state enables a label that none of its self-loops discharges. */
  readonly mustLeave?: boolean
  /** Computes the edges and labels of a state, always in the same order. @returns the number of edges */
  expand(state: number): number
}

/** A labelled graph that also supports building reproducible shortest paths. */
export interface FairGraph extends LabelledGraph {
  /**
   * Indexes of the edges that were computed last, in an order that does not depend on the numbers of states or
   * messages.
   *
   * @param count number of these edges
   */
  inOrder(count: number): Iterable<number>
  /** Breadth-first predecessor of a state; -1 for an initial state. States are numbered in order of depth. */
  predecessor(state: number): number
}

/** Membership test for a set of states. */
export type StateTest = (state: number) => boolean
