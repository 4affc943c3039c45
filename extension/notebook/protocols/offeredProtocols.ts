/** Finds the protocols of a notebook that a new cell can refer to. */
import type { CellFacts } from '../../../server/common/wire/editor/cellFacts.js'

/** A line of a cell. Both count from 0, and only code cells count. */
export interface CellLine {
  readonly cell: number
  readonly line: number
}

export interface OfferedProtocol {
  /** A variable such as `raft`, or a call such as `generals(2)`. */
  readonly subject: string
  /** Index of the cell that declares the variable. Without one, of the first cell that runs the subject. */
  readonly cell: number
}

/** Other functions also take a scenario, or a function that makes protocols. */
const takingProtocols = ['check', 'doubt', 'explore']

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
