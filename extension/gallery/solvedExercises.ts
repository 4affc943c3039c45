/** Records which exercises the reader has solved, and marks their cells. The record stays on this computer. */
import {
  Disposable,
  EventEmitter,
  l10n,
  type Memento,
  type NotebookCell,
  NotebookCellStatusBarAlignment,
  NotebookCellStatusBarItem,
  type NotebookDocument,
  notebooks,
  window,
  workspace,
} from 'vscode'
import { exerciseAt } from '../../notebooks/format/index.js'
import { notebookType } from '../../server/common/editor/messages.js'
import { agrees, isChanged } from './exercises.js'
import type { GalleryNotebook } from './gallery.js'
import { cellsOf, type InstalledGallery } from './installed.js'

/** Storage key for the map from each notebook's name to the numbers of its solved exercises. */
const solvedKey = 'gallery.solved'
type Solved = { readonly [notebook: string]: readonly number[] | undefined }

/** Storage key for the cell text that last solved an exercise. */
const solutionKey = ({ notebook, number }: Exercise): string => `gallery.solution.${notebook.name}.${number}`

interface Exercise {
  readonly notebook: GalleryNotebook
  readonly number: number
  /** Original text of the cell. */
  readonly given: string
}

export class SolvedExercises implements Disposable {
  readonly #solved = new EventEmitter<NotebookDocument>()
  readonly #judged = new EventEmitter<void>()
  readonly #disposables: Disposable
  /** Fires with the notebook in which a cell has solved an exercise. */
  readonly onSolved = this.#solved.event

  constructor(
    readonly memory: Memento,
    readonly gallery: InstalledGallery,
  ) {
    this.#disposables = Disposable.from(
      workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
        if (notebook.notebookType !== notebookType) return
        for (const { cell, executionSummary } of cellChanges) {
          // An exercise that is not solved yet ends with neither a success nor a failure.
          if (executionSummary?.timing) void this.#judge(cell, executionSummary.success === true)
        }
      }),
      notebooks.registerNotebookCellStatusBarItemProvider(notebookType, {
        onDidChangeCellStatusBarItems: this.#judged.event,
        provideCellStatusBarItems: (cell) => this.#statusOf(cell),
      }),
      this.#solved,
      this.#judged,
    )
  }

  /** Returns the numbers of a notebook's solved exercises. */
  of({ name, exercises }: GalleryNotebook): number[] {
    const solved = this.memory.get<Solved>(solvedKey, {})[name] ?? []
    // The notebook may have lost exercises since they were solved.
    return solved.filter((number) => exercises.has(number))
  }

  dispose(): void {
    this.#disposables.dispose()
  }

  async #exerciseIn(cell: NotebookCell): Promise<Exercise | undefined> {
    const number = exerciseAt(cellsOf(cell.notebook), cell.index)
    if (number === undefined) return undefined
    const notebook = (await this.gallery.originalOf(cell.notebook))?.notebook
    const given = notebook?.exercises.get(number)
    return notebook && given !== undefined ? { notebook, number, given } : undefined
  }

  /** Remembers whether a cell that has run solves its exercise. */
  async #judge(cell: NotebookCell, hasSucceeded: boolean): Promise<void> {
    const text = cell.document.getText()
    const isRight = hasSucceeded && agrees(cell.outputs)
    const exercise = await this.#exerciseIn(cell)
    if (!exercise) return
    const key = solutionKey(exercise)
    if (isRight && isChanged(exercise.given, text)) {
      await this.memory.update(key, text)
      await this.#count(exercise)
      this.#solved.fire(cell.notebook)
    } else if (this.memory.get(key) === text) await this.memory.update(key, undefined)
    this.#judged.fire()
  }

  async #count({ notebook, number }: Exercise): Promise<void> {
    const all = this.memory.get<Solved>(solvedKey, {})
    const solved = all[notebook.name] ?? []
    if (solved.includes(number)) return
    await this.memory.update(solvedKey, { ...all, [notebook.name]: [...solved, number].sort((a, b) => a - b) })
    const [count, of] = [this.of(notebook).length, notebook.exercises.size]
    void window.showInformationMessage(l10n.t('Exercise {0} is solved. That makes {1} of {2}.', number, count, of))
  }

  async #statusOf(cell: NotebookCell): Promise<NotebookCellStatusBarItem[]> {
    const exercise = await this.#exerciseIn(cell)
    if (!exercise || this.memory.get(solutionKey(exercise)) !== cell.document.getText()) return []
    const text = `$(pass-filled) ${l10n.t('Exercise {0} solved', exercise.number)}`
    const item = new NotebookCellStatusBarItem(text, NotebookCellStatusBarAlignment.Left)
    item.tooltip = l10n.t('Open the gallery')
    item.command = 'protocolNotebook.openGallery'
    return [item]
  }
}
