/**
 * A run of a cell: the functions that the cell calls (`check`, `simulate`, `show`, ...). They show what they return
 * below the cell, and stop when the user interrupts it. The run ends when all of them have ended.
 */

import { resolve } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { isProtocol, type Protocol, type SimulationOptions } from '../../../../protocols/model/index.js'
import { printable } from '../../../common/text/index.js'
import type { DoubtReport } from '../../../common/wire/doubt.js'
import { unlessThrown } from '../../../common/wire/errors.js'
import type { Exploration } from '../../../common/wire/exploring/exploring.js'
import type { FrontierReport } from '../../../common/wire/frontier.js'
import type { SystemLog } from '../../../common/wire/log.js'
import type { CellOutput } from '../../../common/wire/output.js'
import type { Progress } from '../../../common/wire/progress.js'
import type { CheckProgress, CheckReport } from '../../../common/wire/report.js'
import type { SimulationReport, SweepReport } from '../../../common/wire/simulation/simulation.js'
import type { CellFunctions } from '../../../common/wire/tools.js'
import {
  type CheckOptions,
  type Cluster,
  checkWith,
  type FrontierOptions,
  frontier,
  type HunterPool,
} from '../../../engine/checker/index.js'
import { inTask } from '../../../engine/confinement/index.js'
import { type CoverOptions, cover } from '../../../features/cover/coverToFiles.js'
import { type DoubtOptions, doubtWith, type ExaminerPool } from '../../../features/doubt/index.js'
import { type HistoryOptions, type HistoryVerdict, judgeHistory } from '../../../features/logs/files/judgeHistory.js'
import { type OpenOptions, openLog } from '../../../features/logs/files/openLog.js'
import { type DriveOptions, drive } from '../../../features/programs/index.js'
import { type ExploreOptions, type Walk, walkOf } from '../../../tools/explorer/index.js'
import { conforms, type GrowingLog, replay } from '../../../tools/replay/index.js'
import {
  type EmbeddingOptions,
  identityOf,
  type OtherMachines,
  resolveOptions,
  type SweepOptions,
  simulate,
  sweep,
  type ThreadPool,
  threadPoolOf,
} from '../../../tools/simulator/index.js'
import type { Exports } from '../modules/packages.js'
import { isReport, outputOf, type Report } from './display.js'
import type { Outcome, Trial } from './kernelMessages.js'
import { cellErrorOf } from './stacks.js'

/** Receives the outputs of a run. */
export interface RunSink {
  /** Called with the subject of each report: a protocol, unless the author made a mistake. */
  subject(value: unknown): void
  /** Called when an `explore` session begins. @returns the session's id */
  walk(walk: Walk): string
  output(output: CellOutput): void
  progress(progress: Progress): void
  /** Called when a call begins. @param ended resolves when it has ended, in whatever way */
  called(ended: Promise<void>): void
}

export interface RunSettings {
  /** Folder of the notebook. */
  readonly folder: string
  /** Limit for the tables of a check, in bytes. */
  readonly memoryBytes: number
  /** Returns the variables of the cells that have run, the latest cell first. */
  readonly variables: () => readonly Exports[]
  /** Limits for the short checks that run while the user types. */
  readonly trial: Trial | undefined
  /**
   * Returns helper threads for the cell's call at index `call` and, if that is a sweep, for its point at index `point`.
   */
  readonly threadPool: (call: number, point?: number) => ThreadPool
  /** Returns the remote workers for a simulation, the cell's call at index `call`; `undefined` if none can be used. */
  readonly machines: (call: number, point?: number) => Promise<OtherMachines | undefined>
  /** Returns the remote workers for a check, the cell's call at index `call`; `undefined` if none can be used. */
  readonly cluster: (call: number) => Promise<Cluster | undefined>
  /** Returns helper threads for a hunt, the cell's call at index `call`. */
  readonly hunters: (call: number) => HunterPool
  /** Returns helper threads for a doubt, the cell's call at index `call`. */
  readonly examiners: (call: number) => ExaminerPool
}

