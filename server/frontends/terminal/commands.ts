import type { WorkerCommand } from '../../features/cluster/workers/workerCommand.js'
import type { HistoryOptions } from '../../features/logs/files/judgeHistory.js'
import type { ClusterCommand } from '../../features/programs/nodes/clusterCommand.js'
import type { NodeCommand } from '../../features/programs/nodes/nodeCommand.js'
import type { TraceFileOptions } from '../../runtime/execution/traceFiles.js'
import type { TypeServiceOptions } from '../../runtime/language/types/typeServiceThread.js'
import type { ReporterChoice } from './arguments/reporters.js'
import type { CommandName, Values } from './arguments/table.js'
import type { NotebookChoice } from './chosenNotebooks.js'
import type { Ending } from './ending/ending.js'
import type { Output } from './terminal.js'

/** Options of a command, with the types and meanings that the table of commands gives them. */
type Options<Name extends CommandName, Keys extends keyof Values<Name>> = Pick<Values<Name>, Keys>

/** Arguments of all commands that run notebooks. */
export interface RunningCommand {
  readonly reporters: readonly ReporterChoice[]
  /** True if text reports include all statistics. */
  readonly verbose: boolean
  /** Memory limit for the kernel of a notebook, in bytes. */
  readonly memoryLimitBytes: number
  /** Time limit for a notebook, in seconds. */
  readonly timeoutSeconds?: number
  /** Folder and formats of the traces; `undefined` if they are not written. */
  readonly traces?: TraceFileOptions
}

/** Arguments of `protocol-notebook run`. */
export interface RunCommand
  extends RunningCommand,
    NotebookChoice,
    Options<'run', 'types' | 'watch' | 'jobs' | 'update'>,
    Partial<Options<'run', 'grep'>> {
  readonly type: 'run'
  /** True if results of earlier runs are used where they are still valid. */
  readonly cache: boolean
}

/** Arguments of `protocol-notebook doubt`. */
export interface DoubtCommand extends RunningCommand, Options<'doubt', 'protocol' | 'seconds' | 'states' | 'threads'> {
  readonly type: 'doubt'
  readonly file: string
}

/** Arguments of `protocol-notebook simulate`. */
export interface SimulateCommand
  extends RunningCommand,
    Options<'simulate', 'seed' | 'runs'>,
    Partial<Options<'simulate', 'scenario' | 'threads'>> {
  readonly type: 'simulate'
  readonly file: string
  /** Names of the properties and deadlines to judge. Default: all. */
  readonly only?: readonly string[]
  /** True if the simulation ends after the first run with a violation. */
  readonly failFast: boolean
}

/** Arguments of `protocol-notebook validate`. */
export interface ValidateCommand
  extends RunningCommand,
    Options<'validate', 'follow'>,
    Partial<Options<'validate', 'protocol' | 'reading'>> {
  readonly type: 'validate'
  readonly file: string
  /** File of the log. */
  readonly log: string
}

/** Arguments of `protocol-notebook lint` and `protocol-notebook types`. */
export interface ProblemsCommand extends NotebookChoice {
  readonly reporters: readonly ReporterChoice[]
  readonly type: 'lint' | 'types'
  /** Largest number of warnings with which `lint` succeeds. Default: any number. */
  readonly maxWarnings?: number
}

/** Arguments of `protocol-notebook merge`. */
export interface MergeCommand {
  readonly type: 'merge'
  /** Files that the reporter `json` has written. */
  readonly files: readonly string[]
  readonly reporters: readonly ReporterChoice[]
}

/** Arguments of `protocol-notebook mcp`. */
export interface McpCommand {
  readonly type: 'mcp'
  /** Memory limit for each kernel, in bytes. */
  readonly memoryLimitBytes: number
}

/** Arguments of `protocol-notebook init`. */
export interface InitCommand extends Values<'init'> {
  readonly type: 'init'
  /** File of the machine or the function. */
  readonly file: string
}

/** Arguments of `protocol-notebook tla`. */
export interface TlaCommand extends Values<'tla'> {
  readonly type: 'tla'
  readonly file: string
}

/** Arguments of `protocol-notebook history`. */
export interface HistoryCommand extends HistoryOptions {
  readonly type: 'history'
  readonly file: string
  /** True if the verdict is printed as JSON. */
  readonly json: boolean
}

/** Arguments of `protocol-notebook grade`. */
export interface GradeCommand
  extends Options<'grade', 'folder' | 'jobs' | 'stage' | 'points' | 'gradescope'>,
    Pick<RunningCommand, 'memoryLimitBytes' | 'timeoutSeconds'> {
  readonly type: 'grade'
  /** Time limit of the whole run. */
  readonly totalSeconds?: number
  /** The teacher's notebook. */
  readonly file: string
  /** Folder or archive of the submissions, or the file of one. */
  readonly submissions: string
}

/** Arguments of `protocol-notebook handout`. */
export interface HandoutCommand extends Pick<RunningCommand, 'memoryLimitBytes'> {
  readonly type: 'handout'
  readonly file: string
  /** Folder for the copy. */
  readonly folder: string
}

export type Command =
  | GradeCommand
  | HandoutCommand
  | HistoryCommand
  | InitCommand
  | TlaCommand
  | NodeCommand
  | ClusterCommand
  | WorkerCommand
  | McpCommand
  | MergeCommand
  | RunCommand
  | DoubtCommand
  | ProblemsCommand
  | SimulateCommand
  | ValidateCommand

/** Arguments, files and streams of the CLI. */
export interface CommandLineOptions {
  /** Arguments without the names of the interpreter and the CLI. */
  readonly args: readonly string[]
  readonly kernelPath: string
  /** File of the notebook renderer's bundle. */
  readonly viewerPath: string
  /** File of the thread that lays out charts. */
  readonly chartWorkerPath: string
  /** File of TypeScript's thread, and folder of the declarations. */
  readonly types: Pick<TypeServiceOptions, 'worker' | 'typesRoot'>
  /** Folder with the sources of the library's machines. */
  readonly parts: string
  /** Root folder of the repository. Default: the current folder. */
  readonly repository?: string
  /** File for the summary that the reporter `github` writes. */
  readonly summaryFile?: string
  /** Folder for the results of runs. Default: nothing is stored. */
  readonly cacheFolder?: string
  /** Version of the package. */
  readonly version: string
  readonly out: Output
  readonly errors: Output
  /** False if the user wants no colours. */
  readonly colours: boolean
  /** Stops the run. Its reason is a `Failure` unless the user has interrupted the run. */
  readonly signal: AbortSignal
  /** `undefined` if the command has no process of its own. */
  readonly ending?: Ending
  /** Runs the command `mcp`. Resolves when its client has ended. */
  readonly serveAssistants: (command: McpCommand, options: CommandLineOptions) => Promise<void>
}
