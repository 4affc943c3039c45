import type { Model } from '../model.js'

/** Is a local state that of a crashed node that cannot restart? Only an order to `boot` or `retire` still reaches it. */
export const isDownForGood = ({ protocol, localStates }: Model, local: number): boolean =>
  protocol.faults.crash?.restart === false && !localStates.all[local].isReachable
