/** Other machines that help the kernel with a check. A partition stays with its worker, which keeps it in memory. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster, ResultOf, Store, Task, TaskProgress } from '../../checker/index.js'
import type { ThreadStart } from '../kernel/thread.js'
import { type Coordinator, clusterPackage, type KnownWorker, redisAddress } from './clusterPackage.js'
import { packed, queueOf, type SentCheck, unpacked } from './sentWork.js'
import { openStore, storeAddress } from './store.js'

/** Time between two looks for workers while there is none, in milliseconds. */
const interval = 20
/** Number of tasks in a row that a worker may fail before it gets no more. */
const mostFailures = 2
/** Time for which workers keep the partitions of a check whose machine does not answer, in seconds. */
const lease = 60

/**
 * @param folder folder of the notebook
 * @param title name of the check for those who watch the queue
 * @param start data that a thread on another machine starts with
 * @returns `undefined` if the user has not set the addresses of a Redis server and of a store
 * @throws ProtocolError if the package with the queue is missing, or if the address of the store is wrong
 */
export async function checkingMachines(
  folder: string,
  title: string,
  start: ThreadStart,
): Promise<Cluster | undefined> {
  const [address, ofStore] = [redisAddress(), storeAddress()]
  if (!address || !ofStore) {
    const [name, lack] = address ? ['store', 'a store'] : ['redis', 'a Redis server']
    console.warn(
      `This machine checks alone: PROTOCOL_NOTEBOOK_${name.toUpperCase()} has no address of ${lack}. In VS Code, set protocolNotebook.${name} (in a remote window under Remote).`,
    )
    return undefined
  }
  const { coordinate } = await clusterPackage(folder)
  const store = await openStore(ofStore, folder)
  const sent = await packed({ start } satisfies SentCheck)
  const said = new Set<string>()
  const say = (problem: string) => {
    if (!said.has(problem)) console.warn(`The check goes on with the machines that are left: ${problem}`)
    said.add(problem)
  }
  const build = queueOf(process.argv[1])
  return new CheckingMachines(coordinate({ address, queue: build, say }), store, build, title, sent, say)
}

class CheckingMachines implements Cluster {
  /** Name of the data with which threads start. */
  readonly #data = randomUUID()
  /** Name of each partition's worker. */
  readonly #holders = new Map<number, string>()
  readonly #failures = new Map<string, number>()
  #tasks = 0
  #isClosed = false

  constructor(
    readonly queue: Coordinator,
    readonly store: Store,
    readonly build: string,
    readonly title: string,
    sent: Uint8Array,
    readonly say: (problem: string) => void,
  ) {
    // Tasks follow on the same connection, so they cannot overtake the data.
    queue.store(this.#data, sent, lease).catch(() => {})
  }

  get workers(): number | undefined {
    const { queue } = this
    return queue.workers().length === 0 && !queue.isAlone() ? 0 : this.#ableWorkers.length || undefined
  }

  async threads(): Promise<number> {
    return (await this.#workers()).reduce((sum, { places }) => sum + places, 0)
  }

  async perform<T extends Task>(task: T, progress: (now: TaskProgress) => void): Promise<ResultOf<T> | undefined> {
    const { partition, partitions, parcels } = task
    const level = 'questions' in task ? `traces in level ${task.level}` : `level ${parcels.length + 1}`
    const title = `${this.title}: ${level}, partition ${partition + 1} of ${partitions}`
    const message = await packed({ level: task })
    for (;;) {
      const worker = this.#holderOf(partition, await this.#workers())
      if (worker === undefined) return undefined
      try {
        const asked = { title, data: this.#data, message, worker, progress: progress as (now: unknown) => void }
        const result = await this.queue.ask(`${this.#data}-${++this.#tasks}`, asked)
        this.#failures.delete(worker)
        return (await unpacked(result)) as ResultOf<T>
      } catch (error) {
        if (this.#isClosed) throw error
        this.say((error as Error).message)
        this.#failures.set(worker, (this.#failures.get(worker) ?? 0) + 1)
      }
    }
  }

  close(): Promise<void> {
    this.#isClosed = true
    return this.queue.close()
  }

  /** Workers that can do tasks. If none is connected, it waits until the queue gives up. */
  async #workers(): Promise<KnownWorker[]> {
    const { queue } = this
    while (this.workers === 0) await sleep(interval)
    if (queue.isAlone() && !this.#isClosed) this.say('No other machine is there.')
    return this.#ableWorkers
  }

  get #ableWorkers(): KnownWorker[] {
    return this.queue.workers().filter(({ name }) => (this.#failures.get(name) ?? 0) < mostFailures)
  }

  /**
   * Worker of a partition. Another worker has to read the partition's shards first. So the partition moves only if its
   * worker is gone, or has more partitions than threads while another one has a free thread.
   */
  #holderOf(partition: number, workers: readonly KnownWorker[]): string | undefined {
    const holders = this.#holders
    const before = workers.find(({ name }) => name === holders.get(partition))
    holders.delete(partition)
    const loadWith = ({ name, places }: KnownWorker) =>
      ([...holders.values()].filter((holder) => holder === name).length + 1) / places
    const [least] = workers.toSorted((a, b) => loadWith(a) - loadWith(b))
    const holder = before && (loadWith(before) <= 1 || loadWith(least) > 1) ? before : least
    if (holder) holders.set(partition, holder.name)
    return holder?.name
  }
}
