/** Evaluates the cells of one notebook, and answers questions about what they have shown. */

import type { ReadFile } from '../../../common/editor/messages.js'
import type { CellOutput } from '../../../common/report/output.js'
import { createPool } from '../../../common/threads/pool.js'
import { OpenRequests } from '../../../common/util/openRequests.js'
import { inTask } from '../../../engine/confinement/index.js'
import { Modules } from '../modules/modules.js'
import type { Exports } from '../modules/packages.js'
import { isXStateBundled } from '../modules/projectXState.js'
import { localSources, type Sources } from '../modules/sources.js'
import { cellName, cellSpecifier, type NotebookLayout } from '../placeNames.js'
import { xstateVersion } from '../xstateVersion.js'
import { type EvaluatedCell, Interrupted, type RunSettings, type RunSink, type ThreadStart } from './call.js'
import { CellRun } from './cellRun.js'
import { Counterexamples } from './counterexamples.js'
import { awaitDelayedCall } from './delayedCalls.js'
import { outputsOfError } from './display.js'
import { type Expression, Inspections } from './inspections.js'
import type { Answer, CellOutcome, CompiledCell, FromKernel, KernelStart, ToKernel, Trial } from './kernelMessages.js'
import { librariesWith } from './libraries.js'
import { LiveRuns } from './liveRuns.js'
import { cellErrorOf, SourceError, setLayout } from './stacks.js'
import { CellStream, type StreamSink } from './streams.js'
import { otherValues, unreadableValues } from './thread.js'
import { loadCluster, loadToolsIn } from './tools.js'
import { Walks } from './walks.js'

/** Estimated memory of one helper thread whose tables are full. */
const threadBytes = 400 * 2 ** 20

/** Share of the process's memory that the tables of a check may take. */
const tableShare = 0.8

/** Sends a message to the parent of this process. */
type Send = (message: FromKernel) => void

/** An evaluated cell, whose exports other cells can use. */
interface KnownCell extends EvaluatedCell {
  readonly exports: Exports
}

export class CellServer {
  readonly #folder: string
  /** Limit for the tables of a check, in bytes. */
  readonly #memoryBytes: number
  readonly #isLogged: boolean
  readonly #send: Send
  readonly #modules: Modules
  readonly #sources = new OpenRequests<Answer>()
  readonly #record = new Map<string, Answer>()
  /** Cells by their specifiers. */
  readonly #cells = new Map<string, KnownCell>()
  readonly #liveRuns = new LiveRuns((protocol) => this.#walks.remember(protocol))
  readonly #walks = new Walks(() => Object.assign({}, ...[...this.#cells.values()].map(({ exports }) => exports)))
  readonly #counterexamples = new Counterexamples()
  readonly #inspections = new Inspections()
  /** Calls such as `check` that have not ended, and their runs. A call may outlast its cell if a timer has made it. */
  readonly #openCalls = new Map<Promise<void>, CellRun>()
  readonly #onCalls: (areOpen: boolean) => void
  readonly #hasReadFunctions = watchFunctionTexts()
  #begunCalls = 0
  #isEvaluating = false
  #isEnding = false
  #layout: NotebookLayout | undefined
  #run: CellRun | undefined
  #streams: { stdout: CellStream; stderr: CellStream } | undefined

  /** @param onCalls called when the first call begins, and when the last one has ended */
  constructor(
    { folder, memoryLimitBytes, isLogged = false }: KernelStart,
    send: Send,
    onCalls: (areOpen: boolean) => void,
  ) {
    this.#onCalls = onCalls
    this.#folder = folder
    this.#memoryBytes = Math.floor(memoryLimitBytes * tableShare)
    this.#isLogged = isLogged
    this.#send = send
    const loud = this.#libraries((run) => run)
    const quiet = this.#libraries((run) => run.quiet)
    this.#modules = new Modules(folder, loud, quiet, localSources(this.#ask, this.#record))
  }

  /** True while a cell or a call such as `check` runs. */
  get isBusy(): boolean {
    return this.#isEvaluating || this.#openCalls.size > 0
  }

