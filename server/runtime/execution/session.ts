/**
 * Runs the cells of a notebook in a kernel process of its own. Both the language server and the command line use it.
 */

import { resolve } from 'node:path'
import { hasExerciseMark } from '../../../notebooks/format/index.js'
import { documentName, filePath } from '../../common/editor/fileAddress.js'
import type { KernelStatus, ReadFile } from '../../common/editor/messages.js'
import type { WalkAnswer, WalkRequest } from '../../common/report/exploring/exploring.js'
import type { Answers, AnswerTo, Inquiry } from '../../common/report/exploring/inspection.js'
import type { CellError, CellOutput } from '../../common/report/output.js'
import type { Progress } from '../../common/report/progress.js'
import type { LiveAnswer, LiveRequest } from '../../common/report/simulation/playback.js'
import { capital, plural } from '../../common/util/amounts.js'
import { unlessThrown } from '../../common/util/errors.js'
import { OpenRequests } from '../../common/util/openRequests.js'
import type { ShownBug } from '../../common/wording/fixes.js'
import { analyseCells, type CellSource, type LinkedCell, tooDeep } from '../language/cells.js'
import { answerTo } from './compile/answers.js'
import { compileCell, compileExpression } from './compile/compile.js'
import { withPlotted } from './compile/plotted.js'
import { explainError, syntaxErrorOf } from './errors/cellErrors.js'
import { ExerciseRun, withoutEarlyVerdicts } from './exerciseRun.js'
import { type CellRun, codeKeys, filesOf, freshCells, neededCells, planRun } from './freshness.js'
import type { CellOutcome, FromKernel, StreamTail, Trial } from './kernel/kernelMessages.js'
import { type KernelOptions, KernelProcess } from './kernel/kernelProcess.js'
import { cellName, type NotebookLayout, placeName, withPlaceNames } from './placeNames.js'

export interface SessionOptions extends KernelOptions {
  /** URI or path of the notebook, for messages. */
  readonly notebook: string
  /** Returns true if the user trusts the workspace. Called before each cell. Without trust nothing is evaluated. */
  readonly trusted: () => boolean
  /** Returns the check-as-you-type settings for a cell. Set only in the session that runs those background checks. */
  readonly trial?: (cell: LinkedCell) => Trial
  /** True if the session ends after one `run`, which then waits for calls that a cell has delayed. */
  readonly runsOnce?: boolean
}

export type KernelSettings = Pick<SessionOptions, 'kernelPath' | 'memoryLimitBytes' | 'trusted'>

/** Receives the events of a session, in their order. Cells are given by their ids. */
export interface SessionListener {
  /** @param order number of the run in this session, from 1 @param key see `codeKeys` */
  started(cell: string, order: number, key: string): void
  output(cell: string, output: CellOutput): void
  progress(cell: string, progress: Progress): void
  /** @param success `undefined` for an exercise that is not solved yet */
  ended(cell: string, success: boolean | undefined, files: readonly ReadFile[]): void
  /** @param text reason why the kernel died, if it did */
  status(status: KernelStatus, text?: string): void
  /**
   * Called when the set of stale cells changes. A cell is stale if it was run and its result does not match the
   * notebook.
   */
  stale(cells: readonly string[]): void
}

interface PlacedCell extends CellSource {
  /** First line of the cell's text in the notebook's file, from 0. */
  readonly line?: number | undefined
  readonly bugs?: readonly ShownBug[] | undefined
}

/** The data of one call of `run`. */
interface Job {
  readonly cells: readonly LinkedCell[]
  readonly layout: NotebookLayout
  readonly requested: ReadonlySet<string>
  readonly bugs: ReadonlyMap<string, PlacedCell['bugs']>
  /** Errors of the cells that have failed so far. */
  readonly errors: Map<string, CellError>
}

/** The running cell. */
interface Running {
  readonly cell: LinkedCell
  /** Set if the cell is an exercise. */
  readonly exercise: ExerciseRun | undefined
  readonly tails: Map<string, StreamTail>
  readonly ended: Promise<Ending>
  end(ending: Ending): void
}

interface Ending {
  readonly outcome: CellOutcome
  readonly files: readonly ReadFile[]
  /** True if the kernel died during the run. */
  readonly lost?: boolean
}

