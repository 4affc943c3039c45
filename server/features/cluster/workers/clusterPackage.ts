/**
 * The package `protocol-notebook-cluster`, which has the queue between computers. It is installed separately, because
 * few users need it.
 */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { importerIn } from '../../../runtime/execution/bundles.js'
import { addCommand } from '../../../runtime/language/project/packageManager.js'
import type { Store } from '../checks/tasks.js'

export type { Store }

export interface Task {
  /** Title in dashboards. */
  readonly title: string
  readonly message: Uint8Array
  /** Name of the worker that has to do the task. Default: any worker. */
  readonly worker?: string
  /** The task fails if, for this long, workers take none of its coordinator's tasks. Default: no timeout. */
  readonly claimTimeoutMs?: number
  readonly progress?: (now: unknown) => void
}

export interface KnownWorker {
  readonly name: string
  readonly threads: number
}

interface QueueOptions {
  /** Address of the Redis server. */
  readonly address: string
  /** Shared secret that signs tasks and results. */
  readonly key: string | undefined
  /** Only computers with the same build and key work together. */
  readonly build: string
  warn(problem: string): void
}

export interface CoordinatorOptions extends QueueOptions {
  /** What all tasks need. Each worker loads it once. */
  readonly payload: Uint8Array
  /** Workers abort the tasks when the coordinator closes, or has been silent for this long. */
  readonly leaseSeconds: number
}

/** Sends the tasks of one simulation or check to workers. */
export interface Coordinator {
  /** Workers that are connected, or were a moment ago. */
  workers(): KnownWorker[]
  /** True if tasks fail at once: no worker has been seen for a long time, or Redis refuses this computer. */
  isAlone(): boolean
  /** @returns the result; the promise is rejected if no worker does the task */
  ask(task: Task): Promise<Uint8Array>
  close(): Promise<void>
}

export type TaskHandler = (message: Uint8Array, progress: (now: object) => void) => Promise<Uint8Array>

export interface WorkOptions extends QueueOptions {
  readonly threads: number
  /** Called once Redis has accepted the worker. */
  ready(queue: string): void
  /** Called before the first task of a coordinator. @param signal aborts when its lease ends, or the worker does */
  join(payload: Uint8Array, signal: AbortSignal): Promise<TaskHandler>
  /** Stops the worker, after a grace period for its running tasks. */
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
  readonly interfaceVersion: number
  openBucket(options: BucketOptions): Store
  coordinate(options: CoordinatorOptions): Coordinator
  /** @throws Error if Redis refuses the worker, for example because of its password */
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
    const file = unlessThrown(() => createRequire(place).resolve(name))
    if (!file) continue
    const found: Partial<ClusterPackage> = await importerIn(folder)(fileAddress(file))
    // Reject other versions of the package: an earlier one would ignore the signing key.
    if (found.interfaceVersion === 2) return found as ClusterPackage
  }
  throw new ProtocolError(
    `To share work with other machines, install ${name} from a clone of this version of Protocol Notebook: ${addCommand(folder)} PATH/TO/CLONE/server/cluster`,
  )
}