  receive(message: Exclude<ToKernel, { type: 'end' }>): void {
    switch (message.type) {
      case 'layout':
        this.#layout = message.layout
        setLayout(message.layout)
        break
      case 'run':
        if (!this.#isEnding) void this.#evaluate(message)
        break
      case 'interrupt':
        this.#run?.interrupt()
        this.#walks.interrupt()
        break
      case 'stopChecks':
        this.#run?.stopChecks()
        break
      case 'walk':
        void this.#walks
          .answer(message.asked)
          .then((answer) => this.#send({ type: 'walked', request: message.request, answer }))
        break
      case 'steer':
        void this.#liveRuns
          .answer(message.asked)
          .then((answer) => this.#send({ type: 'steered', request: message.request, answer }))
        break
      case 'inspect':
        void this.#inspect(message)
        break
      case 'source':
        if ('answer' in message) this.#sources.answer(message.request, message.answer)
        else this.#sources.fail(message.request, new SourceError(message.error))
        break
    }
  }

  print(stream: 'stdout' | 'stderr', text: string): void {
    this.#streams?.[stream === 'stdout' ? 'stderr' : 'stdout'].flushHead()
    this.#streams?.[stream].write(text)
  }

  /** Stops all work, because the kernel ends. @returns a promise that resolves when all reports have been sent */
  async end(): Promise<void> {
    this.#isEnding = true
    this.#run?.interrupt()
    await this.#stopCalls(() => true)
    this.#flush()
  }

  async #evaluate({ cell, trial, isLast, bugs = [] }: ToKernel & { type: 'run' }): Promise<void> {
    const { id, declaredLast } = cell
    this.#counterexamples.recall(id, bugs)
    const run = this.#begin(cell, trial)
    const files = new Map<string, ReadFile>()
    let outcome: CellOutcome
    let showsError = true
    this.#isEvaluating = true
    try {
      await loadToolsIn(cell.code)
      const exports = await this.#modules.evaluateCell(cell, this.#exportsOf, run, files)
      for (const value of Object.values(exports)) this.#walks.remember(value)
      run.showDeclared(declaredLast.map((name) => exports[name]))
      showsError = trial?.mustBeCheckable ?? true
      await run.try(trial?.protocols.map((name) => exports[name]) ?? [])
      showsError = true
      if (isLast) await this.#awaitAllCalls(run)
      outcome = await run.end()
      this.#cells.set(cellSpecifier(id), {
        cell,
        answers: run.answers,
        exports: readOnlyView(exports, () => cellName(this.#layout, id)),
      })
    } catch (error) {
      // One failing call in a `Promise.all` ends the cell. Let the other calls write their reports and checkpoints.
      await this.#stopCalls((each) => each === run)
      outcome = error instanceof Interrupted ? 'interrupted' : 'failed'
      if (showsError && !this.#isEnding) for (const output of outputsOfError(error)) this.#output(id, output)
    }
    this.#isEvaluating = false
    // If the kernel is exiting, send no `ended`: the session learns the outcome from the exit.
    if (this.#isEnding) return
    this.#flush()
    if (this.#hasReadFunctions()) this.#send({ type: 'readFunction' })
    this.#send({ type: 'ended', cell: id, outcome, files: [...files.values()] })
  }

  /** Waits for the calls of all cells, also for those that pending work has yet to make. */
  async #awaitAllCalls(run: CellRun): Promise<void> {
    for (let begun = -1; begun < this.#begunCalls;) {
      begun = this.#begunCalls
      await Promise.all(this.#openCalls.keys())
      await run.end()
      await awaitDelayedCall(() => begun < this.#begunCalls || run.isInterrupted)
    }
  }

  #follow(call: Promise<void>, run: CellRun): void {
    this.#begunCalls++
    const ended = call.then(() => {
      this.#openCalls.delete(ended)
      if (this.#openCalls.size === 0) this.#onCalls(false)
    })
    if (this.#openCalls.size === 0) this.#onCalls(true)
    this.#openCalls.set(ended, run)
  }

  /** Interrupts the open calls of some runs, and waits for their end. */
  async #stopCalls(isStopped: (run: CellRun) => boolean): Promise<void> {
    const calls = [...this.#openCalls].filter(([, run]) => isStopped(run))
    for (const [, run] of calls) run.interrupt()
    await Promise.all(calls.map(([ended]) => ended))
  }

  /** Begins a run. From now on, printed text and the calls of tools belong to it. */
  #begin(cell: CompiledCell, trial: Trial | undefined): CellRun {
    const { id } = cell
    const label = cellName(this.#layout, id)
    const subjects: unknown[] = []
    const sink: RunSink = {
      output: (output) => this.#output(id, output),
      progress: (progress) => this.#send({ type: 'progress', cell: id, progress }),
      called: (ended) => this.#follow(ended, run),
      walk: (walk) => this.#walks.add(walk),
      live: (live, session) => this.#liveRuns.add(live, session),
      subject: (value) => {
        subjects.push(value)
        this.#walks.remember(value)
      },
    }
    let hasWarned = false
    const workers: RunSettings['workers'] = (call, identity) => {
      const start = (point?: number): ThreadStart => ({
        ...this.#threadStart({ cell, answers: run.answers }, call, point),
        identity: identity(),
      })
      const sent = { xstate: { version: xstateVersion, isBundled: isXStateBundled } }
      return {
        cluster: async (point) =>
          (await loadCluster?.())?.access(this.#folder, label, () => ({ ...start(point), sent })),
        threads: (what, point) =>
          createPool({
            file: process.argv[1],
            data: () => start(point),
            maxThreads: Math.max(1, Math.floor(this.#memoryBytes / threadBytes)),
            maxLoadMs: 30_000,
            onFailure: ({ message }) => {
              if (!what || hasWarned || ![otherValues, unreadableValues].includes(message)) return
              hasWarned = true
              console.warn(`The ${what} runs in one thread. ${message}`)
            },
          }),
      }
    }
    const run: CellRun = new CellRun(sink, {
      folder: this.#folder,
      memoryBytes: this.#memoryBytes,
      isLogged: this.#isLogged,
      trial,
      lastBugs: trial ? undefined : (call, row) => this.#counterexamples.of(id, call, row),
      variables: () => [...this.#cells.values()].map(({ exports }) => exports).reverse(),
      workers,
    })
    const printed: StreamSink = {
      print: (stream, text) => this.#send({ type: 'output', cell: id, output: { type: 'stream', stream, text } }),
      tail: (tail) => this.#send({ type: 'tail', cell: id, tail }),
    }
    this.#run = run
    this.#inspections.ran(id, subjects)
    this.#walks.ran(id, subjects)
    this.#streams = { stdout: new CellStream('stdout', printed), stderr: new CellStream('stderr', printed) }
    return run
  }

  /** Libraries whose tools belong to the latest run. That may have ended, because a cell's timers can still call them. */
  #libraries(of: (run: CellRun) => CellRun): ReadonlyMap<string, Exports> {
    const runFor = (name: string): CellRun => {
      if (this.#run) return of(this.#run)
      throw new Error(`${name}() was called after its cell had ended. Let the cell wait for its work with \`await\`.`)
    }
    return librariesWith(
      (name, ...args) => runFor(name).call(name, ...args),
      (value) => runFor('show').show(value),
    )
  }

  /** Asks the parent process to resolve or compile an import, because the kernel has no compiler. */
  readonly #ask: Sources['ask'] = async (question) => {
    const answer = await this.#sources.ask((request) => this.#send({ type: 'source', request, question }))
    if ('code' in answer) await loadToolsIn(answer.code)
    return answer
  }

  readonly #exportsOf = (specifier: string): Exports | undefined => this.#cells.get(specifier)?.exports

  /** What a helper thread needs to re-evaluate the notebook up to the given call. */
  #threadStart(simulating: EvaluatedCell, call: number, point: number | undefined): ThreadStart {
    const cells = new Map<string, EvaluatedCell>()
    const add = (specifier: string, { cell, answers }: EvaluatedCell) => {
      for (const needed of cell.requires) {
        const known = this.#cells.get(needed)
        if (known && !cells.has(needed)) add(needed, known)
      }
      cells.set(specifier, { cell, answers })
    }
    add(cellSpecifier(simulating.cell.id), simulating)
    return { folder: this.#folder, layout: this.#layout, cells: [...cells.values()], call, point, record: this.#record }
  }

  async #inspect({ request, cell, inquiry, code }: ToKernel & { type: 'inspect' }): Promise<void> {
    const expression = async (): Promise<Expression> => {
      let value: unknown
      const showLast = async (last: unknown) => {
        value = last
      }
      if (code) await this.#modules.evaluateCell(code, this.#exportsOf, { showLast }, new Map())
      return value as Expression
    }
    try {
      const answer = await inTask(() => this.#inspections.answer(cell, inquiry, expression))
      this.#send({ type: 'inspected', request, answer })
    } catch (error) {
      this.#send({ type: 'inspected', request, error: cellErrorOf(error).message })
    }
  }

  /** Sends an output after all text that was printed before it. */
  #output(cell: string, output: CellOutput): void {
    this.#flush()
    this.#send({ type: 'output', cell, output })
  }

  #flush(): void {
    this.#streams?.stdout.flush()
    this.#streams?.stderr.flush()
  }
}

/** Exports of a cell as other cells see them: live, read-only bindings. */
function readOnlyView(exports: Exports, nameOfCell: () => string): Exports {
  const view: Exports = {}
  for (const name of Object.keys(exports)) {
    Object.defineProperty(view, name, {
      enumerable: true,
      get: () => exports[name],
      set: () => {
        throw new TypeError(
          `${name} belongs to ${nameOfCell()} and cannot be assigned in another cell. Declare a new variable here.`,
        )
      },
    })
  }
  return Object.defineProperty(view, '__esModule', { value: true })
}

/**
 * Notices when code converts a function to a string, as a template literal or `+` does. Its results may then depend on
 * comments, and the source alone does not show that.
 *
 * @returns a function that says whether it has happened in this thread
 */
function watchFunctionTexts(): () => boolean {
  let wasRead = false
  // Every implicit conversion reads `Symbol.toPrimitive` first, and proceeds as usual if that is `undefined`.
  Object.defineProperty(Function.prototype, Symbol.toPrimitive, {
    configurable: true,
    get() {
      wasRead = true
      return undefined
    },
    set(value: unknown) {
      Object.defineProperty(this, Symbol.toPrimitive, { value, configurable: true, enumerable: true, writable: true })
    },
  })
  return () => wasRead
}
