/** `protocol-notebook validate FILE LOG`: compares a log with a protocol of the notebook. */

import { resolve } from 'node:path'
import type { Runner } from '../../frontends/terminal/commands.js'
import type { FileCell } from '../../frontends/terminal/notebookFile.js'
import { cellFor } from '../../frontends/terminal/run/addedCells.js'
import { run } from '../../frontends/terminal/run/runCommand.js'
import type { ValidateCommand } from './arguments.js'

export const runValidate: Runner<ValidateCommand> = (command, options) =>
  run({ ...command, type: 'adding', inputs: [command.log], added: (cells) => validatingCell(cells, command) }, options)

/** Cell that compares a log with a protocol, or an error message. */
export function validatingCell(
  cells: readonly FileCell[],
  { protocol, log, reading, follow }: Pick<ValidateCommand, 'log'> & Partial<ValidateCommand>,
): FileCell | string {
  const growing = follow ? ', { follow: true }' : ''
  const how = reading === undefined ? '' : `, ${reading}`
  return cellFor(cells, protocol, 'the log belongs to', (constant) =>
    [
      "import { conforms as holdsAgainst, openLog as readFrom } from 'protocol-notebook'",
      `await holdsAgainst(${constant}, await readFrom(${JSON.stringify(resolve(log))}${growing})${how})`,
    ].join('\n'),
  )
}
