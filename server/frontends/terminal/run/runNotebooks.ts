/** Runs several notebooks, some of them at the same time, and prints them in their order. */

import { setEnvironmentData } from 'node:worker_threads'
import { hasVerdicts } from '../../../common/report/progress.js'
import { appendTo } from '../../../common/util/collections.js'
import { bundleOf } from '../../../runtime/execution/bundles.js'
import { checksOnce, compilerPath, typesAreOff } from '../../../runtime/language/types/compilerPath.js'
import { TypeService } from '../../../runtime/language/types/typeServiceThread.js'
import type { RunCommand } from '../arguments/coreRows.js'
import type { RunningCommand } from '../arguments/options.js'
import { ResultCache } from '../cache/resultCache.js'
import type { CommandLineOptions } from '../commands.js'
import { closedOutput, interruption, pollSignals, stopOf, unexpected, until } from '../ending/ending.js'
import type { Reporting } from '../ending/reporting.js'
import type { FileCell } from '../notebookFile.js'
import type { Terminal } from '../terminal.js'
import { Heartbeat } from './heartbeat.js'
import { matchingCells } from './matchingCells.js'
import { notRun, type RanNotebook, type RunOptions, runNotebook } from './runNotebook.js'

/** A command that runs cells of its own in one notebook. */
interface AddingCommand extends RunningCommand, Pick<RunOptions, 'added' | 'follow'> {
  readonly type: 'adding'
  readonly file: string
  /** Other files that it reads. */
  readonly inputs?: readonly string[]
}

/** The cells that the text of `--grep` names, if it names something other than protocols. */
type NamedCells = (file: string, cells: readonly FileCell[], text: string) => readonly FileCell[] | undefined

export type NotebooksCommand = (RunCommand & { readonly namedCells?: NamedCells }) | AddingCommand

/**
 * Runs notebooks until the signal stops the run.
 * @returns the notebooks in the order of their files, also those that did not run
 */
export async function runNotebooks(
  files: readonly string[],
  command: NotebooksCommand,
  options: CommandLineOptions,
  reporting: Reporting,
): Promise<RanNotebook[]> {
  const { signal, types, ending } = options
  const { screen, texts, terminals } = reporting
  setEnvironmentData(checksOnce, files.length === 1)
  const services: TypeService[] = []
  // Notebooks that run at the same time would wait for each other if they shared one thread of TypeScript.
  const typeService = (job: number) => {
    services[job] ??= new TypeService({
      ...types,
      // Ctrl+C and `timeout` signal the compiler's process, too.
      failed: (message) => {
        if (!signal?.aborted) screen.notice(`warning: ${message}`)
      },
    })
    return services[job]
  }
  const runOptions = { ...runOptionsOf(command, options), isInteractive: screen.isInteractive }
  // With `--types fail`, a missing compiler is an error of each notebook.
  const skipsTypes = command.type === 'run' && command.types === 'report' && !compilerPath()
  if (skipsTypes) screen.notice(`warning: ${typesAreOff}`)
  const hasTypes = command.type === 'run' && command.types !== 'ignore' && !skipsTypes
  const turns = new InTurn()
  let count = 0
  const heartbeat = new Heartbeat(screen.heartbeatMs, (place, seconds) =>
    screen.running(place, seconds, files.length > 1 ? `${count} of ${files.length} notebooks are done` : undefined),
  )
  const notebooks: (RanNotebook | undefined)[] = []
  const runOne = async (file: string, index: number, job: number) => {
    const toAll = (to: Iterable<Terminal>, print: (text: Terminal) => void) =>
      turns.print(index, () => {
        heartbeat.rest()
        try {
          for (const text of to) print(text)
        } catch (error) {
          reporting.fail(unexpected(error))
        }
      })
    const how = { ...runOptions, ...(hasTypes && { types: () => typeService(job) }) }
    const notebook = await runNotebook(file, how, {
      output: (place, output) => {
        if ('report' in output && !texts.includes(screen)) screen.forgetReportsSoFar()
        toAll(texts, (text) => text.output(place, output))
      },
      error: (error, frames) => {
        if (signal.reason === closedOutput && error.name === interruption.name) return
        toAll(terminals, (text) => text.error(error, frames))
      },
      typeError: (error) => toAll(texts, (text) => text.typeError(error)),
      progress: (progress, place) =>
        turns.printNow(index, () => {
          if (hasVerdicts(progress) && texts.includes(screen)) screen.earlyVerdicts(place, progress)
          if ('report' in progress && progress.report) screen.reportSoFar(place, progress.report)
          screen.progress(progress)
        }),
      updated: (update) => toAll(terminals, (text) => text.updated(file, update)),
      warning: (subject, thrown) => reporting.warn(subject, thrown),
      started: (place) => heartbeat.started(place),
      ended: (place) => {
        heartbeat.ended(place)
        turns.printNow(index, () => screen.cellEnded())
      },
    })
    if (notebook) toAll(texts, (text) => text.summary(notebook.result))
    notebooks[index] = notebook
    count++
    turns.end(index)
  }
  const left = files.entries()
  const runSome = async (_: unknown, job: number) => {
    for (const [index, file] of left) {
      await pollSignals(signal)
      if (!signal.aborted) await runOne(file, index, job)
      else {
        notebooks[index] = notRun(file, stopOf(signal))
        turns.end(index)
      }
    }
  }
  await Promise.all(Array.from({ length: command.type === 'run' ? command.jobs : 1 }, runSome))
  heartbeat.stop()
  await until(ending?.hurry, Promise.all(services.map((service) => service.dispose())))
  return notebooks.flatMap((notebook) => notebook ?? [])
}

