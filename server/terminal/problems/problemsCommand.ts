/** Finds problems in notebooks without running them, for the commands `lint` and `types`. */
import { startTypeService } from '../../language/types/typeServiceThread.js'
import { plural } from '../../wire/text/amounts.js'
import { chosenNotebooks } from '../chosenNotebooks.js'
import type { CommandLineOptions } from '../commandLineOptions.js'
import type { ProblemsCommand } from '../commands.js'
import { type FileCell, readNotebook } from '../notebookFile.js'
import { findingOfError } from '../reporters/claims.js'
import { nothingDrawn } from '../reporters/drawnReports.js'
import { type ExaminedNotebook, type Finding, findingsOf, type Severity } from '../reporters/finding.js'
import { createReportFiles, textTerminals, writeReports } from '../reporters/reports.js'
import type { ExitCode, ProblemsDocument } from '../result.js'
import { typeErrors } from '../run/typeErrors.js'
import { Terminal } from '../terminal.js'
import { lintCells } from './lintCells.js'
import { lintSettings } from './lintSettings.js'

type FindProblems = (file: string, cells: readonly FileCell[]) => Promise<readonly Finding[]>

/** Rules of findings that say why a notebook could not be examined. */
const failures = ['InputError', 'TypeScript']

/** @returns the exit code: 0 without problems, 1 if there are too many, 2 if a notebook could not be examined */
export async function findProblems(command: ProblemsCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { out, errors, colours, signal, version, repository: root = process.cwd(), summaryFile } = options
  const { reporters, maxWarnings = Number.POSITIVE_INFINITY } = command
  const fail = (message: string): ExitCode => {
    errors.write(`protocol-notebook: ${message}\n`)
    return 2
  }
  const files = chosenNotebooks(command)
  if (typeof files === 'string') return fail(files)
  const refusal = createReportFiles(reporters, files)
  if (refusal) return fail(refusal)
  const screen = new Terminal(out, errors, colours)
  const texts = textTerminals(reporters, screen)
  const examineAll = (find: FindProblems) => examine(files, find, signal, screen, texts)
  const notebooks = await (command.type === 'lint' ? lint(options, examineAll) : checkTypes(options, fail, examineAll))
  const all = notebooks.flatMap(findingsOf)
  const count = (severity: Severity) => all.filter((finding) => finding.severity === severity).length
  const found = problemsText(count('error'), count('warning'), count('note'))
  const examined = notebooks.length < files.length ? `${notebooks.length} of ` : ''
  for (const text of texts) text.total(`${found} in ${examined}${plural(files.length, 'notebook')}`)
  const isIncomplete = all.some(({ rule }) => failures.includes(rule))
  const isWrong = count('error') > 0 || count('warning') > maxWarnings
  const exitCode = signal.aborted ? 130 : isIncomplete ? 2 : isWrong ? 1 : 0
  const document: ProblemsDocument = { version: 1, notebooks: notebooks.map(documentOf), exitCode }
  const report = { exitCode, version, root, notebooks }
  const drawn = async () => nothingDrawn
  const failure = await writeReports(reporters, { document, report, drawn }, (text) => out.write(text), summaryFile)
  return failure ? fail(failure) : exitCode
}

type ExamineAll = (find: FindProblems) => Promise<ExaminedNotebook[]>

function lint({ parts }: CommandLineOptions, examineAll: ExamineAll): Promise<ExaminedNotebook[]> {
  const severities = lintSettings()
  return examineAll(async (file, cells) => lintCells(file, cells, parts, severities))
}

async function checkTypes(
  { types, signal }: CommandLineOptions,
  failed: (message: string) => void,
  examineAll: ExamineAll,
): Promise<ExaminedNotebook[]> {
  const service = startTypeService({ ...types, patient: true, failed })
  const notebooks = await examineAll(async (file, cells) =>
    (await typeErrors(service, file, cells, signal)).map((error) => findingOfError(error)),
  )
  await service.dispose()
  return notebooks
}

/** Examines notebooks one after the other, and prints what it finds. Leaves out the one that an interruption cuts off. */
async function examine(
  files: readonly string[],
  find: FindProblems,
  signal: AbortSignal,
  screen: Terminal,
  texts: readonly Terminal[],
): Promise<ExaminedNotebook[]> {
  const notebooks: ExaminedNotebook[] = []
  for (const file of files) {
    if (signal.aborted) break
    const start = performance.now()
    const notebook = readNotebook(file)
    const error = typeof notebook === 'string' && { file, name: 'InputError', message: notebook }
    if (error) for (const text of new Set([screen, ...texts])) text.error(error)
    const found = typeof notebook === 'string' ? [] : await find(file, notebook.cells)
    if (signal.aborted) break
    for (const finding of found) for (const text of texts) text.problem(finding)
    const seconds = (performance.now() - start) / 1000
    notebooks.push({ file, seconds, claims: [], errors: error ? [findingOfError(error)] : found })
  }
  return notebooks
}

function problemsText(errors: number, warnings: number, notes: number): string {
  const found = [
    ...(errors > 0 ? [plural(errors, 'error')] : []),
    ...(warnings > 0 ? [plural(warnings, 'warning')] : []),
    ...(notes > 0 ? [plural(notes, 'note')] : []),
  ]
  return found.join(', ') || 'No problems'
}

const documentOf = ({ file, errors }: ExaminedNotebook) => ({
  file,
  ok: errors.every(({ severity }) => severity !== 'error'),
  problems: errors.map(({ rule: code, severity, text: message, ...finding }) => ({
    ...{ file: finding.file, line: finding.line, column: finding.column },
    ...{ endLine: finding.endLine, endColumn: finding.endColumn },
    ...{ severity, code, message },
  })),
})
