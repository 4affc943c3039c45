/** Shows the findings of the lint as diagnostics, with a link to the page of the rule and with quick fixes. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { type CodeAction, CodeActionKind, type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { Causes, type CompilerError } from '../language/lint/causes.js'
import { inEditor, isIgnored, lookForProblems, type Problem, severitiesFrom } from '../language/lint/lint.js'
import type { Edit, Fix } from '../language/lint/rule.js'
import { fileAddress } from '../wire/editor/fileAddress.js'
import type { Contributor } from './contributor.js'
import { type Edited, editOrReason, type WorkspaceEdits } from './edits.js'
import type { Machines } from './machines.js'
import { firstDelayMs, rangeOf } from './notebooks.js'
import type { DiagnosticPublisher, Hides } from './publisher.js'
import type { Settings } from './settings.js'

/** Time without typing before the lint runs, in milliseconds. */
const debounceMs = 300

const source = 'protocol'

/**
 * Runs the lint after each change of a notebook.
 * @returns the contributor of the quick fixes
 */
export function register(
  machines: Machines,
  edits: WorkspaceEdits,
  publisher: DiagnosticPublisher,
  settings: Settings,
  pages: string,
): Contributor {
  const { notebooks } = machines
  const runs = new Map<string, AbortController>()
  /** What the lint has found in the present text of each notebook. */
  const found = new Map<string, Causes>()
  const schedule = (notebook: string, delay: number) => {
    found.delete(notebook)
    runs.get(notebook)?.abort()
    const latest = new AbortController()
    runs.set(notebook, latest)
    const timer = setTimeout(() => void publish(notebook, latest.signal), delay)
    latest.signal.addEventListener('abort', () => clearTimeout(timer))
  }
  const isHeeded = (problem: Problem): boolean => {
    const text = notebooks.findCell(problem.source)?.document.getText()
    return text !== undefined && !isIgnored(text, problem)
  }
  const atCause = (problem: Problem): Problem => {
    const moved = problem.cause && { ...problem.cause, rule: problem.rule, severity: problem.severity }
    return moved && isHeeded(moved) ? moved : problem
  }
  const publish = async (notebook: string, signal: AbortSignal): Promise<void> => {
    const severities = severitiesFrom((await settings.section('protocolNotebook')).lint)
    if (signal.aborted) return
    const { index } = machines.of(notebook)
    const problems = await inSlices(lookForProblems(index, severities), signal)
    if (!problems) return
    const heeded = problems.filter(isHeeded)
    const causes = new Causes(
      index,
      heeded.map((problem) => inEditor(problem, severities)),
    )
    found.set(notebook, causes)
    show(notebook, causes)
  }
  const show = (notebook: string, causes: Causes): void => {
    const documents = notebooks.cellsOf(notebook).flatMap(({ id }) => notebooks.findCell(id)?.document ?? [])
    const errors = documents.flatMap((document) =>
      publisher.typeErrorsOf(document.uri).map((error) => placed(document, error)),
    )
    const shown = causes
      .shownWith(errors)
      .map(atCause)
      .sort((a, b) => a.start - b.start)
    for (const document of documents) {
      const diagnostics = shown
        .filter((problem) => problem.source === document.uri)
        .map((problem) => diagnosticOf(machines, problem, pages, rangeOf(document, problem)))
      const hides: Hides = (other) => other.source === 'ts' && causes.explains(placed(document, other))
      publisher.set('lint', document.uri, document.version, diagnostics, causes.mayExplain ? hides : undefined)
    }
  }
  publisher.onTypeErrors((cell) => {
    const notebook = notebooks.findCell(cell)?.notebook ?? ''
    const causes = found.get(notebook)
    if (causes) show(notebook, causes)
  })
  notebooks.onChange((notebook) => schedule(notebook, runs.has(notebook) ? debounceMs : firstDelayMs))
  notebooks.onClose((notebook) => {
    runs.get(notebook)?.abort()
    runs.delete(notebook)
    found.delete(notebook)
  })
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
        const cell = notebooks.findCell(textDocument.uri)
        if (!cell) return []
        const { index } = machines.of(cell.notebook)
        const { fix, stamps } = (diagnostic.data ?? {}) as Partial<FixOfTexts>
        // Offer the fix only if its texts are unchanged since the lint ran. Otherwise its offsets are stale.
        const isCurrent = Object.entries(stamps ?? {}).every(([source, stamp]) => machines.stampOf(source) === stamp)
        const quickFix = fix && isCurrent && offered(fix.title, diagnostic, edits.ofIndex(index, fix.edits))
        const ignore = ignoring(cell.document, diagnostic)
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

const placed = (document: TextDocument, { range, code, message }: Diagnostic): CompilerError => ({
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
async function inSlices<T>(work: Generator<undefined, T>, signal: AbortSignal): Promise<T | undefined> {
  for (;;) {
    const end = performance.now() + sliceMs
    while (performance.now() < end) {
      const { done, value } = work.next()
      if (done) return value
    }
    await setImmediate()
    if (signal.aborted) return undefined
  }
}
