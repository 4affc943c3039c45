/**
 * Runs `simulate` and `sweep` of a Node program on several threads. Machines are functions, which cannot be sent to a
 * thread. So the program names a module from which each thread loads the protocol, and those options that are
 * functions. A thread starts with this file, or with the bundle that contains it, and then loads the module.
 *
 * A thread takes no part if its protocol has other values than the program's, or if it cannot repeat the first run.
 */

import { isMainThread, workerData } from 'node:worker_threads'
import { type Machines, type Protocol, ProtocolError, type SimulationOptions } from '../../../protocols/model/index.js'
import type { SweepReport } from '../../common/report/simulation/simulation.js'
import { printable } from '../../common/text/index.js'
import { createPool, servePool } from '../../common/threads/pool.js'
import { unlessThrown } from '../../common/util/errors.js'
import {
  type EmbeddingOptions,
  identityOf,
  pointOf,
  type Simulation,
  type SweepOptions,
  serveRunner,
  simulate as simulateAlone,
  sweep as sweepAlone,
  type ThreadPool,
  threadPoolOf,
} from '../../tools/simulator/index.js'

/** Lets other threads of a Node program take part in a simulation. */
export interface Threads {
  /**
   * URL of a module that exports the protocol as `protocol`, and the options that are functions (events of a workload,
   * a timeline) as `options`. All other options are sent to the threads. The module must only declare and export,
   * because each thread loads it. Default: no module, and one thread makes all runs.
   *
   * Change none of its values after loading it. Threads drop out with a warning if their protocol or their first run
   * differs, but may miss a change that only an option captures, or any change if the protocol reaches a `WeakMap`.
   *
   * @example
   * // raft.campaign.js: export const protocol = protocol({ ... }); export const options = { workload: ... }
   * import { options, protocol } from './raft.campaign.js'
   * await simulate(protocol, { ...options, runs: 10_000, module: new URL('./raft.campaign.js', import.meta.url) })
   */
  readonly module?: string | URL
}

/** Data that a thread starts with. */
interface Start {
  /** URL of the module. */
  readonly module: string
  readonly options: object
  /** Digest of the protocol. If its values cannot be read, only the first run is compared. */
  readonly identity: string | undefined
  /** For a `sweep`, the index of the parameter value to simulate; otherwise `undefined`. */
  readonly point: number | undefined
}

/**
 * Data of this thread if it helps with a simulation; else `undefined`. Only the first copy of this file that the thread
 * loads gets the data.
 */
const start = takenStart()

/**
 * Simulates a protocol in virtual time: many nodes, latencies, load, and scripted or random faults. The nodes
 * behave as in `check`. A simulation follows some of their possible runs, judges the properties and measures how well
 * the protocol works.
 *
 * @returns a report. `runs` has a summary of each run, `run` has one run in full.
 * @throws ProtocolError if the protocol, a machine or an option is wrong. The stack leads to the place.
 * @example await simulate(raft, { runs: 100, seed: 4 })
 */
export function simulate<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: SimulationOptions<NoInfer<R>, NoInfer<P>> & EmbeddingOptions & Threads = {},
): Promise<Simulation<P>> {
  return simulateAlone(protocol, withThreads(protocol, options)).then(printable)
}

/**
 * Simulates a protocol for several values of a parameter, or several variants side by side. All of them have the same
 * seeds, so that only the parameter differs. For each value the report has the means of all measures, with their 95%
 * confidence intervals over the seeds. No run ends at a violation, and violations are not made smaller.
 *
 * @throws ProtocolError if an option is wrong
 * @example
 * await sweep(raft, {
 *   parameter: 'spread',
 *   values: [5, 25, 50, 150],
 *   at: (spread) => ({ options: { delays: { electionTimeout: uniform(150, 150 + spread) } } }),
 *   runs: 100,
 * })
 */
export function sweep<R extends Machines, P extends string, const V>(
  protocol: Protocol<R, P>,
  options: SweepOptions<NoInfer<R>, NoInfer<P>, V> & EmbeddingOptions & Threads,
): Promise<SweepReport> {
  return sweepAlone(protocol, withThreads(protocol, options)).then(printable)
}

function withThreads<O extends EmbeddingOptions & Threads & { readonly threads?: number }>(
  protocol: { readonly name: string },
  all: O,
): Omit<O, 'module'> {
  const { name } = protocol
  const { module, ...options } = all
  if (start) {
    throw new ProtocolError(
      `${start.module} calls simulate() or sweep() while a thread loads it. A module for threads may only declare and export. Move the call to another module.`,
    )
  }
  if ((options as { readonly cluster?: boolean }).cluster) {
    warn(`Only notebooks can share a simulation with other machines, so this machine simulates ${name} alone.`)
  }
  if (options.threadPool) return options
  if (module === undefined) {
    if ((options.threads ?? 1) > 1) {
      warn(
        `threads is ${options.threads}, but only one thread simulates ${name}. To use more, name a module that exports the protocol ` +
          'as "protocol": { module: new URL("./raft.js", import.meta.url) }.',
      )
    }
    return options
  }
  const url = urlOf(module)
  // Options are left out: they may capture a protocol, whose stack trace differs between threads.
  const identity = identityOf(protocol, {})
  return {
    ...options,
    threadPool: (point?: number) => threadPoolFrom({ module: url, options: sendable(options), identity, point }, name),
  }
}

function urlOf(module: string | URL): string {
  if (!URL.canParse(String(module))) {
    throw new ProtocolError(`module is "${module}"; it must be a URL: new URL("./raft.js", import.meta.url).`)
  }
  return String(module)
}

/** Options that can be sent to a thread. */
const sendable = (options: object): object =>
  Object.fromEntries(Object.entries(options).filter((entry) => unlessThrown(() => structuredClone(entry))))

/** Upper limit on a simulation's threads. It is generous, because the caller knows best how many are useful. */
const maxThreads = 64

function threadPoolFrom(simulation: Start, name: string): ThreadPool {
  const leftOut = (reason: string) => warn(`A thread does not take part in the simulation of ${name}: ${reason}`)
  const onFailure = (error: Error) => leftOut(error.message)
  return {
    ...threadPoolOf(
      createPool({ file: new URL(import.meta.url), data: () => ({ simulation }), maxThreads, onFailure }),
    ),
    reportDifference: () =>
      leftOut(
        `its run differs for the same seed. Does ${simulation.module} export the same protocol, and the options that are functions?`,
      ),
  }
}

function warn(message: string): void {
  process.emitWarning(message, 'SimulationWarning')
}

function takenStart(): Start | undefined {
  if (isMainThread) return undefined
  const data = workerData as { simulation?: Start } | null | undefined
  const taken = data?.simulation
  if (taken) delete data.simulation
  return taken
}

/** Loads the module. @returns a function that makes the runs that the program asks for */
async function load({ module, options, identity, point }: Start) {
  const exported = (await import(module)) as { readonly protocol?: Protocol; readonly options?: SimulationOptions }
  const { protocol } = exported
  if (!protocol) throw new Error(`${module} exports no "protocol".`)
  const all = { ...exported.options, ...options }
  if (identity && identity !== identityOf(protocol, {})) {
    throw new Error(`the protocol has other values in ${module}. Does the program change one after loading it?`)
  }
  const wanted = point === undefined ? { protocol, options: all } : pointOf(protocol, all as never, point)
  return serveRunner(wanted.protocol, wanted.options)
}

if (start) servePool(() => load(start))
