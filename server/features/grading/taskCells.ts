/** Finds the cells that `--grep 'Stage 2'` asks for. */
import { unlessThrown } from '../../common/wire/errors.js'
import type { FileCell } from '../../frontends/terminal/notebookFile.js'
import { cellsOfTask, readAssignment } from './assignment.js'

/**
 * The cells that `grade` runs for the stage or exercise of this name. The names of its protocols do not matter, because
 * a lab computes them.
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