/** Why a kernel ends. */
interface KernelEnd {
  /** Clause that follows the name of the cell, such as "did not stop". */
  readonly reason: string
  readonly status: KernelStatus
  /** Error that no cell caught. */
  readonly cause?: CellError
}

export class NotebookSession {
  /** True once a cell has converted a function to a string, which includes its comments. */
  hasReadFunctions = false
  #cells: LinkedCell[] = []
  readonly #runs = new Map<string, CellRun>()
  #stale: readonly string[] = []
  #order = 0
  /** The cell that the kernel runs or ran last. Errors of timers are blamed on it. */
  #latest: { readonly cell: LinkedCell; readonly job: Job; readonly seenChecks: Set<string> } | undefined
  #kernel: KernelProcess | undefined
  /** Set while the kernel is ending. */
  #kernelEnd: KernelEnd | undefined
  #running: Running | undefined
  readonly #walkRequests = new OpenRequests<WalkAnswer>()
  readonly #liveRequests = new OpenRequests<LiveAnswer>()
  readonly #inquiries = new OpenRequests<Answers[keyof Answers]>()
  #queue: Promise<void> = Promise.resolve()
  /** Number of times that the queue was emptied. A queued job starts only if this number has not changed. */
  #cancellations = 0
  #status: KernelStatus = 'none'
  /** Path of the notebook, if it is a file. */
  readonly #path: string

  constructor(
    readonly options: SessionOptions,
    private listener: SessionListener,
  ) {
    this.#path = filePath(options.notebook) ?? resolve(options.folder, options.notebook)
  }

