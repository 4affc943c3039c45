/** A tool, and what a cell gives to each call of it, such as the threads and the cluster that help. */
import { omit } from 'es-toolkit'
import { isProtocol, type Protocol } from '../../../../protocols/model/index.js'
import type { CellOutput } from '../../../common/report/output.js'
import type { Progress } from '../../../common/report/progress.js'
import type { CheckProgress, CheckReport } from '../../../common/report/report.js'
import type { ToolName } from '../../../common/report/tools.js'
import type { Handler } from '../../../common/threads/channel.js'
import type { Pool } from '../../../common/threads/pool.js'
import type { CheckOptions, RemoteSearch } from '../../../engine/checker/index.js'
import type { Walk } from '../../../tools/explorer/index.js'
import type { LiveRun, OtherMachines } from '../../../tools/simulator/index.js'
import type { Exports } from '../modules/packages.js'
import type { KernelXState } from '../modules/projectXState.js'
import type { Recorded } from '../modules/sources.js'
import type { NotebookLayout } from '../placeNames.js'
import type { LastBugs } from './counterexamples.js'
import type { Report } from './display.js'
import type { CompiledCell, Trial } from './kernelMessages.js'

/** What a function such as `check` does in a notebook. Its name and traits are in `common/report/tools.ts`. */
export interface Tool {
  /** @param args those that the cell has passed */
  run(call: Call, ...args: never[]): Promise<unknown>
  /** Does the tasks that `run` gives to a thread of its {@link Workers}. */
  serve?(protocol: Protocol, options: never, point?: number): Promise<Handler<never, object>>
}

/** Receives the outputs of a run. */
export interface RunSink {
  /** Called with the subject of each report: a protocol, unless the author made a mistake. */
  subject(value: unknown): void
  /** Called when an `explore` session begins. @returns the session's id */
  walk(walk: Walk): string
  /** Called with a run that an output can steer. @returns its id, which is new unless one is given */
  live(live: LiveRun, session?: string): string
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
  /** See `KernelOptions`. */
  readonly isLogged?: boolean
  /** Returns what a call has found before its code was edited. Not set where a cell is not shown. */
  readonly lastBugs?: ((call: number, row?: string) => LastBugs) | undefined
  /** Returns the variables of the cells that have run, the latest cell first. */
  readonly variables: () => readonly Exports[]
  /** Limits for the short checks that run while the user types. */
  readonly trial: Trial | undefined
  /** @param call index among the cell's calls @param identity returns the digest of its arguments */
  readonly workers: (call: number, identity: () => string | undefined) => Workers
}

/** Thrown in a cell that is interrupted. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  constructor() {
    super('The cell was interrupted before its end.')
  }
}

/** The options by which a caller follows and stops a tool. */
interface Controls<Now> {
  readonly signal?: AbortSignal
  readonly progress?: (now: Now) => void
}

export class Call {
  constructor(
    readonly name: ToolName,
    /** Index among the calls of its cell. */
    readonly index: number,
    readonly sink: RunSink,
    readonly settings: RunSettings,
    readonly workers: Workers,
    /** Aborts when the cell is interrupted. */
    readonly signal: AbortSignal,
    /** Aborts when the user has seen enough of a check. The cell then goes on. */
    readonly enough: AbortSignal,
    /** Shows a report, and fails the cell if the report is not as expected. */
    readonly show: <T extends Report>(report: T) => T,
  ) {}

  /** Makes the protocol the subject of the call. @throws if the call must not begin */
  admit(protocol: Protocol): void {
    const { name } = this
    if (this.signal.aborted) throw new Interrupted()
    this.sink.subject(protocol)
    if (!isProtocol(protocol)) throw new TypeError(`${name}() takes a protocol: await ${name}(protocol({ ... })).`)
    // Check-as-you-type runs only checks: other calls cannot be cut short, or need the user.
    if (this.settings.trial && name !== 'check') throw new Interrupted()
  }

  /** Nobody reads the report of a check that a keystroke has interrupted, and the next check is waiting. */
  throwIfAbandoned(): void {
    if (this.settings.trial && this.signal.aborted) throw new Interrupted()
  }

