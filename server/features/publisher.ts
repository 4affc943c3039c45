/** Sends diagnostics to the editor. For each cell it joins the diagnostics of all sources. */
import type { Connection, Diagnostic } from 'vscode-languageserver/node'
import { getOrMake } from '../wire/collections.js'
import type { OpenNotebooks } from './notebooks.js'

/** Source of diagnostics. */
export type DiagnosticSource = 'typescript' | 'lint' | 'check' | 'doubt'

interface SourceDiagnostics {
  /** Version of the cell's text that the diagnostics belong to. */
  readonly version: number
  readonly diagnostics: readonly Diagnostic[]
  readonly hides?: Hides | undefined
}

/** Returns true for a diagnostic of another source that is hidden, because this source explains the fault better. */
export type Hides = (other: Diagnostic) => boolean

export class DiagnosticPublisher {
  readonly #connection: Connection
  readonly #notebooks: OpenNotebooks
  readonly #published = new Map<string, Map<DiagnosticSource, SourceDiagnostics>>()
  /** Diagnostics in imported files, by the source and notebook that have found them, and by the URI of the file. */
  readonly #inFiles = new Map<string, ReadonlyMap<string, readonly Diagnostic[]>>()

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
  set(
    source: DiagnosticSource,
    cell: string,
    version: number,
    diagnostics: readonly Diagnostic[],
    hides?: Hides,
  ): void {
    const document = this.#notebooks.findCell(cell)?.document
    if (document?.version !== version) return
    const published = getOrMake(this.#published, cell, () => new Map<DiagnosticSource, SourceDiagnostics>())
    // Nothing changes if a source had no diagnostics for the cell and has none again.
    if (source !== 'typescript' && diagnostics.length === 0 && !published.get(source)?.diagnostics.length) return
    published.set(source, { version, diagnostics, hides })
    const current = [...published.values()].filter((each) => each.version === version)
    void this.#connection.sendDiagnostics({
      uri: cell,
      version,
      diagnostics: current.flatMap((each) =>
        each.diagnostics.filter((found) => !current.some((other) => other !== each && other.hides?.(found))),
      ),
    })
  }

  /** Replaces the diagnostics of a source in a notebook's cells and imported files. @param found by URI */
  setAll(source: DiagnosticSource, notebook: string, found: ReadonlyMap<string, readonly Diagnostic[]>): void {
    for (const { id } of this.#notebooks.cellsOf(notebook)) {
      const document = this.#notebooks.findCell(id)?.document
      if (document) this.set(source, id, document.version, found.get(id) ?? [])
    }
    const inFiles = [...found].filter(([uri]) => uri.startsWith('file:') && !this.#notebooks.findCell(uri))
    this.setInFiles(source, notebook, new Map(inFiles))
  }

  /** Replaces the diagnostics of a source in the files that a notebook imports. @param found by file */
  setInFiles(source: DiagnosticSource, notebook: string, found: ReadonlyMap<string, readonly Diagnostic[]>): void {
    const key = `${source} ${notebook}`
    const changed = new Set([...(this.#inFiles.get(key)?.keys() ?? []), ...found.keys()])
    if (found.size > 0) this.#inFiles.set(key, found)
    else this.#inFiles.delete(key)
    for (const uri of changed) {
      const diagnostics = [...this.#inFiles.values()].flatMap((byFile) => byFile.get(uri) ?? [])
      void this.#connection.sendDiagnostics({ uri, diagnostics })
    }
  }

  /** Removes all diagnostics of a deleted cell. */
  forget(cell: string): void {
    if (this.#published.delete(cell)) void this.#connection.sendDiagnostics({ uri: cell, diagnostics: [] })
  }
}
