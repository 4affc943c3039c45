/** Makes the cells that commands such as `simulate` add to a notebook. */

import type { CellVariable } from '../../../common/editor/cellFacts.js'
import { factsOf } from '../../../runtime/language/cellFacts.js'
import type { SimulateCommand } from '../arguments/coreRows.js'
import type { FileCell } from '../notebookFile.js'

/** Makes the cells that run instead of the whole notebook, after those that they depend on, or an error message. */
export type AddedCells = (cells: readonly FileCell[]) => FileCell | readonly FileCell[] | string

/** The variables of all cells, with their lines in the file. */
const variablesOf = (cells: readonly FileCell[]) =>
  cells.flatMap((cell) =>
    factsOf(cell).variables.map((each) => ({ ...each, id: cell.id, line: cell.line + each.line })),
  )

const isMeant = ({ name, title }: CellVariable, wanted: string | undefined): boolean =>
  wanted === undefined || wanted === name || wanted === title

const listOf = (variables: readonly CellVariable[]): string =>
  variables.map(({ name, title }) => (title ? `${name} ("${title}")` : name)).join(', ')

/** The scenarios to simulate, and the options of the simulation. */
export type Simulated = Pick<SimulateCommand, 'seed' | 'runs' | 'failFast'> & Partial<SimulateCommand>

/**
 * Cells that simulate scenarios, or an error message if there are none. A scenario is found by its constant or its
 * name, as in `const cutOff = scenario(raft, { name: 'cut off', ... })`.
 */
export function simulatingCells(
  cells: readonly FileCell[],
  { scenario: wanted, seed, runs, threads, only, failFast }: Simulated,
): FileCell[] | string {
  const declared = variablesOf(cells).filter(({ kind }) => kind === 'scenario')
  const chosen = declared.filter((each) => isMeant(each, wanted))
  if (declared.length === 0)
    return 'This notebook declares no scenario. Add one, as in const calm = scenario(protocol, { name: "calm", ... }).'
  if (chosen.length === 0) return `This notebook declares no scenario "${wanted}"; it has ${listOf(declared)}.`
  const how = JSON.stringify({ seed, runs, threads, only, failFast })
  return chosen.map(({ name, id, line }, index) => ({
    id: `${id}-simulated${index + 1}`,
    line,
    text: [
      "import { simulate as simulateScenario } from 'protocol-notebook'",
      `await simulateScenario(${name}.protocol, { scenario: ${name}, ...${how} })`,
    ].join('\n'),
  }))
}

/**
 * Finds a protocol by its constant or its name, as in `const raft = protocol({ name: 'Raft', ... })`, and makes a cell
 * for it that runs after the cells that it depends on. Returns an error message if there is not exactly one.
 *
 * @param purpose ends the question "which protocol ..."
 */
export function cellFor(
  cells: readonly FileCell[],
  wanted: string | undefined,
  purpose: string,
  textOf: (constant: string) => string,
): FileCell | string {
  // A function may make the protocol, so any variable can be asked for.
  const declared = variablesOf(cells).filter(({ kind, base, name }) => kind === 'protocol' || base || name === wanted)
  const chosen = declared.filter((each) => isMeant(each, wanted))
  const known = listOf(declared)
  const ifMade = 'If a function of yours makes the protocol, give the name of its constant to --protocol.'
  if (declared.length === 0)
    return `No constant of this notebook is declared as in const raft = protocol({ ... }). Declare one. ${ifMade}`
  if (chosen.length === 0) return `This notebook declares no protocol "${wanted}"; it has ${known}. ${ifMade}`
  if (chosen.length > 1) return `Say with --protocol which protocol ${purpose}: ${known}.`
  const [{ name, id, line }] = chosen
  return { id: `${id}-added`, line, text: textOf(name) }
}

/** For the command and for assistants. The text has one line, so that an error is reported at the protocol. */
export const doubtingText = (
  constant: string,
  { seconds, states, threads }: { readonly seconds?: number; readonly states?: number; readonly threads?: number },
): string =>
  `import { doubt as doubtProtocol } from 'protocol-notebook'; await doubtProtocol(${constant}, ${JSON.stringify({ seconds, states, threads })})`
