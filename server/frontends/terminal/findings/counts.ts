/** Counts the results of notebooks, and sums them up in one line. */
import { number, plural } from '../../../common/util/amounts.js'
import { interruption } from '../ending/ending.js'
import type { Examined, ExaminedNotebook } from './finding.js'

export interface Counts {
  /** Number of test cases: one per claim, plus one per notebook for its errors. */
  readonly tests: number
  /** Number of claims that are not as expected. */
  readonly failures: number
  /** Number of notebooks with errors. */
  readonly errors: number
}

export function counted(notebooks: readonly ExaminedNotebook[]): Counts {
  const claims = notebooks.flatMap((notebook) => notebook.claims)
  return {
    tests: claims.length + notebooks.length,
    failures: claims.filter(({ finding }) => finding).length,
    errors: notebooks.filter(({ errors }) => errors.some(({ severity }) => severity === 'error')).length,
  }
}

/** The first line of a report for people: what is wrong. */
export function headline(examined: Pick<Examined, 'notebooks' | 'errors'>): string {
  const { notebooks } = examined
  const all = plural(notebooks.length, 'notebook')
  const wrong = notebooks.filter((notebook) => notebook.cut !== 'notRun' && isWrong(notebook))
  const { failures, errors } = counted(wrong)
  const reasons = [
    ...(failures > 0 ? [`${plural(failures, 'property')} not as expected`] : []),
    ...(errors > 0 ? [`errors in ${plural(errors, 'notebook')}`] : []),
  ]
  const left = notRunIn(notebooks).length
  const parts = [
    endText(examined),
    wrong.length > 0 && `${number(wrong.length)} of ${all} failed: ${reasons.join(', ')}`,
    left > 0 && `${number(left)} of ${all} did not run`,
  ]
  return parts.filter(Boolean).join('; ') || `${all} as expected`
}

/** How the run has ended; `undefined` if it has no errors of its own. */
export function endText({ errors = [] }: Pick<Examined, 'errors'>): string | undefined {
  if (errors.length === 0) return undefined
  return errors.some(({ name }) => name === interruption.name) ? 'The run was interrupted' : 'The run failed'
}

/** Messages of the run's errors, except an interruption, which the headline already mentions. */
export const failureTexts = ({ errors = [] }: Examined): string[] =>
  errors.flatMap(({ name, message }) => (name === interruption.name ? [] : message))

export const notRunIn = (notebooks: readonly ExaminedNotebook[]): ExaminedNotebook[] =>
  notebooks.filter(({ cut }) => cut === 'notRun')

export const isWrong = (notebook: ExaminedNotebook): boolean => {
  const { failures, errors } = counted([notebook])
  return failures + errors > 0
}
