/** Reads the outputs of cells that have run. */
import { type Disposable, type NotebookCell, type NotebookDocument, workspace } from 'vscode'
import type { CheckedMachine, StatechartAt } from '../../server/common/report/chart/chart.js'
import type { CheckTable } from '../../server/common/report/checkTable.js'
import type { StateOutline } from '../../server/common/report/outline.js'
import { outputKinds } from '../../server/common/report/output.js'
import type { CheckReport } from '../../server/common/report/report.js'
import { statesOf } from '../../server/common/wording/chartStates.js'
import type { Server } from '../client.js'
import { checksIn, errorMime, valuesIn } from '../notebook/outputs.js'

/**
 * Time limit for VS Code to show the end of a run, in milliseconds. It never shows the end of some interrupted runs.
 */
const outputTimeoutMs = 10_000

/**
 * Resolves when VS Code shows the result of a cell whose run is over.
 *
 * @param before start time of the previous run
 */
export function endOf(cell: NotebookCell, before: number | undefined): Promise<void> {
  const hasEnded = () => {
    const { success, timing } = cell.executionSummary ?? {}
    return success !== undefined && timing !== undefined && timing.startTime !== before
  }
  return new Promise((resolve) => {
    if (hasEnded()) return resolve()
    const end = () => {
      clearTimeout(timer)
      listening.dispose()
      resolve()
    }
    const timer = setTimeout(end, outputTimeoutMs)
    const listening = workspace.onDidChangeNotebookDocument(({ notebook }) => {
      if (notebook === cell.notebook && hasEnded()) end()
    })
  })
}

/** @returns an object whose `done` resolves when the notebook is closed */
export function closingOf(notebook: NotebookDocument): { readonly done: Promise<void>; dispose(): void } {
  let listening: Disposable | undefined
  const done = new Promise<void>((resolve) => {
    if (notebook.isClosed) resolve()
    else listening = workspace.onDidCloseNotebookDocument((each) => each === notebook && resolve())
  })
  return { done, dispose: () => listening?.dispose() }
}

/** The cell's reports of checks, and its tables of them. */
export const checkedIn = ({ outputs }: NotebookCell): (CheckReport | CheckTable)[] =>
  valuesIn(outputs, outputKinds.check.mime, outputKinds.checkTable.mime)

/** Error message that a cell shows; `undefined` if it shows none. */
export const errorIn = ({ outputs }: NotebookCell): string | undefined =>
  valuesIn<Error>(outputs, errorMime)[0]?.message

/**
 * Coverage from the last check, in cell order, whose machine has the same states and transitions as `outline`. Counts
 * from another version of the machine would appear beside the wrong transitions.
 */
export function checkedMachine(server: Server, { notebook, outline, roles }: StatechartAt): CheckedMachine | undefined {
  const document = workspace.notebookDocuments.find(({ uri }) => server.uriOf(uri) === notebook)
  const reports = document?.getCells().flatMap(({ outputs }) => checksIn(outputs)) ?? []
  for (const { protocol, machines, statistics, vacuity, exercised } of reports.reverse()) {
    for (const { protocol: of, role } of roles) {
      const machine = machines?.[role]
      if (of !== protocol || !machine || keysOf(machine) !== keysOf(outline)) continue
      return { role, report: { machines: { [role]: machine }, statistics, vacuity, ...(exercised && { exercised }) } }
    }
  }
  return undefined
}

/** Key that is equal for machines with the same states and transitions. */
const keysOf = (machine: StateOutline): string =>
  statesOf(machine)
    .flatMap(({ path, transitions }) => [path, ...transitions.map(({ key }) => key)])
    .sort()
    .join('\n')
