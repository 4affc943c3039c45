/**
 * Finds the results that still match their cells. A result depends on the text of its cell, and on the cells and files
 * that the cell uses.
 */
import { createHash } from 'node:crypto'
import type { ReadFile } from '../../common/editor/messages.js'
import { appendTo, distinctBy } from '../../common/util/collections.js'
import type { LinkedCell } from '../language/cells.js'
import { modifiedTime } from './files.js'

/** A cell that another cell needs, and the needed names, sorted. */
export interface Needed {
  readonly cell: string
  readonly names: readonly string[]
}

/** The latest run of a cell. */
export interface CellRun {
  /** Sequence number of the run within its notebook's session. */
  readonly serial: number
  /**
   * Text of the cell at the time of the run; `undefined` if the kernel of the run has ended, because no text matches
   * then.
   */
  readonly text: string | undefined
  /** Cells that the run used, with the numbers of their runs, in the order of first use. */
  readonly used: readonly (Needed & { readonly serial: number })[]
  readonly files: readonly ReadFile[]
  /** True if the cell's names have their values: the cell ran to its end, and its kernel still exists. */
  readonly usable: boolean
}

/** Cells that a cell needs at run time, with the names that it uses from each. */
export function neededCells(cell: LinkedCell): Needed[] {
  const names = new Map<string, string[]>()
  for (const { name, cell: from, typeOnly } of cell.uses) {
    if (!typeOnly) appendTo(names, from, name)
  }
  return [...names].map(([from, used]) => ({ cell: from, names: used.sort() }))
}

/** Ids of the cells whose latest run matches their text, their used cells and their files. */
export function freshCells(cells: readonly LinkedCell[], runs: ReadonlyMap<string, CellRun>): Set<string> {
  const fresh = new Set<string>()
  for (const cell of cells) {
    const run = runs.get(cell.id)
    if (!run || run.text !== cell.text || run.files.some(isChanged)) continue
    const needed = neededCells(cell)
    const same = needed.every(({ cell: id, names }, index) => {
      const used = run.used[index]
      return (
        used?.cell === id && used.names.join() === names.join() && fresh.has(id) && runs.get(id)?.serial === used.serial
      )
    })
    if (same && needed.length === run.used.length) fresh.add(cell.id)
  }
  return fresh
}

/** Files that the latest runs of a cell, and of all cells that it needs, have imported. */
export function filesOf(cell: LinkedCell, runs: ReadonlyMap<string, CellRun>): ReadFile[] {
  const cells = new Set([cell.id, ...neededCells(cell).map((needed) => needed.cell)])
  for (const id of cells) for (const used of runs.get(id)?.used ?? []) cells.add(used.cell)
  const files = [...cells].flatMap((id) => runs.get(id)?.files ?? [])
  return distinctBy(files, (file) => `${file.modified} ${file.path}`)
}

const isChanged = ({ path, modified }: ReadFile): boolean => modifiedTime(path) !== modified

/**
 * Cells to run, in the order of the notebook: the requested cells, and the cells they need that are stale or have no
 * values.
 */
export function planRun(
  cells: readonly LinkedCell[],
  runs: ReadonlyMap<string, CellRun>,
  requested: ReadonlySet<string>,
): LinkedCell[] {
  const fresh = freshCells(cells, runs)
  // Cells without valid values. A cell that runs again makes the values of the cells that use it invalid.
  const invalid = new Set<string>()
  for (const cell of cells) {
    const valid = fresh.has(cell.id) && runs.get(cell.id)?.usable && !requested.has(cell.id)
    if (!valid || neededCells(cell).some(({ cell: id }) => invalid.has(id))) invalid.add(cell.id)
  }
  const plan = new Set(requested)
  for (const cell of cells.toReversed()) {
    if (!plan.has(cell.id)) continue
    for (const { cell: id } of neededCells(cell)) if (invalid.has(id)) plan.add(id)
  }
  return cells.filter(({ id }) => plan.has(id))
}

/** For each cell, a hash of its text and of the cells that it needs. It does not depend on ids or on other cells. */
export function codeKeys(cells: readonly LinkedCell[]): ReadonlyMap<string, string> {
  const keys = new Map<string, string>()
  for (const cell of cells) {
    const needed = neededCells(cell).map(({ cell: id, names }) => [names, keys.get(id)])
    const parts = JSON.stringify([cell.text.replaceAll('\r\n', '\n'), needed])
    keys.set(cell.id, createHash('sha1').update(parts).digest('base64'))
  }
  return keys
}