/** Thrown in a cell that is interrupted. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  constructor() {
    super('The cell was interrupted before its end.')
  }
}

export class CellRun implements CellFunctions {
  /** Results of the cell's calls, in the order of the calls. */
  readonly answers: unknown[] = []
  readonly #sink: RunSink
  readonly #settings: RunSettings
  readonly #stop: AbortController
  readonly #calls: Promise<unknown>[] = []
  /** The stack of each call. */
  readonly #callers: Error[] = []
  readonly #shownReports = new Set<Report>()
  readonly #checked = new WeakSet<Protocol>()
  /** For each call that threads may help with, a function that returns its digest. Only they need it. */
  readonly identities: (() => string | undefined)[] = []
  #exports: Exports = {}
  #count = 0
  #unexpected = false

  constructor(sink: RunSink, settings: RunSettings, stop = new AbortController()) {
    this.#sink = sink
    this.#settings = settings
    this.#stop = stop
  }

  /**
   * A run for the cells of imported notebooks. Its calls show no output, and are interrupted together with this run.
   */
  get quiet(): CellRun {
    const ignore = () => {}
    const sink = { ...this.#sink, output: ignore, subject: ignore }
    // No helper threads: they evaluate only this notebook's cells, so they cannot reach a call in an imported notebook.
    const noThreads = { maxThreads: 1, start: () => [], end: ignore }
    const nobody = async () => undefined
    return new CellRun(
      sink,
      {
        ...this.#settings,
        threadPool: () => threadPoolOf(noThreads),
        hunters: () => noThreads,
        examiners: () => noThreads,
        machines: nobody,
        cluster: nobody,
      },
      this.#stop,
    )
  }

  /** Shows the report, and fails the cell if the report is not as expected. */
  check(protocol: Protocol, options: CheckOptions = {}): Promise<CheckReport> {
    return this.#call(async (call) => {
      this.#admit('check', protocol)
      this.#checked.add(protocol)
      this.#identify(call, protocol, options)
      const { trial, hunters, cluster } = this.#settings
      const bounded = trial ? tried(options, trial) : options
      const helpers = {
        hunters: hunters(call),
        machines: () => cluster(call),
      }
      const found = await checkWith(helpers, protocol, { ...bounded, ...this.#searchOptions(options) })
      return this.#shown(withAdvice(found, options.memory), call)
    })
  }

  doubt(protocol: Protocol, options: DoubtOptions = {}): Promise<DoubtReport> {
    return this.#call(async (call) => {
      this.#admit('doubt', protocol)
      this.#identify(call, protocol, options)
      const pool = this.#settings.examiners(call)
      try {
        return this.#shown(await doubtWith(pool, protocol, { ...options, ...this.#searchOptions(options) }))
      } catch (error) {
        throw this.#stop.signal.aborted ? new Interrupted() : error
      }
    })
  }

  frontier(protocol: Protocol, options: FrontierOptions = {}): Promise<FrontierReport> {
    return this.#call(async (call) => {
      this.#admit('frontier', protocol)
      const found = await frontier(protocol, { ...options, ...this.#searchOptions(options) })
      return this.#shown(withAdvice(found, options.memory), call)
    })
  }

  replay(...args: Parameters<typeof replay>): Promise<CheckReport> {
    return this.#compare(args[0], () => replay(...args))
  }

  conforms(...[protocol, log, options]: Parameters<typeof conforms>): Promise<CheckReport> {
    const progress = (now: Progress) => this.#sink.progress(now)
    const signal = this.#signalWith(options?.signal)
    return this.#compare(protocol, () => conforms(protocol, log, { progress, ...options, signal }))
  }

  /** Shows the report of a comparison with a given run, and fails the cell if the report is not as expected. */
  #compare(protocol: unknown, work: () => Promise<CheckReport>): Promise<CheckReport> {
    this.#sink.subject(protocol)
    return this.#call(async (call) => {
      try {
        return this.#shown(await work(), call)
      } catch (error) {
        throw this.#stop.signal.aborted ? new Interrupted() : error
      }
    })
  }

  simulate(protocol: Protocol, options: SimulationOptions & EmbeddingOptions = {}): Promise<SimulationReport> {
    return this.#call(async (call) => {
      // Check-as-you-type runs no simulation, but underlines an invalid option.
      if (this.#settings.trial && isProtocol(protocol)) resolveOptions(protocol, options)
      this.#admit('simulate', protocol)
      this.#identify(call, protocol, options)
      return this.#shown(await simulate(protocol, { ...options, ...this.#simulationOptions(options, call) }), call)
    })
  }

  sweep(protocol: Protocol, options: SweepOptions & EmbeddingOptions): Promise<SweepReport> {
    return this.#call(async (call) => {
      this.#admit('sweep', protocol)
      this.#identify(call, protocol, options)
      return this.#shown(await sweep(protocol, { ...options, ...this.#simulationOptions(options, call) }))
    })
  }

  drive(protocol: Protocol, options: DriveOptions & Pick<EmbeddingOptions, 'progress'>): Promise<SimulationReport> {
    return this.#call(async (call) => {
      this.#admit('drive', protocol)
      const { signal, progress } = this.#simulationOptions(options, call)
      showCommands(options)
      return this.#shown(await drive(protocol, { ...options, signal, progress }), call)
    })
  }

  cover(protocol: Protocol, options: CoverOptions = {}): Promise<CheckReport> {
    return this.#call(async () => {
      this.#admit('cover', protocol)
      const folder = options.folder && resolve(this.#settings.folder, options.folder)
      const { signal, progress } = this.#searchOptions(options)
      try {
        return this.#shown(await cover(protocol, { ...options, signal, progress, ...(folder && { folder }) }))
      } catch (error) {
        throw this.#stop.signal.aborted ? new Interrupted() : error
      }
    })
  }

  /** Shows an interactive exploration of the protocol, which stays open after the cell ends. */
  explore(protocol: Protocol, options: ExploreOptions = {}): Promise<Exploration> {
    return this.#call(async () => {
      this.#admit('explore', protocol)
      const walk = await walkOf(protocol, { ...options, signal: this.#signalWith(options.signal) })
      return this.#shown(await inTask(() => walk.exploration(this.#sink.walk(walk))))
    })
  }

  /** Opens a log file. Rejects during check-as-you-type, because logs may be large. */
  openLog(file: string, options?: OpenOptions): Promise<SystemLog | GrowingLog> {
    if (this.#settings.trial) return Promise.reject(new Interrupted())
    return this.#call(() => openLog(resolve(this.#settings.folder, file), options))
  }

  /** Shows the report, and fails the cell if the report is not as expected. */
  judgeHistory(file: string, options: HistoryOptions): Promise<HistoryVerdict> {
    if (this.#settings.trial) return Promise.reject(new Interrupted())
    return this.#call(async () => this.#shown(await judgeHistory(resolve(this.#settings.folder, file), options)))
  }

  /** Shows each report only once in a run. */
  show(value: unknown): void {
    if (isReport(value)) {
      if (this.#shownReports.has(value)) return
      this.#shownReports.add(value)
    }
    this.#sink.output(outputOf(value, () => [this.#exports, ...this.#settings.variables()].flatMap(variablesIn)))
  }

  readonly began = (exports: Exports): void => {
    this.#exports = exports
  }

  /** Shows the value of the cell's last expression, unless it is `undefined`. */
  readonly showLast = async (value: unknown): Promise<void> => {
    const result = await value
    if (result !== undefined) this.show(result)
  }

  /** Shows the protocols among the values that the last statement declares. */
  showDeclared(values: readonly unknown[]): void {
    for (const value of values) if (isProtocol(value)) this.show(value)
  }

  /** Checks the protocols among the values, except those that the cell has checked, for example in a loop. */
  async try(values: readonly unknown[]): Promise<void> {
    for (const value of values) if (isProtocol(value) && !this.#checked.has(value)) await this.check(value)
  }

  /** Stops all running calls. Their results so far are shown. */
  interrupt(): void {
    this.#stop.abort()
  }

  /** Waits for the calls that the cell did not await, including any that start in the meantime. */
  async end(): Promise<Outcome> {
    do {
      await Promise.all(this.#calls.splice(0))
      // Yield to the event loop, so that code which awaited a call can start its next call, or throw.
      await nextTurn()
    } while (this.#calls.length > 0)
    if (this.#stop.signal.aborted) throw new Interrupted()
    return this.#unexpected ? 'unexpected' : 'done'
  }

  /** Starts a call of the cell. The cell ends only after this call, even if it does not wait for the result. */
  #call<T>(work: (call: number) => Promise<T>): Promise<T> {
    const call = this.#count++
    this.#callers[call] = new Error()
    const result = work(call)
    const settled = result.then(
      (answer) => {
        this.answers[call] = answer
      },
      () => {},
    )
    this.#calls.push(settled)
    this.#sink.called(settled)
    // The cell gets a separate promise, so that a rejection that it ignores still counts as unhandled.
    return result.then((answer) => answer)
  }

  #identify(call: number, protocol: Protocol, options: object): void {
    let identity: string | undefined
    this.identities[call] = () => {
      identity ??= identityOf(protocol, options)
      return identity
    }
  }

  #admit(
    what: 'check' | 'doubt' | 'frontier' | 'simulate' | 'sweep' | 'drive' | 'cover' | 'explore',
    protocol: Protocol,
  ): void {
    if (this.#stop.signal.aborted) throw new Interrupted()
    this.#sink.subject(protocol)
    if (!isProtocol(protocol)) throw new TypeError(`${what}() takes a protocol: await ${what}(protocol({ ... })).`)
    // Check-as-you-type runs only checks: other calls cannot be cut short, or need the user.
    if (this.#settings.trial && what !== 'check') throw new Interrupted()
  }

  /** @param call index of the call within the cell; given only if `--update` may rewrite its expectations */
  #shown<T extends Report>(report: T, call?: number): T {
    const isUnexpected = 'asExpected' in report && !report.asExpected
    const calledAt = isUnexpected && call !== undefined && cellErrorOf(this.#callers[call]).frames[0]?.position
    this.#shownReports.add(report)
    this.#sink.output({ ...outputOf(report), ...(calledAt && { calledAt }) })
    this.#unexpected ||= isUnexpected
    if (this.#stop.signal.aborted) throw new Interrupted()
    return printable(report)
  }

  /**
   * Options that keep a check within the kernel's memory, interrupt it together with its cell, and report its progress.
   */
  #searchOptions({ memory, signal, progress }: Pick<CheckOptions, 'memory' | 'signal' | 'progress'>) {
    const { trial, memoryBytes } = this.#settings
    // During check-as-you-type, the work after the search may take no longer than the search itself.
    const end = trial && AbortSignal.timeout(Math.ceil(2 * trial.milliseconds))
    return {
      memory: Math.min(memory ?? Number.POSITIVE_INFINITY, memoryBytes),
      signal: this.#signalWith(signal, end),
      progress: (now: CheckProgress) => {
        this.#sink.progress(now)
        progress?.(now)
      },
    }
  }

  /** Options that interrupt a simulation together with its cell, report its progress, and let threads help. */
  #simulationOptions(
    { signal, progress }: EmbeddingOptions & { readonly signal?: AbortSignal } = {},
    call: number,
  ): EmbeddingOptions & { readonly signal: AbortSignal } {
    return {
      threadPool: (point) => this.#settings.threadPool(call, point),
      machines: (point) => this.#settings.machines(call, point),
      signal: this.#signalWith(signal),
      progress: (now) => {
        this.#sink.progress(now)
        progress?.(now)
      },
    }
  }

  /** Signal that stops when the cell is interrupted, or when one of the given signals stops. */
  #signalWith(...signals: readonly (AbortSignal | undefined)[]): AbortSignal {
    return AbortSignal.any([this.#stop.signal, ...signals.filter((signal) => !!signal)])
  }
}

/** A variable is `undefined` if it cannot be read yet, because the cell has not reached its import. */
const variablesIn = (exports: Exports): [string, unknown][] =>
  Object.keys(exports).map((name) => [name, unlessThrown(() => exports[name])])

/** Replaces a report's advice if the check hit the kernel's memory limit rather than its own option `memory`. */
function withAdvice<T extends CheckReport | FrontierReport>(report: T, asked = Number.POSITIVE_INFINITY): T {
  const limits = report.limits.map((limit) =>
    (limit.limit === 'memory' || limit.limit === 'fingerprints') && (limit.value ?? asked) < asked
      ? {
          ...limit,
          advice: 'Raise the memory limit of the kernel, or bound the model with smaller budgets or `within`.',
        }
      : limit,
  )
  return { ...report, limits }
}

/** Options for check-as-you-type: a short time, one thread, no other machine, no checkpoint and no second search. */
function tried({ checkpoint: _, reductions, ...options }: CheckOptions, { milliseconds }: Trial): CheckOptions {
  const seconds = Math.min(options.seconds ?? Number.POSITIVE_INFINITY, milliseconds / 1000)
  return { ...options, seconds, threads: 1, cluster: false, ...(typeof reductions === 'object' && { reductions }) }
}

/** The program commands that have already been shown, with their arguments joined by NUL. */
const shownCommands = new Set<string>()

/** Shows each command once before it starts, so that the author knows which programs a notebook runs. */
function showCommands({ program }: Partial<DriveOptions>): void {
  for (const command of Object.values(program ?? {})) {
    if (!Array.isArray(command) || shownCommands.has(command.join('\0'))) continue
    shownCommands.add(command.join('\0'))
    console.log(`Starts the program: ${command.join(' ')}`)
  }
}
