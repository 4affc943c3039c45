/** Connects a kernel to the workers. */
import { printable } from '../../../common/wire/text/printable.js'
import { type Coordinator, clusterPackage } from './clusterPackage.js'
import { buildOf, packed, type SentWork } from './sentWork.js'
import { assertRedisAddress, settings } from './settings.js'

export interface Connector {
  /** Prints a problem below the cell, once. */
  warn(problem: string): void
  /** Offers a simulation or a check to the workers. */
  connect(work: SentWork, leaseSeconds: number): Promise<Coordinator>
}

/**
 * @param folder folder of the notebook
 * @param consequence start of each warning
 * @throws ProtocolError if the address is invalid, or the package with the queue is missing
 */
export async function connectorTo(address: string, folder: string, consequence: string): Promise<Connector> {
  assertRedisAddress(address)
  const { coordinate } = await clusterPackage(folder)
  const build = buildOf(process.argv[1])
  const printed = new Set<string>()
  const warn = (problem: string): void => {
    if (!printed.has(problem)) console.warn(`${consequence}: ${printable(problem)}`)
    printed.add(problem)
  }
  return {
    warn,
    connect: async (work, leaseSeconds) =>
      coordinate({ address, key: settings.key, build, warn, leaseSeconds, payload: await packed(work) }),
  }
}
