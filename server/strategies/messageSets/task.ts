import type { Protocol } from '../../../protocols/model/index.js'
import type { SearchTask } from '../../engine/search/plan.js'

/** Asks for a search that keeps only the maximal networks of each configuration, instead of all of them. */
export interface CoveringTask extends SearchTask {
  /** The protocol's `within` predicate, as the user declared it. */
  readonly within: Protocol['within']
  readonly abandoned: Set<string>
  /** Whether `within` has excluded a configuration that it might admit with other messages in flight. */
  mayHaveMissedStates: boolean
}

/** Models the network as a set of messages. That is fast, but checks only safety, and only without `fifo`. */
export class SetTask implements CoveringTask {
  readonly mayUseDisk = true
  readonly overapproximates = true
  /** The message types that a delivery consumes. All others may arrive any number of times. */
  readonly counted = new Set<string>()
  readonly abandoned = new Set<string>()
  mayHaveMissedStates = false
  /** Work of the searches before the last restart; see `workOf`. */
  earlierWork = 0

  constructor(readonly within: Protocol['within']) {}
}

/** Controls when a link widens a repeated message `m` to `m*` (any number of copies). Any choice is sound. */
export interface LinkPrecision {
  /** A message is tracked exactly until some link has held more copies than this. */
  readonly certainCopies: number
  /** Whether, once `certainCopies` is exceeded, the first copy of the message on a link is still tracked exactly. */
  readonly keepsFirstCopy: boolean
}

/** Tried in order. The first precision gives the fewest states; the second shows that rarely resent messages arrive. */
export const precisions: readonly LinkPrecision[] = [
  { certainCopies: 1, keepsFirstCopy: false },
  { certainCopies: 3, keepsFirstCopy: true },
]

/** Models the network as abstract queues (links), which also track order and fairness; see `links/links.ts`. */
export class LinkTask implements CoveringTask {
  readonly overapproximates = true
  readonly abandoned = new Set<string>()
  mayHaveMissedStates = false

  constructor(
    readonly within: Protocol['within'],
    readonly precision: LinkPrecision,
  ) {}
}
