/** Sends diagnostics to the editor. For each cell it joins the diagnostics of all sources. */
import { type Connection, type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver/node'
import { getOrMake } from '../wire/collections.js'
import type { OpenNotebooks } from './notebooks.js'

/** Source of diagnostics. */
export type DiagnosticSource = 'typescript' | 'lint' | 'check' | 'doubt'

/** Sources that read the code without running it. */
const staticSources: readonly DiagnosticSource[] = ['typescript', 'lint']

export interface Found extends Diagnostic {
  /** Selects the type errors and lint problems, in any cell, that may have caused this one. They hide it. */
  readonly followsFrom?: (cell: string, other: Diagnostic) => boolean
}

interface SourceDiagnostics {
  /** Version of the cell's text that the diagnostics belong to. */
  readonly version: number
  readonly diagnostics: readonly Found[]
  readonly hides?: Hides | undefined
}

/** Returns true for a diagnostic of another source that is hidden, because this source explains the fault better. */
export type Hides = (other: Diagnostic) => boolean

const isError = ({ severity }: Diagnostic): boolean => severity === DiagnosticSeverity.Error

export class DiagnosticPublisher {
  readonly #connection: Connection
  readonly #notebooks: OpenNotebooks
  readonly #published = new Map<string, Map<DiagnosticSource, SourceDiagnostics>>()
  /** Diagnostics in imported files, by the source and notebook that have found them, and by the URI of the file. */
  readonly #inFiles = new Map<string, ReadonlyMap<string, readonly Found[]>>()
  #typeErrorsChanged: ((cell: string) => void) | undefined

  constructor(connection: Connection, notebooks: OpenNotebooks) {
    this.#connection = connection
    this.#notebooks = notebooks
  }

  /**
   * Replaces the diagnostics of a source for a cell. Diagnostics of other sources stay, unless they belong to an
   * earlier version of the text, because their places may be wrong. These sources send new ones.
   * @param version version of the cell's text. Nothing is sent if the text has changed since.
   * @param hides selects the diagnostics of other sources to hide
   */
  set(source: DiagnosticSource, cell: string, version: number, diagnostics: readonly Found[], hides?: Hides): void {
    const document = this.#notebooks.findCell(cell)?.document
    if (document?.version !== version) return
    const published = getOrMake(this.#published, cell, () => new Map<DiagnosticSource, SourceDiagnostics>())
    // Nothing changes if a source had no diagnostics for the cell and has none again.
    const before = published.get(source)
    const wasEmpty = !before?.diagnostics.length && !before?.hides
    if (source !== 'typescript' && diagnostics.length === 0 && !hides && wasEmpty) return
    published.set(source, { version, diagnostics, hides })
    if (source === 'typescript' && [...diagnostics, ...(before?.diagnostics ?? [])].some(isError))
      this.#typeErrorsChanged?.(cell)
    this.#send(cell)
    if (!staticSources.includes(source)) return
    for (const other of this.#published.keys()) {
      const mayChange = this.#current(other, 'check')?.diagnostics.some(({ followsFrom }) => followsFrom)
      if (other !== cell && mayChange) this.#send(other)
    }
  }

  #send(cell: string): void {
    const current = [...(this.#published.get(cell)?.keys() ?? [])].flatMap((each) => this.#current(cell, each) ?? [])
    const diagnostics = current
      .flatMap((each) =>
        each.diagnostics.filter((found) => !current.some((other) => other !== each && other.hides?.(found))),
      )
      .flatMap(({ followsFrom, ...found }) => (followsFrom && this.#mayHaveCause(cell, followsFrom) ? [] : found))
    void this.#connection.sendDiagnostics({ uri: cell, version: current[0].version, diagnostics })
  }

  /** Also true until the types of the cell have been checked, so that no diagnostic flashes up. */
  #mayHaveCause(cell: string, isCause: NonNullable<Found['followsFrom']>): boolean {
    if (!this.#current(cell, 'typescript')) return true
    return [...this.#published.keys()].some((other) =>
      staticSources.some((source) => this.#current(other, source)?.diagnostics.some((each) => isCause(other, each))),
    )
  }

  /** What a source has found in the present text of a cell. */
  #current(cell: string, source: DiagnosticSource): SourceDiagnostics | undefined {
    const found = this.#published.get(cell)?.get(source)
    return found?.version === this.#notebooks.findCell(cell)?.document.version ? found : undefined
  }

  /** Replaces the diagnostics of a source in a notebook's cells and imported files. @param found by URI */
  setAll(source: DiagnosticSource, notebook: string, found: ReadonlyMap<string, readonly Found[]>): void {
    for (const { id } of this.#notebooks.cellsOf(notebook)) {
      const document = this.#notebooks.findCell(id)?.document
      if (document) this.set(source, id, document.version, found.get(id) ?? [])
    }
    const inFiles = [...found].filter(([uri]) => uri.startsWith('file:') && !this.#notebooks.findCell(uri))
    this.setInFiles(source, notebook, new Map(inFiles))
  }

  /** Replaces the diagnostics of a source in the files that a notebook imports. @param found by file */
  setInFiles(source: DiagnosticSource, notebook: string, found: ReadonlyMap<string, readonly Found[]>): void {
    const key = `${source} ${notebook}`
    const changed = new Set([...(this.#inFiles.get(key)?.keys() ?? []), ...found.keys()])
    if (found.size > 0) this.#inFiles.set(key, found)
    else this.#inFiles.delete(key)
    for (const uri of changed) {
      const diagnostics = [...this.#inFiles.values()].flatMap((byFile) => byFile.get(uri) ?? [])
      void this.#connection.sendDiagnostics({ uri, diagnostics })
    }
  }

  /** TypeScript's errors in the present text of a cell, including the hidden ones. */
  typeErrorsOf(cell: string): Diagnostic[] {
    return this.#current(cell, 'typescript')?.diagnostics.filter(isError) ?? []
  }

  /** Sets the function that is called when {@link typeErrorsOf} a cell may have changed. */
  onTypeErrors(listener: (cell: string) => void): void {
    this.#typeErrorsChanged = listener
  }

  /** Removes all diagnostics of a deleted cell. */
  forget(cell: string): void {
    if (this.#published.delete(cell)) void this.#connection.sendDiagnostics({ uri: cell, diagnostics: [] })
  }
}
