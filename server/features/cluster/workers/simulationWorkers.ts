/** The workers of a simulation, as the kernel sees them. Each of their threads is a runner, like a local thread. */
import { sumOf } from '../../../common/util/collections.js'
import type { ThreadStart } from '../../../runtime/execution/kernel/call.js'
import { type OtherMachines, remoteRunner } from '../../../tools/simulator/index.js'
import type { Coordinator } from './clusterPackage.js'
import { connectorTo, packed, unpacked } from './connector.js'
import { missingAddress, settings } from './settings.js'

const pollIntervalMs = 100
/** Workers drop the tasks of a kernel that has been silent for this long. */
const leaseSeconds = 10
const minClaimTimeoutMs = 3000

/**
 * @param folder folder of the notebook
 * @param title name of the simulation in dashboards
 * @param start returns the data that a worker's thread starts with
 * @returns `undefined` if the user has set no address of a Redis server
 * @throws ProtocolError if the address is invalid, or the package with the queue is missing
 */
export async function simulationWorkers(
  folder: string,
  title: string,
  start: () => ThreadStart,
): Promise<OtherMachines | undefined> {
  if (!settings.redis) {
    console.warn(`This machine simulates alone: ${missingAddress('redis')}`)
    return undefined
  }
  const { connect, warn } = await connectorTo(settings.redis, folder, 'This machine may have to simulate alone')
  const createdAt = performance.now()
  let coordinator: Coordinator | undefined
  let timer: NodeJS.Timeout | undefined
  let hasEnded = false
  const report = ({ message }: Error) => hasEnded || warn(message)
  return {
    start({ plan, summary }, join) {
      const firstRunMs = performance.now() - createdAt
      connect({ start: start(), first: { plan, hash: summary.hash } }, leaseSeconds).then((queue) => {
        if (hasEnded) return void queue.close()
        coordinator = queue
        let runners = 0
        const ask = (message: Uint8Array) =>
          // Waits for busy workers about as long as this thread would need for their share.
          queue.ask({ title, message, claimTimeoutMs: minClaimTimeoutMs + runners * firstRunMs })
        timer = setInterval(() => {
          const threads = sumOf(queue.workers(), (worker) => worker.threads)
          for (; runners < threads; runners++) join(runnerOf(ask, report))
        }, pollIntervalMs)
      }, report)
    },
    end() {
      hasEnded = true
      clearInterval(timer)
      void coordinator?.close()
    },
  }
}

/** A runner whose requests go to any worker. The campaign itself repeats those that fail. */
const runnerOf = (ask: (message: Uint8Array) => Promise<Uint8Array>, report: (error: Error) => void) =>
  remoteRunner(async (task) => {
    try {
      return await unpacked(await ask(await packed({ ...task, afresh: true })))
    } catch (error) {
      report(error as Error)
      throw error
    }
  })
