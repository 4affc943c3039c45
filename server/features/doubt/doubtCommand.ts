/** `protocol-notebook doubt FILE`: doubts a protocol of the notebook. */

import type { Runner } from '../../frontends/terminal/commands.js'
import { type AddedCells, cellFor, doubtingText } from '../../frontends/terminal/run/addedCells.js'
import { run } from '../../frontends/terminal/run/runCommand.js'
import type { DoubtCommand } from './arguments.js'

export const runDoubt: Runner<DoubtCommand> = (command, options) => {
  const textOf = (constant: string) => doubtingText(constant, command)
  const added: AddedCells = (cells) => cellFor(cells, command.protocol, 'to doubt', textOf)
  return run({ ...command, type: 'adding', added }, options)
}
