/** The tasks of a session that wait for a result in one queue. */
import { randomUUID } from 'node:crypto'
import { createRedisBackend, Queue, QueueEvents } from 'bullmq'
import { queueOptions } from './connection.js'
import { progressLabel, resultKey, taskLabel } from './names.js'
import { badSignature } from './signer.js'

/** @import { Task } from '../features/cluster/workers/clusterPackage.js' */
/** @import { Client } from './connection.js' */
/** @import { Signer } from './signer.js' */

/**
 * @typedef {object} OpenTask
 * @property {Task} task
 * @property {number} sentAt
 * @property {(result: Uint8Array) => void} resolve
 * @property {(error: Error) => void} reject
 */

/** Tasks older than this are polled, because Redis may have lost them, or the event that reports their end. */
const overdueMs = 3000
/** Number of finished tasks that the queue keeps for dashboards. */
const historyLength = 1000

/** Skips CLIENT SETNAME, which restricted users may not call. @type {typeof createRedisBackend} */
const unnamedBackend = (...args) => Object.assign(createRedisBackend(...args), { setName: async () => {} })

export class OpenTasks {
  /** @type {Map<string, OpenTask>} */
  #open = new Map()
  /** When a worker was last known to be working on one of this queue's open tasks. */
  #servedAt = 0
  #context
  #events

  /**
   * @param {string} name name of the queue
   * @param {{ client: Client, signer: Signer, session: string, onError: (error: Error) => void }} context
   */
  constructor(name, context) {
    const { client, signer, onError } = context
    this.#context = context
    this.queue = new Queue(name, {
      ...queueOptions(client),
      streams: { events: { maxLen: historyLength } },
      defaultJobOptions: { removeOnComplete: { count: historyLength }, removeOnFail: { count: historyLength } },
    })
    // The first task may end before the connection listens, so the events are read from their start.
    this.#events = new QueueEvents(name, { ...queueOptions(client), lastEventId: '0' }, unnamedBackend)
    this.queue.on('error', onError)
    this.#events.on('error', onError)
    this.#events.on('completed', ({ jobId }) => void this.#collect(jobId).catch(onError))
    this.#events.on('failed', ({ jobId, failedReason }) => this.#reject(jobId, failedReason))
    this.#events.on('progress', ({ jobId, data }) => {
      const { signature, ...now } = Object(data)
      const progress = this.#open.get(jobId)?.task.progress
      if (progress && signer.verifies(progressLabel(jobId), JSON.stringify(now), signature)) progress(now)
    })
  }

  /** @param {Task} task @returns {Promise<Uint8Array>} */
  ask(task) {
    const id = randomUUID()
    return new Promise((resolve, reject) => {
      this.#open.set(id, { task, resolve, reject, sentAt: Date.now() })
      this.#send(id, task).catch((error) => {
        this.#context.onError(error)
        this.#reject(id, 'A task could not be sent.')
      })
    })
  }

  /** Recovers lost tasks and events, and withdraws the tasks that no worker takes. */
  async poll() {
    const now = Date.now()
    const overdue = [...this.#open].filter(([, { sentAt }]) => now - sentAt >= overdueMs)
    await Promise.all(overdue.map(([id, { task }]) => this.#recover(id, task)))
    for (const [id, { task, sentAt }] of overdue) {
      if (now - Math.max(sentAt, this.#servedAt) >= (task.claimTimeoutMs ?? Number.POSITIVE_INFINITY))
        void this.#cancel(id, 'No worker is free to take a task.')
    }
  }

  /** Fails all open tasks, and takes them out of the queue. @param {string} reason */
  async cancelAll(reason) {
    await Promise.all([...this.#open.keys()].map((id) => this.#cancel(id, reason)))
  }

  /** @param {string} reason why the open tasks fail */
  close(reason) {
    void this.#events.close().catch(() => {})
    return this.cancelAll(reason)
  }

  /** @param {string} id @param {Task} task */
  #send(id, { title, message }) {
    const { signer, session } = this.#context
    const sealed = signer.seal(taskLabel(this.queue.name, session, id), message)
    return this.queue.add(title, { session, message: sealed.toString('base64') }, { jobId: id })
  }

  /** Settles a task with its result, if Redis has one. @param {string} id */
  async #collect(id) {
    if (!this.#open.has(id)) return
    const { client, signer } = this.#context
    const sealed = await client.getBuffer(resultKey(id))
    if (!sealed) return
    this.#servedAt = Date.now()
    const result = signer.unseal(resultKey(id), sealed)
    if (result) this.#open.get(id)?.resolve(result)
    else this.#reject(id, badSignature('A result'))
    this.#open.delete(id)
    await client.unlink(resultKey(id))
  }

  /** @param {string} id @param {string} reason */
  #reject(id, reason) {
    this.#open.get(id)?.reject(new Error(reason))
    this.#open.delete(id)
  }

  /** @param {string} id @param {string} reason */
  async #cancel(id, reason) {
    this.#reject(id, reason)
    await this.queue.remove(id).catch(() => 0)
  }

  /** @param {string} id @param {Task} task */
  async #recover(id, task) {
    const state = await this.queue.getJobState(id)
    if (state === 'active') this.#servedAt = Date.now()
    if (state === 'failed') this.#reject(id, (await this.queue.getJob(id))?.failedReason ?? 'A task failed.')
    if (state === 'completed') await this.#collect(id)
    const isLost = (state === 'unknown' || state === 'completed') && this.#open.has(id)
    if (!isLost) return
    await this.queue.remove(id)
    await this.#send(id, task)
  }
}
