import type { Protocol } from '../../../protocols/model/index.js'

/** What a check and its search of message sets tell each other. It outlives a restart of the search. */
export class SetTask {
  /** Types of the messages that a delivery uses up. All others may arrive any number of times. */
  readonly counted = new Set<string>()
  /** Properties that the search has given up. Its report says nothing reliable about them. */
  readonly abandoned = new Set<string>()
  /** Has `within` excluded a configuration that it might admit with other messages in flight? */
  hasDoubtfulCuts = false
  /** Work of the searches before the last restart; see `workOf`. */
  earlierWork = 0
  /** Does a search for proofs get most of the turns at present? */
  isProving = false

  /** @param within the declared bound */
  constructor(readonly within: Protocol['within']) {}
}

/** Restarts a search of message sets, because it has to count more types of messages. */
export class CopiesMatter extends Error {}
