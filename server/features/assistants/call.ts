/** A call of a tool: where it may look, and how it runs cells. */

import type { CellOutput } from '../../common/report/output.js'
import { isFollowing, isSimulating, type Progress } from '../../common/report/progress.js'
import { number, plural, shortened } from '../../common/util/amounts.js'
import { rowsText } from '../../common/wording/blocks/checkTable.js'
import { checkingText, followingText, simulatingText } from '../../common/wording/progress.js'
import type { FileCell } from '../../frontends/terminal/notebookFile.js'
import type { ErrorResult, NotebookResult } from '../../frontends/terminal/result.js'
import { CellsRun } from '../../frontends/terminal/run/cellsRun.js'
import { CollectedResult } from '../../frontends/terminal/run/collectedResult.js'
import { Heartbeat } from '../../frontends/terminal/run/heartbeat.js'
import { typeErrors } from '../../frontends/terminal/run/typeErrors.js'
import type { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import { type Notebook, placeText, Refusal, type Workspace } from './notebooks.js'
import type { Pages } from './pages.js'
import type { Traces } from './traces.js'

/** Parts of the product that the tools need. */
export interface AssistantOptions {
  /** File of the kernel's bundle. */
  readonly kernelPath: string
  readonly memoryLimitBytes: number
  /** Folder with the sources of the library's machines. */
  readonly parts: string
  /** Folder with the manual and the pages about rules, as in the package. */
  readonly root: string
  /** Returns the service that finds type errors. It starts with the first call. */
  readonly types: () => TypeService
  /** Returns false if the user does not trust the workspace. Then no cell runs. */
  readonly trusted: () => boolean
}

/** What the client supplies with each tool call. */
export interface CallContext {
  readonly workspace: Workspace
  /** Stops the call. */
  readonly signal: AbortSignal
  /** Receives a line about the progress of a long run. */
  readonly report: (text: string) => void
}

export interface Call extends CallContext {
  readonly options: AssistantOptions
  readonly traces: Traces
  readonly pages: Pages
}

/** Results of cells that have run. */
export interface Ran {
  readonly result: NotebookResult
  readonly outputs: readonly Exclude<CellOutput, { type: 'error' }>[]
  /** Sentences about the time limit and the cells that did not run, if the run stopped early. */
  readonly stopped?: string
  /** Errors of cells and types, with their places. */
  readonly errors?: readonly string[]
}

interface RunChoice {
  /** Time limit. Default: {@link defaultTimeoutSeconds}. */
  readonly seconds?: number | undefined
  /** True to report type errors, too. */
  readonly types?: boolean
}

/** Default time limit of a tool call. Many clients give up after a minute. */
const defaultTimeoutSeconds = 50

/** Maximum number of errors in an answer. */
const maxErrors = 8

/** Maximum length of each line of a multi-line error message. */
const maxCharacters = 240

/** Runs cells of a notebook, and the cells that they need. */
export async function runCells(
  { options, signal, report }: Call,
  notebook: Notebook,
  asked: readonly FileCell[],
  { seconds = defaultTimeoutSeconds, types = false }: RunChoice = {},
): Promise<Ran> {
  if (!options.trusted()) throw new Refusal('The workspace is not trusted, so nothing runs. The user has to trust it.')
  const collected = new CollectedResult(notebook.path)
  for (const { line, message } of notebook.warnings)
    collected.addError({ file: notebook.path, line: line + 1, name: 'InputError', message }, 2)
  const heartbeat = new Heartbeat(10_000, (_place, time) => report(`running for ${time} s`))
  const run = new CellsRun(
    notebook.cells,
    { ...options, signal, timeoutSeconds: seconds },
    {
      progress: (progress) => report(progressText(progress)),
      started: (place) => heartbeat.started(place),
      ended: (place) => heartbeat.ended(place),
    },
    collected,
  )
  const findTypeErrors = async () => {
    if (run.stopped.aborted) return
    const types = typesFor(notebook, options)
    for (const error of await typeErrors(types, notebook.path, notebook.cells, run.stopped, true))
      collected.addTypeError(error)
  }
  await run.run(asked, types ? findTypeErrors : undefined)
  heartbeat.stop()
  const { result } = collected.end()
  const errors = errorTexts(notebook, [...result.errors, ...result.typeErrors])
  const stopped = stoppedText(run.timedOut ? seconds : undefined, asked.filter(({ id }) => !run.began.has(id)).length)
  return {
    result,
    outputs: run.outputs.map(({ output }) => output),
    ...(stopped && { stopped }),
    ...(errors.length > 0 && { errors }),
  }
}

/** @param seconds time limit, if that has stopped the run @param left number of cells that did not run */
function stoppedText(seconds: number | undefined, left: number): string {
  const others = left > 0 ? ` ${plural(left, 'cell')} did not run: checks may be missing here.` : ''
  if (seconds === undefined) return others.trim()
  return `Stopped after ${seconds} s.${others} Give more \`seconds\`, or ask about one protocol.`
}

/** The last notebook of each type service. It stays open for fast follow-up calls; others are closed to save memory. */
const opened = new WeakMap<TypeService, string>()

function typesFor({ path }: Notebook, options: AssistantOptions): TypeService {
  const types = options.types()
  const before = opened.get(types)
  if (before !== undefined && before !== path) types.close(before)
  opened.set(types, path)
  return types
}

function errorTexts(notebook: Notebook, errors: readonly ErrorResult[]): string[] {
  const texts = errors.map((error) => `${placeText(notebook, error)}: ${error.name}: ${shortMessage(error.message)}`)
  const more = texts.length - maxErrors
  return [...texts.slice(0, maxErrors), ...(more > 0 ? [`and ${plural(more, 'more error')}`] : [])]
}

/** Shortens a TypeScript error to its first line and its last, which names the cause. */
function shortMessage(message: string): string {
  const [first, ...others] = message.split('\n')
  const last = others.at(-1)
  return last === undefined ? first : `${shortened(first, maxCharacters)} ... ${shortened(last.trim(), maxCharacters)}`
}

function progressText(progress: Progress): string {
  if (isSimulating(progress)) return `${progress.protocol}: ${simulatingText(progress)}`
  if (isFollowing(progress)) return `${progress.protocol}: ${followingText(progress)}`
  if ('table' in progress) return rowsText(progress.table)
  const states = `${number(progress.distinct)} states`
  return `${progress.protocol}: ${checkingText(progress, states, () => `${states}, depth ${progress.depth}`)}`
}
