/** `protocol-notebook grade FILE SUBMISSIONS`: judges the work of students by the teacher's notebook. */

import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { basename, join, relative, resolve, sep } from 'node:path'
import { pagePattern } from '../../common/exchange/html.js'
import { listed, plural } from '../../common/util/amounts.js'
import { printable } from '../../common/util/printable.js'
import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import { stopOf } from '../../frontends/terminal/ending/ending.js'
import type { ExitCode } from '../../frontends/terminal/result.js'
import { makeFolder, writeWhole } from '../../runtime/execution/files.js'
import { withoutLocalPaths } from '../../runtime/execution/localPaths.js'
import { foreignText, isForeign, matching } from '../../runtime/execution/ownFiles.js'
import type { GradeCommand } from './arguments.js'
import { type Assignment, readAssignment, type Task } from './assignment.js'
import { Wanted } from './candidates.js'
import { feedbackOf, feedbackPage, gradescopeResults } from './feedback.js'
import { type Grade, type Judged, judge } from './judge.js'
import { oneStudent, type Student, studentsIn } from './students.js'
import { submissionOf } from './submissions.js'
import { csvOf, type Graded, type GradesDocument, gradedOf, ignoredText, rivalsWarning, summaryOf } from './tables.js'

/** @returns the exit code */
export async function grade(command: GradeCommand, options: CommandLineOptions): Promise<ExitCode> {
  // Not among the system's temporary files, because submissions may import the packages of the teacher's project.
  const scratch = resolve(command.folder, `.unpacked-${randomUUID()}`)
  try {
    return await gradeAll(command, options, scratch)
  } finally {
    if (existsSync(scratch)) rmSync(scratch, { recursive: true })
  }
}

async function gradeAll(command: GradeCommand, options: CommandLineOptions, scratch: string): Promise<ExitCode> {
  const { file, folder, jobs, gradescope } = command
  const { out, errors, signal, kernelPath, parts, ending } = options
  const deadlineMs = performance.now() + (command.totalSeconds ?? Infinity) * 1000
  const assignment = readAssignment(file)
  const tasks = tasksOf(assignment, command)
  const wanted = new Wanted(assignment)
  const { students, ignored } = gradescope
    ? oneStudent(command.submissions)
    : await studentsIn(command.submissions, wanted, { results: folder, scratch })
  const stems = fileStems(students)
  assertReplaceable(folder, stems)
  makeFolder(folder)
  ending?.outliveOutput()
  errors.write(`Running the code of ${plural(students.length, 'submission')}, with your rights and no sandbox.\n`)

  const how = { ...command, kernelPath, parts, signal, deadlineMs, ...(ending && { hurry: ending.hurry }) }
  const finished: Graded[] = []
  const left = students.entries()
  const judgeSome = async () => {
    for (const [index, student] of left) {
      const own = join(scratch, String(index))
      const submission = await submissionOf(student, assignment, wanted, own)
      const record = (judged: readonly Judged[]): Graded => {
        const grades = judged.map(({ grade }) =>
          withoutLocalPaths(withoutFolders(grade, [own, join(scratch, 'class')]), file),
        )
        const graded = gradedOf(student, submission, grades, tasks)
        if (gradescope) writeJson(join(folder, 'results.json'), gradescopeResults(graded))
        return graded
      }
      const judged = await judge(assignment, tasks, submission.work, how, record)
      rmSync(own, { recursive: true, force: true })
      if (judged.length < tasks.length) return
      finished[index] = record(judged)
      const reports = judged.map(({ drawn }) => withoutLocalPaths(drawn, file))
      writeFeedback(join(folder, stems[index]), finished[index], reports, options)
      out.write(summaryOf(finished[index]))
    }
  }
  await Promise.all(Array.from({ length: Math.min(jobs, students.length) }, judgeSome))

  const submissions = finished.filter(Boolean)
  const names = tasks.map(({ name }) => name)
  const document: GradesDocument = { version: 1, notebook: file, tasks: names, submissions, ignored }
  writeJson(join(folder, 'grades.json'), document)
  writeWhole(join(folder, 'grades.csv'), csvOf(document))
  const complete = submissions.filter(({ passed }) => passed === tasks.length).length
  const ungraded = students.length - submissions.length
  for (const line of [ignoredText(ignored), rivalsWarning(submissions)].filter(Boolean))
    out.write(`${printable(line)}\n`)
  out.write(`${complete} of ${plural(students.length, 'submission')} passed everything. `)
  out.write(`Tables and counterexamples are in ${printable(folder)}.\n`)
  if (ungraded === 0) return complete === students.length ? 0 : 1
  errors.write(`${stopOf(signal).text}, so the tables lack ${plural(ungraded, 'submission')}.\n`)
  return stopOf(signal).code
}

