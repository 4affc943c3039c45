/**
 * Runs one contestant in a process of its own and prints a {@link Result} as one line of JSON: `node --expose-gc
 * contestant.js <name> <threads> <model> <size...>`. Each contestant imports its modules itself, so that the start
 * takes as long as it does for a user.
 */
import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import type { Protocol } from '../../protocols/model/index.js'
import type { Reductions } from '../../server/engine/search/options.js'

/** Outcome and cost of a search. */
export interface Result {
  readonly distinct: number
  /** Number of generated states inside of the model, with the initial state. */
  readonly generated: number
  /** Wall-clock time of the search alone. */
  readonly seconds: number
  /** Processor time of the search alone, over all threads. A busy machine changes it the least. */
  readonly cpuSeconds: number
  /**
   * Memory for the states: all tables of this checker's search, or the growth of the heap if the states are objects.
   */
  readonly bytes: number
}

const contestants: Record<string, (model: string, size: readonly number[], threads: number) => Promise<Result>> = {
  checker,
  scarce,
  fingerprints,
  symmetry,
  partialOrder,
  naive,
  graph,
}

/** This checker. @param memory limit in bytes */
async function checker(
  model: string,
  [first = 1, second = 1]: readonly number[],
  threads: number,
  memory = 16 * 2 ** 30,
): Promise<Result> {
  const { check } = await import('../../server/engine/checker/check.js')
  const protocol = await protocolOf(model, first, second)
  const cpu = cpuSeconds()
  const { verdict, statistics } = await check(protocol, { complete: true, threads, memory })
  if (verdict !== 'holds') throw new Error(`${model}: ${verdict}`)
  const { distinct, generated, outside, seconds, memoryBytes } = statistics
  return { distinct, generated: generated - outside, seconds, cpuSeconds: cpu(), bytes: memoryBytes }
}

/** This checker in 100 MB. The states that do not fit go to disk, and the result has to be exact all the same. */
function scarce(model: string, size: readonly number[], threads: number): Promise<Result> {
  return checker(model, size, threads, 100e6)
}

/** This checker with fingerprints from the start. It never reports `holds`. */
async function fingerprints(
  model: string,
  [first = 1, second = 1]: readonly number[],
  threads: number,
): Promise<Result> {
  const { check } = await import('../../server/engine/checker/check.js')
  const protocol = await protocolOf(model, first, second)
  const cpu = cpuSeconds()
  const { limits, statistics } = await check(protocol, { complete: true, threads, storage: 'fingerprints' })
  if (limits.length !== 1) throw new Error(`${model}: ${limits.map(({ limit }) => limit).join(', ')}`)
  const { distinct, generated, outside, seconds, memoryBytes } = statistics
  return { distinct, generated: generated - outside, seconds, cpuSeconds: cpu(), bytes: memoryBytes }
}

/** This checker with symmetry: states that differ only in the names of nodes are one state, so it counts orbits. */
function symmetry(model: string, size: readonly number[], threads: number): Promise<Result> {
  return reduced(model, size, { symmetry: true }, threads)
}

/** This checker with partial-order reduction: it follows few orders of independent steps. */
function partialOrder(model: string, size: readonly number[], threads: number): Promise<Result> {
  return reduced(model, size, { partialOrder: true }, threads)
}

async function reduced(
  model: string,
  [first = 1, second = 1]: readonly number[],
  reductions: Reductions,
  threads: number,
): Promise<Result> {
  const { check } = await import('../../server/engine/checker/check.js')
  const protocol = await protocolOf(model, first, second)
  const cpu = cpuSeconds()
  const { verdict, statistics } = await check(protocol, { complete: true, reductions, threads })
  if (verdict !== 'holds') throw new Error(`${model}: ${verdict}`)
  const { distinct, generated, outside, seconds, memoryBytes } = statistics
  return { distinct, generated: generated - outside, seconds, cpuSeconds: cpu(), bytes: memoryBytes }
}

