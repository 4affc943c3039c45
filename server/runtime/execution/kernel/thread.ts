/**
 * A thread that helps with a simulation or a check. Machines are functions, which cannot be sent to a thread. So the
 * thread evaluates the cell and all cells that it needs, up to the call that needs help. There it has the same protocol
 * and options, and makes runs for the kernel. It gets the results of earlier calls (`check`, `simulate`, ...)
 * from the kernel, so that nothing is searched twice.
 */
import { workerData } from 'node:worker_threads'
import type { Protocol, SimulationOptions } from '../../../../protocols/model/index.js'
import { printable } from '../../../common/text/index.js'
import type { Handler } from '../../../common/threads/channel.js'
import { servePool } from '../../../common/threads/pool.js'
import { type CellFunctions, cellFunctions } from '../../../common/wire/tools.js'
import { type CheckOptions, serveHunter, serveLevels, type Task } from '../../../engine/checker/index.js'
import { settings } from '../../../features/cluster/workers/settings.js'
import { openStore } from '../../../features/cluster/workers/store.js'
import { serveExaminer } from '../../../features/doubt/index.js'
import { identityOf, pointOf, type SweepOptions, serveRunner } from '../../../tools/simulator/index.js'
import { cellSpecifier } from '../compile/cellSpecifier.js'
import { Modules } from '../modules/modules.js'
import type { Exports } from '../modules/packages.js'
import { isXStateBundled, type KernelXState } from '../modules/projectXState.js'
import { type Recorded, recordedSources, type Sources } from '../modules/sources.js'
import type { NotebookLayout } from '../placeNames.js'
import { xstateVersion } from '../xstateVersion.js'
import { isReport } from './display.js'
import type { CompiledCell } from './kernelMessages.js'
import { librariesWith } from './libraries.js'
import { mapStackTraces, setLayout } from './stacks.js'

/** A cell, and the results of its calls in their order. A result is `undefined` if the call has not ended. */
export interface EvaluatedCell {
  readonly cell: CompiledCell
  readonly answers: readonly unknown[]
}

/** Data that a thread starts with. */
export interface ThreadStart {
  readonly folder: string
  readonly layout?: NotebookLayout | undefined
  /** The cells to evaluate, in dependency order. The last one makes the call that this thread helps with. */
  readonly cells: readonly EvaluatedCell[]
  /** Index of the call to help with, among the last cell's calls of `check`, `simulate` and so on. */
  readonly call: number
  /** For a `sweep`, the index of the parameter value to simulate; otherwise `undefined`. */
  readonly point: number | undefined
  /** The kernel's recorded import resolutions and compiled files. */
  readonly record: Recorded
  /** Digest of the call's arguments in the kernel; `undefined` if they cannot be read. */
  readonly identity?: string | undefined
  /** Present if the cells come from another machine. */
  readonly sent?: { readonly xstate: KernelXState }
}

export const otherValues =
  'The protocol or the options have other values in another thread. Does a cell change an object of another cell, or read the clock, a file or a random number? Does an action change a variable?'

export const unreadableValues =
  'The protocol or the options use an object that cannot be compared between threads, such as a WeakMap, a proxy or a promise, perhaps inside a package. To share the work, use a Map or plain data instead.'

/** Serves the kernel that started this thread. */
export function startThread(): void {
  mapStackTraces()
  const start = workerData as ThreadStart
  setLayout(start.layout)
  servePool(() => load(start))
}

/** Rejects if a cell throws in this thread, or does not make the same call as in the kernel. */
function load({ folder, cells, call, point, record, identity, sent }: ThreadStart): Promise<Handler<never, object>> {
  const otherXState = `The notebook uses XState ${sent?.xstate.version}. Install that version in ${process.cwd()}.`
  if (sent && sent.xstate.version !== xstateVersion) return Promise.reject(new Error(otherXState))
  if (!identity) return Promise.reject(new Error(unreadableValues))
  const serveCall = async (name: keyof CellFunctions, protocol: Protocol, options: SimulationOptions) => {
    // Bundling changes the source text of XState's functions, so digests match only if both sides bundle it or neither.
    const isComparable = !sent || sent.xstate.isBundled === isXStateBundled
    if (name === 'check' && !isComparable) throw new Error(otherXState)
    if (isComparable && identity !== identityOf(protocol, options)) throw new Error(otherValues)
    if (name === 'doubt') return serveExaminer(protocol)
    const asked = options as CheckOptions
    if (name === 'check') return asked.cluster ? servePartition(protocol, asked) : serveHunter(protocol, asked)
    const wanted = point === undefined ? { protocol, options } : pointOf(protocol, options as SweepOptions, point)
    return serveRunner(wanted.protocol, wanted.options)
  }
  const sources = recordedSources(record, sent && process.cwd())
  return new Promise((resolve, reject) => {
    evaluate(cells, folder, sources, call, (...given) => resolve(serveCall(...given))).then(
      () => reject(new Error('The cells end without a simulation or a check.')),
      (error) => reject(new Error(String(error))),
    )
  })
}

/** Does the tasks of a partition on a worker of a cluster. */
function servePartition(protocol: Protocol, options: CheckOptions): Handler<Task, object> {
  let perform: ReturnType<typeof serveLevels> | undefined
  return async (task, { progress }) => {
    const address = settings.store
    if (!address) throw new Error('The worker has no address of a store in PROTOCOL_NOTEBOOK_STORE.')
    perform ??= serveLevels(protocol, options, await openStore(address, process.cwd()))
    return perform(task, progress)
  }
}

/**
 * Evaluates the cells. Calls such as `check` do no work, and return the results that they had in the kernel.
 * @param reached receives the arguments of the last cell's call at index `last`. That call never resolves.
 */
async function evaluate(
  cells: readonly EvaluatedCell[],
  folder: string,
  sources: Sources,
  last: number,
  reached: (name: keyof CellFunctions, protocol: Protocol, options: SimulationOptions) => void,
): Promise<void> {
  const never = new Promise<never>(() => {})
  let current = { answers: [] as readonly unknown[], isLast: false, calls: 0 }
  const answer = (name: keyof CellFunctions, protocol: Protocol, options: SimulationOptions = {}) => {
    const { answers, isLast } = current
    const call = current.calls++
    if (!isLast || call !== last) return answers[call] === undefined ? never : Promise.resolve(answers[call])
    reached(name, protocol, options)
    return never
  }
  const functions = Object.fromEntries(
    cellFunctions.map((name) => [name, answer.bind(undefined, name)]),
  ) as unknown as CellFunctions
  const libraries = librariesWith({ ...functions, show: () => {} })
  // The thread has no results for calls in imported notebooks, so they never resolve. If it awaits one, it never
  // becomes ready.
  const unknown = Object.fromEntries(cellFunctions.map((name) => [name, () => never])) as unknown as CellFunctions
  const modules = new Modules(folder, libraries, librariesWith({ ...unknown, show: () => {} }), sources)
  const known = new Map<string, Exports>()
  for (const [index, { cell, answers }] of cells.entries()) {
    // Reports lose their `toString` on the way here, and a protocol that uses one would have another digest.
    for (const report of answers.filter(isReport)) printable(report)
    current = { answers, isLast: index === cells.length - 1, calls: 0 }
    const shows = { showLast: async (value: unknown) => void (await value) }
    known.set(cellSpecifier(cell.id), await modules.evaluateCell(cell, (name) => known.get(name), shows, new Map()))
  }
}
