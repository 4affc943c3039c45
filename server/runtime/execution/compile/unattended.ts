/** Finds the cells that may run again by themselves after an edit, if the author has asked for that. */

import { callsAny } from '../../../common/editor/cellFacts.js'
import { toolsWith } from '../../../common/report/tools.js'
import { factsOf } from '../../language/cellFacts.js'
import type { LinkedCell } from '../../language/cells.js'

/** Calls that start programs, write files or send requests. Half-typed arguments could do harm there. */
const effects = [...toolsWith('hasEffects'), 'fetch']
const effectModules = /^(?:node:)?(?:fs|child_process|cluster|net|tls|dgram|http[s2]?)(?:\/|$)/

/**
 * Ids of the cells that are safe to rerun automatically: neither they nor the cells that they need have syntax errors,
 * start programs, write files or use the network.
 */
export function unattendedCells(cells: readonly LinkedCell[]): ReadonlySet<string> {
  const found = new Set<string>()
  for (const { id, tree, syntax, imports, uses } of cells) {
    const acts =
      callsAny(factsOf({ tree }), ...effects) ||
      imports.some(({ specifier, typeOnly }) => !typeOnly && effectModules.test(specifier))
    if (!acts && syntax.length === 0 && uses.every(({ cell, typeOnly }) => typeOnly || found.has(cell))) found.add(id)
  }
  return found
}
