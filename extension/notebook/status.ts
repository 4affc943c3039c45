/** Status bars: the progress of a cell or the age of its result, and the state of the notebook's kernel. */
import {
  Disposable,
  EventEmitter,
  l10n,
  MarkdownString,
  type NotebookCell,
  NotebookCellStatusBarAlignment,
  NotebookCellStatusBarItem,
  notebooks,
  StatusBarAlignment,
  ThemeColor,
  type Uri,
  window,
} from 'vscode'
import { type KernelStatus, notebookType } from '../../server/common/editor/messages.js'
import type { ResultAge } from '../../server/common/editor/resultAge.js'
import { isSimulating } from '../../server/common/report/progress.js'
import { showsPlainText } from '../results/keptOutputs.js'
import type { Results } from '../results/results.js'
import type { CellStates } from './cellStates.js'
import { progressText } from './progressText.js'

/**
 * Least time between two updates of the cells' status bars, in milliseconds, because VS Code
 * requests all of them each time.
 */
const throttleMs = 250

/** @param uriOf returns the URI by which `states` knows a cell */
export function registerCellStatus(states: CellStates, results: Results, uriOf: (uri: Uri) => string): Disposable {
  const changed = new EventEmitter<void>()
  let timer: NodeJS.Timeout | undefined
  const update = () => {
    timer ??= setTimeout(() => {
      timer = undefined
      changed.fire()
    }, throttleMs)
  }
  const listening = [states.onChange(update), results.onChange(update)]
  const provider = notebooks.registerNotebookCellStatusBarItemProvider(notebookType, {
    onDidChangeCellStatusBarItems: changed.event,
    provideCellStatusBarItems(cell) {
      const uri = uriOf(cell.document.uri)
      const progress = states.progressOf(uri)
      // The live view of a simulation has its own line of progress.
      if (progress) return isSimulating(progress) ? [] : progressItem(progressText(progress), progress.protocol)
      const state = results.ageOf(cell)?.state
      return state === 'stale' || (state && showsPlainText(cell)) ? ageItem(cell, state) : []
    },
  })
  return Disposable.from(new Disposable(() => clearTimeout(timer)), ...listening, provider, changed)
}

function progressItem(text: string, protocol: string): NotebookCellStatusBarItem {
  const item = new NotebookCellStatusBarItem(text, NotebookCellStatusBarAlignment.Left)
  item.tooltip = `${l10n.t('Checking {0}', protocol)}\n${text}`
  return item
}

function ageItem(cell: NotebookCell, state: ResultAge['state']): NotebookCellStatusBarItem {
  const word = state === 'stale' ? l10n.t('Stale') : l10n.t('Old')
  const item = new NotebookCellStatusBarItem(`$(history) ${word}`, NotebookCellStatusBarAlignment.Left)
  item.tooltip =
    state === 'stale'
      ? l10n.t('This cell, or one that it depends on, has changed since it ran. Click to run it again.')
      : l10n.t('The kernel no longer has the variables of this run. Click to run the cell again.')
  item.command = {
    title: l10n.t('Run Cell'),
    command: 'notebook.cell.execute',
    arguments: [{ ranges: [{ start: cell.index, end: cell.index + 1 }], document: cell.notebook.uri }],
  }
  return item
}

/** Status of the active notebook's kernel, with commands to interrupt and restart it. */
export function registerKernelStatus(states: CellStates, uriOf: (uri: Uri) => string): Disposable {
  const item = window.createStatusBarItem('kernel', StatusBarAlignment.Right, 100)
  item.name = l10n.t('Protocol Kernel')
  const show = () => {
    const notebook = window.activeNotebookEditor?.notebook
    if (notebook?.notebookType !== notebookType) return item.hide()
    const { status, text } = states.kernelOf(uriOf(notebook.uri))
    const [icon, words] = appearance[status]
    item.text = `${icon} ${l10n.t('Kernel: {0}', words)}`
    item.tooltip = tooltip(text ?? l10n.t('The kernel of this notebook: {0}.', words))
    item.command = status === 'busy' ? 'protocolNotebook.interruptKernel' : 'protocolNotebook.restartKernel'
    item.backgroundColor = status === 'dead' ? new ThemeColor('statusBarItem.errorBackground') : undefined
    item.show()
  }
  show()
  return Disposable.from(states.onChange(show), window.onDidChangeActiveNotebookEditor(show), item)
}

const appearance: { readonly [status in KernelStatus]: readonly [icon: string, words: string] } = {
  none: ['$(circle-outline)', l10n.t('not started')],
  starting: ['$(sync~spin)', l10n.t('starting')],
  idle: ['$(circle-filled)', l10n.t('idle')],
  busy: ['$(sync~spin)', l10n.t('busy')],
  dead: ['$(error)', l10n.t('ended')],
}

function tooltip(text: string): MarkdownString {
  const result = new MarkdownString(undefined, true)
  result.isTrusted = { enabledCommands: ['protocolNotebook.interruptKernel', 'protocolNotebook.restartKernel'] }
  // The output of a kernel that ended can contain Markdown characters, so the text is escaped.
  result.appendText(text)
  result.appendMarkdown(
    `\n\n[$(debug-stop) ${l10n.t('Interrupt')}](command:protocolNotebook.interruptKernel) · ` +
      `[$(debug-restart) ${l10n.t('Restart')}](command:protocolNotebook.restartKernel)`,
  )
  return result
}
