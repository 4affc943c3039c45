/** Decides where the cell that a lens adds belongs, and what has to be imported for it. */
import type { CellFacts } from '../../../server/common/wire/editor/cellFacts.js'

const lensFunctions = ['check', 'doubt', 'explore', 'simulate'] as const
export type LensFunction = (typeof lensFunctions)[number]

/** Name of the whole library, for a notebook that has a `check` or a `simulate` of its own. */
const namespace = 'protocolNotebook'

const declaring = (name: string) => (cell: CellFacts) => cell.declared.includes(name)

/** Those of the cells below a variable's cell that come before it is declared again. */
export function cellsSeeing<Cell extends CellFacts>(variable: string, below: readonly Cell[]): Cell[] {
  const end = below.findIndex(declaring(variable))
  return below.slice(0, end < 0 ? undefined : end)
}

/** The last cell that runs a protocol, among the cells below the protocol's. */
export const lastRunOf = <Cell extends CellFacts>(variable: string, below: readonly Cell[]): Cell | undefined =>
  cellsSeeing(variable, below).findLast(({ runs }) => runs.some(({ subject }) => subject === variable))

/**
 * How a new cell refers to the function `name`, and the cell of imports that it needs, which serves all lenses.
 * Extending an existing import would make results stale. An import beside the call would make later cells depend on
 * that call.
 */
export function planCall(name: LensFunction, above: readonly CellFacts[]): { callee: string; imports?: string } {
  const isFree = (each: string) => !above.some(declaring(each))
  if (isFree(name))
    return { callee: name, imports: `import { ${lensFunctions.filter(isFree).join(', ')} } from 'protocol-notebook'` }
  if (above.findLast(declaring(name))?.imported.includes(name)) return { callee: name }
  const callee = `${namespace}.${name}`
  return isFree(namespace) ? { callee, imports: `import * as ${namespace} from 'protocol-notebook'` } : { callee }
}