/** @throws Error if the results would replace anything but those of an earlier run, such as a student's own notes */
function assertReplaceable(folder: string, stems: readonly string[]): void {
  const outputs: [name: string, pattern: RegExp][] = [
    ['grades.csv', /^name,passed,.*,first failure\b/],
    ['grades.json', /^{\s*"version": 1,\s*"notebook":/],
    ...stems.map((stem): [string, RegExp] => [`${stem}.txt`, /^.*: \d+ of \d+ passed\b/]),
    ...stems.map((stem): [string, RegExp] => [`${stem}.html`, pagePattern]),
  ]
  for (const [name, pattern] of outputs) {
    const path = join(folder, name)
    if (isForeign(path, matching(pattern))) throw new Error(foreignText(path, 'name another folder with --folder'))
  }
}

/** The tasks to judge, with their points. */
function tasksOf({ file, tasks }: Assignment, { stage, points }: GradeCommand): (Task & { points: number })[] {
  const all = `${file} has ${listed(tasks.map(({ name }) => name))}`
  if (points && points.length !== tasks.length)
    throw new Error(`--points needs ${plural(tasks.length, 'number')}, because ${all}.`)
  const chosen = tasks
    .map((task, index) => ({ ...task, points: points?.[index] ?? 1 }))
    .filter(({ number }) => stage === undefined || number === stage)
  if (chosen.length === 0) throw new Error(`--stage ${stage} names nothing: ${all}.`)
  return chosen
}

/** For each student, a name of their files that is not hidden, and unique even on a system that ignores case. */
function fileStems(students: readonly Student[]): string[] {
  const taken = new Set<string>()
  return students.map(({ name, id }) => {
    const plain = (id ? `${name}_${id}` : name).replace(/^[. ]+(?=.)/, '')
    let stem = plain
    for (let copy = 2; taken.has(stem.toLowerCase()); copy++) stem = `${plain} (${copy})`
    taken.add(stem.toLowerCase())
    return stem
  })
}

/** Errors name unpacked files as the student knows them. */
function withoutFolders(grade: Grade, folders: readonly string[]): Grade {
  // One spelling may contain the other.
  const prefixes = folders.flatMap((folder) => [folder, relative('', folder)]).sort((a, b) => b.length - a.length)
  const reason = prefixes.reduce((text, prefix) => text?.replaceAll(prefix + sep, ''), grade.reason)
  return { ...grade, ...(reason && { reason }) }
}

/** @param stem path of the student's files, without an ending */
function writeFeedback(stem: string, graded: Graded, reports: readonly object[][], options: CommandLineOptions): void {
  const page = `${stem}.html`
  const isDrawn = reports.flat().length > 0
  if (isDrawn) writeWhole(page, feedbackPage(graded, reports, readFileSync(options.viewerPath, 'utf8')))
  else rmSync(page, { force: true })
  writeWhole(`${stem}.txt`, feedbackOf(graded, isDrawn ? basename(page) : undefined))
}

const writeJson = (file: string, content: object): void =>
  writeWhole(file, `${JSON.stringify(content, undefined, 2)}\n`)
