/** What the code of a command gets and returns. */
import { printableLines } from '../../common/util/printable.js'
import type { TypeServiceOptions } from '../../runtime/language/types/typeServiceThread.js'
import type { Ending } from './ending/ending.js'
import type { ExitCode } from './result.js'
import type { Output } from './terminal.js'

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
  /** Folder of the package, which has the manual. */
  readonly packageFolder: string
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
}

export type Runner<Arguments> = (command: Arguments, options: CommandLineOptions) => Promise<ExitCode>

/** For a command that throws at bad input: prints the error, and ends with exit code 2. */
export const printingErrors =
  <Arguments>(run: Runner<Arguments>): Runner<Arguments> =>
  (command, options) =>
    run(command, options).catch(async (error): Promise<ExitCode> => {
      const { fault } = await import('./ending/fault.js')
      options.errors.write(`protocol-notebook: ${printableLines(fault(error))}\n`)
      return 2
    })
