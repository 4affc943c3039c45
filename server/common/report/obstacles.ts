/** Why the searches that are stronger than a visit of all states have not decided a check. */

/** `looserModel`: a check without `fifo` or without the timing, which has more runs but often fewer states. */
export type StrongerSearch =
  'proofs' | 'messageSets' | 'symmetry' | 'partialOrder' | 'macroSteps' | 'looserModel' | 'growing'

/** In the order of the report. */
export const searchNames: Record<StrongerSearch, string> = {
  growing: 'search with `growing`',
  proofs: 'proof',
  messageSets: 'message sets',
  macroSteps: 'macro steps',
  symmetry: 'symmetry',
  partialOrder: 'partial order',
  looserModel: 'looser model',
}

/** The reason if nothing in the protocol stands in the way. */
export const unfinished = 'that search did not end within its share of the work'

/** What has kept one stronger search from deciding a property. */
export interface Obstacle {
  readonly search: StrongerSearch
  /** A clause without a full stop, such as "the network is FIFO". */
  readonly reason: string
  /** The undecided properties that it concerns. `undefined` if it concerns all of them. */
  readonly properties?: readonly string[]
}
