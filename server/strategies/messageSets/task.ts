import type { Protocol } from '../../../protocols/model/index.js'
import type { SearchTask } from '../../engine/search/plan.js'

/** Asks for a search that keeps only the largest sets of messages for each configuration, in place of all networks. */
export class SetTask implements SearchTask {
  readonly mayUseDisk = true
  readonly overapproximates = true
  /** Types of the messages that a delivery uses up. All others may arrive any number of times. */
  readonly counted = new Set<string>()
  readonly abandoned = new Set<string>()
  /** Has `within` excluded a configuration that it might admit with other messages in flight? */
  hasDoubtfulCuts = false
  /** Work of the searches before the last restart; see `workOf`. */
  earlierWork = 0
  stage: SearchTask['stage']

  /** @param within the declared bound */
  constructor(readonly within: Protocol['within']) {}
}

/** Restarts a search of message sets, because it has to count more types of messages. */
export class CopiesMatter extends Error {}
