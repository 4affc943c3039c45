/** `protocol-notebook grade FILE SUBMISSIONS`: judges the work of students by the teacher's notebook. */
import { basename, join } from 'node:path'
import { plural } from '../../../common/wire/text/amounts.js'
import { printable, printableLines } from '../../../common/wire/text/printable.js'
import { makeFolder, writeWhole } from '../../../runtime/execution/files.js'
import { fault } from '../../nodes/commandEnd.js'
import type { CommandLineOptions, GradeCommand } from '../commands.js'
import { stopOf } from '../ending/ending.js'
import type { ExitCode } from '../result.js'
import { readAssignment } from './assignment.js'
import { judge } from './judge.js'
import { submissionsIn } from './submissions.js'
import { csvOf, feedbackOf, type Graded, type GradesDocument, summaryOf } from './tables.js'

/** @returns the exit code */
export async function grade(command: GradeCommand, options: CommandLineOptions): Promise<ExitCode> {
  try {
    return await gradeAll(command, options)
  } catch (error) {
    options.errors.write(`protocol-notebook: ${printableLines(fault(error))}\n`)
    return 2
  }
}

async function gradeAll(command: GradeCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { file, folder, jobs } = command
  const { out, errors, signal, kernelPath, parts, ending } = options
  const assignment = readAssignment(file)
  const submissions = submissionsIn(command.submissions, basename(assignment.edited), folder)
  const tasks = assignment.tasks.map(({ name }) => name)
  makeFolder(folder)
  ending?.outliveOutput()
  errors.write(`Running the code of ${plural(submissions.length, 'submission')}, with your rights and no sandbox.\n`)

  const how = { ...command, kernelPath, parts, signal, ...(ending && { hurry: ending.hurry }) }
  const finished: Graded[] = []
  const left = submissions.entries()
  const judgeSome = async () => {
    for (const [index, submission] of left) {
      const grades = await judge(assignment, submission, how)
      if (grades.length < tasks.length) return
      const passed = grades.filter(({ status }) => status === 'passed').length
      finished[index] = { name: submission.name, passed, grades }
      out.write(summaryOf(finished[index]))
    }
  }
  await Promise.all(Array.from({ length: Math.min(jobs, submissions.length) }, judgeSome))

  const document: GradesDocument = { version: 1, notebook: file, tasks, submissions: finished.filter(Boolean) }
  writeWhole(join(folder, 'grades.json'), `${JSON.stringify(document, undefined, 2)}\n`)
  writeWhole(join(folder, 'grades.csv'), csvOf(document))
  for (const graded of document.submissions) writeWhole(join(folder, `${graded.name}.txt`), feedbackOf(graded))
  const complete = document.submissions.filter(({ passed }) => passed === tasks.length).length
  const ungraded = submissions.length - document.submissions.length
  out.write(`${complete} of ${plural(submissions.length, 'submission')} passed everything. `)
  out.write(`Tables and counterexamples are in ${printable(folder)}.\n`)
  if (ungraded === 0) return complete === submissions.length ? 0 : 1
  errors.write(`${stopOf(signal).text}, so the tables lack ${plural(ungraded, 'submission')}.\n`)
  return stopOf(signal).code
}
