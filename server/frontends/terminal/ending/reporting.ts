/**
 * The reporters of one run, from its start to its exit code. If one reporter fails, the others continue and report its
 * failure.
 */

import { appendFileSync, existsSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isRegular, isSameFile, makeFolder } from '../../../runtime/execution/files.js'
import { foreignText, isForeign, type Recogniser } from '../../../runtime/execution/ownFiles.js'
import type { CommandLineOptions } from '../commands.js'
import { Inputs } from '../dependencies/inputs.js'
import type { Examined, ExaminedNotebook } from '../findings/finding.js'
import { readNotebook } from '../notebookFile.js'
import { type ExitCode, type FinishedNotebook, type RunError, worstOf } from '../result.js'
import { Terminal } from '../terminal.js'
import { Failure, interruption, unexpected, until } from './ending.js'

/** What a command has found. The functions are only called if a reporter needs them, and at most once. */
export interface Results {
  /** The JSON document, without its exit code and the errors of the run. */
  readonly document: object
  /** Exit code, unless the run has errors of its own. */
  readonly code: ExitCode
  examined(): readonly ExaminedNotebook[]
  /** Absent if the command runs no cells. */
  readonly ran?: readonly FinishedNotebook[]
  /** Last lines of the reporter `text`. */
  lastLines(run: FinishedRun): readonly string[]
}

/** Input of the reporters that write at the end of a run. */
export interface FinishedRun extends Pick<Results, 'ran'> {
  readonly exitCode: ExitCode
  /** The document of the reporter `json`. */
  readonly document: object
  /** The findings of the run. Computed lazily, because that analyses the source of each violated property. */
  readonly report: Examined
  /** Tells the user, once, what a report leaves out. */
  warn(message: string): void
}

interface Reporter {
  /**
   * The report at the end of a run. Without it, results are printed as they come.
   * @param file where the report goes; `undefined` for a stream, beside which no other file can be written
   */
  text?(run: FinishedRun, options: CommandLineOptions, file?: string): string | Promise<string>
  /** What it adds to the summary of a pipeline's step. */
  summary?(run: FinishedRun, maxBytes: number): Promise<string>
  /** Recognises the files that it may replace. A log also replaces any other file that is certainly no input. */
  readonly isOwn: Recogniser
  /** True if it can share the standard output. A document has to stand alone. */
  readonly sharesOutput?: boolean
}

export type Reporters = { readonly [name: string]: Reporter }

export interface ReporterChoice extends Reporter {
  readonly name: string
  /** File that the report is written to. Default: the standard output. */
  readonly file?: string
}

/** A report that is written at the end of the run. */
interface Report {
  /** `undefined` for the standard output. */
  readonly file: ReportFile | undefined
  text(run: FinishedRun): string | Promise<string>
}

/** GitHub's limit for the summary of a step. */
const maxSummaryBytes = 2 ** 20

export class Reporting {
  /** Shows errors and progress. */
  readonly screen: Terminal
  /** Terminals of the reporter `text`. The screen may be one of them. */
  readonly texts: Terminal[] = []
  readonly #options: CommandLineOptions
  readonly #reporters: readonly ReporterChoice[]
  readonly #files: ReportFile[] = []
  readonly #reports = new Set<Report>()
  readonly #errors: RunError[] = []
  readonly #warnings = new Set<string>()
  #copiedFailures = 0

