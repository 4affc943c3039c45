/** One run of a cell, with its outputs in VS Code. */
import { l10n, type NotebookCell, type NotebookCellExecution, NotebookCellOutput, NotebookCellOutputItem } from 'vscode'
import type { ViewerCommand } from '../../server/common/editor/viewer.js'
import type { CheckTable } from '../../server/common/report/checkTable.js'
import { type CellOutput, liveMime, type OutputKind, outputKinds } from '../../server/common/report/output.js'
import {
  type EarlyOutput,
  hasVerdicts,
  isSimulating,
  type Progress,
  verdictsIn,
} from '../../server/common/report/progress.js'
import type { CheckProgress } from '../../server/common/report/report.js'
import { earlyKey, suspicionKey } from '../../server/common/wording/blocks/early.js'
import type { OutputOrigin } from '../traces/selectedTrace.js'
import { earlyItems, errorItems, liveItems, outputItems, tableItems } from './outputs.js'
import { interimText, statusText } from './progressText.js'

/** Does the output replace the progress of its cell? */
const endsProgress = ({ type }: CellOutput): boolean =>
  // Errors replace it too: VS Code fails to render an error that is added beside a live view that is then removed.
  type === 'error' || (type in outputKinds && outputKinds[type as OutputKind].isResult)

const keysOf = ({ protocol, verdicts, suspicions = [], report }: EarlyOutput): string =>
  [
    ...(report?.fixes ?? []).map(({ property }) => property),
    ...Object.entries(verdicts).map(([name, found]) => earlyKey(protocol, name, found)),
    ...suspicions.map((trace) => suspicionKey(protocol, trace)),
  ].join()

const failedCells = new WeakMap<NotebookCell, string>()

/** The cell whose failure kept this one from running, the last time that it was to run. */
export const failedCellBefore = (cell: NotebookCell): NotebookCell | undefined =>
  cell.notebook.getCells().find(({ document }) => document.uri.toString() === failedCells.get(cell))

export class CellExecution {
  readonly #end = Promise.withResolvers<void>()
  /** Has the run ended with an error, so that the kernel never had its variables? */
  hasFailed = false
  /** The cell's text when its execution was requested. */
  readonly text: string
  /** Resolves when VS Code knows that the run has ended. */
  readonly ended = this.#end.promise
  #started = false
  /** Resolves when VS Code has the latest change of the outputs. */
  #sent: Thenable<void> | undefined
  #outputs: NotebookCellOutput[] = []
  /** Output that shows a running simulation, or the interim of a running check or doubt. The report replaces it. */
  #progress: NotebookCellOutput | undefined
  /** Is the progress a live view? A live view receives progress by messages. */
  #isLive = false
  /** Set if the progress shows what a running check knows. */
  #early: EarlyOutput | undefined
  /** Set if the progress is a table whose rows are running. */
  #table: CheckTable | undefined
  /** True while VS Code has not yet acknowledged the latest progress update. */
  #isBehind = false
  /** The last output, if it is a stream to which more text can be added. */
  #stream: { readonly name: 'stdout' | 'stderr'; readonly output: NotebookCellOutput } | undefined

  /**
   * Creates a run that waits until {@link start} is called.
   *
   * @param sendToViewers sends progress to the notebook's webviews
   */
  constructor(
    readonly cell: NotebookCell,
    readonly execution: NotebookCellExecution,
    readonly sendToViewers: (command: ViewerCommand) => void,
  ) {
    this.text = cell.document.getText()
    failedCells.delete(cell)
  }

