/**
 * The queue between machines that share simulations and checks: BullMQ on Redis; and a store on an S3-compatible
 * server. This package knows nothing of protocols. Tasks, results and files are bytes;
 * `server/features/cluster/workers/clusterPackage.ts` has the types.
 */
export { openBucket } from './bucket.js'
export { coordinate } from './coordinator.js'
export { work } from './worker.js'

/** Changes with the interface of this package, which is installed separately and may be out of date. */
export const interfaceVersion = 2