function runOptionsOf(
  command: NotebooksCommand,
  { kernelPath, signal, ending, parts, types, cacheFolder }: CommandLineOptions,
): RunOptions {
  const { memoryLimitBytes, timeoutSeconds } = command
  const common = {
    parts,
    kernelPath,
    memoryLimitBytes,
    signal,
    ...(ending && { hurry: ending.hurry }),
    ...(timeoutSeconds !== undefined && { timeoutSeconds }),
  }
  if (command.type === 'adding') return { ...common, added: command.added, follow: command.follow }
  const { grep, update, cache, namedCells } = command
  return {
    ...common,
    update,
    typesFail: command.types === 'fail',
    ...(grep !== undefined && {
      choose: (file, cells) => namedCells?.(file, cells, grep) ?? matchingCells(file, cells, grep, parts),
    }),
    ...(cache &&
      cacheFolder !== undefined && { cache: new ResultCache(cacheFolder, [kernelPath, types.worker].map(bundleOf)) }),
  }
}

/** Orders the output of notebooks that run in parallel, as if they ran one after the other. */
class InTurn {
  /** Index of the notebook that prints now. */
  #turn = 0
  /** Buffered output of the notebooks that wait for their turn, by notebook index. */
  readonly #waiting = new Map<number, (() => void)[]>()
  readonly #ended = new Set<number>()

  /** Prints now if the notebook has its turn, else later. @param index place of the notebook in the order */
  print(index: number, text: () => void): void {
    if (index === this.#turn) text()
    else appendTo(this.#waiting, index, text)
  }

  /** Prints if it is the notebook's turn, and otherwise drops the text. For progress, which would be stale later. */
  printNow(index: number, text: () => void): void {
    if (index === this.#turn) text()
  }

  /** The notebook prints nothing more, so the next one has its turn. */
  end(index: number): void {
    this.#ended.add(index)
    while (this.#ended.has(this.#turn)) {
      this.#turn++
      for (const text of this.#waiting.get(this.#turn) ?? []) text()
      this.#waiting.delete(this.#turn)
    }
  }
}
