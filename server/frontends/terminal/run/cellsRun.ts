/** Runs cells of a notebook in a session of their own, until they end or are stopped. */

import { dirname, resolve } from 'node:path'
import { type CheckRow, type CheckTable, hasEnded } from '../../../common/report/checkTable.js'
import type { CellError, CellOutput } from '../../../common/report/output.js'
import type { Progress } from '../../../common/report/progress.js'
import { heedingTypes, type NotebookTypes } from '../../../runtime/execution/mistyped.js'
import { NotebookSession } from '../../../runtime/execution/session.js'
import type { RunCommand } from '../arguments/coreRows.js'
import type { RanOutput } from '../cache/resultCache.js'
import { until } from '../ending/ending.js'
import { type FileCell, type Place, placeOf } from '../notebookFile.js'
import { type Update, updateNotebook } from '../updateNotebook.js'
import type { CollectedResult, ErrorListener } from './collectedResult.js'
import type { RunProgress } from './unfinished.js'

export interface CellsOptions extends Pick<RunCommand, 'memoryLimitBytes' | 'timeoutSeconds'> {
  readonly kernelPath: string
  /** Interrupts the run. The result contains everything that was found before. */
  readonly signal: AbortSignal
  /** True if a terminal shows the progress, which can replace what it has drawn. */
  readonly isInteractive?: boolean
  /** Ends an interrupted run at once, without the reports that its kernel still works on. */
  readonly hurry?: AbortSignal
}

/** Receives the events of a run. */
export interface RunListener extends ErrorListener {
  /** @param place `file:line` of the cell */
  output(place: string, output: Exclude<CellOutput, { type: 'error' }>): void
  /** @param place `file:line` of the cell */
  progress(progress: Progress, place: string): void
  /** Called when the expectations of the notebook were changed, or could not be. */
  updated(update: Update): void
  /** @param place `file:line` of the cell */
  started(place: string): void
  ended(place: string): void
}

/** Maximum time for which background work, such as type checking, waits for the cells' first output. */
const firstOutputTimeoutMs = 2000

export class CellsRun implements RunProgress {
  readonly began = new Set<string>()
  unfinished: string | undefined
  /** True if a cell has shown something other than an error. */
  hasOutput = false
  timedOut = false
  /** Everything that the cells have shown, except errors. */
  readonly outputs: RanOutput[] = []
  #running: string | undefined
  /** The latest state of a table that the running cell has not shown yet. */
  #openTable: CheckTable | undefined
  /** The rows of the running cell's tables that have thrown, unless the cell has failed. */
  #failedRows: CheckRow[] = []
  readonly #stop = new AbortController()
  #session: NotebookSession | undefined
  #letPrint: () => void = () => {}
  #passed = async () => {}

  /** @param cells all cells, also those that run only if others depend on them */
  constructor(
    readonly cells: readonly FileCell[],
    readonly options: CellsOptions,
    readonly listener: Partial<RunListener>,
    readonly result: CollectedResult,
    readonly types?: NotebookTypes,
  ) {}

  /** Is aborted when the user or the time limit stops the run. */
  get stopped(): AbortSignal {
    return this.#stop.signal
  }

  get hasReadFunctions(): boolean {
    return this.#session?.hasReadFunctions ?? false
  }

  /**
   * Runs cells, and the cells that they depend on.
   *
   * @param beside work to run concurrently, such as type checking. It gets a promise that resolves when it may print:
   *   after the first output, which is what the user waits for.
   */
  async run(
    asked: readonly FileCell[],
    beside: (mayPrint: Promise<void>) => Promise<void> = async () => {},
  ): Promise<void> {
    const { signal, hurry, timeoutSeconds } = this.options
    const session = this.prepare()
    const interrupt = () => {
      this.#stop.abort()
      void session.interrupt()
    }
    const timeOut = () => {
      this.timedOut = !this.stopped.aborted
      interrupt()
    }
    signal.addEventListener('abort', interrupt)
    const timer = timeoutSeconds === undefined ? undefined : setTimeout(timeOut, timeoutSeconds * 1000)
    const mayPrint = new Promise<void>((resolve) => {
      this.#letPrint = resolve
      setTimeout(resolve, firstOutputTimeoutMs).unref()
    })
    const work = beside(mayPrint)
    try {
      const cells = session.run(
        this.cells,
        asked.map(({ id }) => id),
      )
      if (signal.aborted) interrupt()
      await until(hurry, cells)
      clearTimeout(timer)
      await this.#passed()
      this.#letPrint()
      await work
    } catch (error) {
      this.#stop.abort()
      throw error
    } finally {
      this.unfinished ??= this.#running
      clearTimeout(timer)
      signal.removeEventListener('abort', interrupt)
      await until(hurry, session.dispose())
    }
  }

