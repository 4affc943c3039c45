/** Sends diagnostics to the editor. For each cell and file it joins the diagnostics of all sources. */
import { isDeepStrictEqual } from 'node:util'
import { type Connection, type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver/node'
import { appendTo, getOrMake } from '../../common/util/collections.js'
import type { OpenNotebooks } from './notebooks.js'

/** Source of diagnostics. */
export type DiagnosticSource = 'typescript' | 'lint' | 'check' | 'doubt'

/** Sources that read the code without running it. */
const staticSources: readonly DiagnosticSource[] = ['typescript', 'lint']

export interface Found extends Diagnostic {
  /** Selects the type errors and lint problems, in any cell or imported file, that may have caused this one. They hide it. */
  readonly followsFrom?: (cell: string, other: Diagnostic) => boolean
}

interface SourceDiagnostics {
  /** Version of the cell's text that the diagnostics belong to. */
  readonly version: number
  readonly diagnostics: readonly Found[]
  readonly hides?: Hides | undefined
}

/** What a source has found for one notebook in the files that it imports. */
interface InFiles {
  readonly notebook: string
  /** By the URI of the file. */
  readonly found: ReadonlyMap<string, readonly Found[]>
}

/** Returns true for a diagnostic of another source that is hidden, because this source explains the fault better. */
export type Hides = (other: Diagnostic) => boolean

const isError = ({ severity }: Diagnostic): boolean => severity === DiagnosticSeverity.Error

const isRepeated = (one: Diagnostic, other: Diagnostic): boolean =>
  one.code === other.code && one.message === other.message && isDeepStrictEqual(one.range, other.range)

export class DiagnosticPublisher {
  readonly #published = new Map<string, Map<DiagnosticSource, SourceDiagnostics>>()
  readonly #inFiles = new Map<string, InFiles>()
  /** What the editor shows in each file that has diagnostics. */
  readonly #sentToFiles = new Map<string, readonly Diagnostic[]>()
  readonly #typeErrorListeners: ((cell: string) => void)[] = []

  constructor(
    readonly connection: Connection,
    readonly notebooks: OpenNotebooks,
  ) {}

  /**
   * Replaces the diagnostics of a source for a cell. Diagnostics of other sources stay, unless they belong to an
   * earlier version of the text, because their places may be wrong. These sources send new ones.
   * @param version version of the cell's text. Nothing is sent if the text has changed since.
   * @param hides selects the diagnostics of other sources to hide
   */
  set(source: DiagnosticSource, cell: string, version: number, diagnostics: readonly Found[], hides?: Hides): void {
    const document = this.notebooks.findCell(cell)?.document
    if (document?.version !== version) return
    const published = getOrMake(this.#published, cell, () => new Map<DiagnosticSource, SourceDiagnostics>())
    // Nothing changes if a source had no diagnostics for the cell and has none again.
    const before = published.get(source)
    const wasEmpty = !before?.diagnostics.length && !before?.hides
    if (source !== 'typescript' && diagnostics.length === 0 && !hides && wasEmpty) return
    const wasAwaited = this.awaitsTypes(cell)
    published.set(source, { version, diagnostics, hides })
    if (source === 'typescript' && (wasAwaited || [...diagnostics, ...(before?.diagnostics ?? [])].some(isError)))
      for (const listener of this.#typeErrorListeners) listener(cell)
    this.#send(cell)
    if (staticSources.includes(source)) this.#causesChanged(cell)
  }

  /** Sends again what may follow from a type error or a lint problem. */
  #causesChanged(sent?: string): void {
    for (const cell of this.#published.keys()) {
      const mayChange = this.#current(cell, 'check')?.diagnostics.some(({ followsFrom }) => followsFrom)
      if (cell !== sent && mayChange) this.#send(cell)
    }
    this.#sendFiles()
  }

  #send(cell: string): void {
    const current = [...(this.#published.get(cell)?.keys() ?? [])].flatMap((each) => this.#current(cell, each) ?? [])
    const diagnostics = current
      .flatMap((each) =>
        each.diagnostics.filter((found) => !current.some((other) => other !== each && other.hides?.(found))),
      )
      .flatMap(({ followsFrom, ...found }) => (followsFrom && this.#mayHaveCause(cell, followsFrom) ? [] : found))
    void this.connection.sendDiagnostics({ uri: cell, version: current[0].version, diagnostics })
  }

  /** Also true until the types of the cell have been checked, so that no diagnostic flashes up. */
  #mayHaveCause(cell: string, isCause: NonNullable<Found['followsFrom']>): boolean {
    return !this.#current(cell, 'typescript') || this.#hasCause(this.notebooks.findCell(cell)?.notebook, isCause)
  }

  #hasCause(notebook: string | undefined, isCause: NonNullable<Found['followsFrom']>): boolean {
    const inCells = [...this.#published.keys()].flatMap((cell) =>
      staticSources.map((source) => [cell, this.#current(cell, source)?.diagnostics ?? []] as const),
    )
    const inFiles = this.#inFiles.get(`lint ${notebook}`)?.found ?? []
    return [...inCells, ...inFiles].some(([uri, diagnostics]) => diagnostics.some((each) => isCause(uri, each)))
  }

  /** What a source has found in the present text of a cell. */
  #current(cell: string, source: DiagnosticSource): SourceDiagnostics | undefined {
    const found = this.#published.get(cell)?.get(source)
    return found?.version === this.notebooks.findCell(cell)?.document.version ? found : undefined
  }

  /** Replaces the diagnostics of a source in a notebook's cells and imported files. @param found by URI */
  setAll(source: DiagnosticSource, notebook: string, found: ReadonlyMap<string, readonly Found[]>): void {
    for (const { id } of this.notebooks.cellsOf(notebook)) {
      const document = this.notebooks.findCell(id)?.document
      if (document) this.set(source, id, document.version, found.get(id) ?? [])
    }
    const inFiles = [...found].filter(([uri]) => uri.startsWith('file:') && !this.notebooks.findCell(uri))
    this.setInFiles(source, notebook, new Map(inFiles))
  }

  /** Replaces the diagnostics of a source in the files that a notebook imports. @param found by file */
  setInFiles(source: DiagnosticSource, notebook: string, found: ReadonlyMap<string, readonly Found[]>): void {
    const key = `${source} ${notebook}`
    if (found.size > 0) this.#inFiles.set(key, { notebook, found })
    else if (!this.#inFiles.delete(key)) return
    if (staticSources.includes(source)) this.#causesChanged()
    else this.#sendFiles()
  }

  /** Sends the diagnostics of the files in which they have changed. */
  #sendFiles(): void {
    const present = this.#presentInFiles()
    for (const uri of new Set([...this.#sentToFiles.keys(), ...present.keys()])) {
      const diagnostics = present.get(uri) ?? []
      if (isDeepStrictEqual(diagnostics, this.#sentToFiles.get(uri))) continue
      if (diagnostics.length > 0) this.#sentToFiles.set(uri, diagnostics)
      else this.#sentToFiles.delete(uri)
      void this.connection.sendDiagnostics({ uri, diagnostics })
    }
  }

  /** The diagnostics of each file. One that several notebooks have found occurs once. */
  #presentInFiles(): Map<string, Diagnostic[]> {
    const present = new Map<string, Diagnostic[]>()
    for (const { notebook, found } of this.#inFiles.values()) {
      for (const [uri, diagnostics] of found) {
        for (const { followsFrom, ...diagnostic } of diagnostics) {
          const isShown = present.get(uri)?.some((other) => isRepeated(diagnostic, other))
          if (!isShown && !(followsFrom && this.#hasCause(notebook, followsFrom))) appendTo(present, uri, diagnostic)
        }
      }
    }
    return present
  }

  /** TypeScript's errors in the present text of a cell, including the hidden ones. */
  typeErrorsOf(cell: string): Diagnostic[] {
    return this.#current(cell, 'typescript')?.diagnostics.filter(isError) ?? []
  }

  /** True if a cell has been edited since its types were checked. */
  awaitsTypes(cell: string): boolean {
    return this.#published.get(cell)?.get('typescript') !== this.#current(cell, 'typescript')
  }

  /** Adds a function that is called when {@link typeErrorsOf} a cell may have changed. */
  onTypeErrors(listener: (cell: string) => void): void {
    this.#typeErrorListeners.push(listener)
  }

  /** Removes all diagnostics of a deleted cell. */
  forget(cell: string): void {
    if (this.#published.delete(cell)) void this.connection.sendDiagnostics({ uri: cell, diagnostics: [] })
  }
}