async function protocolOf(model: string, first: number, second: number) {
  if (model === 'raft')
    return (await import('./raft.js')).raft({ terms: first, candidates: second }) as unknown as Protocol
  if (model === 'paxos') return (await import('../models/paxos.js')).paxos(3, first) as unknown as Protocol
  if (model === 'ring') {
    const { changRoberts } = await import('../models/changRoberts.js')
    return changRoberts(new Array<true>(first).fill(true)) as unknown as Protocol
  }
  if (model === 'tickets')
    return (await import('../models/shardedTickets.js')).shardedTickets(first) as unknown as Protocol
  if (model === 'followers') return (await import('../models/followers.js')).followers(first) as unknown as Protocol
  if (model === 'fifoRing')
    return (await import('../models/dolevKlaweRodeh.js')).dolevKlaweRodeh(first) as unknown as Protocol
  return (await import('../models/twoPhaseCommit.js')).twoPhaseCommit(first) as unknown as Protocol
}

/**
 * A simple search that anybody could write quickly: XState's public `transition()` computes every successor, and states
 * are compared by their JSON.
 */
async function naive(model: string, [size = 1, second = 1]: readonly number[]): Promise<Result> {
  if (model === 'raft') {
    const { searchNaively } = await import('./naive/naiveRaft.js')
    return measured(() => searchNaively({ terms: size, candidates: second }))
  }
  const { initialTransition, transition } = await import('xstate')
  const { eventsOf, globalTwoPhaseCommit } = await import('./naive/globalTwoPhaseCommit.js')
  const machine: AnyStateMachine = globalTwoPhaseCommit(size)
  const events = eventsOf(size)
  return measured(() => {
    const [initial] = initialTransition(machine)
    const seen = new Map<string, AnyMachineSnapshot>([[keyOf(initial), initial]])
    let generated = 1
    for (const snapshot of seen.values()) {
      for (const event of events) {
        if (!snapshot.can(event)) continue
        const [next] = transition(machine, snapshot, event)
        generated++
        const key = keyOf(next)
        if (!seen.has(key)) seen.set(key, next)
      }
    }
    return { seen, distinct: seen.size, generated }
  })
}

const keyOf = ({ value, context }: AnyMachineSnapshot) => JSON.stringify([value, context])

/** `@xstate/graph`: the adjacency map of the machine. It tries every event in every state. */
async function graph(_: string, [size = 1]: readonly number[]): Promise<Result> {
  const { getAdjacencyMap } = await import('@xstate/graph')
  const { eventsOf, globalTwoPhaseCommit } = await import('./naive/globalTwoPhaseCommit.js')
  return measured(() => {
    const machine: AnyStateMachine = globalTwoPhaseCommit(size)
    const map = getAdjacencyMap(machine, { events: eventsOf(size), limit: Infinity })
    const vertices = Object.values(map)
    const enabled = ({ state, transitions }: (typeof vertices)[number]) =>
      Object.values<{ event: EventObject }>(transitions).filter(({ event }) => state.can(event)).length
    const generated = vertices.reduce((sum, vertex) => sum + enabled(vertex), 1)
    return { map, distinct: vertices.length, generated }
  })
}

/** Measures the time of a search, and the growth of the heap until its end. */
function measured(search: () => { distinct: number; generated: number }): Result {
  const heap = () => {
    global.gc?.()
    return process.memoryUsage().heapUsed
  }
  const before = heap()
  const begin = performance.now()
  const cpu = cpuSeconds()
  const found = search()
  const seconds = (performance.now() - begin) / 1000
  const spent = cpu()
  const bytes = heap() - before
  return { distinct: found.distinct, generated: found.generated, seconds, cpuSeconds: spent, bytes }
}

/** @returns a function that returns the processor time since this call, in seconds */
function cpuSeconds(): () => number {
  const before = process.cpuUsage()
  return () => {
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1e6
  }
}

const [, , name = '', threads = '1', model = '', ...size] = process.argv
console.log(JSON.stringify(await contestants[name]!(model, size.map(Number), Number(threads))))
