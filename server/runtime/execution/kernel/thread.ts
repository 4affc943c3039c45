/**
 * A thread that helps with a simulation or a check. Machines are functions, which cannot be sent to a thread. So the
 * thread evaluates the cell and all cells that it needs, up to the call that needs help. There it has the same protocol
 * and options, and makes runs for the kernel. It gets the results of earlier calls (`check`, `simulate`, ...)
 * from the kernel, so that nothing is searched twice.
 */

import { workerData } from 'node:worker_threads'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { ToolName } from '../../../common/report/tools.js'
import { printable } from '../../../common/text/index.js'
import type { Handler } from '../../../common/threads/channel.js'
import { servePool } from '../../../common/threads/pool.js'
import { identityOf } from '../../../tools/simulator/index.js'
import { Modules } from '../modules/modules.js'
import type { Exports } from '../modules/packages.js'
import { isXStateBundled } from '../modules/projectXState.js'
import { recordedSources, type Sources } from '../modules/sources.js'
import { cellSpecifier } from '../placeNames.js'
import { xstateVersion } from '../xstateVersion.js'
import type { EvaluatedCell, ThreadStart } from './call.js'
import { isReport, type Report } from './display.js'
import { librariesWith } from './libraries.js'
import { mapStackTraces, setLayout } from './stacks.js'
import { loadTool } from './tools.js'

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
  const serveCall = async (name: ToolName, protocol: Protocol, options: object) => {
    // Bundling changes the source text of XState's functions, so digests match only if both sides bundle it or neither.
    const isComparable = !sent || sent.xstate.isBundled === isXStateBundled
    if (name === 'check' && !isComparable) throw new Error(otherXState)
    if (isComparable && identity !== identityOf(protocol, options)) throw new Error(otherValues)
    return (await loadTool(name)).serve!(protocol, options as never, point)
  }
  const sources = recordedSources(record, sent && process.cwd())
  return new Promise((resolve, reject) => {
    evaluate(cells, folder, sources, call, (...given) => resolve(serveCall(...given))).then(
      () => reject(new Error('The cells end without a simulation or a check.')),
      (error) => reject(new Error(String(error))),
    )
  })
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
  reached: (name: ToolName, protocol: Protocol, options: object) => void,
): Promise<void> {
  const never = new Promise<never>(() => {})
  let current = { answers: [] as readonly unknown[], isLast: false, calls: 0 }
  const answer = (name: ToolName, protocol: Protocol, options: object = {}) => {
    const { answers, isLast } = current
    const call = current.calls++
    if (!isLast || call !== last) return answers[call] === undefined ? never : Promise.resolve(answers[call])
    reached(name, protocol, options)
    return never
  }
  // The thread has no results for calls in imported notebooks, so they never resolve. If it awaits one, it never
  // becomes ready.
  const unanswered = librariesWith(() => never)
  const modules = new Modules(folder, librariesWith(answer), unanswered, sources)
  const known = new Map<string, Exports>()
  for (const [index, { cell, answers }] of cells.entries()) {
    // Reports lose their `toString` on the way here, and a protocol that uses one would have another digest.
    for (const report of answers.flatMap(reportsIn)) printable(report)
    current = { answers, isLast: index === cells.length - 1, calls: 0 }
    const shows = { showLast: async (value: unknown) => void (await value) }
    known.set(cellSpecifier(cell.id), await modules.evaluateCell(cell, (name) => known.get(name), shows, new Map()))
  }
}

/** The result of a call is a report, or for a table, reports by name. */
const reportsIn = (answer: unknown): Report[] =>
  isReport(answer) ? [answer] : Object.values(answer ?? {}).filter(isReport)
