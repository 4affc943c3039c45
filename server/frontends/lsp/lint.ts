/** Shows the findings of the lint as diagnostics, with a link to the page of the rule and with quick fixes. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { type CodeAction, CodeActionKind, type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { documentName, fileAddress } from '../../common/editor/fileAddress.js'
import { type TypeErrorInFile, typeErrorsInFile } from '../../common/editor/importedFiles.js'
import { plural } from '../../common/util/amounts.js'
import { Causes, type CompilerError, sameFault } from '../../runtime/language/lint/causes.js'
import { inEditor, isIgnored, lookForProblems, type Problem, severitiesFrom } from '../../runtime/language/lint/lint.js'
import type { Edit, Fix } from '../../runtime/language/lint/rule.js'
import type { MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import { type Edited, editOrReason } from './edits.js'
import type { Foreground } from './foreground.js'
import type { Machines } from './machines.js'
import { rangeOf } from './notebooks.js'
import type { Hides } from './publisher.js'
import type { Contributor, Server } from './server.js'

/** Time without typing before the lint runs, in milliseconds. */
const debounceMs = 200

const source = 'protocol'

/** What the lint has found in the present text of a notebook and its files. */
interface Linted {
  readonly index: MachineIndex
  readonly causes: Causes
}

/**
 * Runs the lint after each change of a notebook, or of a file that it imports.
 * @returns the contributor of the quick fixes
 */
