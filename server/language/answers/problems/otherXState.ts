/** Finds the imports of a cell that lead to a version of XState that is not supported. */
import { dirname } from 'node:path'
import { isSupported } from '../../../../protocols/model/validation/xstateVersions.js'
import type { LinkedCell } from '../../cells.js'
import { type Found, findImport } from '../../project/findImport.js'
import { importGraphOf } from '../../project/importGraph.js'
import { isXState, xstateAt } from '../../project/xstateCopy.js'
import type { CellProblem } from '../../questions.js'

/**
 * The first import of a file that uses an unsupported XState, with the same message that running the cell gives.
 * @param path path of the cell's module
 */
export function otherXStateIn({ imports }: LinkedCell, path: string): CellProblem | undefined {
  for (const { specifier, typeOnly, start, end } of imports) {
    if (typeOnly || specifier === 'protocol-notebook' || isXState(specifier)) continue
    const refused = xstatesOf(findImport(specifier, path)).find((each) => each.kind === 'refused')
    if (refused) {
      const { message } = refused
      return { start, end, message, code, severity: 'error', unnecessary: false, deprecated: false, related: [] }
    }
  }
  return undefined
}

/** TypeScript's "Cannot find module". Runs omit this code from their type errors, and report the import themselves. */
const code = 2307

/**
 * The XState imports reachable from an imported file. Following all imports on each keystroke is too slow, so this is
 * empty unless an unsupported version is installed near the file.
 */
function xstatesOf(found: Found): Found[] {
  const copy = found.kind === 'file' ? xstateAt(dirname(found.path)) : undefined
  if (found.kind !== 'file' || !copy || isSupported(copy.version)) return []
  return importGraphOf(found.path).others.flatMap(([specifier, meant]) => (isXState(specifier) ? meant : []))
}
