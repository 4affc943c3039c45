/** Publishes TypeScript's diagnostics of cells, shortly after the last edit. */
import {
  type Connection,
  type Diagnostic,
  type DiagnosticRelatedInformation,
  DiagnosticSeverity,
  DiagnosticTag,
} from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { affectedCells } from '../language/affectedCells.js'
import { analyseCells, type LinkedCell } from '../language/cells.js'
import type { CellProblem } from '../language/questions.js'
import type { TypeService } from '../language/types/typeServiceThread.js'
import { getOrMake } from '../wire/collections.js'
import type { FileTexts } from './fileTexts.js'
import { firstDelayMs, type OpenNotebooks, rangeOf } from './notebooks.js'
import type { DiagnosticPublisher } from './publisher.js'

/** Time without typing before a notebook is checked, in milliseconds. */
const debounceMs = 200
/** Number of retries for cells without a response, which happens while TypeScript is being restarted. */
const maxTries = 3

/**
 * Checks an open notebook when it changes, or when a file changes that its cells may import. The type service has to
 * know of a change before this feature is notified.
 */
export function register(
  connection: Connection,
  notebooks: OpenNotebooks,
  types: TypeService,
  publisher: DiagnosticPublisher,
  texts: FileTexts,
): void {
  const checks = new Map<string, NotebookCheck>()
  notebooks.onChange((notebook) => {
    const check = getOrMake(
      checks,
      notebook,
      () => new NotebookCheck(connection, notebooks, types, publisher, notebook),
    )
    check.edited()
  })
  notebooks.onClose((notebook) => {
    checks.get(notebook)?.close()
    checks.delete(notebook)
  })
  connection.onDidChangeWatchedFiles(() => texts.changedOnDisk())
  texts.onChange((where) => {
    if (where === 'disk') types.filesChanged()
    for (const check of checks.values()) if (check.readsFiles) check.filesChanged()
  })
}

const isLibrary = (specifier: string): boolean => /^(?:(?:protocol-notebook|xstate)(?:\/|$)|node:)/.test(specifier)

class NotebookCheck {
  readonly #connection: Connection
  readonly #notebooks: OpenNotebooks
  readonly #types: TypeService
  readonly #publisher: DiagnosticPublisher
  readonly #notebook: string
  /** Cells whose diagnostics may be outdated, in the order in which they are checked. */
  #outdated = new Set<string>()
  /** Cells whose latest check found an error. */
  readonly #failing = new Set<string>()
  #cells: readonly LinkedCell[] = []
  #timer: NodeJS.Timeout | undefined
  /** Number of edits. Answers to requests from before the last edit are not published. */
  #revision = 0
  #tries = 0

  constructor(
    connection: Connection,
    notebooks: OpenNotebooks,
    types: TypeService,
    publisher: DiagnosticPublisher,
    notebook: string,
  ) {
    this.#connection = connection
    this.#notebooks = notebooks
    this.#types = types
    this.#publisher = publisher
    this.#notebook = notebook
  }

  /**
   * True if a cell may import one of the user's files. Any specifier but a library's counts: it may be a path alias.
   */
  get readsFiles(): boolean {
    return this.#cells.some(({ imports }) => imports.some(({ specifier }) => !isLibrary(specifier)))
  }

  edited(): void {
    const before = this.#cells
    this.#cells = analyseCells(this.#notebooks.cellsOf(this.#notebook), before)
    const present = new Set(this.#cells.map(({ id }) => id))
    for (const { id } of before) if (!present.has(id)) this.#publisher.forget(id)
    const waiting = [...this.#outdated].filter((id) => present.has(id))
    // An error may hold back others, also in cells that do not depend on its own.
    const failing = before.findIndex(({ id }) => this.#failing.has(id))
    const below = failing < 0 ? [] : before.slice(failing + 1).flatMap(({ id }) => (present.has(id) ? id : []))
    this.#outdated = new Set([...affectedCells(before, this.#cells), ...waiting, ...below])
    this.#schedule(before.length === 0 ? firstDelayMs : debounceMs)
  }

  filesChanged(): void {
    this.#outdated = new Set(this.#cells.map(({ id }) => id))
    this.#schedule(debounceMs)
  }

  close(): void {
    clearTimeout(this.#timer)
    this.#revision++
    for (const { id } of this.#cells) this.#publisher.forget(id)
  }

  #schedule(delay: number, tries = 0): void {
    this.#revision++
    this.#tries = tries
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      for (const cell of this.#outdated) void this.#check(cell, this.#revision)
    }, delay)
  }

  async #check(cell: string, revision: number): Promise<void> {
    try {
      const problems = await this.#types.diagnostics(this.#notebook, cell)
      const found = this.#notebooks.findCell(cell)
      if (!found || revision !== this.#revision) return
      if (!problems) {
        if (this.#tries < maxTries) this.#schedule(debounceMs, this.#tries + 1)
        return
      }
      this.#outdated.delete(cell)
      if (problems.some(({ severity }) => severity === 'error')) this.#failing.add(cell)
      else this.#failing.delete(cell)
      const diagnostics = problems.map((problem) => this.#diagnostic(found.document, problem))
      this.#publisher.set('typescript', cell, found.document.version, diagnostics)
    } catch (error) {
      this.#connection.console.error(`Checking the types of ${cell} failed: ${error}`)
    }
  }

  #diagnostic(document: TextDocument, problem: CellProblem): Diagnostic {
    const tags = [
      ...(problem.unnecessary ? [DiagnosticTag.Unnecessary] : []),
      ...(problem.deprecated ? [DiagnosticTag.Deprecated] : []),
    ]
    const relatedInformation = problem.related.flatMap(({ cell, message, ...span }): DiagnosticRelatedInformation[] => {
      const place = this.#notebooks.findCell(cell)
      return place ? [{ message, location: { uri: cell, range: rangeOf(place.document, span) } }] : []
    })
    return {
      range: rangeOf(document, problem),
      message: problem.message,
      severity: severities[problem.severity],
      code: problem.code,
      source: 'ts',
      ...(tags.length > 0 && { tags }),
      ...(relatedInformation.length > 0 && { relatedInformation }),
    }
  }
}

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  suggestion: DiagnosticSeverity.Hint,
}