  /** This call for the rows of a table. The table shows their verdicts, so their progress has only numbers. */
  withoutEarlyVerdicts(): Call {
    const { name, index, sink, settings, workers, signal, enough, show } = this
    const progress = (now: Progress) =>
      sink.progress(omit(now as CheckProgress, ['verdicts', 'provisional', 'suspicions', 'report']))
    return new Call(name, index, { ...sink, progress }, settings, workers, signal, enough, show)
  }

  /** Shows the report of work that throws when it is stopped. */
  async showUnlessStopped<T extends Report>(work: Promise<T>): Promise<T> {
    try {
      return this.show(await work)
    } catch (error) {
      throw this.signal.aborted ? new Interrupted() : error
    }
  }

  /** Options that interrupt a tool together with its cell, and report its progress. */
  controls<Now extends Progress>({ signal, progress }: Controls<Now> = {}, end?: AbortSignal): Required<Controls<Now>> {
    return {
      signal: AbortSignal.any([this.signal, signal, end].filter((each) => !!each)),
      progress: (now) => {
        this.throwIfAbandoned()
        this.sink.progress(now)
        progress?.(now)
      },
    }
  }

  /**
   * The {@link controls}, and a limit that keeps a search within the kernel's memory.
   *
   * @param searches how many may run at once, each with an equal share of the memory
   */
  searchOptions(
    options: Controls<CheckProgress> & { readonly memory?: number },
    searches = 1,
  ): Required<typeof options> {
    const { trial } = this.settings
    const memoryBytes = Math.floor(this.settings.memoryBytes / searches)
    // During check-as-you-type, the work after the search may take no longer than the search itself.
    const end = trial ? AbortSignal.timeout(Math.ceil(2 * trial.milliseconds)) : this.enough
    return { memory: Math.min(options.memory ?? memoryBytes, memoryBytes), ...this.controls(options, end) }
  }

  /** Replaces a report's advice if the check hit the kernel's memory limit rather than its own option `memory`. */
  withMemoryAdvice<T extends Pick<CheckReport, 'limits'>>(report: T, asked = Number.POSITIVE_INFINITY): T {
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
}

export interface Workers {
  /**
   * @param what name of the work, for a warning if it cannot be shared. Without one, there is no warning.
   * @param point see {@link ThreadStart.point}
   */
  threads<Task, Result>(what?: string, point?: number): Pool<Task, Result>
  /** @returns `undefined` if no other computer can help */
  cluster(point?: number): Promise<ClusterAccess | undefined>
}

/** Each method connects to the cluster, or warns and returns `undefined` if the user has set no address. */
interface ClusterAccess {
  forCheck(): Promise<RemoteSearch | undefined>
  forSimulation(): Promise<OtherMachines | undefined>
}

export interface ClusterFeature {
  /** @param folder folder of the notebook @param title name of the call in dashboards */
  access(folder: string, title: string, start: () => ThreadStart): ClusterAccess
  /** Does a worker's part of a check. */
  serve(protocol: Protocol, options: CheckOptions): Handler<never, object>
}

/** A cell, and the results of its calls in their order. A result is `undefined` if the call has not ended. */
export interface EvaluatedCell {
  readonly cell: CompiledCell
  readonly answers: readonly unknown[]
}

/** Data that a thread starts with. */
export interface ThreadStart {
  readonly folder: string
  readonly layout?: NotebookLayout | undefined
  /** The cells to evaluate, in dependency order. The last one makes the call that this thread helps with. */
  readonly cells: readonly EvaluatedCell[]
  /** Index of the call to help with, among the last cell's calls of `check`, `simulate` and so on. */
  readonly call: number
  /** For a `sweep`, the index of the parameter value to simulate; for a table, that of the row; otherwise `undefined`. */
  readonly point: number | undefined
  /** The kernel's recorded import resolutions and compiled files. */
  readonly record: Recorded
  /** Digest of the call's arguments in the kernel; `undefined` if they cannot be read. */
  readonly identity?: string | undefined
  /** Present if the cells come from another computer. */
  readonly sent?: { readonly xstate: KernelXState }
}
