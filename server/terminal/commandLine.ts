/** The program `protocol-notebook`. */
import { parseCommandLine } from './arguments.js'
import type { CommandLineOptions } from './commandLineOptions.js'
import { help } from './help.js'
import { merge } from './mergeCommand.js'
import { findProblems } from './problems/problemsCommand.js'
import type { ExitCode } from './result.js'
import { run } from './run/runCommand.js'
import { runAndWatch } from './run/watchCommand.js'

/** @returns the exit code of the program */
export async function commandLine(options: CommandLineOptions): Promise<ExitCode> {
  const { args, version, out, errors, signal } = options
  const [name, ...others] = args
  if (!others.includes('--help')) {
    // The other commands need no engines in this process.
    if (name === 'node') return (await import('../nodes/nodeCommand.js')).runNode(others, { signal })
    if (name === 'cluster') return (await import('../nodes/clusterCommand.js')).runCluster(others, { signal })
    if (name === 'worker') return (await import('../execution/cluster/workerCommand.js')).runWorker(others, options)
    if (name === 'init') return (await import('./initCommand.js')).init(others, options)
    if (name === 'tla') return (await import('./tlaCommand.js')).writeTla(others, options)
  }
  const command = parseCommandLine(args)
  switch (command.type) {
    case 'help':
      out.write(help)
      return 0
    case 'version':
      out.write(`${version}\n`)
      return 0
    case 'wrong':
      errors.write(`protocol-notebook: ${command.message} See protocol-notebook --help.\n`)
      return 2
    case 'run':
      return command.watch ? runAndWatch(command, options) : run(command, options)
    case 'simulate':
    case 'validate':
      return run(command, options)
    case 'mcp':
      await options.serveAssistants(command, options)
      return 0
    case 'merge':
      return merge(command, options)
    case 'lint':
    case 'types':
      return findProblems(command, options)
  }
}
