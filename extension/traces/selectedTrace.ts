/** The trace that the user looks at, and the current step. All viewers of the trace show this step. */
import {
  commands,
  type Disposable,
  EventEmitter,
  type NotebookCell,
  type NotebookDocument,
  window,
  workspace,
} from 'vscode'
import { momentOf, type TraceBranch, type TraceMoment, type ViewerCommand } from '../../server/common/editor/viewer.js'
import type { Trace } from '../../server/common/report/trace/trace.js'
import { identityOf } from '../../server/common/report/trace/traceIdentity.js'
import type { TracedMoment } from '../charts/machineMoment.js'
import type { Received, Viewers } from '../viewers/viewers.js'
import { fixedRunsIn, type ShownTrace, tracesIn, tracesInCell } from './shownTraces.js'

export interface Selection extends TracedMoment {
  readonly cell: NotebookCell
  /** For a branch of a debug session: the trace that the branch leaves, and the last common step. */
  readonly leaves?: { readonly title: string; readonly trace: Trace; readonly step: number }
  /** For a run that only one stage shows: the trace from which it has come. */
  readonly standsFor?: TraceMoment
}

/** Metadata of an output. The viewer sends it back, so that the extension finds the output. */
export interface OutputOrigin {
  /** URI of the cell's document. */
  readonly cell: string
}

export class SelectedTrace implements Disposable {
  readonly #changed = new EventEmitter<Selection | undefined>()
  readonly #disposables: Disposable[]
  #current: Selection | undefined

  constructor(readonly viewers: Viewers) {
    offerCommands()
    this.#disposables = [
      this.#changed,
      window.onDidChangeVisibleNotebookEditors(offerCommands),
      viewers.onMessage((received) => this.#receive(received)),
      workspace.onDidCloseNotebookDocument((notebook) => {
        if (notebook === this.#current?.cell.notebook) this.clear()
      }),
      workspace.onDidChangeNotebookDocument(({ notebook, contentChanges, cellChanges }) => {
        if (contentChanges.length > 0 || cellChanges.some(({ outputs }) => outputs)) offerCommands()
        const { cell, protocol = '', trace, leaves, standsFor } = this.#current ?? {}
        if (!trace || cell?.notebook !== notebook) return
        // The stage keeps its run while the cell runs again, until there is a trace to take its place.
        const isShown = standsFor
          ? !cellChanges.some((change) => change.cell === cell && change.outputs && tracesInCell(cell).length > 0)
          : shownAs({ cell, protocol, trace: leaves?.trace ?? trace })
        if (cell.index < 0 || !isShown) this.clear()
      }),
    ]
  }

  get current(): Selection | undefined {
    return this.#current
  }

  /** Fires when the selection changes. */
  readonly onChange = this.#changed.event

  /** Selects a trace, and lets the viewers follow. @param branch branch to draw in place of the trace */
  show(selection: Selection, branch?: TraceBranch): void {
    // Use the cached trace object: a caller that parsed the output itself has an equal but distinct one.
    const shown = { ...selection, trace: shownAs(selection)?.trace ?? selection.trace }
    this.#set(branch ? this.#branched(shown, branch) : shown)
    this.#showInViewers()
  }

  /** Selects another step of the trace, and lets the viewers follow. */
  goTo(step: number): void {
    const { current } = this
    if (!current) return
    this.#set({ ...current, step: Math.max(0, Math.min(current.trace.steps.length, step)) })
    this.#showInViewers()
  }

  clear(): void {
    this.#set(undefined)
  }

  dispose(): void {
    for (const disposable of this.#disposables) disposable.dispose()
  }

  #branched({ trace: left, step: at, ...shown }: Selection, { title, trace, step }: TraceBranch): Selection {
    const { leaves, trace: before } = this.#current ?? {}
    // A known branch keeps its object, because other parts of the extension compare traces by identity.
    const isKnown = before && leaves?.trace === left && identityOf(before) === identityOf(trace)
    const own = isKnown ? before : { ...trace, property: left.property }
    return { ...shown, trace: own, step, leaves: { title, trace: left, step: at } }
  }

  #showInViewers(): void {
    if (this.#current) this.viewers.post(this.#current.cell.notebook, commandOf(this.#current))
  }

  #receive({ notebook, message, source, reply }: Received): void {
    const current = this.#current
    if (message.type === 'rendered') {
      if (current?.cell.notebook !== notebook) return
      const own = current.cell.document.uri.toString()
      if ((cellOf(message.origin) ?? own) === own) reply(commandOf(current))
    } else if (message.type === 'stepSelected') {
      const { step, trace } = message.moment
      const isInBranch = current?.leaves && identityOf(current.trace) === trace
      const selection = selectionAt(notebook, message) ?? (isInBranch && { ...current, step })
      if (!selection) return
      this.#set(selection)
      // Do not echo the step to the viewer that sent it, which may already have moved on.
      this.viewers.post(notebook, commandOf(selection), source)
    } else if (message.type === 'runShown') {
      const { moment, trace, origin } = message
      const cell = notebook.getCells().find(({ document }) => document.uri.toString() === cellOf(origin))
      const known = current && identityOf(current.trace) === identityOf(trace) ? current.trace : trace
      const own = cell && { cell, protocol: moment.protocol, trace: known, step: moment.step, standsFor: moment }
      this.#set((identityOf(trace) === moment.trace && selectionAt(notebook, message)) || own)
    } else if (message.type === 'traceClosed') {
      const { protocol, trace } = this.#current ?? {}
      if (protocol === message.protocol && trace?.property === message.property) this.clear()
    }
  }

