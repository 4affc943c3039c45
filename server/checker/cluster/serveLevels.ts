import type { Protocol } from '../../../protocols/model/index.js'
import { type CheckOptions, incidentsOf, prepared } from '../../search/index.js'
import { only } from '../attempts/attempt.js'
import { identityOf } from './identity.js'
import { PartitionWorker } from './partitionWorker.js'
import type { ResultOf, Store, Task, TaskProgress } from './tasks.js'

/**
 * The side of a worker in a check on many machines.
 *
 * @param whole protocol as the cells of the notebook make it on this machine
 * @returns a function that does a task of one partition. It fails if the protocol is another one than that of the task.
 */
export function serveLevels(
  whole: Protocol,
  options: CheckOptions,
  store: Store,
): <T extends Task>(task: T, progress: (now: TaskProgress) => void) => Promise<ResultOf<T>> {
  const protocol = only(whole, options.only)
  const identity = identityOf(protocol, options)
  let worker: PartitionWorker | undefined
  return async (task, progress) => {
    if (task.identity !== identity) {
      throw new Error(
        'The cells make another protocol there. Do its functions use a value from the clock, a file or chance?',
      )
    }
    if (!worker || incidentsOf(worker.protocol).join() !== task.incidents.join()) {
      // The signal of the check belongs to the machine with the notebook.
      worker = new PartitionWorker(prepared(protocol, whole, task.incidents), { ...options, signal: undefined }, store)
    }
    return worker.perform(task, progress)
  }
}
