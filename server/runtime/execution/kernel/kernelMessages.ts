/** Messages between the session of a notebook and its kernel process. */

import type { ReadFile } from '../../../common/editor/messages.js'
import type { WalkAnswer, WalkRequest } from '../../../common/report/exploring/exploring.js'
import type { Answers, Inquiry } from '../../../common/report/exploring/inspection.js'
import type { CellError, CellOutput } from '../../../common/report/output.js'
import type { Progress } from '../../../common/report/progress.js'
import type { LiveAnswer, LiveRequest } from '../../../common/report/simulation/playback.js'
import type { ShownBug } from '../../../common/wording/fixes.js'
import type { Found } from '../../language/project/findImport.js'
import type { NotebookLayout } from '../placeNames.js'

/** A module as the kernel evaluates it: JavaScript in the CommonJS form, with its source map. */
export interface CompiledModule {
  readonly code: string
  /** Source map, version 3, as JSON. Empty for an asset. */
  readonly map: string
  /** Number of generated columns before the author's text on the first line of the source. */
  readonly prefix: number
  /** Specifiers in the calls of `require` with a literal. */
  readonly requires: readonly string[]
  /** The subset of `requires` that occurs inside functions. The kernel loads these modules before it runs the code. */
  readonly nestedRequires: readonly string[]
  /** Specifiers in the calls of `import()` with a literal. */
  readonly lazyImports?: readonly string[]
  readonly globals?: FileGlobals
}

export interface FileGlobals {
  /** The globals that a file takes for granted. */
  readonly needed: readonly string[]
  /** Those that it tests with `typeof`, or looks up in `globalThis`. If one is missing, no error shows that. */
  readonly optional: readonly string[]
}

/** A kernel's request to resolve an import, or to compile a resolved file. */
export type Question =
  { readonly specifier: string; readonly importer: string; readonly isLazy?: boolean } | { readonly source: string }

export interface Meaning {
  readonly found: Found
  /** Paths of the files such as `tsconfig.json` that say how a file is found and compiled. */
  readonly configs: readonly string[]
  /** What the top level of the module does, if the question has `isLazy`. */
  readonly loading?: 'computes' | 'declares' | 'acts'
}

export type Answer = Meaning | CompiledModule

/** A compiled cell. */
export interface CompiledCell extends CompiledModule {
  readonly id: string
  /** Names that the cell's last statement declares. Protocols among them are shown. */
  readonly declaredLast: readonly string[]
}

/** Settings of the short background checks that run while the author types. */
export interface Trial {
  /** Time limit for each check. */
  readonly milliseconds: number
  /** Names that the cell declares. Protocols among them are checked even if no cell calls `check` for them. */
  readonly protocols: readonly string[]
  /** False if these protocols may be meant only for simulations, so that it is no error if a check refuses them. */
  readonly mustBeCheckable: boolean
  /** True if the cell runs only for what it declares, without its statements such as `await check(raft)`. */
  readonly omitsChecks?: boolean
}

export type ToKernel =
  | { readonly type: 'layout'; readonly layout: NotebookLayout }
  /** `isLast`: the kernel ends after this cell, which therefore waits for delayed calls. */
  | {
      readonly type: 'run'
      readonly cell: CompiledCell
      readonly trial?: Trial
      readonly isLast?: boolean
      readonly bugs?: readonly ShownBug[] | undefined
    }
  | { readonly type: 'interrupt' }
  /** Ends the running checks with their reports. Their cell goes on. */
  | { readonly type: 'stopChecks' }
  /** Asks the kernel to stop all calls, to send their reports, and to exit. */
  | { readonly type: 'end' }
  | { readonly type: 'walk'; readonly request: number; readonly asked: WalkRequest }
  | { readonly type: 'steer'; readonly request: number; readonly asked: LiveRequest }
  /** Asks about a trace that a cell has shown. `code` is the compiled expression of a question that evaluates one. */
  | {
      readonly type: 'inspect'
      readonly request: number
      readonly cell: string
      readonly inquiry: Inquiry
      readonly code?: CompiledCell
    }
  | { readonly type: 'source'; readonly request: number; readonly answer: Answer }
  | { readonly type: 'source'; readonly request: number; readonly error: CellError }

/**
 * End of a cell's run. `unexpected`: the cell ran to its end and its names have their values, but the result of a check
 * was not as expected. `failed`: the cell did not run to its end.
 */
export type CellOutcome = 'done' | 'unexpected' | 'failed' | 'interrupted'

/** Last lines of a stream that prints more than is shown, and number of dropped lines before them. */
export interface StreamTail {
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
  readonly dropped: number
}

/** Reason for which a kernel ends by itself. */
export type EndCause = 'memory' | 'SIGTERM' | 'SIGHUP'

export type FromKernel =
  | { readonly type: 'ready' }
  | { readonly type: 'output'; readonly cell: string; readonly output: CellOutput }
  /** Replaces the cell's earlier tail of the same stream. The tail is shown when the cell ends, for any reason. */
  | { readonly type: 'tail'; readonly cell: string; readonly tail: StreamTail }
  | { readonly type: 'progress'; readonly cell: string; readonly progress: Progress }
  | {
      readonly type: 'ended'
      readonly cell: string
      readonly outcome: CellOutcome
      readonly files: readonly ReadFile[]
    }
  /** Code has converted a function to a string. */
  | { readonly type: 'readFunction' }
  | { readonly type: 'walked'; readonly request: number; readonly answer: WalkAnswer }
  | { readonly type: 'steered'; readonly request: number; readonly answer: LiveAnswer }
  | { readonly type: 'source'; readonly request: number; readonly question: Question }
  | { readonly type: 'inspected'; readonly request: number; readonly answer: Answers[keyof Answers] }
  | { readonly type: 'inspected'; readonly request: number; readonly error: string }
  /** All calls that have reported progress have ended. */
  | { readonly type: 'idle' }
  /** All files and folders that have to be removed if the kernel is killed. */
  | { readonly type: 'temporary'; readonly paths: readonly string[] }
  /** The kernel ends, as after the message `end`. */
  | { readonly type: 'ending'; readonly cause: EndCause }
  /** The kernel ends because of an error that no cell caught. */
  | { readonly type: 'fatal'; readonly error: CellError }

/** Data that the kernel starts with: its first argument, as JSON. */
export interface KernelStart {
  /** Folder that the imports of the cells are resolved from. */
  readonly folder: string
  /** Id of the parent process. The kernel ends together with it. */
  readonly parent: number
  readonly memoryLimitBytes: number
  /** True if the kernel stays after its cells have run, as in an editor. */
  readonly lingers?: boolean
  /** See `KernelOptions`. */
  readonly isLogged?: boolean
}
