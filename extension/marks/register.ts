/** Registers the marks in the source, and the commands that open the selected trace beside it and move through it. */

import { commands, Disposable, l10n, Range, Uri, window } from 'vscode'
import type { Server } from '../client.js'
import { isFolded } from '../notebook/folding.js'
import { traceFor } from '../traces/chooseTrace.js'
import { type SelectedTrace, type Selection, selectionAt } from '../traces/selectedTrace.js'
import type { TraceEditor } from '../traces/traceEditor.js'
import { showSource } from '../viewers/columns.js'
import type { Viewers } from '../viewers/viewers.js'
import { CountMarks } from './countMarks.js'
import { TraceMarks } from './traceMarks.js'

/** Arguments of the commands, for other commands and tests. The user is asked for any that are missing. */
interface StepChoice {
  readonly property?: string
  /** Number of the step; 0 is the initial state. */
  readonly step?: number
}

export function registerMarks(
  server: Server,
  viewers: Viewers,
  selected: SelectedTrace,
  editor: TraceEditor,
): Disposable {
  const marks = new TraceMarks(server, selected)
  let showing: Promise<unknown> = Promise.resolve()
  /**
   * Shows the line of the selected step. Calls are serialised, and outdated ones are skipped, as when a key is held
   * down.
   *
   * @param unfolds `false` to stay where the user is if the line is in a folded cell
   * @returns `false` if the step has no line
   */
  const showLine = (preserveFocus: boolean, unfolds = true): Promise<boolean> => {
    const selection = selected.current
    const shown = showing.then(async () => {
      const [place] = selection ? await marks.placesOf(selection) : []
      if (!selection || !place) return false
      if (selected.current?.step !== selection.step) return true
      const cell = selection.cell.notebook.getCells().find(({ document }) => server.uriOf(document.uri) === place.uri)
      if (!unfolds && cell && isFolded(cell)) return true
      const { line, character } = place.range.start
      const cursor = new Range(line, character, line, character)
      await showSource(Uri.parse(place.uri), cursor, selection.cell.notebook, preserveFocus)
      return true
    })
    showing = shown.catch(() => {})
    return shown
  }
  const openBeside = async (selection: Selection | undefined) => {
    if (!selection) return
    await editor.open(selection, false)
    await showLine(true, false)
  }
  /**
   * Reveal the step's source line only if the trace has its own editor. Otherwise the trace would scroll out of view.
   */
  const goTo = async (step: number) => {
    selected.goTo(step)
    if (editor.isVisible) await showLine(editor.active !== undefined)
  }
  const by = (steps: number) => () => selected.current && goTo(selected.current.step + steps)
  return Disposable.from(
    marks,
    new CountMarks(server, selected),
    viewers.onMessage(({ message, notebook, source }) => {
      if (message.type === 'openBeside') void openBeside(selectionAt(notebook, message) ?? selected.current)
      // The cursor must not move while the author types.
      const isByHand = message.type === 'stepSelected' || (message.type === 'runShown' && message.isByHand)
      if (isByHand && 'webview' in source) void showLine(true)
    }),
    commands.registerCommand('protocolNotebook.clearTraceMarks', () => selected.clear()),
    commands.registerCommand('protocolNotebook.selectStep', goTo),
    commands.registerCommand('protocolNotebook.nextStep', by(1)),
    commands.registerCommand('protocolNotebook.previousStep', by(-1)),
    commands.registerCommand('protocolNotebook.openTraceBeside', async (choice?: StepChoice) =>
      openBeside(await selectionOf(selected, editor, choice)),
    ),
    commands.registerCommand('protocolNotebook.showStepInSource', async (choice?: StepChoice) => {
      const selection = await selectionOf(selected, editor, choice)
      if (!selection) return
      await editor.open(selection, true)
      if (await showLine(false)) return
      void window.showInformationMessage(
        selection.step === 0
          ? l10n.t('Only steps have lines in the source. Select a step first.')
          : l10n.t('The code of this step was not found in the cells, or in the files that they import.'),
      )
    }),
  )
}

/** The selected step, if it belongs to the notebook in front. Otherwise the last step of a trace that the user chooses. */
async function selectionOf(
  { current }: SelectedTrace,
  editor: TraceEditor,
  choice: StepChoice = {},
): Promise<Selection | undefined> {
  const { property, step } = choice
  const notebook = window.activeNotebookEditor?.notebook ?? current?.cell.notebook
  const at = (selection: Selection) => ({
    ...selection,
    step: Math.max(0, Math.min(selection.trace.steps.length, step ?? selection.step)),
  })
  if (
    current &&
    current.cell.notebook === notebook &&
    current.trace.property === (property ?? current.trace.property)
  ) {
    return at(current)
  }
  const found = await traceFor(editor, l10n.t('Select a trace to show beside the source'), { ...choice, logs: true })
  if (!found) return undefined
  const { cell, report, trace } = found
  return at({ cell, protocol: report.protocol, trace, step: trace.steps.length })
}
