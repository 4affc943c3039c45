/** A store in a bucket of an S3-compatible server. */
import { setTimeout as sleep } from 'node:timers/promises'
import { S3mini } from 's3mini'

/** @import { BucketOptions, Store } from '../features/cluster/workers/clusterPackage.js' */

const requestTimeoutMs = 120_000
const retryDelaysMs = [100, 400, 1500]

/** @param {BucketOptions} options @returns {Store} */
export function openBucket(options) {
  const bucket = new S3mini({ ...options, requestAbortTimeout: requestTimeoutMs })
  return {
    async put(name, bytes) {
      await withRetries(async () => (await bucket.putObject(name, bytes)).arrayBuffer())
    },
    async get(name) {
      const content = await withRetries(() => bucket.getObjectArrayBuffer(name))
      return content ? new Uint8Array(content) : undefined
    },
    async list(folder) {
      const objects = await withRetries(() => bucket.listObjects('/', `${folder}/`))
      if (!objects) throw new Error('The bucket does not exist.')
      return objects.map(({ Key, LastModified }) => ({ name: Key, modified: new Date(LastModified).getTime() }))
    },
    async remove(names) {
      const removed = await withRetries(() => bucket.deleteObjects([...names]))
      if (removed.includes(false)) throw new Error(`${names[removed.indexOf(false)]} cannot be deleted.`)
    },
  }
}

/**
 * Retries a request after a network error, a server error or throttling.
 * @template T
 * @param {() => Promise<T>} request
 */
async function withRetries(request) {
  for (const delayMs of retryDelaysMs) {
    try {
      return await request()
    } catch (error) {
      const { status = 500 } = /** @type {{ status?: number }} */ (error)
      if (status < 500 && status !== 429) throw error
      await sleep(delayMs)
    }
  }
  return request()
}