export function register(
  { connection, notebooks, machines, edits, publisher, settings }: Server,
  pages: string,
): Contributor {
  const runs = new Map<string, AbortController>()
  const found = new Map<string, Linted>()
  /** Errors of the editor's own TypeScript, by the URI of their file. */
  const errorsInFiles = new Map<string, readonly TypeErrorInFile[]>()
  const schedule = (notebook: string, delay: number) => {
    found.delete(notebook)
    runs.get(notebook)?.abort()
    const latest = new AbortController()
    runs.set(notebook, latest)
    const timer = setTimeout(() => void publish(notebook, latest.signal), delay)
    latest.signal.addEventListener('abort', () => clearTimeout(timer))
  }
  const end = (notebook: string) => {
    runs.get(notebook)?.abort()
    runs.delete(notebook)
    found.delete(notebook)
    publisher.setInFiles('lint', notebook, new Map())
  }
  /** Of the closed notebooks, lints those that an open file needs, because no open notebook imports it. */
  const followClosed = () => {
    const needed = machines.importers.all.filter((each) => !notebooks.has(each) && filesOf(each).length > 0)
    for (const notebook of runs.keys()) if (!notebooks.has(notebook) && !needed.includes(notebook)) end(notebook)
    for (const notebook of needed) {
      if (runs.has(notebook)) show(notebook)
      else schedule(notebook, 0)
    }
  }
  /** The files in which a notebook's findings are shown. */
  const filesOf = (notebook: string): TextDocument[] =>
    [...machines.of(notebook).index.ownFiles.keys()]
      .filter((uri) => notebooks.has(notebook) || machines.find(uri)?.notebook === notebook)
      .flatMap((uri) => machines.documentOf(uri) ?? [])
  const isHeeded = (notebook: string, { files, ownFiles }: MachineIndex, problem: Problem): boolean => {
    const isOwn = problem.source === notebook || notebooks.findCell(problem.source) || ownFiles.has(problem.source)
    return Boolean(isOwn) && !isIgnored(files.get(problem.source)?.text ?? '', problem)
  }
  const publish = async (notebook: string, signal: AbortSignal): Promise<void> => {
    // A finding may hide a violation, so it must not come after the verdict.
    await notebooks.foreground.idle('verdict')
    const severities = severitiesFrom((await settings.section('protocolNotebook')).lint)
    if (signal.aborted) return
    const { index } = machines.of(notebook)
    const problems = await inSlices(lookForProblems(index, severities), notebooks.foreground, signal)
    if (!problems) return
    const heeded = problems.filter((each) => isHeeded(notebook, index, each)).map((each) => inEditor(each, severities))
    found.set(notebook, { index, causes: new Causes(index, heeded) })
    show(notebook)
    if (notebooks.has(notebook)) followClosed()
  }
  const show = (notebook: string): void => {
    const { index, causes } = found.get(notebook) ?? {}
    if (!index || !causes) return
    const cells = notebooks.cellsOf(notebook).flatMap(({ id }) => notebooks.findCell(id)?.document ?? [])
    const errors = cells.flatMap((cell) => publisher.typeErrorsOf(cell.uri).map((error) => placed(cell, error)))
    const atCause = (problem: Problem): Problem => {
      const moved = problem.cause && { ...problem.cause, rule: problem.rule, severity: problem.severity }
      return moved && isHeeded(notebook, index, moved) ? moved : problem
    }
    const shown = causes
      .shownWith(errors)
      .map(atCause)
      .sort((a, b) => a.start - b.start)
    const diagnosticsIn = (document: TextDocument, adjust = (problem: Problem) => problem) =>
      shown
        .filter((problem) => problem.source === document.uri)
        .map((problem) => diagnosticOf(machines, adjust(problem), pages, rangeOf(document, problem)))
    for (const cell of cells) {
      const diagnostics = [...brokenImportsIn(cell, machines, index, shown), ...diagnosticsIn(cell)]
      const hides: Hides = (other) => other.source === 'ts' && causes.explains(placed(cell, other))
      publisher.set('lint', cell.uri, cell.version, diagnostics, causes.mayExplain ? hides : undefined)
    }
    const inFiles = filesOf(notebook).map((file) => {
      const underlined = (errorsInFiles.get(file.uri) ?? []).map((error) => placed(file, error))
      // We cannot hide another server's error. A hint is no second underline, but keeps the advice and the quick fix.
      const adjust = (problem: Problem): Problem =>
        underlined.some(sameFault(index, problem)) ? { ...problem, severity: 'hint' } : problem
      return [file.uri, diagnosticsIn(file, adjust)] as const
    })
    publisher.setInFiles('lint', notebook, new Map(inFiles))
  }
  publisher.onTypeErrors((cell) => show(notebooks.findCell(cell)?.notebook ?? ''))
  connection.onNotification(typeErrorsInFile.method, ({ uri, errors }: { uri: string; errors: TypeErrorInFile[] }) => {
    if (errors.length > 0) errorsInFiles.set(uri, errors)
    else errorsInFiles.delete(uri)
    for (const [notebook, { index }] of found) if (index.ownFiles.has(uri)) show(notebook)
  })
  notebooks.onChange((notebook) => schedule(notebook, debounceMs))
  notebooks.onClose((notebook) => {
    end(notebook)
    followClosed()
  })
  machines.importers.onChange(followClosed)
  settings.onChange(() => {
    for (const notebook of runs.keys()) schedule(notebook, debounceMs)
  })
  machines.files.onChange(() => {
    for (const notebook of runs.keys()) if (machines.importsFiles(notebook)) schedule(notebook, debounceMs)
  })
  return {
    codeActions({ context, textDocument }) {
      return context.diagnostics.flatMap((diagnostic): CodeAction[] => {
        if (diagnostic.source !== source || !/^PN\d+$/.test(String(diagnostic.code))) return []
        const text = machines.find(textDocument.uri)
        if (!text) return []
        const { index } = machines.of(text.notebook)
        const { fix, stamps } = (diagnostic.data ?? {}) as Partial<FixOfTexts>
        // Offer the fix only if its texts are unchanged since the lint ran. Otherwise its offsets are stale.
        const isCurrent = Object.entries(stamps ?? {}).every(([source, stamp]) => machines.stampOf(source) === stamp)
        const quickFix = fix && isCurrent && offered(fix.title, diagnostic, edits.ofIndex(index, fix.edits))
        const ignore = ignoring(text.document, diagnostic)
        return [
          ...(quickFix ? [{ ...quickFix, isPreferred: true }] : []),
          offered(`Ignore ${diagnostic.code} here`, diagnostic, edits.ofIndex(index, [ignore])),
        ]
      })
    },
  }
}

