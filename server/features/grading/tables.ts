/** The results of `grade` for the teacher: as JSON, as texts for the terminal, and for a spreadsheet. */

import { listed, shortened } from '../../common/util/amounts.js'
import { csvText, textField } from '../../common/util/csv.js'
import { printable } from '../../common/util/printable.js'
import { type Ignored, rivalReason } from './folders.js'
import type { Grade } from './judge.js'
import type { Student } from './students.js'
import type { Submission } from './submissions.js'

interface Score {
  readonly points: number
  readonly maxPoints: number
}

export type ScoredGrade = Grade & Score

export interface Graded extends Score, Pick<Student, 'name' | 'id'>, Omit<Submission, 'work'> {
  /** True if Canvas has marked the submission as late. */
  readonly late: boolean
  /** Number of tasks that are passed. */
  readonly passed: number
  readonly grades: readonly ScoredGrade[]
}

/** The content of `grades.json`. */
export interface GradesDocument {
  readonly version: 1
  readonly notebook: string
  readonly tasks: readonly string[]
  readonly submissions: readonly Graded[]
  /** Files that belong to no student. */
  readonly ignored: readonly Ignored[]
}

/** @param tasks the task of each grade */
export function gradedOf(
  { name, id, isLate = false }: Student,
  { work, ...files }: Submission,
  given: readonly Grade[],
  tasks: readonly { readonly points: number }[],
): Graded {
  const grades = given.map((grade, index) => {
    const maxPoints = tasks[index].points
    return { ...grade, points: grade.status === 'passed' ? maxPoints : 0, maxPoints }
  })
  // Without rounding, 0.1 and 0.2 points would add up to 0.30000000000000004.
  const total = (key: keyof Score) => Number(grades.reduce((sum, grade) => sum + grade[key], 0).toPrecision(12))
  const passed = grades.filter(({ status }) => status === 'passed').length
  const score = { passed, points: total('points'), maxPoints: total('maxPoints') }
  return { name, ...(id && { id }), late: isLate, ...score, ...files, grades }
}

const maxReasonLength = 300

function firstFailure({ grades }: Graded): string {
  const grade = grades.find(({ status }) => status !== 'passed')
  return grade ? shortened(`${grade.task}: ${grade.reason}`.replace(/\s+/g, ' '), maxReasonLength) : ''
}

export function labelOf({ name, id, late }: Pick<Graded, 'name' | 'id' | 'late'>): string {
  const notes = [id, late && 'late'].filter(Boolean)
  return notes.length > 0 ? `${name} (${notes.join(', ')})` : name
}

export function scoreText({ passed, grades, points, maxPoints }: Graded): string {
  const isWeighted = grades.some((grade) => grade.maxPoints !== 1)
  return `${passed} of ${grades.length} passed${isWeighted ? ` · ${points} of ${maxPoints} points` : ''}`
}

const namesOf = (ignored: readonly Ignored[]): string =>
  ignored.map(({ file, reason }) => `${file} (${reason})`).join(', ')

/** Leaves out rivals, which have a line of their own. */
export function ignoredText(ignored: readonly Ignored[]): string {
  const others = ignored.filter(({ reason }) => reason !== rivalReason)
  return others.length > 0 ? `Ignored: ${namesOf(others)}` : ''
}

const rivalsOf = ({ ignored }: Graded): string[] =>
  ignored.flatMap(({ file, reason }) => (reason === rivalReason ? file : []))

export function rivalsText(graded: Graded): string {
  const rivals = rivalsOf(graded)
  if (rivals.length === 0) return ''
  return `Not judged: ${listed(rivals)}, ${rivals.length > 1 ? 'rivals' : 'a rival'} to the judged ${graded.file}`
}

/** Names the students who may have lost points by the choice of their file. */
export function rivalsWarning(submissions: readonly Graded[]): string {
  const affected = submissions.filter((graded) => graded.passed < graded.grades.length && rivalsOf(graded).length > 0)
  if (affected.length === 0) return ''
  return `A rival file that was not judged may earn more for ${affected.map(labelOf).join(', ')}.`
}

/** A student in the terminal: a line each for the grades, the first failure, rival files and ignored files. */
export function summaryOf(graded: Graded): string {
  const others = graded.grades.flatMap(({ task, status }) => (status === 'passed' ? [] : ` · ${task} ${status}`))
  const head = `${others.length > 0 ? '✗' : '✓'} ${labelOf(graded)}: ${scoreText(graded)}${others.join('')}`
  const files = [rivalsText(graded), ignoredText(graded.ignored)].map((text) => shortened(text, maxReasonLength))
  const lines = [head, firstFailure(graded), ...files]
  return `${lines.filter(Boolean).map(printable).join('\n  ')}\n`
}

export function csvOf({ tasks, submissions }: Pick<GradesDocument, 'tasks' | 'submissions'>): string {
  const head = ['name', 'passed', ...tasks, 'first failure', 'id', 'points', 'late', 'file', 'ignored']
  const rows = submissions.map((graded) => {
    const { name, passed, grades, id = '', points, late, file = '', ignored } = graded
    return [
      ...[textField(name), passed, ...grades.map(({ status }) => status), textField(firstFailure(graded))],
      ...[idField(id), points, late ? 'late' : '', textField(file), textField(namesOf(ignored))],
    ]
  })
  return csvText([head, ...rows])
}

/** An id stays a number, as in the gradebook that it is looked up in, unless a spreadsheet would change its digits. */
const idField = (id: string): string => (/^[1-9]\d{0,10}$/.test(id) ? id : textField(id))
