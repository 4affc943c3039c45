/** The results of one notebook, and which of them are old or stale. Cells are given by their URIs. */
import type { NotebookCode } from '../../server/common/editor/messages.js'
import type { ResultAge } from '../../server/common/editor/resultAge.js'
import { ImportedFiles } from './importedFiles.js'
import { matchCells } from './matching.js'
import { type CellText, type KeptCell, type KeptOutput, type Result, type RunEnd, withUris } from './result.js'

type Run = Omit<Result, 'outputs' | 'files'>
/** The code that ran. */
type Source = Pick<Result, 'key' | 'text' | 'files'>

export class NotebookResults {
  /** The notebook's current code cells. */
  cells: readonly CellText[]
  /** The language server's hashes of the cells' code; `undefined` until its first `cellCode` notification. */
  code: NotebookCode | undefined
  /** Cells that have run in this session, but whose values the kernel can no longer use. */
  unusable: ReadonlySet<string> = new Set()
  /** Cells whose result VS Code does not show yet. */
  readonly unshown = new Set<string>()
  readonly #files: ImportedFiles
  /** Includes the results of removed cells, which an undo or a revert may bring back. */
  #results = new Map<string, Result>()
  /** The keys of the cells that have run without an output in an earlier session, by their texts. */
  readonly #silentKeys = new Map<string, string>()
  readonly #running = new Map<string, Run>()
  /** The code that each cell last ran, even if its outputs were cleared. `files` is filled in when the run ends. */
  readonly #sources = new Map<string, { now: Source }>()
  /** Cells whose result comes from this session of the language server, and how their runs have ended. */
  readonly #live = new Map<string, { readonly hasFailed: boolean }>()

  /**
   * @param folder folder from which the cells import
   * @param unsaved returns the paths of the files with unsaved edits
   */
  constructor(folder: string, cells: readonly CellText[], unsaved: () => readonly string[] = () => []) {
    this.#files = new ImportedFiles(folder, unsaved)
    this.cells = cells
  }

  /**
   * All code cells, each with its result if that has outputs. A running cell keeps the result of its last complete run.
   */
  get kept(): KeptCell[] {
    return this.cells.map((cell) => {
      const result = this.#results.get(cell.uri)
      if (result?.outputs.length) return { ...cell, result }
      const silentKey = result?.key ?? this.#silentKeys.get(cell.text)
      return silentKey ? { ...cell, silentKey } : cell
    })
  }

