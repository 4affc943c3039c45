/** Half-open range of state numbers. */
export type Range = readonly [from: number, to: number]

/**
 * The candidates with the least rank. A rank does not tell all states apart, for example those that differ only in
 * their observers. All ties are kept, because which one comes first depends on thread timing.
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
