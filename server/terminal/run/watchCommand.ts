/** `protocol-notebook run --watch`: runs notebooks, and then again those that a change concerns. */
import { resolve } from 'node:path'
import { chosenNotebooks } from '../chosenNotebooks.js'
import type { CommandLineOptions } from '../commandLineOptions.js'
import type { RunCommand } from '../commands.js'
import { notebookPaths } from '../notebookPaths.js'
import type { ExitCode } from '../result.js'
import { run } from './runCommand.js'
import { WatchedFiles } from './watchedFiles.js'

/** Runs until the user interrupts the program. A change interrupts a run, because its results are out of date. */
export async function runAndWatch(command: RunCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { signal, errors } = options
  const { changedSince: _, shard: __, ...plain } = command
  let outdated = new AbortController()
  const watched = new WatchedFiles(() => outdated.abort())
  try {
    let due = chosenNotebooks(command)
    if (typeof due === 'string') return await run(command, options)
    while (!signal.aborted) {
      watched.watch(notebookPaths(command.files))
      outdated = new AbortController()
      if (due.length > 0)
        await run({ ...plain, files: due }, { ...options, signal: AbortSignal.any([signal, outdated.signal]) })
      const isOutdated = outdated.signal.aborted
      const unfinished: readonly string[] = isOutdated ? due : []
      if (!signal.aborted)
        errors.write(isOutdated ? 'A file has changed.\n' : 'Waiting for changes. Ctrl+C ends the program.\n')
      const changed = await watched.changes(signal)
      const paths = new Set([...unfinished, ...changed].map((notebook) => resolve(notebook)))
      const chosen = chosenNotebooks(command)
      due = typeof chosen === 'string' ? [] : chosen.filter((notebook) => paths.has(resolve(notebook)))
    }
    return 130
  } finally {
    watched.close()
  }
}
