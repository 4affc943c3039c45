/** The checkpoint of a check on many computers: the results that it has accepted. */

import type { Protocol } from '../../../../protocols/model/index.js'
import type { IgnoredOrders } from '../../../engine/checker/attempts/orders.js'
import { digestOf, portableDigestOf } from '../../../engine/code/digest.js'
import type { Incident } from '../../../engine/confinement/index.js'
import { type CheckOptions, type ClusterOptions, optionsFor, stateSpaceFields } from '../../../engine/search/index.js'
import type { LevelResult } from './tasks.js'

/** Raise it when checkpoints, shards or pages change their form, or when states move to other partitions. */
export const storeVersion = 1

export interface Checkpoint {
  readonly identity: string
  readonly version: number
  readonly partitions: number
  readonly orders: IgnoredOrders
  readonly incidents: readonly Incident[]
  /** Hash of the initial states and of the properties that they decide; `undefined` before the first level. */
  readonly start?: string
  /** Set if crashes or partitions lose messages in the search. Those of 0.8.0 and earlier lost fewer, and lack it. */
  readonly losesMessages?: true
  /** Likewise, if a crash may come between two syncs by default. */
  readonly splitsAtSyncs?: true
  /** Set if `isolate` cuts links that it left open in 0.9.0 and earlier. */
  readonly isolatesFromAll?: true
  /** Wall time of the search so far. */
  readonly seconds: number
  readonly results: readonly (readonly LevelResult[])[]
}

/** Thrown when a checkpoint's digest matches, but the machines or predicates contradict its saved results. */
export class StaleCheckpoint extends Error {}

/** Reason why a check cannot go on from a checkpoint; `undefined` if it can. */
export function difference(saved: Checkpoint, identity: string, wanted: ClusterOptions): string | undefined {
  if (saved.version !== storeVersion) return 'was made by another version of this program'
  if (saved.identity !== identity) return 'is of another protocol, or of a check with other limits'
  if (saved.partitions !== (wanted.partitions ?? saved.partitions)) return 'has another number of partitions'
  return undefined
}

// What must be the same on all computers of a check, and in a check that goes on from its checkpoint.

const partsOf = (protocol: Protocol, { complete = false, ...options }: CheckOptions): unknown[] => [
  ...stateSpaceFields(protocol),
  ...Object.values(optionsFor('cluster', { ...options, complete })),
]

/** Tells the attempts of a check apart. The declared protocols were compared when the worker loaded the cells. */
export const identityOf = (protocol: Protocol, options: CheckOptions): string => digestOf(partsOf(protocol, options))

/** Digest by which any build finds the checkpoint of a check in the store. */
export const storedIdentityOf = (protocol: Protocol, options: CheckOptions): string =>
  portableDigestOf(partsOf(protocol, options))
