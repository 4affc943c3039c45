/** The side of a machine that works for others. */
import { randomBytes } from 'node:crypto'
import os from 'node:os'
import { Queue, Worker } from 'bullmq'
import { aliveKey, connect, dataKey, lifetime, ownQueue, reporter, resultKey } from './connection.js'

/** @import { Job } from 'bullmq' */
/** @import { WorkOptions } from '../execution/cluster/clusterPackage.js' */

/** Time after which the task of a killed worker is free for others, in milliseconds. */
const lockDuration = 10_000
/** Time between two signs of life, in milliseconds. */
const heartbeat = 1000

/**
 * Works until the signal stops it. Then it ends the tasks that it has begun. It takes tasks from the queue that all
 * workers share, and from a queue of its own, for tasks that need what it has in its memory.
 * @param {WorkOptions} options
 */
export async function work({ address, queue, places, perform, say, signal }) {
  const failed = reporter(say)
  const client = connect(address, failed)
  // The coordinators read the number at the start of this name.
  const name = `${places}-${os.hostname().replace(/[^\w.-]/g, '')}-${randomBytes(4).toString('hex')}`
  const signLife = () => void client.set(aliveKey(name), '1', 'PX', lockDuration).catch(failed)
  signLife()
  const timer = setInterval(() => client.status === 'ready' && signLife(), heartbeat)

  /** @param {Job} job */
  async function take(job) {
    const { id = '' } = job
    const { data, message } = job.data
    // A worker that was killed after its last task may have left the result.
    if (await client.exists(resultKey(id))) return
    const result = await perform(data, Buffer.from(message, 'base64'), {
      load: () => client.getBuffer(dataKey(data)),
      isStored: async () => (await client.exists(dataKey(data))) > 0,
      progress: (now) => void job.updateProgress(now).catch(() => {}),
    })
    await client.set(resultKey(id), Buffer.from(result), 'EX', lifetime)
  }

  const options = {
    connection: client,
    concurrency: places,
    lockDuration,
    stalledInterval: lockDuration / 2,
    maxStalledCount: 3,
  }
  const [own, shared] = [
    new Worker(ownQueue(queue, name), take, options),
    new Worker(queue, take, { ...options, name }),
  ]
  for (const worker of [own, shared]) worker.on('error', failed)
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve))
  // Without a connection, no task can end.
  const isAway = client.status !== 'ready'
  await own.close(isAway)
  await shared.close(isAway)
  clearInterval(timer)
  if (client.status === 'ready')
    await new Queue(own.name, { connection: client }).obliterate({ force: true }).catch(failed)
  client.disconnect()
}