/** Data of a diagnostic that its quick fix needs. */
interface FixOfTexts {
  readonly fix: Fix
  /** Stamps of the texts that the fix changes, from the time of the finding. */
  readonly stamps: { readonly [source: string]: string }
}

function diagnosticOf(
  machines: Machines,
  { rule, severity, message, fix }: Problem,
  pages: string,
  range: Diagnostic['range'],
): Diagnostic {
  const page = join(pages, `${rule.code}.md`)
  return {
    range,
    message,
    code: rule.code,
    source,
    severity: severityOf[severity],
    ...(existsSync(page) && { codeDescription: { href: fileAddress(page) } }),
    ...(fix && { data: { fix, stamps: stampsOf(machines, fix) } satisfies FixOfTexts }),
  }
}

const stampsOf = (machines: Machines, { edits }: Fix) =>
  Object.fromEntries(edits.map(({ source }) => [source, machines.stampOf(source)]))

const placed = (document: TextDocument, { range, code, message }: Diagnostic | TypeErrorInFile): CompilerError => ({
  source: document.uri,
  start: document.offsetAt(range.start),
  end: document.offsetAt(range.end),
  code,
  message: String(message),
})

/** Edit that suppresses a diagnostic by adding a `protocol-ignore` comment above its line. */
function ignoring(document: TextDocument, { range, code }: Diagnostic): Edit {
  const start = document.offsetAt({ line: range.start.line, character: 0 })
  const indent = /^[^\S\r\n]*/.exec(document.getText().slice(start))?.[0] ?? ''
  return { source: document.uri, start, end: start, text: `${indent}// protocol-ignore ${code}\n` }
}

const offered = (title: string, diagnostic: Diagnostic, edited: Edited): CodeAction => ({
  title,
  kind: CodeActionKind.QuickFix,
  diagnostics: [diagnostic],
  ...editOrReason(edited),
})

const severityOf = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
  hint: DiagnosticSeverity.Hint,
}

/** Length of a slice, in milliseconds. The server handles no requests during a slice. */
const sliceMs = 5

/**
 * Does some work in slices. Requests are answered between them.
 * @param work work that can be interrupted where it yields
 * @returns `undefined` if the signal has aborted the work
 */
async function inSlices<T>(
  work: Generator<undefined, T>,
  foreground: Foreground,
  signal: AbortSignal,
): Promise<T | undefined> {
  for (;;) {
    const end = performance.now() + sliceMs
    while (performance.now() < end) {
      const { done, value } = work.next()
      if (done) return value
    }
    await setImmediate()
    await foreground.idle('verdict')
    if (signal.aborted) return undefined
  }
}

/** Underlines each import that leads to a file with errors, which may be out of sight, and links to these errors. */
function brokenImportsIn(
  cell: TextDocument,
  machines: Machines,
  { ownFiles }: MachineIndex,
  problems: readonly Problem[],
): Diagnostic[] {
  return [...ownFiles].flatMap(([file, specifier]): Diagnostic[] => {
    if (specifier.source !== cell.uri) return []
    const errors = problems.flatMap((problem) => {
      const location = problem.source === file && problem.severity === 'error' && machines.locationOf(problem)
      return location ? [{ location, message: problem.message }] : []
    })
    if (errors.length === 0) return []
    return [
      {
        range: rangeOf(cell, specifier),
        message: `${documentName(file)} has ${plural(errors.length, 'error')}.`,
        severity: DiagnosticSeverity.Error,
        source: 'protocol',
        code: 'imported',
        relatedInformation: errors,
      },
    ]
  })
}
