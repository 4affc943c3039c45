/** States of a range, as its first state and the number after its last one. */
export type Range = readonly [from: number, to: number]

/**
 * The candidates with the least rank. A rank does not tell all states apart, for example those that differ only in their
 * observers. All of these stay, because the first one depends on the threads.
 */
export interface Choice<State> {
  readonly rank: number
  readonly states: readonly State[]
}

/** Collects the {@link Choice} among candidates. */
export class Least<State> {
  rank = Number.POSITIVE_INFINITY
  #states: State[] = []

  /** `undefined` if there was no candidate. */
  get choice(): Choice<State> | undefined {
    return this.#states.length > 0 ? { rank: this.rank, states: this.#states } : undefined
  }

  offer(rank: number, state: State): void {
    if (rank > this.rank) return
    if (rank < this.rank) this.#states = []
    this.rank = rank
    this.#states.push(state)
  }
}
