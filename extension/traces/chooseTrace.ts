import { l10n, type NotebookDocument, window } from 'vscode'
import { isRepeatable } from '../../server/common/report/trace/trace.js'
import { activeNotebook } from '../notebook/activeNotebook.js'
import { fixedRunsIn, runsIn, type ShownTrace, tracesIn } from './shownTraces.js'
import type { TraceEditor } from './traceEditor.js'

/** Filters: the property or the walk that the trace belongs to. With `logs`, traces of system logs are included. */
interface Wanted {
  readonly property?: string
  readonly walk?: string
  readonly logs?: boolean
  /** Counterexamples that edits have fixed take the place of the witnesses of their cells. */
  readonly fixed?: boolean
}

/**
 * The trace that a command applies to: that of the trace's editor if it is active, or else one of the active notebook.
 *
 * @param context argument of the command
 */
export async function traceFor(
  { active }: TraceEditor,
  placeHolder: string,
  context: Wanted = {},
): Promise<ShownTrace | undefined> {
  const isNamed = 'notebookEditor' in context
  if (active && !isNamed && context.property === undefined && (context.logs || isRepeatable(active.trace)))
    return active
  const notebook = active && !isNamed ? active.cell.notebook : activeNotebook(context)
  return notebook && chooseTrace(notebook, placeHolder, context)
}

/** Asks the user for a trace of a notebook, if there are several. */
export async function chooseTrace(
  notebook: NotebookDocument,
  placeHolder: string,
  wanted: Wanted = {},
): Promise<ShownTrace | undefined> {
  const { property, walk, logs } = wanted
  const fixed = wanted.fixed ? notebook.getCells().flatMap(fixedRunsIn) : []
  const isReplaced = ({ cell, trace, property: own }: ShownTrace) =>
    trace.purpose !== 'violation' && own !== property && fixed.some((each) => each.cell === cell)
  const traces = [...fixed, ...(logs ? tracesIn : runsIn)(notebook).filter((each) => !isReplaced(each))].filter(
    (trace) => (property === undefined || trace.property === property) && (walk === undefined || trace.walk === walk),
  )
  if (traces.length === 0)
    void window.showInformationMessage(l10n.t('This notebook shows no trace. Run a cell that checks a protocol first.'))
  if (traces.length <= 1) return traces[0]
  const items = traces.map((found) => ({
    label: found.property,
    description: [stepCount(found.trace.steps.length), found.note].filter(Boolean).join(', '),
    detail: `${found.report.protocol}: ${found.trace.text}`,
    found,
  }))
  return (await window.showQuickPick(items, { placeHolder, matchOnDetail: true }))?.found
}

/** A number of steps in words, in the language of VS Code. */
export const stepCount = (steps: number): string => (steps === 1 ? l10n.t('1 step') : l10n.t('{0} steps', steps))
