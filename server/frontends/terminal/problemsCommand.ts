/** Finds problems in notebooks without running them, for the commands `lint` and `types`. */

import { plural } from '../../common/util/amounts.js'
import { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import type { ProblemsCommand } from './arguments/coreRows.js'
import { chosenNotebooks } from './chosenNotebooks.js'
import type { CommandLineOptions } from './commands.js'
import { failedStop, pollSignals, type Stop, stopOf, unexpected, until } from './ending/ending.js'
import { Reporting } from './ending/reporting.js'
import { findingOfError } from './findings/claims.js'
import { cutLines } from './findings/closing.js'
import { type ExaminedNotebook, type Finding, findingsOf, type Severity, severities } from './findings/finding.js'
import { lintCells, lintSettings } from './lintCells.js'
import { isTooDeep, tooDeepIn } from './machineIndexOf.js'
import { type FileCell, readNotebook } from './notebookFile.js'
import type { ErrorResult, ExitCode, ProblemsDocument } from './result.js'
import { typeErrors } from './run/typeErrors.js'

/** @returns `undefined` if the run was stopped first */
type FindProblems = (file: string, cells: readonly FileCell[]) => Promise<readonly Finding[] | undefined>

/** Rules of findings that say why a notebook could not be examined. */
const failures = ['InputError', 'SyntaxError', 'TypeScript', 'InternalError', 'NotRun']

/** @returns the exit code: 0 without problems, 1 if there are too many, 2 if a notebook could not be examined */
export async function findProblems(command: ProblemsCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { signal } = options
  const { reporters, maxWarnings = Number.POSITIVE_INFINITY } = command
  const reporting = new Reporting(reporters, options)
  const chosen = chosenNotebooks(command)
  const [files, refusal] = typeof chosen === 'string' ? [[], chosen] : [chosen]
  const examineAll = (find: FindProblems) => examine(files, find, signal, reporting)
  const notebooks = reporting.open(files, refusal)
    ? await (command.type === 'lint' ? lint(options, examineAll) : checkTypes(options, reporting, examineAll))
    : files.map((file) => notExamined(file, failedStop))
  const examined = notebooks.filter(({ cut }) => !cut)
  const all = examined.flatMap(findingsOf)
  const count = (severity: Severity) => all.filter((finding) => finding.severity === severity).length
  const present = severities.filter((severity) => count(severity) > 0)
  const found = present.map((severity) => plural(count(severity), severity)).join(', ') || 'No problems'
  const part = examined.length < files.length ? `${examined.length} of ` : ''
  const isIncomplete = notebooks.flatMap(findingsOf).some(({ rule }) => failures.includes(rule))
  const isWrong = count('error') > 0 || count('warning') > maxWarnings
  const document: Omit<ProblemsDocument, 'errors' | 'exitCode'> = { version: 1, notebooks: notebooks.map(documentOf) }
  return reporting.end({
    document,
    code: signal.aborted ? stopOf(signal).code : isIncomplete ? 2 : isWrong ? 1 : 0,
    examined: () => notebooks,
    lastLines: ({ report }) => [`${found} in ${part}${plural(files.length, 'notebook')}`, ...cutLines(report)],
  })
}

type ExamineAll = (find: FindProblems) => Promise<ExaminedNotebook[]>

function lint({ parts }: CommandLineOptions, examineAll: ExamineAll): Promise<ExaminedNotebook[]> {
  const severities = lintSettings()
  // Several notebooks may import one file. Its problems belong to the first that finds them.
  const reported = new Set<string>()
  const isNew = ({ file, line, column, endLine, endColumn, rule }: Finding): boolean => {
    const key = JSON.stringify([file, line, column, endLine, endColumn, rule])
    return !reported.has(key) && Boolean(reported.add(key))
  }
  return examineAll(async (file, cells) =>
    lintCells(file, cells, parts, severities).filter((finding) => finding.file === file || isNew(finding)),
  )
}

async function checkTypes(
  { types, signal, ending }: CommandLineOptions,
  { screen }: Reporting,
  examineAll: ExamineAll,
): Promise<ExaminedNotebook[]> {
  const failed = (message: string) => screen.notice(`warning: ${message}`)
  const service = new TypeService({ ...types, failed })
  const notebooks = await examineAll(async (file, cells) => {
    const errors = await typeErrors(service, file, cells, signal)
    return signal.aborted ? undefined : errors.map((error) => findingOfError(error))
  })
  await until(ending?.hurry, service.dispose())
  return notebooks
}

/** Examines notebooks one after the other, and prints what it finds. */
async function examine(
  files: readonly string[],
  find: FindProblems,
  signal: AbortSignal,
  { texts, terminals }: Reporting,
): Promise<ExaminedNotebook[]> {
  const refused = (error: ErrorResult) => {
    for (const text of terminals) text.error(error)
    return [findingOfError(error)]
  }
  const problemsIn = async (file: string) => {
    const notebook = readNotebook(file)
    if (typeof notebook === 'string') return refused({ file, name: 'InputError', message: notebook })
    try {
      const found = await find(file, notebook.cells)
      for (const finding of found ?? []) for (const text of texts) text.problem(finding)
      return found
    } catch (error) {
      return refused(isTooDeep(error) ? tooDeepIn(file, notebook.cells) : { file, ...unexpected(error) })
    }
  }
  const notebooks: ExaminedNotebook[] = []
  for (const file of files) {
    await pollSignals(signal)
    const start = performance.now()
    const errors = signal.aborted ? undefined : await problemsIn(file)
    const seconds = (performance.now() - start) / 1000
    notebooks.push(errors ? { file, seconds, claims: [], errors } : notExamined(file, stopOf(signal)))
  }
  return notebooks
}

function notExamined(file: string, { text }: Stop): ExaminedNotebook {
  const error = findingOfError({ file, name: 'NotRun', message: `${text}, so this notebook was not examined.` })
  return { file, seconds: 0, cut: 'notRun', claims: [], errors: [error] }
}

const documentOf = ({ file, cut, errors }: ExaminedNotebook) => ({
  file,
  ok: errors.every(({ severity }) => severity !== 'error'),
  ...(cut && { notRun: true as const }),
  problems: errors.map(({ rule: code, severity, text: message, ...finding }) => ({
    file: finding.file,
    line: finding.line,
    column: finding.column,
    endLine: finding.endLine,
    endColumn: finding.endColumn,
    severity,
    code,
    message,
  })),
})
