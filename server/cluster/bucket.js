/** A store in a bucket of an S3-compatible server. */
import { setTimeout as sleep } from 'node:timers/promises'
import { S3mini } from 's3mini'

/** @import { BucketOptions, Store } from '../execution/cluster/clusterPackage.js' */

/** Time after which a request fails, in milliseconds. */
const timeout = 120_000
/** Pauses before a failed request is repeated, in milliseconds. */
const pauses = [100, 400, 1500]

/** @param {BucketOptions} options @returns {Store} */
export function openBucket(options) {
  const bucket = new S3mini({ ...options, requestAbortTimeout: timeout })
  return {
    async put(name, bytes) {
      await repeated(async () => (await bucket.putObject(name, bytes)).arrayBuffer())
    },
    async get(name) {
      const content = await repeated(() => bucket.getObjectArrayBuffer(name))
      return content ? new Uint8Array(content) : undefined
    },
    async list(folder) {
      const objects = await repeated(() => bucket.listObjects('/', `${folder}/`))
      if (!objects) throw new Error('The bucket does not exist.')
      return objects.map(({ Key, LastModified }) => ({ name: Key, modified: new Date(LastModified).getTime() }))
    },
    async remove(names) {
      const removed = await repeated(() => bucket.deleteObjects([...names]))
      if (removed.includes(false)) throw new Error(`${names[removed.indexOf(false)]} cannot be deleted.`)
    },
  }
}

/**
 * Repeats a request that fails in the network or in the server.
 * @template T
 * @param {() => Promise<T>} request
 */
async function repeated(request) {
  for (const pause of pauses) {
    try {
      return await request()
    } catch (error) {
      const { status = 500 } = /** @type {{ status?: number }} */ (error)
      if (status < 500 && status !== 429) throw error
      await sleep(pause)
    }
  }
  return request()
}
