/** The CLI `protocol-notebook`. */
import { printable, printableLines } from '../../common/wire/text/printable.js'
import { help } from './arguments/help.js'
import { parseCommandLine } from './arguments/parse.js'
import type { CommandLineOptions } from './commands.js'
import type { ExitCode } from './result.js'

/**
 * Each command loads only its own modules, so that the others do not slow its start.
 * @returns the exit code of the CLI
 */
export async function commandLine(options: CommandLineOptions): Promise<ExitCode> {
  const { args, version, out, errors, signal } = options
  const command = parseCommandLine(args)
  const fail = async (error: unknown): Promise<ExitCode> => {
    const { fault } = await import('../../features/programs/nodes/commandEnd.js')
    errors.write(`protocol-notebook: ${printableLines(fault(error))}\n`)
    return 2
  }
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
    case 'run':
    case 'doubt':
    case 'simulate':
    case 'validate':
      if (command.type === 'run' && command.watch)
        return (await import('./run/watchCommand.js')).runAndWatch(command, options)
      return (await import('./run/runCommand.js')).run(command, options)
    case 'mcp':
      await options.serveAssistants(command, options)
      return 0
    case 'merge':
      return (await import('./mergeCommand.js')).merge(command, options)
    case 'lint':
    case 'types':
      return (await import('./problemsCommand.js')).findProblems(command, options)
    case 'node':
      return (await import('../../features/programs/nodes/nodeCommand.js')).runNode(command, { signal })
    case 'cluster':
      return (await import('../../features/programs/nodes/clusterCommand.js')).runCluster(command, { signal })
    case 'worker':
      return (await import('../../features/cluster/workers/workerCommand.js')).runWorker(command, options)
    case 'history':
      return (await import('../../features/logs/historyCommand.js')).history(command, options).catch(fail)
    case 'grade':
      return (await import('../../features/grading/gradeCommand.js')).grade(command, options).catch(fail)
    case 'handout':
      return (await import('../../features/grading/handoutCommand.js')).handOut(command, options).catch(fail)
    case 'init':
      return (await import('../../features/init/initCommand.js')).init(command, options)
    case 'tla':
      return (await import('../../features/tla/tlaCommand.js')).writeTla(command, options).catch(fail)
  }
}
