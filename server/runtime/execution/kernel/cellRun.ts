/**
 * A run of a cell: the functions that the cell calls (`check`, `simulate`, `show`, ...). They show what they return
 * below the cell, and stop when the user interrupts it. The run ends when all of them have ended.
 */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { isProtocol, type Protocol } from '../../../../protocols/model/index.js'
import { withReports } from '../../../common/report/checkTable.js'
import { type ToolName, toolsWith } from '../../../common/report/tools.js'
import { printable } from '../../../common/text/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { asFixed } from '../../../common/wording/fixes.js'
import { checkTableOfResult } from '../../../engine/checker/index.js'
import { identityOf } from '../../../tools/simulator/index.js'
import type { Exports } from '../modules/packages.js'
import { Call, Interrupted, type RunSettings, type RunSink, type Tool } from './call.js'
import { isReport, outputOf, type Report } from './display.js'
import type { CellOutcome } from './kernelMessages.js'
import { cellErrorOf } from './stacks.js'
import { loadTool, tools } from './tools.js'

export class CellRun {
  /** Results of the cell's calls, in the order of the calls. */
  readonly answers: unknown[] = []
  readonly #sink: RunSink
  readonly #settings: RunSettings
  readonly #stop: AbortController
  readonly #calls: Promise<unknown>[] = []
  readonly #shownReports = new Set<Report>()
  readonly #checked = new WeakSet<Protocol>()
  #enough = new AbortController()
  #exports: Exports = {}
  #count = 0
  #unexpected = false

  constructor(sink: RunSink, settings: RunSettings, stop = new AbortController()) {
    this.#sink = sink
    this.#settings = settings
    this.#stop = stop
  }

  /**
   * A run for the cells of imported notebooks. Its calls show no output, and are interrupted together with this run.
   */
  get quiet(): CellRun {
    const ignore = () => {}
    const sink = { ...this.#sink, output: ignore, subject: ignore }
    // No helper threads: they evaluate only this notebook's cells, so they cannot reach a call in an imported notebook.
    const noThreads = { maxThreads: 1, start: () => [], end: ignore }
    const nobody = { threads: () => noThreads, cluster: async () => undefined }
    return new CellRun(sink, { ...this.#settings, workers: () => nobody, lastBugs: undefined }, this.#stop)
  }

  /** Calls a tool. The cell ends only after this call, even if it does not wait for the result. */
  call(name: ToolName, ...args: unknown[]): Promise<unknown> {
    const index = this.#count++
    const [subject, options = {}] = args as [Protocol, object?]
    if (name === 'check') for (const each of [subject].flat()) if (isProtocol(each)) this.#checked.add(each)
    let identity: string | undefined
    const workers = this.#settings.workers(index, () => (identity ??= identityOf(subject, options)))
    const caller = toolsWith('expects').includes(name) ? new Error() : undefined
    const show: Call['show'] = (report) => this.#shown(report, caller)
    const call = new Call(
      name,
      index,
      this.#sink,
      this.#settings,
      workers,
      this.#stop.signal,
      this.#enough.signal,
      show,
    )
    const run = (tool: Tool) => tool.run(call, ...(args as never[]))
    const result = tools[name] ? run(tools[name]) : loadTool(name).then(run)
    const settled = result.then(
      (answer) => {
        this.answers[index] = answer
      },
      () => {},
    )
    this.#calls.push(settled)
    this.#sink.called(settled)
    // The cell gets a separate promise, so that a rejection that it ignores still counts as unhandled.
    return result.then((answer) => answer)
  }

  /** Shows each report only once in a run. */
  show(given: unknown): void {
    const value = checkTableOfResult(given) ?? given
    if (isReport(value)) {
      if (this.#shownReports.has(value)) return
      this.#shownReports.add(value)
    }
    this.#sink.output(outputOf(value, () => [this.#exports, ...this.#settings.variables()].flatMap(variablesIn)))
  }

  readonly began = (exports: Exports): void => {
    this.#exports = exports
  }

  /** Shows the value of the cell's last expression, unless it is `undefined`. */
  readonly showLast = async (value: unknown): Promise<void> => {
    const result = await value
    if (result !== undefined) this.show(result)
  }

  /** Shows the protocols among the values that the last statement declares. */
  showDeclared(values: readonly unknown[]): void {
    for (const value of values) if (isProtocol(value)) this.show(value)
  }

  /** Checks the protocols among the values, except those that the cell has checked, for example in a loop. */
  async try(values: readonly unknown[]): Promise<void> {
    for (const value of values) if (isProtocol(value) && !this.#checked.has(value)) await this.call('check', value)
  }

  get isInterrupted(): boolean {
    return this.#stop.signal.aborted
  }

  /** Stops all running calls. Their results so far are shown. */
  interrupt(): void {
    this.#stop.abort()
  }

  /** Ends the running checks with their reports. The cell goes on. */
  stopChecks(): void {
    this.#enough.abort()
    this.#enough = new AbortController()
  }

  /** Waits for the calls that the cell did not await, including any that start in the meantime. */
  async end(): Promise<CellOutcome> {
    do {
      await Promise.all(this.#calls.splice(0))
      // Yield to the event loop, so that code which awaited a call can start its next call, or throw.
      await nextTurn()
    } while (this.#calls.length > 0)
    if (this.isInterrupted) throw new Interrupted()
    return this.#unexpected ? 'unexpected' : 'done'
  }

  /** @param caller has the stack of the call; given only if `--update` may rewrite its expectations */
  #shown<T extends Report>(report: T, caller: Error | undefined): T {
    const isUnexpected = 'asExpected' in report && !report.asExpected
    const calledAt = isUnexpected && caller && cellErrorOf(caller).frames[0]?.position
    this.#shownReports.add(report)
    this.#sink.output({ ...outputOf(report), ...(calledAt && { calledAt }) })
    this.#unexpected ||= isUnexpected && !isOnlyFixed(report)
    if (this.isInterrupted) throw new Interrupted()
    return printable(report)
  }
}

/** Is a report unexpected only because an edit has fixed a bug that the cell still expects? */
function isOnlyFixed(report: Report): boolean {
  if (report.type === 'checkTable') return withReports(report, asFixed).asExpected
  return report.type === 'check' && asFixed(report).asExpected
}

/** A variable is `undefined` if it cannot be read yet, because the cell has not reached its import. */
const variablesIn = (exports: Exports): [string, unknown][] =>
  Object.keys(exports).map((name) => [name, unlessThrown(() => exports[name])])
