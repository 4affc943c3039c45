/** `protocol-notebook run --watch`: runs notebooks, and reruns those that a change affects. */

import { relative, resolve } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { unlessThrown } from '../../../common/util/errors.js'
import { printable } from '../../../common/util/printable.js'
import type { RunCommand } from '../arguments/coreRows.js'
import { userCacheFolder } from '../cache/cacheFolder.js'
import { chosenNotebooks } from '../chosenNotebooks.js'
import type { CommandLineOptions } from '../commands.js'
import { WatchedFiles } from '../dependencies/watchedFiles.js'
import { notebookPaths } from '../notebookPaths.js'
import type { ExitCode } from '../result.js'
import { run } from './runCommand.js'

/** Minimum polling interval. It is longer than the several steps in which an editor saves a file. */
const pauseMs = 100
/** Maximum share of one CPU spent on polling. In a large project, the interval grows to stay below it. */
const lookingShare = 0.05

/** Runs until the user interrupts the CLI. A change of code interrupts a run, because its results are out of date. */
export async function runAndWatch(command: RunCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { signal, errors, cacheFolder, summaryFile } = options
  const { changedSince: _, shard, ...plain } = command
  const say = (line: string) => signal.aborted || errors.write(`${printable(line)}\n`)
  const reports = [...command.reporters.map(({ file }) => file), command.traces?.folder, summaryFile]
  const watched = new WatchedFiles(
    [...reports, cacheFolder, userCacheFolder()].flatMap((path) => (path === undefined ? [] : resolve(path))),
    (path) => say(`${relative('', path)} changed during two runs, so it counts as their output.`),
  )
  const withNewCode = () => watched.withNewCode(notebooksNow(command))
  watched.renew(notebooksNow(command))
  const first = chosenNotebooks(command)
  if (typeof first === 'string') return run(command, options)
  for (let due = first; !signal.aborted;) {
    const over = new AbortController()
    const untilOver = AbortSignal.any([signal, over.signal])
    const outdated = lookUntilFound(withNewCode, untilOver).finally(() => over.abort())
    if (due.length > 0) await run({ ...plain, files: due }, { ...options, signal: untilOver })
    over.abort()
    const changed = new Set([...((await outdated).length > 0 ? due : []), ...watched.withNewData(due)])
    say(changed.size > 0 ? 'A file has changed.' : 'Waiting for changes. Press Ctrl+C to quit.')
    if (changed.size === 0) {
      await pause(pauseMs, signal)
      watched.skipOutputs()
      const found = await lookUntilFound(() => [...withNewCode(), ...watched.withNewData([])], signal)
      for (const notebook of found) changed.add(notebook)
    }
    await pause(pauseMs, signal)
    if (signal.aborted) break
    const all = notebooksNow(command)
    for (const notebook of watched.withNewCode(all)) changed.add(notebook)
    const concerned = all.filter((notebook) => changed.has(notebook))
    watched.renew(concerned)
    const own = shard ? chosenNotebooks(command) : all
    due = typeof own === 'string' ? concerned : concerned.filter((notebook) => own.includes(notebook))
  }
  return 130
}

function notebooksNow(command: RunCommand): string[] {
  // Retry if a folder was removed while it was being listed.
  return unlessThrown(() => notebookPaths(command.files)) ?? notebookPaths(command.files)
}

/** Polls until `look` finds something. @returns an empty list if the signal aborts first */
async function lookUntilFound(look: () => string[], signal: AbortSignal): Promise<string[]> {
  for (let tookMs = 0; await pause(Math.max(pauseMs, tookMs / lookingShare), signal);) {
    const start = performance.now()
    const found = look()
    if (found.length > 0) return found
    tookMs = performance.now() - start
  }
  return []
}

/** @returns false if the signal has ended the pause */
const pause = (milliseconds: number, signal: AbortSignal): Promise<boolean> =>
  delay(milliseconds, true, { signal }).catch(() => false)
