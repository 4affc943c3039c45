/** Other machines that help the kernel with a simulation. Each place of a worker is a runner, like a thread. */
import { randomUUID } from 'node:crypto'
import { DistantRunner, type OtherMachines, type Result } from '../../simulator/index.js'
import type { ThreadStart } from '../kernel/thread.js'
import { type Coordinator, clusterPackage, redisAddress } from './clusterPackage.js'
import { hashOf, packed, queueOf, type SentSimulation, unpacked } from './sentWork.js'

/** Time between two looks for new workers, in milliseconds. */
const interval = 250

/**
 * @param folder folder of the notebook
 * @param title name of the simulation for those who watch the queue
 * @param start returns the data that a thread on another machine starts with
 * @returns `undefined` if the user has set no address of a Redis server
 * @throws ProtocolError if the package with the queue is missing
 */
export async function otherMachines(
  folder: string,
  title: string,
  start: () => ThreadStart,
): Promise<OtherMachines | undefined> {
  const address = redisAddress()
  if (!address) {
    warn('PROTOCOL_NOTEBOOK_REDIS has no address of a Redis server.')
    return undefined
  }
  const { coordinate } = await clusterPackage(folder)
  const said = new Set<string>()
  const say = (problem: string) => {
    if (!said.has(problem)) warn(problem)
    said.add(problem)
  }
  let coordinator: Coordinator | undefined
  let timer: NodeJS.Timeout | undefined
  return {
    start(first, join) {
      const queue = coordinate({ address, queue: queueOf(process.argv[1]), say })
      coordinator = queue
      share(queue, title, start(), first, say).then(
        (runner) => {
          let joined = 0
          timer = setInterval(() => {
            const places = queue.workers().reduce((sum, worker) => sum + worker.places, 0)
            for (; joined < places; joined++) join(runner())
          }, interval)
        },
        (error) => say(String(error)),
      )
    },
    end() {
      clearInterval(timer)
      void coordinator?.close()
    },
  }
}

/** Stores the simulation for the workers. @returns a function that makes runners */
async function share(
  queue: Coordinator,
  title: string,
  start: ThreadStart,
  { plan, summary }: Result,
  say: (problem: string) => void,
): Promise<() => DistantRunner> {
  const bytes = await packed({ start, first: { plan, hash: summary.hash } } satisfies SentSimulation)
  const data = hashOf(bytes)
  await queue.store(data, bytes)
  const simulation = randomUUID()
  let count = 0
  const answer = async (message: object) => {
    const result = await queue.ask(`${simulation}-${++count}`, { title, data, message: await packed(message) })
    return (await unpacked(result)) as object
  }
  return () => {
    const runner: DistantRunner = new DistantRunner({
      postMessage(message) {
        const asked = message as { readonly id: number }
        answer({ ...asked, afresh: true }).then(
          (result) => runner.receive({ ...result, id: asked.id }),
          (error: Error) => {
            say(error.message)
            runner.receive({ id: asked.id, failed: error.message })
          },
        )
      },
    })
    return runner
  }
}

const warn = (problem: string): void => console.warn(`This machine may have to simulate alone: ${problem}`)
