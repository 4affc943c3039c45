/**
 * Finds the cells that may run automatically, because they have no side effects. This is not a sandbox,
 * because the workspace is trusted. It prevents half-typed code from deleting files.
 */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readText } from '../../../../notebooks/format/encoding.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { traitsOf } from '../../../common/util/globals.js'
import { analyseCells, type LinkedCell, type ParsedCell } from '../cells.js'
import { codeCellsOf, isNotebook } from '../notebookFile.js'
import { findImport } from '../project/findImport.js'
import { isCode } from '../project/importGraph.js'
import { isXState } from '../project/xstateCopy.js'

/**
 * @param cells all code cells of a notebook, in their order
 * @param folder folder of the notebook
 * @param seen files that import this notebook, and count as harmless here
 * @returns ids of the cells that only compute, and that use only other cells of this kind
 */
export function harmlessCells(
  cells: readonly LinkedCell[],
  folder: string,
  seen: ReadonlySet<string> = new Set(),
): ReadonlySet<string> {
  const harmless = new Set<string>()
  for (const cell of cells) {
    const own = new Set(cell.uses.map(({ name }) => name))
    const needs = cell.uses.filter(({ typeOnly }) => !typeOnly).every(({ cell: from }) => harmless.has(from))
    if (needs && cell.syntax.length === 0 && computesOnly(cell, own, join(folder, 'notebook'), new Set(seen)))
      harmless.add(cell.id)
  }
  return harmless
}

/**
 * True if code uses only values that it declares or imports, known names, and globals that are harmless for this use.
 * @param known names that other cells declare
 */
export const usesHarmlessNames = (
  { references, reachesOut }: ParsedCell,
  known: ReadonlySet<string>,
  use: 'typing' | 'caching',
): boolean =>
  !reachesOut &&
  references.every(
    ({ name, typeOnly, meaning }) =>
      typeOnly || meaning === 'type' || known.has(name) || name === 'arguments' || traitsOf(name)[use],
  )

function computesOnly(text: ParsedCell, known: ReadonlySet<string>, importer: string, seen: Set<string>): boolean {
  return (
    usesHarmlessNames(text, known, 'typing') &&
    text.imports.every(
      ({ specifier, typeOnly, dynamic }) => typeOnly || (!dynamic && isHarmless(specifier, importer, seen)),
    )
  )
}

/** The latest analysis of each imported file, because every keystroke asks again for each cell that imports it. */
const analysed = new Map<string, LinkedCell[]>()

/** True if loading a module only computes. */
export function isHarmless(specifier: string, importer: string, seen = new Set<string>()): boolean {
  if (specifier === 'protocol-notebook' || specifier === 'node:timers/promises' || isXState(specifier)) return true
  const found = findImport(specifier, importer)
  if (found.kind !== 'file') return false
  const { path } = found
  if (!isCode(found) || seen.has(path)) return true
  const text = unlessThrown(() => readText(readFileSync(path), path))
  if (text === undefined) return false
  seen.add(path)
  const cells = analyseCells(isNotebook(path) ? codeCellsOf(text) : [{ id: path, text }], analysed.get(path))
  analysed.set(path, cells)
  if (!isNotebook(path)) return computesOnly(cells[0], new Set(), path, seen)
  return harmlessCells(cells, dirname(path), seen).size === cells.length
}
