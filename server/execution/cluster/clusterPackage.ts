/**
 * The package `protocol-notebook-cluster`, which has the queue between machines. It is installed apart, because few
 * users need it.
 */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { ProtocolError } from '../../../protocols/model/index.js'
import type { Store } from '../../checker/index.js'
import { fileAddress } from '../../wire/editor/fileAddress.js'
import { importerIn } from '../bundles/importerIn.js'

export type { Store }

/** Work for another machine. */
export interface Task {
  /** Title in the list of tasks. */
  readonly title: string
  /** Name of the stored data that the task needs. */
  readonly data: string
  readonly message: Uint8Array
  /** Name of the worker that has to do the task. Default: any worker. */
  readonly worker?: string
  /** Called with what the worker says of its progress. */
  readonly progress?: (now: unknown) => void
}

export interface KnownWorker {
  readonly name: string
  /** Number of tasks that the worker can do at the same time. */
  readonly places: number
}

interface QueueOptions {
  /** Address of the Redis server. */
  readonly address: string
  /** Name of the queue. */
  readonly queue: string
  /** Called with problems of the connection. The connection is tried again. */
  say(problem: string): void
}

export type CoordinatorOptions = QueueOptions

/** Gives tasks to other machines. */
export interface Coordinator {
  /** Workers that are connected, or were a moment ago. */
  workers(): KnownWorker[]
  /** Was there no worker for so long that tasks fail? */
  isAlone(): boolean
  /**
   * Stores data for tasks.
   *
   * @param lease if set, the data go when the coordinator closes, or after it was away for this number of seconds
   */
  store(name: string, bytes: Uint8Array, lease?: number): Promise<void>
  /** @returns the result; the promise is rejected if no machine can do the task */
  ask(id: string, task: Task): Promise<Uint8Array>
  close(): Promise<void>
}

/** What the queue offers to a task. */
export interface TaskContext {
  /** Returns the stored data; `null` if the server has forgotten them. */
  load(): Promise<Uint8Array | null>
  /** Has the server the data? It may be asked after the end of the task, too. */
  isStored(): Promise<boolean>
  progress(now: object): void
}

export interface WorkOptions extends QueueOptions {
  /** Number of tasks that are done at the same time. */
  readonly places: number
  /** Does a task. @param data name of its stored data */
  perform(data: string, message: Uint8Array, context: TaskContext): Promise<Uint8Array>
  readonly signal: AbortSignal
}

export interface BucketOptions {
  /** Address of the bucket. */
  readonly endpoint: string
  readonly region: string
  readonly accessKeyId: string
  readonly secretAccessKey: string
}

interface ClusterPackage {
  openBucket(options: BucketOptions): Store
  coordinate(options: CoordinatorOptions): Coordinator
  work(options: WorkOptions): Promise<void>
}

const name = 'protocol-notebook-cluster'

/**
 * Loads the package from the folder, or from where Protocol Notebook is installed.
 *
 * @throws ProtocolError if the package is missing; the message says how to install it
 */
export async function clusterPackage(folder: string): Promise<ClusterPackage> {
  for (const place of [join(folder, 'notebook'), import.meta.url]) {
    let file: string
    try {
      file = createRequire(place).resolve(name)
    } catch {
      continue
    }
    const found: Partial<ClusterPackage> = await importerIn(folder)(fileAddress(file))
    // Earlier versions lack this function, and their other functions differ.
    if (found.openBucket) return found as ClusterPackage
  }
  throw new ProtocolError(
    `To share work with other machines, install ${name} from a clone of Protocol Notebook: npm install PATH/TO/CLONE/server/cluster`,
  )
}

/** Address of the Redis server; `undefined` if the user has set none. Then nothing connects anywhere. */
export const redisAddress = (): string | undefined => process.env.PROTOCOL_NOTEBOOK_REDIS || undefined
