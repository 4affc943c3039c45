/** The CLI `protocol-notebook`. */

import { printable } from '../../common/util/printable.js'
import { help } from './arguments/help.js'
import { parseCommandLine } from './arguments/parse.js'
import { runCommand } from './arguments/table.js'
import type { CommandLineOptions } from './commands.js'
import type { ExitCode } from './result.js'

/** @returns the exit code of the CLI */
export async function commandLine(options: CommandLineOptions): Promise<ExitCode> {
  const { args, version, out, errors } = options
  const command = parseCommandLine(args)
  switch (command.type) {
    case 'help':
      out.write(help(command.command))
      return 0
    case 'version':
      out.write(`${version}\n`)
      return 0
    case 'wrong':
      errors.write(`protocol-notebook: ${printable(command.message)}\n`)
      return 2
    default:
      return runCommand(command, options)
  }
}