  /**
   * Runs the requested cells in the order of the notebook, and before them the stale cells that they depend on. Calls
   * run one after the other. A failed cell does not stop the others, unless they depend on it or the kernel died.
   * @param cells all code cells of the notebook, in their order
   * @param requested ids of the cells to run
   * @returns a promise that resolves when the last cell has ended
   */
  run(cells: readonly PlacedCell[], requested: readonly string[]): Promise<void> {
    this.update(cells)
    const { notebook, folder } = this.options
    const isUri = /^[\w+-]{2,}:/.test(notebook)
    const lines = Object.fromEntries(cells.map(({ id, line }) => [id, line ?? null]))
    const layout = { file: isUri ? documentName(notebook) : notebook, folder, lines }
    const bugs = new Map(cells.map(({ id, bugs }) => [id, bugs]))
    const job: Job = { cells: this.#cells, layout, requested: new Set(requested), bugs, errors: new Map() }
    const cancellations = this.#cancellations
    const done = this.#queue.then(() => this.#runJob(job, () => this.#cancellations !== cancellations))
    // An error in one call does not stop the next one.
    this.#queue = done.catch(() => {})
    return done
  }

  /** Starts the kernel, so that the first cell need not wait for it. */
  prepare(): void {
    this.#kernel ??= this.#newKernel()
  }

  /** Updates the code cells after an edit of the notebook, and reports the stale cells. */
  update(cells: readonly CellSource[]): void {
    this.#cells = analyseCells(cells, this.#cells)
    this.#reportStale()
  }

  /**
   * Stops the running cell and empties the queue. A running check shows its results so far. If the cell does not stop
   * by itself, its kernel is ended.
   * @returns a promise that resolves when nothing runs: within a second, unless the cell reports that it is still
   * writing its checkpoint or its results
   */
  async interrupt(): Promise<void> {
    this.#cancellations++
    if (this.#running) await this.#kernel?.interrupt(this.#running.ended)
  }

  /** Ends the running checks with their reports. Their cell goes on, and so do the cells after it. */
  stopChecks(): void {
    this.#kernel?.send({ type: 'stopChecks' })
  }

  /** Sends the kernel a request about an `explore` session. The answer waits while a cell blocks the event loop. */
  walk(asked: WalkRequest): Promise<WalkAnswer> {
    const kernel = this.#kernel
    if (!kernel) return Promise.resolve(kernelGone)
    return this.#walkRequests.ask((request) => kernel.send({ type: 'walk', request, asked }))
  }

  /** Likewise for a live cluster. */
  steer(asked: LiveRequest): Promise<LiveAnswer> {
    const kernel = this.#kernel
    if (!kernel) return Promise.resolve({ gone: true })
    return this.#liveRequests.ask((request) => kernel.send({ type: 'steer', request, asked }))
  }

  /**
   * Asks about a trace that a cell has shown.
   * @throws Error with advice for the user if there is no answer, because the expression is wrong or the kernel has
   * ended
   */
  async inspect<I extends Inquiry>(cell: string, inquiry: I): Promise<AnswerTo<I>> {
    if (!this.options.trusted()) throw new Error('the workspace is not trusted. Trust it to evaluate expressions.')
    const kernel = this.#kernel
    if (!kernel || !this.#runs.get(cell)?.usable) throw new Error('the kernel has ended. Run the cell again.')
    const { expression, names } = inquiry.type === 'evaluate' ? inquiry : { expression: undefined, names: [] }
    const code = expression === undefined ? {} : { code: compileExpression(this.#cells, cell, expression, names) }
    const answer = this.#inquiries.ask((request) => kernel.send({ type: 'inspect', request, cell, inquiry, ...code }))
    return answer as Promise<AnswerTo<I>>
  }

  /**
   * Ends the kernel. A running cell stops first, as after {@link interrupt}. All cells are stale then, and the next run
   * starts a new kernel.
   */
  async restart(): Promise<void> {
    this.#cancellations++
    this.#endKernel({ reason: 'was stopped, because the kernel was restarted.', status: 'none' })
    await this.#queue
  }

  /** Ends the kernel as {@link restart} does, and reports nothing more to the listener. Never rejects. */
  async dispose(): Promise<void> {
    this.listener = silence
    this.#cancellations++
    this.#endKernel({ reason: 'was stopped, because its notebook was closed.', status: 'none' })
    await this.#queue
  }

  async #runJob(job: Job, isCancelled: () => boolean): Promise<void> {
    if (isCancelled()) return
    const { cells, requested } = job
    const keys = codeKeys(cells)
    // For each failed cell, the cell with the original failure.
    const failures = new Map<string, string>()
    for (const cell of planRun(cells, this.#runs, requested)) {
      if (isCancelled()) break
      const key = keys.get(cell.id) ?? ''
      if (!this.options.trusted()) {
        this.#refuse(cell, key, {
          message: 'Nothing runs in a workspace that is not trusted. Trust the workspace to run cells.',
        })
        continue
      }
      const cause = neededCells(cell).find((needed) => failures.has(needed.cell))
      const root = cause && failures.get(cause.cell)
      if (root !== undefined) {
        failures.set(cell.id, root)
        const inCell = job.errors.get(root)?.frames.find(({ position }) => position && keys.has(position.uri))
        const place = placeName(job.layout, inCell?.position ?? { uri: root, line: 0 })
        const message = `This cell depends on one that failed. Fix the error at ${place} first.`
        if (requested.has(cell.id)) this.#refuse(cell, key, { message, failedCell: root })
      } else {
        const { usable, lost } = await this.#runCell(cell, key, job)
        if (!usable) failures.set(cell.id, cell.id)
        // The kernel died, and with it the values that the remaining cells need.
        if (lost) break
      }
    }
    if (this.#kernel) this.#setStatus('idle')
  }

  /** Reports an error for a cell without running it. */
  #refuse(cell: LinkedCell, key: string, reason: Pick<CellError, 'message' | 'failedCell'>): void {
    this.listener.started(cell.id, ++this.#order, key)
    this.listener.output(cell.id, { type: 'error', error: { name: 'NotRun', ...reason, frames: [] } })
    this.listener.ended(cell.id, false, filesOf(cell, this.#runs))
  }

  /** @returns `usable` if the cell's names have their values, and `lost` if its kernel died */
  async #runCell(cell: LinkedCell, key: string, job: Job): Promise<{ usable: boolean; lost: boolean }> {
    const serial = ++this.#order
    const used = neededCells(cell).map((needed) => ({ ...needed, serial: this.#runs.get(needed.cell)?.serial ?? 0 }))
    this.listener.started(cell.id, serial, key)
    const exercise = hasExerciseMark(cell.text) ? new ExerciseRun() : undefined
    const { outcome, files, lost = false } = await this.#evaluate(cell, job, exercise)
    const usable = outcome === 'done' || outcome === 'unexpected'
    this.#runs.set(cell.id, { serial, text: lost ? undefined : cell.text, used, files, usable })
    if (exercise && usable) this.listener.output(cell.id, exercise.lastOutput)
    const success = exercise && usable ? exercise.isSolved || undefined : outcome === 'done'
    this.listener.ended(cell.id, success, filesOf(cell, this.#runs))
    this.#reportStale()
    return { usable, lost }
  }

  async #evaluate(cell: LinkedCell, job: Job, exercise: ExerciseRun | undefined): Promise<Ending> {
    const error = syntaxErrorOf(cell)
    if (error) return this.#failed(cell, job, error)
    const { promise: ended, resolve: end } = Promise.withResolvers<Ending>()
    // The process starts while the cell is compiled.
    const kernel = this.#liveKernel()
    const trial = this.options.trial?.(cell)
    const compiled = unlessThrown(() => compileCell(cell, trial?.omitsChecks), RangeError)
    if (!compiled) return this.#failed(cell, job, { name: 'SyntaxError', message: tooDeep, frames: [] })
    this.#running = { cell, exercise, tails: new Map(), ended, end }
    if (this.#latest?.job !== job) kernel.send({ type: 'layout', layout: job.layout })
    this.#latest = { cell, job, seenChecks: new Set() }
    const isLast = this.options.runsOnce === true && cell === job.cells.findLast(({ id }) => job.requested.has(id))
    kernel.send({ type: 'run', cell: compiled, isLast, bugs: job.bugs.get(cell.id), ...(trial && { trial }) })
    const ending = await ended
    this.#reportTails()
    this.#running = undefined
    return ending
  }

  #failed(cell: LinkedCell, job: Job, error: CellError): Ending {
    this.listener.output(cell.id, recordError(error, cell, job))
    return { outcome: 'failed', files: [] }
  }

  #liveKernel(): KernelProcess {
    this.#setStatus(this.#kernel ? 'busy' : 'starting')
    return (this.#kernel ??= this.#newKernel())
  }

  #newKernel(): KernelProcess {
    // Messages of a kernel that was replaced are ignored.
    const guard = (listen: () => void) => {
      if (this.#kernel === kernel) listen()
    }
    const kernel = new KernelProcess(this.options, {
      message: (message) => guard(() => this.#receive(message)),
      died: (reason) => guard(() => this.#afterKernel(this.#kernelEnd ?? { reason, status: 'dead' })),
    })
    return kernel
  }

  #receive(message: FromKernel): void {
    switch (message.type) {
      case 'ready':
        if (this.#running) this.#setStatus('busy')
        break
      case 'output': {
        const output = this.#explained(message.output)
        for (const shown of this.#exerciseIn(message.cell)?.add(output) ?? [output])
          this.listener.output(message.cell, shown)
        break
      }
      case 'tail':
        this.#running?.tails.set(message.tail.stream, message.tail)
        break
      case 'progress': {
        const { cell, progress } = message
        this.listener.progress(cell, this.#exerciseIn(cell) ? withoutEarlyVerdicts(progress) : progress)
        break
      }
      case 'ended':
        this.#running?.end(message)
        break
      case 'readFunction':
        this.hasReadFunctions = true
        break
      case 'steered':
        this.#liveRequests.answer(message.request, message.answer)
        break
      case 'walked':
        this.#walkRequests.answer(message.request, message.answer)
        break
      case 'source':
        this.#kernel?.send({ type: 'source', request: message.request, ...answerTo(message.question, this.#path) })
        break
      case 'inspected':
        if ('error' in message) this.#inquiries.fail(message.request, new Error(message.error))
        else this.#inquiries.answer(message.request, message.answer)
        break
      case 'fatal':
        this.#endKernel({
          reason: 'did not catch an error, which ended the kernel:',
          status: 'dead',
          cause: message.error,
        })
        break
    }
  }

  #exerciseIn(cell: string): ExerciseRun | undefined {
    return this.#running?.cell.id === cell ? this.#running.exercise : undefined
  }

  #explained(output: CellOutput): CellOutput {
    if (!this.#latest) return output
    const { cell, job, seenChecks } = this.#latest
    if (output.type === 'error') return recordError(output.error, cell, job)
    if (!('report' in output)) return { ...output, text: withPlaceNames(job.layout, output.text) }
    return this.#running ? withRepeated(withPlotted(output, cell, this.#cells), seenChecks) : output
  }

  /** Lets the kernel finish its writes and end. Later runs wait for that. */
  #endKernel(end: KernelEnd): void {
    const kernel = this.#kernel
    if (!kernel || this.#kernelEnd) return
    this.#kernelEnd = end
    kernel.end(this.#running !== undefined || end.cause !== undefined)
    this.#queue = this.#queue.then(() => kernel.gone).catch(() => {})
  }

  /** Cleans up after the end of the kernel. */
  #afterKernel({ reason, status, cause }: KernelEnd): void {
    this.#kernel = this.#kernelEnd = undefined
    this.#walkRequests.answerAll(kernelGone)
    this.#liveRequests.answerAll({ gone: true })
    this.#inquiries.failAll(new Error('the kernel has ended. Run the cell again.'))
    for (const [id, run] of this.#runs) this.#runs.set(id, { ...run, text: undefined, usable: false })
    const why = cause ? `${reason} ${cause.name}: ${cause.message.replace(/\.?$/, '.')}` : reason
    const text = `${capital(cellName(this.#latest?.job.layout, this.#latest?.cell.id ?? ''))} ${why}${why.endsWith('\n') ? '' : ' '}Run all cells again.`
    const running = this.#running
    if (running) {
      this.#reportTails()
      const error = { name: 'KernelEnded', message: text, frames: cause?.frames ?? [] }
      this.listener.output(running.cell.id, this.#explained({ type: 'error', error }))
      running.end({ outcome: 'failed', files: [], lost: true })
    }
    this.#latest = undefined
    this.#setStatus(status, status === 'dead' ? text : undefined)
    this.#reportStale()
  }

  /** Reports the last lines of streams that printed more than is shown. */
  #reportTails(): void {
    const running = this.#running
    for (const { stream, text, dropped } of running?.tails.values() ?? []) {
      const lines = plural(dropped, 'line')
      const note = dropped > 0 ? `… ${lines} left out …\n` : ''
      this.listener.output(running?.cell.id ?? '', this.#explained({ type: 'stream', stream, text: note + text }))
    }
    running?.tails.clear()
  }

  #setStatus(status: KernelStatus, text?: string): void {
    if (status === this.#status) return
    this.#status = status
    this.listener.status(status, text)
  }

  #reportStale(): void {
    const fresh = freshCells(this.#cells, this.#runs)
    const stale = this.#cells.filter(({ id }) => this.#runs.has(id) && !fresh.has(id)).map(({ id }) => id)
    if (stale.join('\n') === this.#stale.join('\n')) return
    this.#stale = stale
    this.listener.stale(stale)
  }
}

/** Answer to a request about an `explore` session whose kernel has ended. */
export const kernelGone: WalkAnswer = { gone: 'The kernel of this walk has ended. Run the cell again.' }

/** Listener of a closed notebook. It does nothing. */
export const silence: SessionListener = {
  started() {},
  output() {},
  progress() {},
  ended() {},
  status() {},
  stale() {},
}

/** Notes the error for the cells that depend on this one. @returns the output that shows it */
function recordError(thrown: CellError, cell: LinkedCell, { cells, layout, errors }: Job): CellOutput {
  const error = explainError(thrown, cell, cells, layout)
  errors.set(cell.id, error)
  return { type: 'error', error }
}

/**
 * Marks a check as `repeated` if an earlier one has violated the same properties with the same kinds of steps, as
 * in a loop. Its traces start folded.
 * @param seen keys of the cell's earlier checks; the key of this one is added
 */
function withRepeated(output: CellOutput, seen: Set<string>): CellOutput {
  if (output.type !== 'check') return output
  const violations = Object.entries(output.report.properties).flatMap(([name, { verdict, trace, asExpected }]) =>
    verdict === 'violated' && trace
      ? [name, asExpected, ...new Set(trace.steps.map(({ action }) => action.type).sort())]
      : [],
  )
  const key = violations.join('\n')
  if (key && seen.has(key)) return { ...output, report: { ...output.report, repeated: true } }
  seen.add(key)
  return output
}
