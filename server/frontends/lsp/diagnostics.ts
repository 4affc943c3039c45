/** Publishes TypeScript's diagnostics of cells, shortly after the last edit. */
import {
  type Diagnostic,
  type DiagnosticRelatedInformation,
  DiagnosticSeverity,
  DiagnosticTag,
} from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { getOrMake } from '../../common/util/collections.js'
import { affectedCells } from '../../runtime/language/affectedCells.js'
import type { LinkedCell } from '../../runtime/language/cells.js'
import type { CellProblem } from '../../runtime/language/questions.js'
import { rangeOf } from './notebooks.js'
import type { Server } from './server.js'

/** Time without typing before a notebook is checked, in milliseconds. */
const debounceMs = 150
/** How long other work waits for the types of an edited cell. */
const firstCellMs = 3000
/** Number of retries for cells without a response, which happens while TypeScript is being restarted. */
const maxTries = 3

/**
 * Checks an open notebook when it changes, or when a file changes that its cells may import. The type service has to
 * know of a change before this feature is notified.
 */
export function register(server: Server): void {
  const { connection, notebooks, types, texts } = server
  const checks = new Map<string, NotebookCheck>()
  notebooks.onChange((notebook) => getOrMake(checks, notebook, () => new NotebookCheck(server, notebook)).edited())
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
    readonly server: Server,
    readonly notebook: string,
  ) {}

  /**
   * True if a cell may import one of the user's files. Any specifier but a library's counts: it may be a path alias.
   */
  get readsFiles(): boolean {
    return this.#cells.some(({ imports }) => imports.some(({ specifier }) => !isLibrary(specifier)))
  }

  edited(): void {
    const before = this.#cells
    this.#cells = this.server.notebooks.analysed(this.notebook)
    const present = new Set(this.#cells.map(({ id }) => id))
    for (const { id } of before) if (!present.has(id)) this.server.publisher.forget(id)
    const waiting = [...this.#outdated].filter((id) => present.has(id))
    // An error may hold back others, also in cells that do not depend on its own.
    const failing = before.findIndex(({ id }) => this.#failing.has(id))
    const below = failing < 0 ? [] : before.slice(failing + 1).flatMap(({ id }) => (present.has(id) ? id : []))
    this.#outdated = new Set([...affectedCells(before, this.#cells), ...waiting, ...below])
    const isEdit = before.length > 0 && this.#outdated.size > 0
    this.#schedule(0, isEdit ? this.server.notebooks.foreground.begin(firstCellMs, 'types') : undefined)
  }

  filesChanged(): void {
    this.#outdated = new Set(this.#cells.map(({ id }) => id))
    this.#schedule()
  }

  close(): void {
    clearTimeout(this.#timer)
    this.#revision++
    for (const { id } of this.#cells) this.server.publisher.forget(id)
  }

  #schedule(tries = 0, endWait?: () => void): void {
    const revision = ++this.#revision
    this.#tries = tries
    clearTimeout(this.#timer)
    this.#timer = setTimeout(async () => {
      for (const [index, cell] of [...this.#outdated].entries()) {
        await this.server.notebooks.foreground.idle(endWait && index === 0 ? 'types' : 'background')
        if (revision === this.#revision) await this.#check(cell, revision)
        endWait?.()
      }
    }, debounceMs)
  }

  async #check(cell: string, revision: number): Promise<void> {
    try {
      const problems = await this.server.types.diagnostics(this.notebook, cell)
      const found = this.server.notebooks.findCell(cell)
      if (!found || revision !== this.#revision) return
      if (!problems) {
        if (this.#tries < maxTries) this.#schedule(this.#tries + 1)
        return
      }
      this.#outdated.delete(cell)
      if (problems.some(({ severity }) => severity === 'error')) this.#failing.add(cell)
      else this.#failing.delete(cell)
      const diagnostics = problems.map((problem) => this.#diagnostic(found.document, problem))
      this.server.publisher.set('typescript', cell, found.document.version, diagnostics)
    } catch (error) {
      this.server.connection.console.error(`Checking the types of ${cell} failed: ${error}`)
    }
  }

  #diagnostic(document: TextDocument, problem: CellProblem): Diagnostic {
    const tags = [
      ...(problem.unnecessary ? [DiagnosticTag.Unnecessary] : []),
      ...(problem.deprecated ? [DiagnosticTag.Deprecated] : []),
    ]
    const relatedInformation = problem.related.flatMap(({ cell, message, ...span }): DiagnosticRelatedInformation[] => {
      const place = this.server.notebooks.findCell(cell)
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
