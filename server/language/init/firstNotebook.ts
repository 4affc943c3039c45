/** The first notebook of a machine, for `protocol-notebook init` and the code lens. Nothing is evaluated or written. */
import { basename, dirname, join } from 'node:path'
import type { FirstNotebook, MachineChoice } from '../../wire/editor/firstNotebook.js'
import type { NotebookProgram } from '../types/notebookProgram.js'
import { type FoundMachine, machinesIn, plainMachine, uses } from './fileMachines.js'
import { notebookText } from './notebookText.js'
import { proposalFor } from './proposal.js'
import { Study } from './study.js'

/** @param notebook an empty notebook beside the machine's file */
export function firstNotebookIn(notebook: NotebookProgram, { path, machine: name }: MachineChoice): FirstNotebook {
  notebook.include(path)
  const { program } = notebook
  const file = program.getSourceFile(path)
  if (!file) return { machines: [] }
  const study = new Study(program, file)
  const all = machinesIn(file, study.code)
  const usable = all.filter(({ obstacle }) => !obstacle)
  const isMeant = (each: FoundMachine) => name === undefined || each.name === name || each.exportedAs === name
  const matching = (usable.some(isMeant) ? usable : all).filter(isMeant)
  const outermost = matching.filter((each) => !matching.some((other) => other !== each && uses(other, each)))
  const meant = outermost.length === 1 ? outermost : matching
  const [found] = meant
  if (meant.length !== 1 || found.obstacle) return { machines: (found ? meant : all).map(plainMachine) }
  const stem = basename(path).replace(/\.[^.]+$/, '')
  return {
    path: join(dirname(path), `${stem}${usable.length > 1 ? `.${found.name}` : ''}.protocol.md`),
    text: notebookText(proposalFor(study, found)),
  }
}
