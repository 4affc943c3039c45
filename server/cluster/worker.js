/**
 * A worker takes tasks from the shared queue, and from its own queue, whose tasks need data that it holds in memory.
 */
import { randomBytes } from 'node:crypto'
import os from 'node:os'
import { Queue, Worker } from 'bullmq'
import { aborted, bestEffort, connect, errorHandler, queueOptions } from './connection.js'
import { heartbeatIntervalMs, sendHeartbeat } from './heartbeats.js'
import { heartbeatKey, ownQueue, progressLabel, resultKey, sharedQueue, taskLabel, workersKey } from './names.js'
import { Sessions } from './sessions.js'
import { badSignature, Signer } from './signer.js'

/** @import { Job } from 'bullmq' */
/** @import { WorkOptions } from '../features/cluster/workers/clusterPackage.js' */
/** @import { Client } from './connection.js' */

/** After this time, other workers may take over the task of a killed worker. */
const lockDurationMs = 10_000
/** Time that running tasks get to finish when the worker is stopped. */
const shutdownGraceMs = 10_000
/** Redis drops a result that nobody collects after this time. */
const resultExpirySeconds = 3600

/** @param {WorkOptions} options */
export async function work(options) {
  const refused = new AbortController()
  const signal = AbortSignal.any([options.signal, refused.signal])
  const onError = errorHandler(
    (problem) => signal.aborted || options.warn(problem),
    (problem) => signal.aborted || refused.abort(new Error(problem)),
  )
  const client = await connect(options.address, onError, signal)
  if (client) await serve(client, { ...options, signal }, onError).finally(() => client.disconnect())
  refused.signal.throwIfAborted()
}

/** @param {Client} client @param {WorkOptions} options @param {(error: Error) => void} onError */
async function serve(client, { key, build, threads, join, ready, warn, signal }, onError) {
  const signer = new Signer(key)
  const sessions = new Sessions(client, signer, join)
  const name = `${os.hostname().replace(/[^\w.-]/g, '')}-${randomBytes(4).toString('hex')}`
  const shared = sharedQueue(build, signer)
  const own = new Queue(ownQueue(shared, name), { ...queueOptions(client), skipMetasUpdate: true }).on('error', onError)
  const beat = () => sendHeartbeat(client, signer, build, { name, threads }).catch(onError)
  // Runs one of BullMQ's scripts first, so that a worker without the permission never announces itself.
  await Promise.race([own.count().then(beat, onError), aborted(signal)])
  if (signal.aborted) return
  const timer = setInterval(() => client.status === 'ready' && beat(), heartbeatIntervalMs)

  /** @param {Job} job */
  async function perform(job) {
    const { id = '', queueName } = job
    const { session, message: sealed } = Object(job.data)
    const message = signer.unseal(taskLabel(queueName, session, id), Buffer.from(String(sealed), 'base64'))
    if (!message) {
      warn(badSignature('A task'))
      throw new Error(badSignature('A task'))
    }
    // Skip a task whose result exists: a worker may have been killed between storing it and completing the job.
    if (await client.exists(resultKey(id))) return
    const handler = await sessions.handlerOf(session)
    const result = await handler(message, (now) => {
      job.updateProgress({ ...now, signature: signer.sign(progressLabel(id), JSON.stringify(now)) }).catch(() => {})
    })
    await client.set(resultKey(id), signer.seal(resultKey(id), result), 'EX', resultExpirySeconds)
  }

  /** @param {Job} job */
  const processor = (job) =>
    perform(job).catch(({ message }) => Promise.reject(new Error(`${os.hostname()}: ${message}`)))
  const options = {
    ...queueOptions(client),
    concurrency: threads,
    lockDuration: lockDurationMs,
    stalledInterval: lockDurationMs / 2,
    maxStalledCount: 3,
  }
  const consumers = [own.name, shared].map((queue) => new Worker(queue, processor, options).on('error', onError))
  ready(shared)

  await aborted(signal)
  const closing = consumers.map((consumer) => consumer.close(client.status !== 'ready'))
  await bestEffort(client, closing, shutdownGraceMs)
  sessions.endAll('The worker was stopped.')
  clearInterval(timer)
  const removed = Promise.all(closing).then(() => own.obliterate({ force: true }))
  await bestEffort(client, [removed, client.unlink(heartbeatKey(name)), client.srem(workersKey, name)])
}
