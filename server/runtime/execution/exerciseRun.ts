/** Judges the answer in the cell of an exercise by the outputs of that cell. */

import type { ExerciseReport } from '../../common/report/exercise.js'
import type { CellOutput, ReportOutput } from '../../common/report/output.js'
import { hasVerdicts, type Progress } from '../../common/report/progress.js'
import { textOfReport } from '../../common/text/index.js'

/** What a value such as `{ right: true }` says about an answer; `undefined` for any other output. */
export function isRightBy(output: CellOutput): boolean | undefined {
  if (output.type !== 'value') return undefined
  if (/\bright: false\b/.test(output.text)) return false
  return /\bright: true\b/.test(output.text) || undefined
}

/** After a wrong result, `right: true` would contradict the verdict. The rest of the value may still be a hint. */
function withoutApproval(text: string): CellOutput[] {
  const rest = text.replace(/,\s+right: true\b|\bright: true\b(?:,\s+)?/g, '')
  return /\w/.test(rest) ? [{ type: 'value', text: rest }] : []
}

export class ExerciseRun {
  /** For each output that judges the answer: is the answer right? */
  readonly #judgements: boolean[] = []

  /** Notes an output of the cell. @returns the outputs to show in its place */
  add(output: CellOutput): CellOutput[] {
    if (!('report' in output && 'asExpected' in output.report)) {
      const isRight = isRightBy(output)
      if (isRight !== undefined) this.#judgements.push(isRight)
      return output.type === 'value' && isRight && !this.isSolved ? withoutApproval(output.text) : [output]
    }
    this.#judgements.push(output.report.asExpected === true)
    const report = { ...output.report, inExercise: true as const }
    return [{ ...output, report, text: textOfReport(output.type, report) } as ReportOutput]
  }

  get isSolved(): boolean {
    return this.#judgements.length > 0 && !this.#judgements.includes(false)
  }

  get lastOutput(): CellOutput {
    const report: ExerciseReport = { type: 'exercise', version: 1, solved: this.isSolved }
    return { type: 'exercise', report, text: textOfReport('exercise', report) }
  }
}

/** The early verdicts of a running check would be shown as failures, so an exercise waits for the report. A table shows them without colour. */
export function withoutEarlyVerdicts(progress: Progress): Progress {
  if ('table' in progress) return { ...progress, table: { ...progress.table, inExercise: true } }
  if (!hasVerdicts(progress)) return progress
  const { verdicts: _, suspicions: __, provisional: ___, ...rest } = progress
  return rest
}
