/** Cells whose diagnostics an edit of the notebook may change. */
import { getOrMake } from '../../common/util/collections.js'
import type { LinkedCell } from './cell.js'

/**
 * Ids of the cells whose diagnostics may have changed. First come the new cells and those with a new text. Then come
 * the cells that depend on them: their names come from other cells than before, they use a name of an affected cell, or
 * other cells started or stopped using one of their imports. Each group is in the order of the notebook.
 */
export function affectedCells(before: readonly LinkedCell[], after: readonly LinkedCell[]): string[] {
  const known = new Map(before.map((cell) => [cell.id, cell]))
  const edited: string[] = []
  const dependent: string[] = []
  const affected = new Set<string>()
  const imports = [importsUsedElsewhere(before), importsUsedElsewhere(after)] as const
  for (const cell of after) {
    const was = known.get(cell.id)
    if (was?.text !== cell.text) edited.push(cell.id)
    else if (origins(was) !== origins(cell) || cell.uses.some((use) => affected.has(use.cell))) dependent.push(cell.id)
    else if (imports[0].get(cell.id) !== imports[1].get(cell.id)) {
      // Only this cell's unused imports change. The cells that use it stay the same.
      dependent.push(cell.id)
      continue
    } else continue
    affected.add(cell.id)
  }
  return [...edited, ...dependent]
}

/** A comparison key for which cell declares each of this cell's free names. */
function origins({ uses, later }: LinkedCell): string {
  return JSON.stringify([uses, later].map((links) => links.map(({ name, cell }) => [name, cell])))
}

/** By cell id, a comparison key for the names that the cell imports and other cells use. */
function importsUsedElsewhere(cells: readonly LinkedCell[]): Map<string, string> {
  const used = usedElsewhere(cells)
  const names = ({ id, declarations }: LinkedCell) =>
    declarations.flatMap(({ name, imported }) => (imported && used.get(id)?.has(name) ? name : []))
  return new Map(cells.map((cell) => [cell.id, names(cell).join()]))
}

/** For each cell by its id, the names that it declares and other cells use. */
export function usedElsewhere(cells: readonly LinkedCell[]): ReadonlyMap<string, ReadonlySet<string>> {
  const used = new Map<string, Set<string>>()
  for (const { name, cell } of cells.flatMap(({ uses }) => uses)) getOrMake(used, cell, () => new Set()).add(name)
  return used
}
