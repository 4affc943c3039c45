/** Finds the cells of a notebook that determine the values of other cells. */

import type ts from 'typescript'
import { analyseCells, type CellSource, type LinkedCell, tooDeep } from '../cells.js'
import { Bindings } from './bindings.js'
import { changedNames, Effects } from './effects.js'
import { harmlessCells } from './harmless.js'

/** The given cells and those whose values they use, directly or not, in the order of the notebook. */
export function withUsedCells(cells: readonly LinkedCell[], given: readonly CellSource[]): LinkedCell[] {
  const needed = new Set(given.map(({ id }) => id))
  for (const { id, uses } of [...cells].reverse()) {
    if (needed.has(id)) for (const { cell, typeOnly } of uses) if (!typeOnly) needed.add(cell)
  }
  return cells.filter(({ id }) => needed.has(id))
}

/** What a command runs. */
type Scope =
  /** Cells of the notebook, whose verdicts must be those of a whole run. `modules` are the files that it imports. */
  | { readonly modules: readonly ts.SourceFile[]; readonly areComplete: boolean }
  /** A question of its own about one protocol. `folder` is that of the notebook. */
  | { readonly folder: string }

/**
 * The rule by which all commands skip cells: besides the requested cells, those above them run that may change a value.
 * But a question about one protocol must not start the notebook's own checks and programs, or overwrite the log that it
 * is about. So it runs a cell that does more than compute only if the cell's code shows the change.
 */
export function withChangingCells<Cell extends CellSource>(
  cells: readonly Cell[],
  asked: readonly Cell[],
  scope: Scope,
): Cell[] {
  const reached = cells.slice(0, cells.findLastIndex((cell) => asked.includes(cell)) + 1)
  try {
    const linked = analyseCells(reached)
    if (linked.some(({ syntax }) => syntax[0]?.message === tooDeep)) return reached
    const mustRun = ruleFor(
      linked,
      linked.filter((_, index) => asked.includes(reached[index])),
      scope,
    )
    return reached.filter((cell, index) => asked.includes(cell) || mustRun(linked[index]))
  } catch (error) {
    // The code is nested too deeply to analyse. Skip no cell, and let the run report the error.
    if (error instanceof RangeError) return reached
    throw error
  }
}

function ruleFor(
  cells: readonly LinkedCell[],
  asked: readonly LinkedCell[],
  scope: Scope,
): (cell: LinkedCell) => boolean {
  const { modules, areComplete } = 'modules' in scope ? scope : { modules: [], areComplete: false }
  const effects = new Effects(new Bindings(cells.map(({ tree }) => tree)), modules, areComplete)
  if ('modules' in scope) return ({ tree }) => effects.mayHave(tree)
  const needed = withUsedCells(cells, asked)
  const harmless = harmlessCells(cells, scope.folder)
  const onlyComputes = (cell: LinkedCell) =>
    harmless.has(cell.id) && withUsedCells(cells, [cell]).every((used) => !used.topLevelAwait || needed.includes(used))
  return (cell) => effects.changesValues(cell.tree) || (effects.mayHave(cell.tree) && onlyComputes(cell))
}

/** The other cells that change an object of the given cells by its name, as `settings.limit = 3` does. */
export function cellsThatChange(cells: readonly LinkedCell[], given: readonly LinkedCell[]): LinkedCell[] {
  const ids = new Set(given.map(({ id }) => id))
  return cells.filter(({ id, tree, uses }) => {
    const spans = uses.flatMap(({ cell, spans }) => (ids.has(cell) ? spans : []))
    if (ids.has(id) || spans.length === 0) return false
    return changedNames(tree).some((name) => spans.some(({ start }) => start === name.getStart()))
  })
}
