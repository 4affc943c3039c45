/** Collects the result of a notebook while its cells run. */
import { checksOf } from '../../../common/report/checkTable.js'
import type { CellOutput } from '../../../common/report/output.js'
import {
  codeOfReport,
  documented,
  type ErrorResult,
  type ExitCode,
  type NotebookResult,
  type PlacedOutput,
  type ReportLists,
  worstOf,
} from '../result.js'

export interface ErrorListener {
  error(error: ErrorResult, details: readonly string[]): void
  /** Called for a type error that does not fail the run. */
  typeError(error: ErrorResult): void
}

export class CollectedResult {
  readonly #reports = { checks: [], frontiers: [], doubts: [], simulations: [], sweeps: [] } satisfies ReportLists
  #outputs: PlacedOutput[] = []
  readonly #errors: ErrorResult[] = []
  readonly #typeErrors: ErrorResult[] = []
  /** Exit codes of errors. */
  readonly #codes: ExitCode[] = []
  #reportCodes: ExitCode[] = []
  readonly #start = performance.now()

  constructor(
    readonly file: string,
    readonly listener?: ErrorListener,
  ) {}

  /** @param line first line of the output's cell */
  addOutput(line: number, output: CellOutput): void {
    this.#outputs.push({ line, output })
    if (!('report' in output)) return
    for (const report of output.type === 'checkTable' ? checksOf(output.report) : [output.report]) {
      const list: object[] | undefined = this.#reports[documented[report.type]?.list as keyof ReportLists]
      list?.push({ line, ...report })
    }
    this.#reportCodes.push(codeOfReport(output.type, output.report) ?? 0)
  }

  /** Replaces all outputs except errors, which stay the last outputs of their cells. */
  replaceOutputs(outputs: readonly PlacedOutput[]): void {
    const errors = this.#outputs.filter(({ output }) => output.type === 'error')
    for (const list of Object.values(this.#reports)) list.length = 0
    this.#reportCodes = []
    this.#outputs = []
    for (const { line, output } of [...outputs, ...errors]) this.addOutput(line, output)
  }

  /** @param details lines below the message: the code that failed, and its callers */
  addError(error: ErrorResult, code: ExitCode, details: readonly string[] = []): void {
    this.#errors.push(error)
    this.#codes.push(code)
    this.listener?.error(error, details)
  }

  /** Adds an error that concerns the whole notebook. */
  addFailure(name: string, message: string, code: ExitCode = 2): void {
    this.addError({ file: this.file, name, message }, code)
  }

  /** Adds a type error that does not fail the run. */
  addTypeError(error: ErrorResult): void {
    this.#typeErrors.push(error)
    this.listener?.typeError(error)
  }

  /** True if there was no error, and no type error. */
  get isFaultless(): boolean {
    return this.#errors.length + this.#typeErrors.length === 0
  }

  /** The result so far. @param how whether the run was cached, skipped or cut short */
  end(how: Pick<NotebookResult, 'cached' | 'notRun' | 'unfinishedCells'> = {}): {
    result: NotebookResult
    outputs: readonly PlacedOutput[]
    code: ExitCode
  } {
    const code = worstOf([...this.#codes, ...this.#reportCodes])
    const about = { file: this.file, seconds: (performance.now() - this.#start) / 1000, ok: code === 0, ...how }
    const exercises = this.#outputs.flatMap(({ line, output }) =>
      output.type === 'exercise' ? { line, solved: output.report.solved } : [],
    )
    const reports = { ...this.#reports, ...(exercises.length > 0 && { exercises }) }
    const result = { ...about, ...reports, errors: this.#errors, typeErrors: this.#typeErrors }
    return { result, outputs: this.#outputs, code }
  }
}
