/** Editor widths in characters. VS Code exposes only the sizes of editor groups, and has no resize event. */
import { commands, type Disposable, EventEmitter, type TextEditor, window, workspace } from 'vscode'
import { type GroupLayout, widthsOf } from './groupWidths.js'

const pollMs = 1000
/** Width of a character of a usual monospaced font, in ems. */
const characterEms = 0.61
/** Pixels of a group that hold no text: line numbers, margins, the scroll bar, and for a file the minimap. */
const margins = { cell: 125, file: 90, minimap: 110 }

export class EditorWidths implements Disposable {
  readonly #changed = new EventEmitter<void>()
  /** Widths of the editor groups in pixels, indexed by view column minus one. */
  #widths: number[] = []
  #timer: NodeJS.Timeout | undefined

  readonly onChange = this.#changed.event

  /** Starts or stops polling the widths. */
  async watch(isOn: boolean): Promise<void> {
    clearInterval(this.#timer)
    if (!isOn) return
    this.#timer = setInterval(() => void this.#measure(), pollMs)
    await this.#measure()
  }

  columnsOf({ document, viewColumn }: TextEditor): number {
    const notebook = window.visibleNotebookEditors.find(({ notebook }) =>
      notebook.getCells().some((cell) => cell.document === document),
    )
    const width = this.#widths[(notebook?.viewColumn ?? viewColumn ?? 1) - 1] ?? Math.min(...this.#widths)
    const settings = workspace.getConfiguration('editor', document)
    const minimap = settings.get('minimap.enabled') ? margins.minimap : 0
    const margin = notebook ? margins.cell : margins.file + minimap
    return Math.floor((width - margin) / (settings.get('fontSize', 14) * characterEms))
  }

  dispose(): void {
    clearInterval(this.#timer)
    this.#changed.dispose()
  }

  async #measure(): Promise<void> {
    const widths = widthsOf(await commands.executeCommand<GroupLayout>('vscode.getEditorLayout'))
    if (widths.join() === this.#widths.join()) return
    this.#widths = widths
    this.#changed.fire()
  }
}
