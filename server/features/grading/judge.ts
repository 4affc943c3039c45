/** Judges one submission. Each task has a kernel of its own, so that a loop or an exit fails nothing else. */

import { readFileSync } from 'node:fs'
import { exercisesIn, parseNotebook, readText, withoutExerciseMark } from '../../../notebooks/format/index.js'
import { checksOf } from '../../common/report/checkTable.js'
import type { CellOutput, ReportOutput } from '../../common/report/output.js'
import type { CheckReport } from '../../common/report/report.js'
import { isSample, leavesTaskOpen } from '../../common/report/samples.js'
import { plural } from '../../common/util/amounts.js'
import { scopeOfHolding } from '../../common/wording/headline.js'
import { scopeNotes } from '../../common/wording/scope.js'
import { simulatedText } from '../../common/wording/simulatedText.js'
import { briefAssumptions } from '../../common/wording/smallPrint.js'
import { examined } from '../../frontends/terminal/findings/claims.js'
import { type Finding, findingsOf } from '../../frontends/terminal/findings/finding.js'
import { type FileCell, readNotebook } from '../../frontends/terminal/notebookFile.js'
import { codeOfReport } from '../../frontends/terminal/result.js'
import { type CellsOptions, CellsRun } from '../../frontends/terminal/run/cellsRun.js'
import { CollectedResult } from '../../frontends/terminal/run/collectedResult.js'
import { isRightBy } from '../../runtime/execution/exerciseRun.js'
import { withAnswer } from './answers.js'
import { type Assignment, cellsImporting, cellsOfTask, type Task } from './assignment.js'
import { errorReason } from './errorReasons.js'
import type { Work } from './submissions.js'

export interface Grade {
  readonly task: string
  /** `undecided`: a limit was reached first. `missing`: there is no file, or no answer. */
  readonly status: 'passed' | 'failed' | 'undecided' | 'error' | 'missing'
  /** Why the task is not passed. */
  readonly reason?: string
  /** The reports that are not as expected, with their counterexamples, as text. */
  readonly report?: string
  /** The checks and simulations that are as expected. */
  readonly searches?: readonly Search[]
}

export interface Judged {
  readonly grade: Grade
  /** The reports with a wrong result, for drawing. */
  readonly drawn: object[]
}

type Outcome = Omit<Grade, 'task'>

export interface JudgeOptions extends CellsOptions {
  /** Folder with the sources of the library's machines. */
  readonly parts: string
  /** The time by which all tasks must end, on the clock of `performance.now`. */
  readonly deadlineMs?: number
}

const unjudged = ({ name }: Task): Judged => ({
  grade: { task: name, status: 'undecided', reason: 'Grading ended before this was judged.' },
  drawn: [],
})

/**
 * @param beforeTask gets the results that count if the process is killed during the next task
 * @returns a result for each task, or fewer if the signal has stopped the work
 */
export async function judge(
  assignment: Assignment,
  tasks: readonly Task[],
  work: Work,
  options: JudgeOptions,
  beforeTask?: (soFar: Judged[]) => void,
): Promise<Judged[]> {
  const all: Judged[] = []
  for (const task of tasks) {
    beforeTask?.(tasks.map((each, index) => all[index] ?? unjudged(each)))
    const secondsLeft = Math.floor(((options.deadlineMs ?? Infinity) - performance.now()) / 1000)
    const limited =
      secondsLeft < (options.timeoutSeconds ?? Infinity) ? { ...options, timeoutSeconds: secondsLeft } : options
    const judged = secondsLeft > 0 ? await judgeTask(assignment, task, work, limited) : unjudged(task)
    if (options.signal.aborted) break
    all.push(judged)
  }
  return all
}

/** The teacher's cells with the student's work in them, or the reason why there is nothing to run. */
function cellsFor(assignment: Assignment, task: Task, path: string): FileCell[] | Outcome {
  if (assignment.specifier) return cellsImporting(assignment, path)
  const refusal = readNotebook(path)
  if (typeof refusal === 'string') return { status: 'error', reason: refusal }
  const own = exercisesIn(parseNotebook(readText(readFileSync(path), path)).cells).get(task.number)
  if (own === undefined) return { status: 'missing', reason: `No cell follows a text "**${task.number}. ...".` }
  const text = withAnswer(task.cell.text, own)
  if (text === undefined) return { status: 'missing', reason: 'The lines with an arrow ← are unchanged.' }
  return assignment.cells.map((cell) => (cell === task.cell ? { ...cell, text } : cell))
}

