/**
 * Reads the teacher's copy of a lab or a lesson. Its numbered cells are the tasks. A notebook is a lab if an arrow
 * marks an import, as in `import { server } from './raft.js' // ←`: students hand in that file. Otherwise it is a
 * lesson, and they hand in their copy of the notebook.
 */
import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { exerciseAt, parseNotebook, readText } from '../../../notebooks/format/index.js'
import { unlessThrown } from '../../common/util/errors.js'
import { type FileCell, readNotebook } from '../../frontends/terminal/notebookFile.js'
import { importsIn } from '../../runtime/language/importers.js'
import { findImport } from '../../runtime/language/project/findImport.js'
import { withChangingCells } from '../../runtime/language/sideEffects/neededCells.js'
import { importedNames } from './sourceCode.js'

/** A stage of a lab, or an exercise of a lesson. */
export interface Task {
  /** `stage 2` or `exercise 2`. */
  readonly name: string
  readonly number: number
  readonly cell: FileCell
}

export interface Assignment {
  readonly file: string
  readonly cells: readonly FileCell[]
  readonly tasks: readonly Task[]
  /** Path of the teacher's copy of the file that students edit and hand in. */
  readonly edited: string
  /** The import of the students' file, without quotes; `undefined` in a lesson. */
  readonly specifier: string | undefined
}

/** @throws Error if the notebook cannot be graded */
export function readAssignment(file: string): Assignment {
  const notebook = readNotebook(file)
  if (typeof notebook === 'string') throw new Error(`${file}: ${notebook}`)
  const { cells, warnings } = notebook
  if (warnings.length > 0) throw new Error(`${file}:${warnings[0].line + 1}: ${warnings[0].message}`)
  const [specifier, other] = new Set(cells.flatMap(markedImports))
  if (other) throw new Error(`${file} marks the imports of ${specifier} and ${other} with ←. A lab has one such file.`)
  const tasks = numbersOf(readText(readFileSync(file), file)).flatMap((number, index) =>
    number === undefined ? [] : { name: `${specifier ? 'stage' : 'exercise'} ${number}`, number, cell: cells[index] },
  )
  if (tasks.length === 0)
    throw new Error(`${file} has nothing to grade: no cell follows a text such as "**1. Title.** Your task".`)
  const repeated = tasks.find(({ number }, index) => tasks.findIndex((each) => each.number === number) < index)
  if (repeated) throw new Error(`${file}:${repeated.cell.line + 1}: This is a second ${repeated.name}. Renumber it.`)
  return { file, cells, tasks, specifier, edited: specifier ? starterOf(specifier, file) : resolve(file) }
}

/** For each code cell, the number of its task; `undefined` if it is none. */
function numbersOf(text: string): (number | undefined)[] {
  const { cells } = parseNotebook(text)
  return cells.flatMap(({ kind }, index) => (kind === 'code' ? [exerciseAt(cells, index)] : []))
}

/** The names that a lab imports from the students' file. */
export const wantedExports = ({ cells, specifier }: Assignment): string[] =>
  cells.flatMap(importsIn).flatMap(({ literal }) => (literal.text === specifier ? importedNames(literal.parent) : []))

const markedImports = (cell: FileCell): string[] =>
  importsIn(cell).flatMap(({ literal, isMarked }) => (isMarked ? literal.text : []))

function starterOf(specifier: string, file: string): string {
  const found = findImport(specifier, resolve(file))
  if (found.kind === 'file') return found.path
  const names = new Set([specifier.replace(/js$/, 'ts'), specifier].map((name) => join(dirname(file), name)))
  throw new Error(`${file} needs the file that students edit, but there is no ${[...names].join(' or ')}. Restore it.`)
}

/** The cell of a task, and those above it that may change its result. Tasks do not count on each other's effects. */
export function cellsOfTask({ file, tasks }: Assignment, task: Task, cells: readonly FileCell[]): FileCell[] {
  const own = cells.filter(({ id }) => id === task.cell.id)
  const isOtherTask = ({ id }: FileCell) => id !== task.cell.id && tasks.some(({ cell }) => cell.id === id)
  return withChangingCells(cells, own, { folder: dirname(resolve(file)) }).filter((cell) => !isOtherTask(cell))
}

/** The cells of a lab, with a student's file in the place of the starter. */
export const cellsImporting = ({ cells, specifier }: Assignment, path: string): FileCell[] =>
  cells.map((cell) => ({
    ...cell,
    text: importsIn(cell)
      .filter(({ literal }) => literal.text === specifier)
      .reduceRight(
        (text, { literal }) => text.slice(0, literal.getStart()) + JSON.stringify(path) + text.slice(literal.end),
        cell.text,
      ),
  }))

/**
 * The cells that `grade` runs for the stage or exercise that `--grep 'Stage 2'` names. The names of its protocols do not
 * matter, because a lab computes them.
 *
 * @returns `undefined` unless the text is such a name, and the notebook has tasks of that kind
 */
export function taskCells(file: string, cells: readonly FileCell[], text: string): FileCell[] | undefined {
  const name = text.trim().toLowerCase()
  const [, kind] = /^(stage|exercise) \d+$/.exec(name) ?? []
  const assignment = kind ? unlessThrown(() => readAssignment(file)) : undefined
  if (!assignment?.tasks[0].name.startsWith(kind)) return undefined
  const task = assignment.tasks.find((each) => each.name === name)
  return task ? cellsOfTask(assignment, task, cells) : []
}
