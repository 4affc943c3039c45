/** The tasks that wait for a result in one queue. */
import { Queue, QueueEvents } from 'bullmq'
import { connect, resultKey } from './connection.js'

/** @import { Redis } from 'ioredis' */
/** @import { Task } from '../execution/cluster/clusterPackage.js' */

/**
 * A task without result.
 * @typedef {{ readonly task: Task, readonly resolve: (result: Uint8Array) => void, readonly reject: (error: Error) => void, lookAt: number }} OpenTask
 */

/** Time after which a task is looked up, because the message about its end may be lost. In milliseconds. */
const overdue = 5000
/** Number of finished tasks that the queue remembers for those who watch it. */
const remembered = 1000

export class OpenTasks {
  /** @type {Map<string, OpenTask>} */
  #open = new Map()
  #client
  #listening

  /**
   * @param {string} name name of the queue
   * @param {string} address
   * @param {Redis} client
   * @param {(error: Error) => void} failed called with problems of the connection
   */
  constructor(name, address, client, failed) {
    this.#client = client
    this.#listening = connect(address, failed)
    this.queue = new Queue(name, {
      connection: client,
      streams: { events: { maxLen: remembered } },
      defaultJobOptions: { removeOnComplete: { count: remembered }, removeOnFail: { count: remembered } },
    })
    // The first task may end before the connection listens, so the events are read from their start.
    this.events = new QueueEvents(name, { connection: this.#listening, lastEventId: '0' })
    this.queue.on('error', failed)
    this.events.on('error', failed)
    this.events.on('completed', ({ jobId }) => void this.#take(jobId).catch(failed))
    this.events.on('failed', ({ jobId, failedReason }) => this.#refuse(jobId, failedReason))
    this.events.on('progress', ({ jobId, data }) => this.#open.get(jobId)?.task.progress?.(data))
  }

  /** @param {string} id @param {Task} task @returns {Promise<Uint8Array>} */
  ask(id, task) {
    return new Promise((resolve, reject) => {
      this.#open.set(id, { task, resolve, reject, lookAt: Date.now() + overdue })
      this.#add(id, task).catch((error) => this.#refuse(id, String(error)))
    })
  }

  /** Looks for tasks whose end was missed, or that the server has lost. */
  async look() {
    for (const [id, asked] of this.#open) {
      if (Date.now() < asked.lookAt) continue
      asked.lookAt = Date.now() + overdue
      await this.#lookUp(id, asked)
    }
  }

  /** Lets all open tasks fail. @param {string} reason @returns their ids */
  refuseAll(reason) {
    const ids = [...this.#open.keys()]
    for (const id of ids) this.#refuse(id, reason)
    return ids
  }

  /** Lets all open tasks fail, and takes them out of the queue. @param {string} reason */
  async close(reason) {
    const ids = this.refuseAll(reason)
    void this.events.close().catch(() => {})
    this.#listening.disconnect()
    // Without a connection the commands would wait for it.
    if (this.#client.status === 'ready') await Promise.all(ids.map((id) => this.queue.remove(id).catch(() => 0)))
  }

  /** Gives the result of a task to the one who waits for it. @param {string} id */
  async #take(id) {
    if (!this.#open.has(id)) return
    const result = await this.#client.getBuffer(resultKey(id))
    const asked = this.#open.get(id)
    if (!asked || !result) return
    this.#open.delete(id)
    asked.resolve(result)
    await this.#client.unlink(resultKey(id))
  }

  /** @param {string} id @param {string} reason */
  #refuse(id, reason) {
    this.#open.get(id)?.reject(new Error(reason))
    this.#open.delete(id)
  }

  /** @param {string} id @param {Task} task */
  #add(id, { title, data, message }) {
    return this.queue.add(title, { data, message: Buffer.from(message).toString('base64') }, { jobId: id })
  }

  /** @param {string} id @param {OpenTask} asked */
  async #lookUp(id, { task }) {
    const state = await this.queue.getJobState(id)
    if (state === 'failed') this.#refuse(id, (await this.queue.getJob(id))?.failedReason ?? 'It failed.')
    if (state === 'completed') await this.#take(id)
    const isLost = (state === 'unknown' || state === 'completed') && this.#open.has(id)
    if (!isLost) return
    await this.queue.remove(id)
    await this.#add(id, task)
  }
}
