/** `protocol-notebook worker`: works for simulations and checks on other computers. */

import os from 'node:os'
import type { Channel } from '../../../common/threads/channel.js'
import { createPool } from '../../../common/threads/pool.js'
import { plural } from '../../../common/util/amounts.js'
import { printable } from '../../../common/util/printable.js'
import type { WorkerCommand } from '../arguments.js'
import type { Task } from '../checks/tasks.js'
import { clusterPackage, type TaskHandler } from './clusterPackage.js'
import { assertRedisAddress, buildOf, type FirstRun, packed, type SentWork, unpacked } from './connector.js'
import { settings } from './settings.js'
import { openStore } from './store.js'

interface CommandOptions {
  /** File of the kernel's bundle. */
  readonly kernelPath: string
  readonly out: { write(text: string): unknown }
  readonly errors: { write(text: string): unknown }
  /** Stops the worker, after a grace period for its running tasks. */
  readonly signal: AbortSignal
}

const noKey =
  'PROTOCOL_NOTEBOOK_KEY is not set, so anyone who can write to the Redis server can run code on this worker. Set it to the same secret on all machines.'

/** @returns the exit code */
export async function runWorker(
  { threads = os.availableParallelism() }: WorkerCommand,
  { kernelPath, out, errors, signal }: CommandOptions,
): Promise<0 | 2> {
  const say = (text: string) => errors.write(`protocol-notebook: ${printable(text)}\n`)
  try {
    const { redis: address, key, store } = settings
    if (!address) {
      throw new Error(
        'A worker needs the address of a Redis server in PROTOCOL_NOTEBOOK_REDIS, such as redis://localhost:6379.',
      )
    }
    assertRedisAddress(address)
    const { work } = await clusterPackage(process.cwd())
    // A wrong address is reported now, not by the first check.
    if (store) await openStore(store, process.cwd())
    const warn = (problem: string) => say(`warning: ${problem}`)
    await work({
      address,
      key,
      threads,
      warn,
      signal,
      build: buildOf(kernelPath),
      join: (payload, ended) => taskHandler(kernelPath, payload, ended),
      ready(queue) {
        if (!key) warn(noKey)
        out.write(`Works with ${plural(threads, 'thread')} for the queue ${queue}. Ctrl+C ends it.\n`)
      },
    })
    return 0
  } catch (error) {
    say((error as Error).message)
    return 2
  }
}

type Thread = Channel<object, object>

/**
 * Gives the tasks of one simulation or check to the threads of a worker.
 * @param signal ends all threads of the simulation or check, even in an endless loop
 */
async function taskHandler(kernelPath: string, payload: Uint8Array, signal: AbortSignal): Promise<TaskHandler> {
  const { start, first } = (await unpacked(payload)) as SentWork
  // The worker's queue limits the number of tasks, and so that of threads.
  const pool = createPool<object, object>({ file: kernelPath, data: () => start, maxThreads: Number.POSITIVE_INFINITY })
  signal.addEventListener('abort', () => pool.end())
  const newThread = (): Promise<Thread> => {
    signal.throwIfAborted()
    return pool.start(1)[0]
  }
  const ask = first ? simulationThreads(newThread, first) : partitionThreads(newThread)
  return async (message, progress) => {
    const result = ask(await unpacked(message), { progress })
    // The signal's reason says more than that the thread has ended.
    return packed(await result.finally(() => signal.throwIfAborted()))
  }
}

/** Runs a task on a thread, and ends the thread if the task fails, because its state is then unknown. */
const askOrEnd = (thread: Thread, ...request: Parameters<Thread['ask']>): Promise<object> =>
  thread.ask(...request).catch((error) => {
    thread.close()
    throw error
  })

/** Any idle thread can do a task of a simulation. */
function simulationThreads(newThread: () => Promise<Thread>, first: FirstRun): Thread['ask'] {
  const idle: Thread[] = []
  const verifiedThread = async (): Promise<Thread> => {
    const thread = await newThread()
    const results = (await askOrEnd(thread, { run: [first.plan] })) as { summary: { hash: string } }[]
    if (results[0].summary.hash === first.hash) return thread
    thread.close()
    throw new Error('The same seed gives another run there. Does a cell read the clock, a file or a random number?')
  }
  return async (task) => {
    const thread = idle.pop() ?? (await verifiedThread())
    const answer = await askOrEnd(thread, task)
    idle.push(thread)
    return answer
  }
}

/**
 * Each partition of a check has a thread that keeps its states in memory. Its tasks run one at a time, because one that
 * Redis has lost may arrive again while it is still running.
 */
function partitionThreads(newThread: () => Promise<Thread>): Thread['ask'] {
  /** Resolves when the partition's latest task has ended: to its thread, or to `undefined` if the task failed. */
  const turns = new Map<number, Promise<Thread | undefined>>()
  return (task, controls) => {
    const { partition } = task as Task
    const thread = Promise.resolve(turns.get(partition)).then((kept) => kept ?? newThread())
    const answer = thread.then((free) => askOrEnd(free, task, controls))
    turns.set(
      partition,
      answer.then(() => thread).catch(() => undefined),
    )
    return answer
  }
}