  get all(): Result[] {
    return [...this.#results.values()]
  }

  of(cell: string): Result | undefined {
    return this.#results.get(cell)
  }

  /** Has the cell's present code run, in any session, without an output? */
  isSilent({ uri, text }: CellText): boolean {
    const result = this.#results.get(uri)
    const key = result ? result.outputs.length === 0 && result.key : this.#silentKeys.get(text)
    return Boolean(key) && key === (this.code?.keys[uri] ?? key)
  }

  isRunning(cell: string): boolean {
    return this.#running.has(cell)
  }

  /** True if the cell's result is from an earlier session, and rerunning the cell would start no real programs. */
  isRevivable(cell: string): boolean {
    return this.#results.has(cell) && !this.#live.has(cell) && !this.#running.has(cell) && !this.#isDriven(cell)
  }

  /** Has a run imported this file? */
  imports(path: string): boolean {
    return this.all.some(({ files }) => this.#files.includes(files, path))
  }

  /**
   * Cells that may be rerun automatically. The list ends before the first cell whose report comes from `drive`, since
   * later cells may depend on it. The language server cannot detect a `drive` call in an imported file.
   */
  unattended(): string[] {
    const cells = this.code?.unattended ?? []
    const driving = cells.findIndex((cell) => this.#isDriven(cell))
    return cells.slice(0, driving < 0 ? undefined : driving)
  }

  /** Takes over results from the store or from another notebook. A cell keeps its own result if that is newer. */
  adopt(kept: readonly KeptCell[]): void {
    for (const { text, silentKey } of kept) if (silentKey) this.#silentKeys.set(text, silentKey)
    for (const [uri, result] of partnersOf(kept, [], this.cells).found) {
      if (result.time > (this.#results.get(uri)?.time ?? 0)) this.restore(uri, result)
    }
  }

  /** To be called when VS Code has read the file again. It then has new cells, and no outputs. */
  reloaded(cells: readonly CellText[]): void {
    const removed = [...this.#results].filter(([uri]) => !this.cells.some((cell) => cell.uri === uri))
    const { found, left } = partnersOf(
      this.kept,
      removed.map(([, result]) => result),
      cells,
    )
    for (const { text, silentKey } of this.kept) if (silentKey) this.#silentKeys.set(text, silentKey)
    this.cells = cells
    this.#results = new Map(left.map((result, index) => [`removed ${index}`, result]))
    this.unshown.clear()
    for (const [uri, result] of found) this.restore(uri, result)
  }

  restore(cell: string, result: Result): void {
    if (this.#running.has(cell)) return
    this.#results.set(cell, result)
    this.#live.delete(cell)
    this.unshown.add(cell)
  }

  /** @returns a function to be called at the end of the run */
  started(cell: string, run: Run): (outputs: readonly KeptOutput[], end: RunEnd) => void {
    this.#running.set(cell, run)
    this.unshown.delete(cell)
    const source: { now: Source } = { now: { ...run, files: [] } }
    this.#sources.set(cell, source)
    return (outputs, { files: read, hasFailed = false, hasSucceeded = false }) => {
      const files = this.#files.hashed(read)
      source.now = { ...run, files }
      const running = this.#running.get(cell)
      // The cell may have been started again meanwhile.
      if (running?.time !== run.time) return
      this.#running.delete(cell)
      this.#results.set(cell, { ...running, outputs, files, hasSucceeded })
      this.#live.set(cell, { hasFailed })
    }
  }

  /** Lets the result of a running cell count as stale, so that it is run again. */
  abandon(cell: string): void {
    const run = this.#running.get(cell)
    if (run) this.#running.set(cell, { ...run, key: '' })
  }

  /** Call when a cell's outputs are cleared. Ignored for a running cell, because every run begins by clearing them. */
  cleared(cell: string): void {
    if (this.#running.has(cell)) return
    this.#results.delete(cell)
    if (!this.kept.some(({ result }) => result)) this.#results.clear()
  }

  serverEnded(): void {
    this.#live.clear()
    this.code = undefined
  }

  #isDriven(cell: string): boolean {
    return this.#results.get(cell)?.outputs.some(({ report }) => report?.json.includes('"driven":')) ?? false
  }

  /** Ages of the results that are not current. */
  ages(): Map<string, ResultAge> {
    const ages = new Map<string, ResultAge>()
    const isChanged = this.#files.changeTest()
    for (const { uri, text } of this.cells) {
      const running = this.#running.get(uri)
      const result = running ? { ...running, files: [] } : this.#results.get(uri)
      if (!result) continue
      const { time } = result
      if (this.#isEdited({ uri, text }, result) || result.files.some(isChanged)) ages.set(uri, { state: 'stale', time })
      else if (!running && this.#isOld(uri)) ages.set(uri, { state: this.of(uri)!.isShipped ? 'stored' : 'old', time })
    }
    return ages
  }

  /**
   * Returns a test of whether the code that a cell has just run has changed since. It works after later runs, too, and
   * when the notebook is closed.
   */
  changeTestOf(cell: string): () => boolean {
    const source = this.#sources.get(cell)
    return () => {
      const now = this.cells.find(({ uri }) => uri === cell)
      return !source || !now || this.#isEdited(now, source.now) || source.now.files.some(this.#files.changeTest())
    }
  }

  /** A run that has failed never had values in the kernel, so it does not age by their loss. */
  #isOld(cell: string): boolean {
    const live = this.#live.get(cell)
    return !live || (!live.hasFailed && this.unusable.has(cell))
  }

  #isEdited({ uri, text }: CellText, source: Source): boolean {
    const key = this.code?.keys[uri]
    return key === undefined ? text !== source.text || !source.key : key !== source.key
  }
}

/** Assigns stored results to the current cells, and also returns the results that match no cell. */
function partnersOf(kept: readonly KeptCell[], removed: readonly Result[], cells: readonly CellText[]) {
  const results = [...kept.map(({ result }) => result), ...removed]
  const before = results.map((result, index) => ({ ...kept[index], ...(result && { ran: result.text }) }))
  const texts = cells.map(({ text }) => text)
  const pairs = [...matchCells(before, texts)]
  const uris = new Map(pairs.flatMap(([at, from]) => (kept[from] ? [[kept[from].uri, cells[at].uri] as const] : [])))
  const found = new Map<string, Result>()
  for (const [at, from] of pairs) {
    const result = results[from]
    if (result?.outputs.length) found.set(cells[at].uri, withUris(result, uris))
  }
  const left = results.flatMap((result, index) =>
    result && !pairs.some(([, from]) => from === index) ? withUris(result, uris) : [],
  )
  return { found, left }
}
