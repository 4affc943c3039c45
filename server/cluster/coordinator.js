/** The side of the machine that gives tasks to others. */
import { aliveKey, connect, dataKey, lifetime, ownQueue, reporter } from './connection.js'
import { OpenTasks } from './openTasks.js'

/** @import { Coordinator, CoordinatorOptions } from '../execution/cluster/clusterPackage.js' */

/** Time between two looks at the queue, in milliseconds. */
const interval = 1000
/** Time without any worker after which open tasks fail, in milliseconds. A server may restart in this time. */
const patience = 20_000
/** Number of looks in a row that miss a worker before it counts as gone. It may be connecting again. */
const mostMisses = 4
const noWorker = 'No other machine is there.'

/** @param {CoordinatorOptions} options @returns {Coordinator} */
export function coordinate({ address, queue: name, say }) {
  const failed = reporter(say)
  const client = connect(address, failed)
  const shared = new OpenTasks(name, address, client, failed)
  /** @type {Map<string, { misses: number, own?: OpenTasks }>} */
  const workers = new Map()
  /** @type {Map<string, { bytes: Buffer, lease: number | undefined }>} */
  const stored = new Map()
  let workersSeen = Date.now()
  let isLooking = false
  let isClosed = false
  const isAlone = () => isClosed || Date.now() - workersSeen > patience
  const timer = setInterval(look, interval)
  void look()

  /** Looks for workers, and for tasks and data that the server has lost. */
  async function look() {
    if (isAlone()) {
      shared.refuseAll(noWorker)
      for (const worker of workers.keys()) forget(worker)
    }
    if (isLooking) return
    isLooking = true
    try {
      await countWorkers()
      for (const [data, { bytes, lease = lifetime }] of stored)
        if (!(await client.expire(dataKey(data), lease))) await client.set(dataKey(data), bytes, 'EX', lease)
      for (const tasks of [shared, ...[...workers.values()].map(({ own }) => own)]) await tasks?.look()
    } catch (error) {
      if (!isClosed) failed(/** @type {Error} */ (error))
    } finally {
      isLooking = false
    }
  }

  async function countWorkers() {
    const connected = (await shared.queue.getWorkers()).flatMap(
      ({ rawname = '' }) => /:w:(\d+-.*)/.exec(rawname)?.[1] ?? [],
    )
    // The connection of a machine that hangs, or whose network is cut, stays open for minutes.
    const signs = connected.length > 0 ? await client.mget(connected.map(aliveKey)) : []
    const alive = connected.filter((_, at) => signs[at])
    if (alive.length > 0) workersSeen = Date.now()
    for (const worker of alive) workers.set(worker, { ...workers.get(worker), misses: 0 })
    for (const [worker, known] of workers) if (!alive.includes(worker) && ++known.misses >= mostMisses) forget(worker)
  }

  /** @param {string} worker */
  function forget(worker) {
    const own = workers.get(worker)?.own
    workers.delete(worker)
    // The queue of a worker that was killed would stay for ever.
    own
      ?.close(`The worker ${worker} is gone.`)
      .then(() => own.queue.obliterate({ force: true }))
      .catch(() => {})
  }

  return {
    workers: () => [...workers.keys()].map((worker) => ({ name: worker, places: Number.parseInt(worker, 10) })),
    isAlone,
    async store(data, bytes, lease) {
      stored.set(data, { bytes: Buffer.from(bytes), lease })
      await client.set(dataKey(data), Buffer.from(bytes), 'EX', lease ?? lifetime)
    },
    async ask(id, task) {
      if (isAlone()) throw new Error(noWorker)
      if (task.worker === undefined) return shared.ask(id, task)
      const known = workers.get(task.worker)
      if (!known) throw new Error(`The worker ${task.worker} is gone.`)
      known.own ??= new OpenTasks(ownQueue(name, task.worker), address, client, failed)
      return known.own.ask(id, task)
    },
    async close() {
      clearInterval(timer)
      isClosed = true
      const leased = [...stored].flatMap(([data, { lease }]) => (lease === undefined ? [] : [dataKey(data)]))
      stored.clear()
      const all = [shared, ...[...workers.values()].map(({ own }) => own)]
      await Promise.all(all.map((tasks) => tasks?.close('The work has ended.')))
      if (leased.length > 0 && client.status === 'ready') await client.unlink(leased).catch(() => 0)
      client.disconnect()
    },
  }
}