  constructor(reporters: readonly ReporterChoice[], options: CommandLineOptions, verbose = false) {
    const { out, errors, colours, summaryFile } = options
    const failed = (message: string) => this.fail(new Failure('WriteError', message))
    this.#options = options
    this.#reporters = reporters
    // Print to stderr unless the reporter `text` has stdout: lines such as those of `--update` would corrupt another
    // reporter's document.
    const printsText = reporters.some(({ name, file }) => name === 'text' && file === undefined)
    this.screen = new Terminal(printsText ? out : errors, errors, colours, verbose)
    for (const { text, file: path } of reporters) {
      const file = path === undefined ? undefined : new ReportFile(path, failed)
      if (file) this.#files.push(file)
      if (text) this.#reports.add({ file, text: (run) => text(run, options, file?.isRewritable ? path : undefined) })
      else if (!file) this.texts.push(this.screen)
      else {
        const output = { write: (text: string) => file.append(text) }
        this.texts.push(new Terminal(output, output, false, verbose))
      }
    }
    const summary = summaryFile && reporters.find((each) => each.summary)?.summary
    if (summary) {
      const file = new ReportFile(summaryFile, failed, true)
      this.#reports.add({ file, text: (run) => summary(run, maxSummaryBytes - file.start) })
    }
    if (summary || this.#files.length > 0) options.ending?.outliveOutput()
  }

  /** The screen and the terminals of the reporter `text`, each once. */
  get terminals(): ReadonlySet<Terminal> {
    return new Set([this.screen, ...this.texts])
  }

  /**
   * Creates the files of the reports, so that a wrong path is known before a long run, and no report of an earlier run
   * remains.
   *
   * @param inputs files that the command reads
   * @param refusal reason why the command cannot begin, if it has one
   * @returns false if the command must not begin. It still has to call {@link end}.
   */
  open(inputs: readonly string[], refusal?: string): boolean {
    const forbidden = refusalOf(this.#reporters, inputs)
    if (forbidden === undefined) for (const file of this.#files) file.create()
    else {
      this.texts.length = 0
      this.#reports.clear()
    }
    const message = refusal ?? forbidden
    if (message !== undefined) this.fail(new Failure('InputError', message))
    if (this.#errors.length === 0) return true
    // The command will not start, so the screen shows only the error, without a summary.
    if (this.texts.includes(this.screen)) this.texts.splice(this.texts.indexOf(this.screen), 1)
    return false
  }

  /** Adds an error of the whole run. The exit code will be 2, or 130 for an interruption. */
  fail(error: RunError): void {
    if (this.#errors.some(({ message }) => message === error.message)) return
    this.#errors.push(error)
    if (error.name !== interruption.name) for (const text of this.terminals) text.notice(error.message)
  }

  /** Warns, once per subject, that a side task such as caching has failed. Results and exit code are unaffected. */
  warn(subject: string, thrown?: unknown): void {
    if (this.#warnings.has(subject)) return
    this.#warnings.add(subject)
    this.screen.notice(`warning: ${subject}${thrown === undefined ? '' : `: ${(thrown as Error).message}`}`)
  }

  /** Writes all reports. @returns the exit code of the CLI */
  async end(results: Results): Promise<ExitCode> {
    const { out, ending } = this.#options
    if (results.code === 130) this.fail(interruption)
    let examined: readonly ExaminedNotebook[] | undefined
    const remembered = { ...results, examined: () => (examined ??= results.examined()) }
    const now = () => this.#finished(remembered)
    const write = async (report: Report) => {
      try {
        const text = await report.text(now())
        if (report.file) report.file.replace(text)
        else out.write(text)
      } catch (error) {
        this.#reports.delete(report)
        // A reporter may write files beside its own, such as pictures.
        if (report.file && (error as NodeJS.ErrnoException).syscall) report.file.giveUp(error as Error)
        else this.fail(unexpected(error))
      }
    }
    const isRewritable = ({ file }: Report) => file?.isRewritable
    let namedErrors: number | undefined
    /** Rewrites the report files until each lists every error, including errors from writing the other files. */
    const settleFiles = async () => {
      while (namedErrors !== this.#allErrors.length) {
        namedErrors = this.#allErrors.length
        for (const report of this.#reports) if (isRewritable(report)) await write(report)
      }
    }
    // Write regular files first, because a stream cannot be rewritten, and may block on its reader.
    await settleFiles()
    for (const report of this.#reports) if (report.file && !isRewritable(report)) await write(report)
    await settleFiles()
    this.#printLastLines(() => results.lastLines(now()))
    for (const report of this.#reports) if (!report.file) await write(report)
    await until(ending?.hurry, ending?.flushed())
    this.#copyFailures()
    await settleFiles()
    return this.#exitCode(results)
  }

  /** Copies new failures of the process to the other text outputs. They are already on the screen. */
  #copyFailures(): void {
    const failures = this.#options.ending?.failures ?? []
    for (const { message } of failures.slice(this.#copiedFailures))
      for (const text of this.texts) if (text !== this.screen) text.notice(message)
    this.#copiedFailures = failures.length
  }

  #printLastLines(lines: () => readonly string[]): void {
    this.#copyFailures()
    if (this.texts.length === 0) return
    try {
      for (const line of lines()) for (const text of this.texts) text.line(line)
    } catch (error) {
      this.fail(unexpected(error))
    }
  }

  get #allErrors(): readonly RunError[] {
    return [...(this.#options.ending?.failures ?? []), ...this.#errors]
  }

  #exitCode({ code }: Results): ExitCode {
    return worstOf([code, ...this.#allErrors.map(({ name }) => (name === interruption.name ? 130 : 2))])
  }

  #finished(results: Results): FinishedRun {
    const { version, repository: root = process.cwd() } = this.#options
    const errors = this.#allErrors
    const exitCode = this.#exitCode(results)
    return {
      exitCode,
      document: { ...results.document, ...(errors.length > 0 && { errors }), exitCode },
      get report(): Examined {
        return { exitCode, errors, version, root, notebooks: results.examined() }
      },
      ran: results.ran,
      warn: (message) => this.warn(message),
    }
  }
}

// Files that reports are written to.

/**
 * @param inputs files that the command reads
 * @returns the reason if one of the files must not be overwritten
 */
export function refusalOf(reporters: readonly ReporterChoice[], inputs: readonly string[]): string | undefined {
  const read = new Inputs(inputs)
  for (const [index, { file, isOwn, text }] of reporters.entries()) {
    if (file === undefined) continue
    const isSame = (other: ReporterChoice) => other.file !== undefined && isSameFile(other.file, file)
    if (reporters.slice(0, index).some(isSame)) return `Two reports cannot have the same file ${file}.`
    if (read.has(file)) return `This command reads ${file}; write the report into another file.`
    if (isRegular(file) && typeof readNotebook(file) !== 'string')
      return `${file} is a notebook; write the report into another file.`
    if (isForeign(file, isOwn) && (text || !read.areKnown))
      return foreignText(file, 'write the report into another file')
  }
  return undefined
}

/**
 * A report's file. It is written in place, not renamed, because it may be a link, a device or a container's bind mount.
 */
class ReportFile {
  #start: number | undefined
  #isBroken = false

  /**
   * @param failed called at most once. Nothing is written after that.
   * @param isShared true if the report follows what the file already has
   */
  constructor(
    readonly path: string,
    readonly failed: (message: string) => void,
    isShared = false,
  ) {
    this.#start = isShared ? undefined : 0
  }

  /** Byte offset at which the report starts, after what others have written. Measured lazily: they may still append. */
  get start(): number {
    this.#start ??= isRegular(this.path) ? statSync(this.path).size : 0
    return this.#start
  }

  /** False for a pipe or a device, whose output cannot be overwritten. */
  get isRewritable(): boolean {
    return isRegular(this.path) || !existsSync(this.path)
  }

  create(): void {
    this.#attempt(() => {
      makeFolder(dirname(this.path))
      writeFileSync(this.path, '')
    })
  }

  append(text: string): void {
    this.#attempt(() => appendFileSync(this.path, text))
  }

  /** Replaces the report. A failed write leaves none of it, because half a report may look like a passing one. */
  replace(text: string): void {
    const clear = () => isRegular(this.path) && truncateSync(this.path, this.start)
    this.#attempt(() => {
      clear()
      try {
        appendFileSync(this.path, text)
      } catch (error) {
        clear()
        throw error
      }
    })
  }

  giveUp({ message }: Error): void {
    this.#isBroken = true
    this.failed(`The report ${this.path} cannot be written: ${message}`)
  }

  #attempt(write: () => void): void {
    try {
      if (!this.#isBroken) write()
    } catch (error) {
      this.giveUp(error as Error)
    }
  }
}
