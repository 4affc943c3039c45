/** Chooses protocols of a notebook, and the cells that check them. */

import { dirname } from 'node:path'
import ts from 'typescript'
import { callsAny } from '../../common/editor/cellFacts.js'
import { cellFunctions } from '../../common/report/tools.js'
import { machineIndexOf } from '../../frontends/terminal/machineIndexOf.js'
import type { FileCell } from '../../frontends/terminal/notebookFile.js'
import { neededCells } from '../../runtime/execution/freshness.js'
import { calledBy, factsOf } from '../../runtime/language/cellFacts.js'
import { analyseCells } from '../../runtime/language/cells.js'
import type { DeclaredReplay, MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import type { DeclaredProtocol } from '../../runtime/language/machines/reading/declaredProtocol.js'
import { withChangingCells } from '../../runtime/language/sideEffects/neededCells.js'
import { type Chosen, type Notebook, Refusal, withCell } from './notebooks.js'

/** A protocol that is held in a constant, so that a cell can refer to it. */
export interface NamedProtocol {
  readonly constant: string
  readonly declared: DeclaredProtocol
}

/** Protocols that cells of the notebook declare as constants. */
export const namedProtocols = ({ protocols }: MachineIndex, { cells }: Notebook): NamedProtocol[] =>
  protocols.flatMap((declared) => {
    const { variable, source, node } = declared
    const isConstant = ts.isVariableDeclaration(node.parent) && cells.some(({ id }) => id === source)
    return variable && isConstant ? [{ constant: variable.name, declared }] : []
  })

/**
 * The protocol that an assistant means by its constant or a part of its name. Default: the only one.
 * @throws Refusal if there is none, or if there are several
 */
export function meantProtocol(all: readonly NamedProtocol[], wanted: string | undefined): NamedProtocol {
  const titleOf = ({ declared }: NamedProtocol) => declared.title?.name
  const named = wanted?.toLowerCase()
  const fitting =
    named === undefined
      ? all
      : (all.find(({ constant }) => constant === wanted) ??
        all.find((each) => titleOf(each) === wanted) ??
        all.filter((each) => titleOf(each)?.toLowerCase().includes(named)))
  const found = [fitting].flat()
  if (found.length === 1) return found[0]
  const known = all.map((each) => `${each.constant}${titleOf(each) ? ` ("${titleOf(each)}")` : ''}`).join(', ')
  if (!known)
    throw new Refusal('No cell of this notebook declares a protocol as a constant: const queue = protocol({ ... }).')
  throw new Refusal(
    found.length === 0 ? `There is no protocol "${wanted}"; there are ${known}.` : `Say which \`protocol\`: ${known}.`,
  )
}

/**
 * Cells that check a protocol, or all protocols. If the notebook has no checks, a cell with checks is added.
 * @param parts folder with the sources of the library's machines
 */
export function checkingCells(notebook: Notebook, wanted: string | undefined, parts: string): Chosen {
  const index = machineIndexOf(notebook.cells, parts)
  const all = namedProtocols(index, notebook)
  const checks = [...index.checks, ...index.replays]
  if (wanted !== undefined) {
    const isWanted = ({ protocol }: DeclaredReplay) =>
      protocol?.variable?.name === wanted || protocol?.title?.name.toLowerCase() === wanted.toLowerCase()
    const sources = new Set(checks.filter(isWanted).map(({ source }) => source))
    const asked = notebook.cells.filter(({ id }) => sources.has(id))
    return withoutOtherRuns(asked.length > 0 ? { notebook, asked } : withChecks(notebook, [meantProtocol(all, wanted)]))
  }
  if (checks.length === 0 && all.length > 0) return withoutOtherRuns(withChecks(notebook, all))
  return withoutOtherRuns({ notebook, asked: withoutSimulations(notebook, index) })
}

function withChecks(notebook: Notebook, protocols: readonly NamedProtocol[]): Chosen {
  const calls = protocols.map(({ constant }) => `await checkProtocol(${constant})`)
  return withCell(notebook, ["import { check as checkProtocol } from 'protocol-notebook'", ...calls].join('\n'))
}

/** Appends the assistant's cell to the notebook, and imports functions such as `check` if no cell does. */
export function withOwnCell(notebook: Notebook, text: string): Chosen {
  const own = withCell(notebook, text)
  const cell = analyseCells(own.notebook.cells).at(-1)
  const isMissing = (name: string) => !cell?.visible.has(name) && cell?.references.some((each) => each.name === name)
  const missing = cellFunctions.filter(isMissing).join(', ')
  // Put the import on the cell's first line, so that errors keep their line numbers.
  return missing ? withCell(notebook, `import { ${missing} } from 'protocol-notebook'; ${text}`) : own
}

/**
 * The notebook without the runs of cells that nobody asks for. These cells only give their names to others or change
 * values, and their own checks would take time.
 */
export function withoutOtherRuns({ notebook, asked }: Chosen): Chosen {
  const cells = notebook.cells.map((cell) => (asked.includes(cell) ? cell : { ...cell, text: withoutRuns(cell.text) }))
  return {
    notebook: { ...notebook, cells },
    asked: withChangingCells(cells, asked, { folder: dirname(notebook.path) }),
  }
}

/** Replaces statements such as `await check(queue)` by spaces, so that all other text keeps its place. */
function withoutRuns(text: string): string {
  const file = ts.createSourceFile('cell.ts', text, ts.ScriptTarget.ESNext)
  let left = text
  for (const statement of file.statements) {
    if (!cellFunctions.some((name) => name === calledBy(statement))) continue
    const [start, end] = [statement.getStart(file), statement.end]
    left = left.slice(0, start) + text.slice(start, end).replace(/[^\r\n]/g, ' ') + left.slice(end)
  }
  return left
}

/** The notebook's cells, excluding both the cells that only simulate or doubt and those that use their results. */
function withoutSimulations({ cells }: Notebook, { checks, replays }: MachineIndex): FileCell[] {
  const checking = new Set([...checks, ...replays].map(({ source }) => source))
  const left = new Set<string>()
  for (const cell of analyseCells(cells)) {
    const needsLeft = neededCells(cell).some((needed) => left.has(needed.cell))
    if (!checking.has(cell.id) && (callsAny(factsOf(cell), 'simulate', 'sweep', 'drive', 'doubt') || needsLeft))
      left.add(cell.id)
  }
  return cells.filter(({ id }) => !left.has(id))
}