async function judgeTask(assignment: Assignment, task: Task, work: Work, options: JudgeOptions): Promise<Judged> {
  if ('lack' in work) return { grade: { task: task.name, status: 'missing', reason: work.lack }, drawn: [] }
  const marked = cellsFor(assignment, task, work.path)
  if ('status' in marked) return { grade: { task: task.name, ...marked }, drawn: [] }
  // Without the mark, the reports of a wrong answer are failures, and give the reason for its grade.
  const cells = marked.map((cell) => ({ ...cell, text: withoutExerciseMark(cell.text) }))
  const collected = new CollectedResult(assignment.file)
  const running = new CellsRun(cells, options, {}, collected)
  await running.run(cellsOfTask(assignment, task, cells))

  const index = cells.findIndex(({ id }) => id === task.cell.id)
  const outputs = running.outputs.flatMap(({ cell, output }) => (cell === index ? output : []))
  const reports = outputs.filter((output) => 'report' in output)
  const searches = reports.filter((output) => codeOf(output) === 0 && !isOpen(output)).flatMap(searchesOf)
  const [error] = collected.end().result.errors
  const outcome = outcomeOf(running, outputs, error && errorReason(error, assignment, work.path), options)
  const starter = work.isStarter && outcome.reason && { reason: `The starter's code is unchanged. ${outcome.reason}` }
  return {
    grade: { task: task.name, ...outcome, ...starter, ...(searches.length > 0 && { searches }) },
    drawn: reports.filter((output) => codeOf(output) === 1).map(({ report }) => report),
  }
}

function outcomeOf(
  running: CellsRun,
  outputs: readonly Shown[],
  error: string | undefined,
  options: JudgeOptions,
): Outcome {
  const unexpected = outputs.filter((output) => codeOf(output) || isWrong(output))
  const report = unexpected.length > 0 && { report: unexpected.map(({ text }) => text).join('\n\n') }
  if (running.timedOut)
    return { status: 'undecided', reason: `It did not end within ${options.timeoutSeconds} s.`, ...report }
  if (error) return { status: 'error', reason: error, ...report }
  if (report) {
    const finding = worstFinding(unexpected, running, options)
    const reason = finding ? `${finding.title}. ${finding.text}` : `The cell gives ${report.report}`
    return { status: unexpected.every((output) => codeOf(output) === 3) ? 'undecided' : 'failed', reason, ...report }
  }
  const open = outputs.find(isOpen)
  if (open)
    return { status: 'undecided', reason: 'A verdict is unknown or vacuous, which is no pass.', report: open.text }
  const isJudged = outputs.some((output) => codeOf(output) === 0 || isRightBy(output))
  return isJudged ? { status: 'passed' } : { status: 'failed', reason: 'The cell has checked nothing.' }
}

/** Looks only at the given outputs, because the cells above a task may have findings of their own. */
function worstFinding(outputs: readonly Shown[], running: CellsRun, { parts }: JudgeOptions): Finding | undefined {
  const own = new CollectedResult(running.result.file)
  for (const output of outputs) own.addOutput(1, output)
  return findingsOf(examined({ result: own.end().result, cells: running.cells }, parts))[0]
}

const isOpen = (output: Shown): boolean => 'report' in output && checksOf(output.report).some(leavesTaskOpen)

type Shown = Exclude<CellOutput, { type: 'error' }>

const codeOf = (output: Shown) => ('report' in output ? codeOfReport(output.type, output.report) : undefined)

const isWrong = (output: Shown): boolean => isRightBy(output) === false

/** How far a report of a task goes: what was searched completely, and what was only sampled. */
export interface Search {
  readonly protocol: string
  /** `complete`: every run of the model is covered. `partial`: the search ended when it had found what it was to find. */
  readonly extent: 'complete' | 'partial' | 'sampled'
  /** The size of the search, and its faults and bounds. */
  readonly text: string
}

/** @returns nothing for a report that is neither a check nor a simulation */
function searchesOf(output: ReportOutput): Search[] {
  if (output.type !== 'simulation') return checksOf(output.report).map(searchOfCheck)
  const { protocol, world } = output.report
  return [{ protocol, extent: 'sampled', text: [`simulated ${simulatedText(output.report)}`, ...world].join(' · ') }]
}

function searchOfCheck(report: CheckReport): Search {
  const { complete, distinct, hunt, reductions } = report.statistics
  const states = reductions?.proofs ? 'proved from facts about single nodes' : plural(distinct, 'state')
  const extent = complete ? 'complete' : isSample(report) ? 'sampled' : 'partial'
  const size = hunt && !complete ? `a random search of ${plural(hunt.runs, 'run')} through ${states}` : states
  const text = [size, ...scopeNotes(scopeOfHolding(report)), ...briefAssumptions(report)].join(' · ')
  return { protocol: report.protocol, extent, text }
}
