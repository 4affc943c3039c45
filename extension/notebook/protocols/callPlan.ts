/** Plans the cell that a lens adds: which protocols it can refer to, where it belongs, and what it must import. */
import { takeWhile } from 'es-toolkit'
import type { CellFacts } from '../../../server/common/editor/cellFacts.js'

export type LensFunction = 'check' | 'doubt' | 'explore' | 'play' | 'simulate'

/** Name of the whole library, for a notebook that has a `check` or a `simulate` of its own. */
const namespace = 'protocolNotebook'

const declaring = (name: string) => (cell: CellFacts) => cell.declared.includes(name)

/** Those of the cells below a variable's cell that come before it is declared again. */
export function cellsSeeing<Cell extends CellFacts>(variable: string, below: readonly Cell[]): Cell[] {
  const end = below.findIndex(declaring(variable))
  return below.slice(0, end < 0 ? undefined : end)
}

/**
 * The last of the mere calls with a protocol that directly follow its cell, such as those of other lenses. Anything
 * further down may belong to the text around it, as an exercise does.
 */
export function lastRunOf<Cell extends CellFacts>(variable: string, below: readonly Cell[]): Cell | undefined {
  const isCall = ({ variables, runs }: Cell) =>
    variables.length === 0 && runs.some(({ subject }) => subject === variable)
  return takeWhile(cellsSeeing(variable, below), isCall).at(-1)
}

/**
 * How a new cell refers to the function `name`, and the import with which it must begin. Extending an existing import
 * would make results stale.
 */
export function planCall(name: LensFunction, above: readonly CellFacts[]): { callee: string; imports?: string } {
  const own = above.findLast(declaring(name))
  const isLibrarys = !own || own.imported.includes(name)
  const [callee, declared, clause] = isLibrarys
    ? [name, name, `{ ${name} }`]
    : [`${namespace}.${name}`, namespace, `* as ${namespace}`]
  const source = above.findLast(declaring(declared))
  // To use the import of a cell that only makes a call, the new cell would have to wait for that call.
  const needsImport = !source || (source.awaits && source.declared.length === 1)
  return needsImport ? { callee, imports: `import ${clause} from 'protocol-notebook'` } : { callee }
}

/** A line of a cell. Both count from 0, and only code cells count. */
export interface CellLine {
  readonly cell: number
  readonly line: number
}

interface OfferedProtocol {
  /** A variable such as `raft`, or a call such as `generals(2)`. */
  readonly subject: string
  /** Index of the cell that declares the variable. Without one, of the first cell that runs the subject. */
  readonly cell: number
}

/** Other functions also take a scenario, or a function that makes protocols. */
const takingProtocols = ['check', 'doubt', 'explore', 'play']

/** The protocols that cells declare or check, the one nearest to the cursor first. */
export function offeredProtocols(cells: readonly CellFacts[], cursor: CellLine): OfferedProtocol[] {
  const mentions = cells.flatMap((facts, cell) => mentionsIn(facts).map((mention) => ({ ...mention, cell })))
  const cellsAway = ({ cell }: CellLine) => Math.abs(cell - cursor.cell)
  const linesAway = ({ cell, line }: CellLine) => (cell === cursor.cell ? Math.abs(line - cursor.line) : 0)
  // The sort is stable, so a cell above the cursor precedes one that is as far below it.
  const nearestFirst = mentions.toSorted((a, b) => cellsAway(a) - cellsAway(b) || linesAway(a) - linesAway(b))
  const offered = new Map<string, OfferedProtocol>()
  for (const { subject, cell } of nearestFirst) {
    if (offered.has(subject)) continue
    const declaring = cells.slice(0, cell + 1).findLastIndex(({ declared }) => declared.includes(subject))
    const first = mentions.find((each) => each.subject === subject)?.cell ?? cell
    offered.set(subject, { subject, cell: declaring < 0 ? first : declaring })
  }
  return [...offered.values()]
}

const mentionsIn = ({ variables, runs }: CellFacts): { subject: string; line: number }[] => [
  ...variables
    .filter(({ kind }) => kind === 'protocol' || kind === 'variant')
    .map(({ name, line }) => ({ subject: name, line })),
  ...runs.filter(({ name, isLocal }) => takingProtocols.includes(name) && !isLocal),
]
