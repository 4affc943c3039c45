/**
 * A thread that helps with a simulation or a check. Machines are functions, which cannot be sent to a thread. So the
 * thread evaluates the cell and all cells that it needs, up to the call that needs help. There it has the same protocol
 * and options, and makes runs for the kernel. It gets the results of earlier calls (`check`, `simulate`, ...)
 * from the kernel, so that nothing is searched twice.
 */
import { parentPort, workerData } from 'node:worker_threads'
import type { Protocol, SimulationOptions } from '../../../protocols/model/index.js'
import { type CheckOptions, serveHunter } from '../../checker/index.js'
import { serveExaminer } from '../../doubt/index.js'
import { identityOf, pointOf, type SweepOptions, serve } from '../../simulator/index.js'
import { type CellFunctions, cellFunctions } from '../cellFunctions.js'
import { servePartition } from '../cluster/servePartition.js'
import { cellSpecifier } from '../compile/cellSpecifier.js'
import type { FromThread } from '../helperThread.js'
import { Modules } from '../modules/modules.js'
import type { Exports } from '../modules/packages.js'
import { isXStateBundled, type KernelXState } from '../modules/projectXState.js'
import { type Recorded, recordedSources, type Sources } from '../modules/sources.js'
import { xstateVersion } from '../xstateVersion.js'
import type { CompiledCell } from './kernelMessages.js'
import { librariesWith } from './libraries.js'
import { mapStackTraces } from './stacks.js'

/** A cell, and the results of its calls in their order. A result is `undefined` if the call has not ended. */
export interface EvaluatedCell {
  readonly cell: CompiledCell
  readonly answers: readonly unknown[]
}

/** Data that a thread starts with. */
export interface ThreadStart {
  readonly folder: string
  /** The cells to evaluate, in dependency order. The last one makes the call that this thread helps with. */
  readonly cells: readonly EvaluatedCell[]
  /** Index of the call to help with, among the last cell's calls of `check`, `simulate` and so on. */
  readonly call: number
  /** For a `sweep`, the index of the parameter value to simulate; otherwise `undefined`. */
  readonly point: number | undefined
  /** The kernel's recorded import resolutions and compiled files. */
  readonly record: Recorded
  /** Digest of the call's arguments in the kernel, if it simulates or hunts. */
  readonly identity?: string | undefined
  /** Present if the cells come from another machine. */
  readonly sent?: { readonly xstate: KernelXState }
}

export const otherValues =
  'The protocol or the options have other values in another thread. Does a cell change an object of another cell, or read the clock, a file or a random number? Does an action change a variable?'

/** Serves the kernel that started this thread. */
export function startThread(): void {
  const { folder, cells, call, point, record, identity, sent } = workerData as ThreadStart
  const port = parentPort as NonNullable<typeof parentPort>
  let work: (message: unknown) => void = () => {}
  port.on('message', (message) => work(message))
  const sources = recordedSources(record, sent && process.cwd())
  mapStackTraces()
  // Reports failure and exits. Called if a cell throws in this thread, or never reaches the call.
  const end = (reason: unknown = 'The cells end without a simulation or a check.') => {
    port.postMessage({ type: 'failed', reason: String(reason) } satisfies FromThread)
    process.exit(1)
  }
  const otherXState = `The notebook uses XState ${sent?.xstate.version}. Install that version in ${process.cwd()}.`
  if (sent && sent.xstate.version !== xstateVersion) end(otherXState)
  evaluate(cells, folder, sources, call, (name, protocol, options) => {
    // Bundling changes the source text of XState's functions, so digests match only if both sides bundle it or neither.
    const isComparable = !sent || sent.xstate.isBundled === isXStateBundled
    if (name === 'check' && !isComparable) end(otherXState)
    if (identity && isComparable && identity !== identityOf(protocol, options)) end(otherValues)
    if (name === 'doubt') work = serveExaminer(protocol, port)
    else if (name === 'check')
      work = (options.cluster ? servePartition : serveHunter)(protocol, options as CheckOptions, port)
    else {
      const wanted = point === undefined ? { protocol, options } : pointOf(protocol, options as SweepOptions, point)
      work = serve(wanted.protocol, wanted.options, port)
    }
    port.postMessage({ type: 'ready' } satisfies FromThread)
  }).then(() => end(), end)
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
    current = { answers, isLast: index === cells.length - 1, calls: 0 }
    const shows = { showLast: async (value: unknown) => void (await value) }
    known.set(cellSpecifier(cell.id), await modules.evaluateCell(cell, (name) => known.get(name), shows, new Map()))
  }
}
