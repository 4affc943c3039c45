/** Joins the results of several runs, for the command `merge`. */

import { readFileSync } from 'node:fs'
import { readText } from '../../../notebooks/format/index.js'
import type { ReportOutput } from '../../common/report/output.js'
import type { MergeCommand } from './arguments/coreRows.js'
import type { CommandLineOptions } from './commands.js'
import { Failure } from './ending/ending.js'
import { Reporting } from './ending/reporting.js'
import { resultsOf } from './findings/closing.js'
import { readNotebook } from './notebookFile.js'
import {
  type ExitCode,
  type NotebookResult,
  type RunDocument,
  type RunError,
  reportsInOrder,
  type Shards,
  worstOf,
} from './result.js'
import { type FileDocument, faultOfShards, missingShard } from './shards.js'

/** @returns the exit code that one run of all notebooks would have */
export async function merge({ files, reporters }: MergeCommand, options: CommandLineOptions): Promise<ExitCode> {
  const reporting = new Reporting(reporters, options)
  const documents = files.map(documentIn)
  const unreadable = documents.find((document) => typeof document === 'string')
  const runs = documents.filter((document) => typeof document !== 'string')
  if (!reporting.open(files, runs.length === 0 ? unreadable : undefined))
    return reporting.end(resultsOf([], 2, options))
  const results = runs.flatMap(({ notebooks }) => notebooks)
  for (const result of results) if (!result.notRun) print(result, reporting)
  const notebooks = results.map((result) => {
    const notebook = readNotebook(result.file)
    return { result, cells: typeof notebook === 'string' ? [] : notebook.cells }
  })
  const fault = unreadable === undefined ? faultOfShards(runs) : { error: new Failure('InputError', unreadable) }
  if (fault) reporting.fail(fault.error)
  for (const error of runs.flatMap(errorsOf)) reporting.fail(error)
  const exitCode = worstOf(runs.map((run) => run.shards?.exitCode ?? run.exitCode))
  const shards = fault?.shards && { ...fault.shards, exitCode }
  return reporting.end(resultsOf(notebooks, exitCode, options, { shards }))
}

function errorsOf({ file, errors, notebooks, exitCode }: FileDocument): readonly RunError[] {
  if (errors) return errors.filter(({ name }) => name !== missingShard)
  // Documents of older releases do not say why a run has failed as a whole.
  const isUnexplained = exitCode !== 0 && exitCode !== 130 && notebooks.every(({ ok }) => ok)
  return isUnexplained ? [new Failure('InputError', `The run of ${file} failed with exit code ${exitCode}.`)] : []
}

/** Prints a notebook as its run did, without the output of its own code. */
function print(result: NotebookResult, { texts, terminals }: Reporting): void {
  const { file, errors, typeErrors } = result
  for (const text of texts) {
    for (const { line, ...report } of reportsInOrder(result))
      text.output(`${file}:${line}`, { type: report.type, report, text: '' } as ReportOutput)
    for (const error of typeErrors) text.typeError(error)
  }
  for (const text of terminals) for (const error of errors) text.error(error)
  for (const text of texts) text.summary(result)
}

/**
 * Reads the documents of the reporter `json`.
 * @returns an error message if the file is not a document of the reporter `json`
 */
function documentIn(file: string): FileDocument | string {
  let text: string
  try {
    // PowerShell writes redirected output as UTF-16.
    text = readText(readFileSync(file), 'it').trim()
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return `${file} cannot be read: ${code === 'ENOENT' ? 'there is no such file.' : message}`
  }
  if (text === '') return `${file} cannot be read: it is empty, so its run did not end; repeat that run.`
  let document: Partial<RunDocument> | null
  try {
    document = JSON.parse(text)
  } catch {
    return text.startsWith('{')
      ? `${file} cannot be read: its JSON is cut off or damaged; repeat its run.`
      : `${file} cannot be read: it is not JSON, which protocol-notebook run --reporter json=FILE writes.`
  }
  if (!isDocument(document)) return `${file} is not the result of protocol-notebook run --reporter json=FILE.`
  // Fill in the fields that documents from the first release lack.
  const notebooks = document.notebooks.map((each) => ({
    ...each,
    seconds: each.seconds ?? 0,
    typeErrors: each.typeErrors ?? [],
  }))
  return { ...document, notebooks, file }
}

const isDocument = (document: Partial<RunDocument> | null): document is RunDocument =>
  document?.version === 1 &&
  isExitCode(document.exitCode) &&
  isListOf(document.notebooks, isResult) &&
  isListOf(document.errors ?? [], hasMessage) &&
  (document.shards === undefined || areShards(document.shards))

const isExitCode = (code: unknown): boolean => [0, 1, 2, 3, 130].includes(code as number)

const isListOf = <T>(list: readonly T[] | undefined, is: (each: T) => boolean): boolean =>
  Array.isArray(list) && list.every((each) => typeof each === 'object' && each !== null && is(each))

const hasMessage = ({ message }: { readonly message: unknown }): boolean => typeof message === 'string'

function isResult(result: NotebookResult): boolean {
  const { file, checks, frontiers, doubts = [], simulations, sweeps, errors, typeErrors } = result
  const areReports = (list: readonly object[]) => isListOf(list, (each) => 'type' in each)
  return (
    typeof file === 'string' &&
    [checks, frontiers, doubts, simulations, sweeps].every(areReports) &&
    [errors, typeErrors ?? []].every((list) => isListOf(list, hasMessage))
  )
}

function areShards(shards: Partial<Shards> | null): boolean {
  const { numbers, count = 0, selection, exitCode = 0 } = shards ?? {}
  const isNumber = (number: number) => Number.isSafeInteger(number) && number >= 1 && number <= count
  const areNumbers = Array.isArray(numbers) && numbers.length > 0 && [count, ...numbers].every(isNumber)
  return areNumbers && typeof selection === 'string' && isExitCode(exitCode)
}
