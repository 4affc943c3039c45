import type { Protocol } from '../../../protocols/model/index.js'
import type { SearchTask } from '../../engine/search/plan.js'

/** Asks for a search that keeps only the maximal networks of each configuration, instead of all of them. */
export interface CoveringTask extends SearchTask {
  /** The declared bound. */
  readonly within: Protocol['within']
  readonly abandoned: Set<string>
  /** Whether `within` has excluded a configuration that it might admit with other messages in flight. */
  mayHaveMissedStates: boolean
}

/** Models the network as a set of messages. That is fast, but decides only safety, and only without `fifo`. */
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

/** Decides when a link widens a repeated message into a star. Any choice is sound. */
export interface LinkPrecision {
  /** A message is tracked exactly until some link has held more copies than this. */
  readonly certainCopies: number
  /** Whether, after that, a link without a certain copy still tracks the first one exactly. */
  readonly keepsFirstCopy: boolean
}

/** Tried in order. The first has the fewest states; the second knows that a rarely resent message arrives. */
export const precisions: readonly LinkPrecision[] = [
  { certainCopies: 1, keepsFirstCopy: false },
  { certainCopies: 3, keepsFirstCopy: true },
]

/** Models the network as links, which also track order and fairness; see `links/links.ts`. */
export class LinkTask implements CoveringTask {
  readonly overapproximates = true
  readonly abandoned = new Set<string>()
  mayHaveMissedStates = false

  constructor(
    readonly within: Protocol['within'],
    readonly precision: LinkPrecision,
  ) {}
}