  #set(selection: Selection | undefined): void {
    if (selection === this.#current) return
    this.#current = selection
    void commands.executeCommand('setContext', 'protocolNotebook.traceSelected', selection !== undefined)
    this.#changed.fire(selection)
  }
}

/** Menus offer the commands about a trace only while a visible notebook has one. */
function offerCommands(): void {
  const cells = window.visibleNotebookEditors.flatMap(({ notebook }) => notebook.getCells())
  const hasTrace = cells.some((cell) => tracesInCell(cell).length > 0 || fixedRunsIn(cell).length > 0)
  void commands.executeCommand('setContext', 'protocolNotebook.hasTrace', hasTrace)
}

function commandOf({ protocol, trace, step, leaves, standsFor }: Selection): ViewerCommand {
  if (standsFor) return { type: 'showStep', moment: { ...standsFor, step } }
  const moment = leaves
    ? { ...momentOf(protocol, leaves.trace, leaves.step), branch: { title: leaves.title, trace, step } }
    : momentOf(protocol, trace, step)
  return { type: 'showStep', moment }
}

/** Finds the selection's trace among the traces in its cell's output. */
const shownAs = ({ cell, protocol, trace }: Omit<Selection, 'step'>): ShownTrace | undefined =>
  tracesInCell(cell).find(isTraceOf(momentOf(protocol, trace, 0)))

/** A message of a viewer about a moment. */
interface AboutMoment {
  readonly moment: TraceMoment
  readonly origin?: unknown
}

/** The trace that a viewer's message is about. */
export function traceAt(notebook: NotebookDocument, { moment, origin }: AboutMoment): ShownTrace | undefined {
  const uri = cellOf(origin)
  const cell = notebook.getCells().find(({ document }) => document.uri.toString() === uri)
  return (cell ? tracesInCell(cell) : tracesIn(notebook)).find(isTraceOf(moment))
}

export function selectionAt(notebook: NotebookDocument, message: AboutMoment): Selection | undefined {
  const found = traceAt(notebook, message)
  const { protocol, step } = message.moment
  return found && { cell: found.cell, protocol, trace: found.trace, step }
}

export const cellOf = (origin: unknown): string | undefined => (origin as Partial<OutputOrigin> | undefined)?.cell

const isTraceOf =
  ({ protocol, property, trace: identity }: TraceMoment) =>
  ({ report, trace }: ShownTrace): boolean =>
    report.protocol === protocol &&
    trace.property === property &&
    (identity === undefined || identityOf(trace) === identity)
