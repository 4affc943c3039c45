/** The results of `grade`, as texts for the terminal, for a spreadsheet, and for each student. */
import { shortened } from '../../../common/wire/text/amounts.js'
import { linesWithSigns, printable, withSigns } from '../../../common/wire/text/printable.js'
import type { Grade } from './judge.js'

export interface Graded {
  readonly name: string
  /** Number of tasks that are passed. */
  readonly passed: number
  readonly grades: readonly Grade[]
}

/** The content of `grades.json`. */
export interface GradesDocument {
  readonly version: 1
  readonly notebook: string
  readonly tasks: readonly string[]
  readonly submissions: readonly Graded[]
}

const maxReasonLength = 300

function firstFailure({ grades }: Graded): string {
  const grade = grades.find(({ status }) => status !== 'passed')
  return grade ? shortened(`${grade.task}: ${grade.reason}`.replace(/\s+/g, ' '), maxReasonLength) : ''
}

/** A submission in the terminal: a line with its grades, and one with its first failure. */
export function summaryOf(graded: Graded): string {
  const { name, passed, grades } = graded
  const others = grades.flatMap(({ task, status }) => (status === 'passed' ? [] : ` · ${task} ${status}`))
  const head = printable(`${others.length > 0 ? '✗' : '✓'} ${name}: ${passed} of ${grades.length}${others.join('')}`)
  return others.length > 0 ? `${head}\n  ${printable(firstFailure(graded))}\n` : `${head}\n`
}

/** What a student gets back. */
export function feedbackOf({ name, passed, grades }: Graded): string {
  const parts = grades.map(({ task, status, reason, report }) =>
    [`${task}: ${status}`, reason, report].filter(Boolean).join('\n\n'),
  )
  return linesWithSigns(`${[`${name}: ${passed} of ${grades.length}`, ...parts].join('\n\n')}\n`)
}

/** CSV by RFC 4180. Without the byte order mark, Excel would not read it as UTF-8. */
export function csvOf({ tasks, submissions }: GradesDocument): string {
  const rows = submissions.map((graded) => {
    const { name, passed, grades } = graded
    return [textField(name), passed, ...grades.map(({ status }) => status), textField(firstFailure(graded))]
  })
  return `\uFEFF${[['name', 'passed', ...tasks, 'first failure'], ...rows].map((row) => `${row}\r\n`).join('')}`
}

/** What a spreadsheet would take for a formula, a number, a truth value or a date, even between quotes. */
const converted = /^\P{L}|^(true|false)$|^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s\d.,/-]*\d$/iu

/** An apostrophe keeps a field text. A spreadsheet may also begin a field after a semicolon. */
function textField(text: string): string {
  const safe = withSigns(text).replace(/;(?=[\s"]*[=+@-])/g, ";'")
  return `"${converted.test(safe) ? "'" : ''}${safe.replaceAll('"', '""')}"`
}
