import type { Protocol } from '../../../protocols/model/index.js'
import type { SearchTask } from '../../engine/search/plan.js'

/** Asks for a search that keeps only the largest networks of each configuration, in place of all. */
export interface CoveringTask extends SearchTask {
  /** The declared bound. */
  readonly within: Protocol['within']
  readonly abandoned: Set<string>
  /** Has `within` excluded a configuration that it might admit with other messages in flight? */
  hasDoubtfulCuts: boolean
}

/** The network is a set of messages. That is fast, but decides only safety, and only without `fifo`. */
export class SetTask implements CoveringTask {
  readonly mayUseDisk = true
  readonly overapproximates = true
  /** Types of the messages that a delivery uses up. All others may arrive any number of times. */
  readonly counted = new Set<string>()
  readonly abandoned = new Set<string>()
  hasDoubtfulCuts = false
  /** Work of the searches before the last restart; see `workOf`. */
  earlierWork = 0

  constructor(readonly within: Protocol['within']) {}
}

/** When a message is sent as a star. Any choice is sound. */
export interface Precision {
  /** A message is certain until some link has had more copies than this. */
  readonly certainCopies: number
  /** After that, is it still certain in a link that has no certain copy? */
  readonly keepsFirstCopy: boolean
}

/** The first has the fewest states. The second knows that a message arrives, even if it is sent only a few times. */
export const precisions: readonly Precision[] = [
  { certainCopies: 1, keepsFirstCopy: false },
  { certainCopies: 3, keepsFirstCopy: true },
]

/** The network consists of links, which also know order and fairness; see `links/links.ts`. */
export class LinkTask implements CoveringTask {
  readonly overapproximates = true
  readonly abandoned = new Set<string>()
  hasDoubtfulCuts = false

  constructor(
    readonly within: Protocol['within'],
    readonly precision: Precision,
  ) {}
}