  /** Starts the kernel early, so that it is ready by the time the cells are compiled. */
  prepare(): NotebookSession {
    if (this.#session) return this.#session
    this.#session = this.#newSession()
    this.#session.prepare()
    return this.#session
  }

  /** Shows the outputs of an earlier run, instead of running. */
  repeat(outputs: readonly RanOutput[]): void {
    this.#session?.dispose()
    for (const { cell, output } of outputs) this.#receive(this.cells[cell]?.id ?? '', output)
  }

  /** Rewrites the notebook's expectations to match the actual results. */
  update(): void {
    let update: Update
    try {
      update = updateNotebook(this.result.file, this.cells, this.outputs)
    } catch (error) {
      const message = `The notebook cannot be updated, and stays as it is: ${(error as Error).message}`
      this.result.addFailure('WriteError', message)
      return
    }
    this.result.replaceOutputs(
      update.outputs.map(({ cell, output }) => ({ line: this.#lineOf(this.cells[cell]?.id ?? ''), output })),
    )
    this.listener.updated?.(update)
  }

  #newSession(): NotebookSession {
    const { kernelPath, memoryLimitBytes } = this.options
    const { file } = this.result
    const listener = heedingTypes(
      {
        started: (cell) => {
          this.began.add(cell)
          this.#running = cell
          this.listener.started?.(`${file}:${this.#lineOf(cell)}`)
        },
        output: (cell, output) => this.#receive(cell, output),
        progress: (cell, progress) => {
          if ('table' in progress) this.#openTable = progress.table
          this.listener.progress?.(progress, `${file}:${this.#lineOf(cell)}`)
        },
        ended: (cell) => {
          this.#running = undefined
          this.#endTables(cell)
          this.listener.ended?.(`${file}:${this.#lineOf(cell)}`)
        },
        status() {},
        stale() {},
      },
      this.types,
    )
    this.#passed = listener.passed
    const [folder, isLogged] = [dirname(resolve(file)), !this.options.isInteractive]
    return new NotebookSession(
      { kernelPath, notebook: file, folder, memoryLimitBytes, trusted: () => true, runsOnce: true, isLogged },
      listener,
    )
  }

  #receive(cell: string, output: CellOutput): void {
    const line = this.#lineOf(cell)
    if (output.type === 'checkTable') this.#noteTable(output.report)
    if (output.type === 'error') this.#abandonTables(cell)
    this.result.addOutput(line, output)
    if (output.type === 'error') this.#fail(line, output.error)
    else {
      this.hasOutput = true
      this.#letPrint()
      this.outputs.push({ cell: this.cells.findIndex(({ id }) => id === cell), output })
      this.listener.output?.(`${this.result.file}:${line}`, output)
    }
  }

  #noteTable(table: CheckTable): void {
    this.#openTable = undefined
    if (!table.inExercise) this.#failedRows.push(...table.rows.filter(({ error }) => error !== undefined))
  }

  /** Shows the verdicts of a table that an error cuts short, such as the end of the kernel. */
  #abandonTables(cell: string): void {
    const table = this.#openTable
    if (table?.rows.some((row) => hasEnded(row) || row.verdicts))
      this.#receive(cell, { type: 'checkTable', report: { ...table, isAbandoned: true }, text: '' })
    this.#failedRows = []
  }

  /** A table with an error is not as expected, even if its cell catches what `check` throws. */
  #endTables(cell: string): void {
    const place = { file: this.result.file, line: this.#lineOf(cell), column: 1 }
    for (const { protocol, error } of this.#failedRows.splice(0))
      this.result.addError({ ...place, name: 'Error', message: `“${protocol}” has no verdict: ${error}` }, 2)
    this.#openTable = undefined
  }

  #fail(line: number, { name, message, frames, excerpt = [] }: CellError): void {
    const isStopped = this.stopped.aborted
    const isCut = name === 'KernelEnded' || (isStopped && name === 'Interrupted')
    if (isCut) this.unfinished ??= this.#running
    // The interruption is reported once, at the end of the run.
    if (isCut && isStopped) return
    const { file } = this.result
    const [first, ...callers] = frames
    const place = first?.position ? placeOf(first.position, file, this.cells) : { file, line, column: 1 }
    const texts = callers.flatMap(({ name: caller, position }) =>
      position ? [`at ${frameText(caller, placeOf(position, file, this.cells))}`] : [],
    )
    this.result.addError({ ...place, name, message }, 2, [...excerpt, ...texts])
  }

  /** First line of a cell in the file, from 1. */
  #lineOf(id: string): number {
    return (this.cells.find((cell) => cell.id === id)?.line ?? 0) + 1
  }
}

const frameText = (name: string, { file, line, column }: Place): string =>
  name ? `${name} (${file}:${line}:${column})` : `${file}:${line}:${column}`
