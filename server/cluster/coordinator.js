/** The machine with the notebook: it holds the lease of a session, tracks the workers, and sends them tasks. */
import { randomUUID } from 'node:crypto'
import { bestEffort, connect, errorHandler } from './connection.js'
import { findWorkers } from './heartbeats.js'
import { ownQueue, sessionKey, sharedQueue } from './names.js'
import { OpenTasks } from './openTasks.js'
import { Signer } from './signer.js'

/** @import { Coordinator, CoordinatorOptions, KnownWorker } from '../features/cluster/workers/clusterPackage.js' */
/** @import { Client } from './connection.js' */

const pollIntervalMs = 1000
/** Open tasks fail after this many polls without a worker, which leaves Redis time to restart. */
const maxEmptyPolls = 20
/** A worker counts as gone after this many polls in a row without its heartbeat. It may be reconnecting. */
const maxMissedPolls = 4
const noWorker = 'No worker of this build is connected.'

/** @param {CoordinatorOptions} options @returns {Coordinator} */
export function coordinate({ address, key, build, payload, leaseSeconds, warn }) {
  const signer = new Signer(key)
  const session = randomUUID()
  const shared = sharedQueue(build, signer)
  /** @type {Map<string, KnownWorker & { missedPolls: number }>} */
  const workers = new Map()
  /** @type {Map<string, OpenTasks>} */
  const queues = new Map()
  const closed = new AbortController()
  /** @type {Client | undefined} */
  let client
  let emptyPolls = 0
  let isPolling = false
  const isAlone = () => closed.signal.aborted || emptyPolls >= maxEmptyPolls
  /** @param {string} problem */
  const report = (problem) => closed.signal.aborted || warn(problem)
  const onError = errorHandler(report, (problem) => {
    report(problem)
    void close(problem)
  })
  const timer = setInterval(poll, pollIntervalMs)
  connect(address, onError, closed.signal).then((connected) => {
    client = connected
    return closed.signal.aborted ? client?.disconnect() : poll()
  }, onError)

  async function poll() {
    if (++emptyPolls === maxEmptyPolls) {
      report(noWorker)
      queues.get(shared)?.cancelAll(noWorker)
      for (const name of workers.keys()) forget(name)
    }
    if (isPolling || !client) return
    isPolling = true
    try {
      // Renew the lease first: that stores the payload, which must be in Redis before any task is sent.
      await renewLease(client)
      await updateWorkers(client)
      await Promise.all([...queues.values()].map((tasks) => tasks.poll()))
    } catch (error) {
      onError(/** @type {Error} */ (error))
    } finally {
      isPolling = false
    }
  }

  /**
   * Extends the session's lease. Also stores the payload at the start, and whenever Redis has lost it.
   * @param {Client} client
   */
  async function renewLease(client) {
    const name = sessionKey(session)
    if (!(await client.expire(name, leaseSeconds)) && !closed.signal.aborted)
      await client.set(name, signer.seal(name, payload), 'EX', leaseSeconds)
  }

  /** @param {Client} client */
  async function updateWorkers(client) {
    const { usable, mismatches } = await findWorkers(client, signer, build)
    if (usable.length > 0) emptyPolls = 0
    for (const worker of workers.values()) worker.missedPolls++
    for (const worker of usable) workers.set(worker.name, { ...worker, missedPolls: 0 })
    for (const { name, missedPolls } of workers.values()) if (missedPolls >= maxMissedPolls) forget(name)
    if (workers.size === 0) mismatches.forEach(report)
  }

  /** @param {string} worker */
  function forget(worker) {
    const name = ownQueue(shared, worker)
    const tasks = queues.get(name)
    workers.delete(worker)
    queues.delete(name)
    // A worker that was killed cannot remove its own queue.
    tasks
      ?.close(`The worker ${worker} is gone.`)
      .then(() => tasks.queue.obliterate({ force: true }))
      .catch(() => {})
  }

  async function close(reason = 'The work has ended.') {
    if (closed.signal.aborted) return
    closed.abort(new Error(reason))
    clearInterval(timer)
    if (!client) return
    // The lease is given up first, because the process may be about to exit.
    const released = client.unlink(sessionKey(session))
    await bestEffort(client, [released, ...[...queues.values()].map((tasks) => tasks.close(reason))])
    client.disconnect()
  }

  return {
    workers: () => (isAlone() ? [] : [...workers.values()]),
    isAlone,
    async ask(task) {
      const { worker } = task
      closed.signal.throwIfAborted()
      if (isAlone() || !client) throw new Error(noWorker)
      if (worker !== undefined && !workers.has(worker)) throw new Error(`The worker ${worker} is gone.`)
      const name = worker === undefined ? shared : ownQueue(shared, worker)
      const tasks = queues.get(name) ?? new OpenTasks(name, { client, signer, session, onError })
      queues.set(name, tasks)
      return tasks.ask(task)
    },
    close,
  }
}