  start(order: number): void {
    if (this.#started) return
    this.#started = true
    this.execution.executionOrder = order
    this.execution.start(Date.now())
    this.#sent = this.execution.clearOutput()
  }

  show(output: CellOutput): void {
    this.hasFailed ||= output.type === 'error'
    if (output.type === 'error' && output.error.failedCell) failedCells.set(this.cell, output.error.failedCell)
    if (output.type === 'stream' && this.#stream?.name === output.stream) {
      this.#sent = this.execution.appendOutputItems(outputItems(output, this.cell.notebook), this.#stream.output)
      return
    }
    if (output.type === 'error') this.#keepVerdicts()
    const shown = this.#add(outputItems(output, this.cell.notebook), endsProgress(output))
    this.#stream = output.type === 'stream' ? { name: output.stream, output: shown } : undefined
  }

  /**
   * Shows progress. Updates are dropped while the window is busy, because rendering a backlog would delay the report.
   *
   * @returns `false` if the update was dropped
   */
  showProgress(progress: Progress): boolean {
    if ('table' in progress) return this.#showTable(progress.table)
    // The progress of a row only goes to the status bar.
    if (this.#table) return true
    if ('report' in progress || hasVerdicts(progress)) return this.#showCheck(progress)
    // Another call of the cell must not hide them.
    if (this.#early) return true
    const uri = this.cell.document.uri.toString()
    const live = isSimulating(progress)
    // A live view is not rendered again for each message, because the user may have paused it.
    if (live && this.#isLive && this.#progress) {
      this.sendToViewers({ type: 'progress', cell: uri, progress })
      return true
    }
    if (!live && this.#isBehind) return false
    const interim = interimText(progress)
    // An empty text only clears one that is out of date.
    if (!live && !interim && (this.#isLive || !this.#progress)) return true
    this.#isLive = live
    this.#setProgress(live ? liveItems(uri, progress) : [NotebookCellOutputItem.text(interim)])
    return true
  }

  /** Renders again only for a new verdict, because the user may be stepping through a counterexample. */
  #showCheck(progress: CheckProgress): true {
    const { protocol, suspicions, report } = progress
    const verdicts = verdictsIn(progress)
    const known = this.#early
    if (known && known.protocol !== protocol) return true
    const [cell, status] = [this.cell.document.uri.toString(), statusText(progress)]
    this.#early = { type: 'early', version: 1, cell, protocol, verdicts, suspicions, report, status }
    this.#isLive = false
    if (!known || keysOf(known) !== keysOf(this.#early)) this.#setProgress(earlyItems(this.#early))
    else this.sendToViewers({ type: 'status', cell, status, report: report && { ...report, fixes: undefined } })
    return true
  }

  #showTable(table: CheckTable): true {
    this.#table = table
    this.#early = undefined
    this.#isLive = false
    this.#setProgress(tableItems(table, liveMime))
    return true
  }

  /** What a check without a report has found out stays in the cell. */
  #keepVerdicts(): void {
    if (this.#table) this.#add(tableItems({ ...this.#table, isAbandoned: true }, outputKinds.checkTable.mime), true)
    if (!this.#early) return
    const status = l10n.t('The check ended without a report. This is what it knew by then.')
    this.#add(earlyItems({ ...this.#early, status, hasEnded: true }), true)
  }

  #setProgress(items: NotebookCellOutputItem[]): void {
    if (this.#progress) {
      const catchUp = () => {
        this.#isBehind = false
      }
      this.#isBehind = true
      this.execution.replaceOutputItems(items, this.#progress).then(catchUp, catchUp)
    } else {
      this.#progress = this.#add(items, false)
      this.#stream = undefined
    }
  }

  /**
   * Ends the run at once. Resolves when the cell has its last outputs.
   * @param fault reason why the run did not end by itself, if the server could not report it
   */
  async end(success: boolean | undefined, fault?: string): Promise<void> {
    if (fault !== undefined) {
      // VS Code allows outputs only after the cell has been started.
      if (!this.#started) this.execution.start(Date.now())
      this.#started = true
      this.#keepVerdicts()
      this.#add(errorItems('NotRun', fault), true)
    } else if (this.#progress) {
      this.#outputs = this.#outputs.filter((output) => output !== this.#progress)
      this.#sent = this.execution.replaceOutput(this.#outputs)
    }
    this.execution.end(success, this.#started ? Date.now() : undefined)
    await Promise.allSettled([this.#sent])
    this.#end.resolve()
  }

  #add(items: NotebookCellOutputItem[], inPlaceOfProgress: boolean): NotebookCellOutput {
    if (inPlaceOfProgress && this.#progress) {
      const output = this.#progress
      this.#progress = undefined
      this.#early = undefined
      this.#table = undefined
      this.#sent = this.execution.replaceOutputItems(items, output)
      return output
    }
    const origin: OutputOrigin = { cell: this.cell.document.uri.toString() }
    const output = new NotebookCellOutput(items, { ...origin, translations: l10n.bundle })
    this.#outputs.push(output)
    this.#sent = this.execution.appendOutput(output)
    return output
  }
}
