/** Custom messages between the extension and the language server: everything in addition to LSP. */

import type { Chart, ChartRequest, MachineRef, StatechartAt } from '../report/chart/chart.js'
import type { GraphRequest, LaidGraph } from '../report/chart/graph.js'
import type { WalkAnswer, WalkRequest } from '../report/exploring/exploring.js'
import type { AnswerTo, Inquiry } from '../report/exploring/inspection.js'
import type { CellOutput } from '../report/output.js'
import type { CountPlace, SourceOffset, SourceRange, TraceInCell, TracePlaces } from '../report/places.js'
import type { Progress } from '../report/progress.js'
import type { CheckReport } from '../report/report.js'
import type { LiveAnswer, LiveRequest } from '../report/simulation/playback.js'
import type { Trace } from '../report/trace/trace.js'
import type { TextFormat } from '../report/trace/traceFormats.js'
import type { JsonValue } from '../util/json.js'
import type { Translations } from '../util/l10n.js'
import type { PaletteName } from '../util/palettes.js'
import type { ShownBug } from '../wording/fixes.js'
import type { BreakpointPlace, ProtocolInCell } from './breakpointPlaces.js'
import type { CoveredText, DeclaredTest } from './tests.js'

export const languageId = 'protocol-cell'
export const notebookType = 'protocol-notebook'

/**
 * The `initializationOptions` of the language server. The extension sets `trusted: workspace.isTrusted` and the paths
 * of its own files. The paths may be left out if the server runs from a built checkout or beside its bundles.
 */
export interface ServerOptions {
  /**
   * True if the workspace is trusted. Until it is, no code is evaluated, see `trustChanged`. Types work without trust.
   */
  readonly trusted: boolean
  /**
   * Folder of the bundled type declarations, with the structure that server/runtime/language/types/typesLayout.ts describes.
   */
  readonly typesRoot?: string
  /** Path of the kernel's bundle. */
  readonly kernelPath?: string
  /** Largest amount of memory that a kernel may use, in bytes. */
  readonly memoryLimit?: number
  /** Address of the Redis server that connects this computer with workers. Default: `PROTOCOL_NOTEBOOK_REDIS`. */
  readonly redis?: string
  /** Secret that signs the tasks and results of workers. Default: `PROTOCOL_NOTEBOOK_KEY`. */
  readonly key?: string
  /** Address of the store for checks on many machines. Default: `PROTOCOL_NOTEBOOK_STORE`. */
  readonly store?: string
  /** Theme for pictures inside text, see `themeChanged`. */
  readonly theme?: ThemeKind
  /** Translations for code lenses. Default: English. */
  readonly translations?: Translations
}

export type ThemeKind = 'dark' | 'light' | 'highContrast' | 'highContrastLight'

/**
 * A request from client to server. It joins the method with the types of its parameters and its result, for both ends.
 */
export interface RequestOf<Params, Result> {
  readonly method: string
  readonly params?: Params
  readonly result?: Result
}
/** A notification from server to client, unless its comment says otherwise. */
export interface NotificationOf<Params> {
  readonly method: string
  readonly params?: Params
}

/**
 * Runs cells, given by the URIs of their documents, in the order of the notebook. Stale cells that they depend on run
 * first. The request ends when the last cell has ended; the notifications below report the progress.
 * `lines` has the first line of each cell in the file, from 0, because the server does not see the prose. Nor does it
 * see the outputs of earlier sessions, so `bugs` has what those of each cell show.
 */
export const runCells: RequestOf<
  { notebook: string; cells: string[]; lines?: Record<string, number>; bugs?: Record<string, ShownBug[]> },
  null
> = {
  method: 'protocolNotebook/run',
}
/** Stops the running cells. Answers within a second, and kills the kernel if necessary. */
export const interruptKernel: RequestOf<{ notebook: string }, null> = { method: 'protocolNotebook/interrupt' }
/** Ends the running checks with their reports. Their cell goes on, and so do the cells after it. */
export const stopChecks: RequestOf<{ notebook: string }, null> = { method: 'protocolNotebook/stopChecks' }
/** Ends the kernel. All cells are then stale, and the next run starts a new kernel. */
export const restartKernel: RequestOf<{ notebook: string }, null> = { method: 'protocolNotebook/restart' }

/** Sends a request about an `explore` session (a walk) to the kernel of a notebook. Only `adapt` starts a kernel. */
export const walk: RequestOf<{ notebook: string; asked: WalkRequest }, WalkAnswer> = { method: 'protocolNotebook/walk' }

/** Likewise for a live cluster. */
export const steer: RequestOf<{ notebook: string; asked: LiveRequest }, LiveAnswer> = {
  method: 'protocolNotebook/steer',
}

/** The call that has made a run. */
export interface CallInCell {
  /** Text of the cell that shows the run. */
  readonly text: string
  /** Index of the run's output among the cell's outputs of this tool, and their number. */
  readonly report: number
  readonly reports: number
}

export interface KeptRun extends CallInCell {
  readonly tool: 'play' | 'simulate'
  /** They replace or extend those of the call. */
  readonly options: { readonly [name: string]: JsonValue }
}

/** Returns the cell that repeats a run, or only the options if the call is not known. */
export const keptRun: RequestOf<KeptRun, { text: string; isCell: boolean }> = { method: 'protocolNotebook/keptRun' }

/** Client to server: the workspace has become trusted (the extension sends it from `onDidGrantWorkspaceTrust`). */
export const trustChanged: NotificationOf<{ trusted: boolean }> = { method: 'protocolNotebook/trustChanged' }

/** Client to server: the user has chosen another colour theme. */
export const themeChanged: NotificationOf<{ theme: ThemeKind }> = { method: 'protocolNotebook/themeChanged' }

export type KernelStatus = 'none' | 'starting' | 'idle' | 'busy' | 'dead'

/** A file that a cell imports, directly or through other files. */
export interface ReadFile {
  readonly path: string
  /** Time of the last modification, in milliseconds since 1970. */
  readonly modified: number
}

/** `key` identifies the code that runs, see {@link NotebookCode}. */
export const cellStarted: NotificationOf<{ notebook: string; cell: string; order: number; key: string }> = {
  method: 'protocolNotebook/cellStarted',
}
export const cellOutput: NotificationOf<{ notebook: string; cell: string; output: CellOutput }> = {
  method: 'protocolNotebook/cellOutput',
}
export const cellProgress: NotificationOf<{ notebook: string; cell: string; progress: Progress }> = {
  method: 'protocolNotebook/cellProgress',
}
/** A cell has finished. `files` are the files imported by it and by the cells that it depends on. */
export const cellEnded: NotificationOf<{
  notebook: string
  cell: string
  /** `undefined` for an exercise that is not solved yet, which gets neither a check mark nor a cross. */
  success: boolean | undefined
  files: readonly ReadFile[]
}> = {
  method: 'protocolNotebook/cellEnded',
}
/** Status of the kernel. `text` says why it died. */
export const kernelStatus: NotificationOf<{ notebook: string; status: KernelStatus; text?: string }> = {
  method: 'protocolNotebook/kernelStatus',
}
/** Cells that have run, but whose values the kernel can no longer use: the code has changed, or the kernel has ended. */
export const staleCells: NotificationOf<{ notebook: string; cells: string[] }> = {
  method: 'protocolNotebook/staleCells',
}

export interface NotebookCode {
  /** For each cell, a hash of its text and of the cells that it needs. */
  readonly keys: { readonly [cell: string]: string | undefined }
  /** Cells that may be rerun automatically after an edit. */
  readonly unattended: readonly string[]
}
/** Sent when a notebook is opened or edited, and when files have changed on disk. */
export const cellCode: NotificationOf<{ notebook: string; code: NotebookCode }> = {
  method: 'protocolNotebook/cellCode',
}

/** A trace of a report, and the format in which to export it. */
export interface TraceChoice {
  /** Path of the notebook. */
  readonly notebook: string
  readonly report: CheckReport
  /** Name of the property that the trace belongs to. */
  readonly property: string
  readonly format: TextFormat
  /** Colours of drawings. Default: light. */
  readonly theme?: PaletteName
}

/** Returns a trace as the text of a file, and a name for the file; `null` if the property has no trace. */
export const exportTrace: RequestOf<TraceChoice, { name: string; text: string } | null> = {
  method: 'protocolNotebook/exportTrace',
}

/**
 * Command with which the server asks the editor to start a rename, after a refactoring has introduced a new name.
 * Arguments: URI of the document, line, character.
 */
export const renameAt = 'protocolNotebook.renameAt'

/** Command of the extension that shows a statechart. Argument: a position in the machine. Default: the cursor. */
export const showStatechart = 'protocolNotebook.showStatechart'

export interface RegressionChoice {
  readonly trace: Trace
  /** Name of the new cell. */
  readonly name: string
  /** Variable of the protocol in the notebook. */
  readonly protocol: string
  /** True if the cell must import `replay`. */
  readonly imports: boolean
  /** `undefined` unless the trace is from a simulation. */
  readonly call?: CallInCell
}

/** Returns the text of a cell that replays a trace, or repeats its simulation. */
export const regressionCell: RequestOf<RegressionChoice, string> = { method: 'protocolNotebook/regressionCell' }

/** Returns the current source locations of a trace's steps; `null` if the notebook does not declare the protocol. */
export const placesOfTrace: RequestOf<TraceInCell, TracePlaces | null> = { method: 'protocolNotebook/placesOfTrace' }

/** Returns the layout of a machine's chart; `null` if there is none. */
export const layoutChart: RequestOf<ChartRequest, Chart | null> = { method: 'protocolNotebook/layoutChart' }

/** Returns the layout of a graph; `null` if there is none. */
export const layoutGraph: RequestOf<GraphRequest, LaidGraph | null> = { method: 'protocolNotebook/layoutGraph' }

/** Returns the possible breakpoint locations of a protocol; empty if the notebook does not declare it. */
export const placesForBreakpoints: RequestOf<ProtocolInCell, BreakpointPlace[]> = {
  method: 'protocolNotebook/placesForBreakpoints',
}

/**
 * Sends a question about a trace in a cell's output to the kernel. It fails if the kernel does not have the cell's
 * protocol.
 */
export interface InspectRequest<I extends Inquiry = Inquiry> {
  readonly notebook: string
  /** URI of the document of the cell whose output contains the trace. */
  readonly cell: string
  readonly inquiry: I
}

export const inspect: RequestOf<InspectRequest, AnswerTo<Inquiry>> = { method: 'protocolNotebook/inspect' }

/** Returns the machine at a position in a cell or an imported file; `null` if there is none. */
export const statechartAt: RequestOf<{ uri: string; position: SourceOffset }, StatechartAt | null> = {
  method: 'protocolNotebook/statechartAt',
}

/** Returns the machine of a reference; `null` if the notebook does not declare it. */
export const statechartOf: RequestOf<{ notebook: string; of: MachineRef }, StatechartAt | null> = {
  method: 'protocolNotebook/statechartOf',
}

/** Returns the current source range of a state (by its path) or a transition (by its key). */
export const placeOfPart: RequestOf<{ notebook: string; of: MachineRef; part: string }, SourceRange | null> = {
  method: 'protocolNotebook/placeOfPart',
}

/** Returns the checks in the text of an open notebook. No code is evaluated. */
export const testsIn: RequestOf<{ notebook: string }, readonly DeclaredTest[]> = { method: 'protocolNotebook/testsIn' }

/** Returns the coverage of the last checks of some cells. */
export const coverageOf: RequestOf<{ notebook: string; cells: readonly string[] }, readonly CoveredText[]> = {
  method: 'protocolNotebook/coverageOf',
}

/** Returns the text of a cell that starts a walk with the first steps of a trace. */
export const exploringCell: RequestOf<{ trace: Trace; steps: number; protocol: string }, string> = {
  method: 'protocolNotebook/exploringCell',
}

/** Returns how often the last checks exercised each transition and machine. Code edited since then has no counts. */
export const transitionCounts: RequestOf<{ notebook: string }, readonly CountPlace[]> = {
  method: 'protocolNotebook/transitionCounts',
}
/** A notebook's {@link transitionCounts} have changed. */
export const countsChanged: NotificationOf<{ notebook: string }> = { method: 'protocolNotebook/countsChanged' }

/** Call of a tool by an assistant. The manifest of the extension declares the tools and their inputs. */
export interface AssistantCall {
  readonly tool: string
  readonly input: object
  /** Folders of the workspace. */
  readonly folders: readonly string[]
  /** Texts of notebooks with unsaved edits, by their paths. */
  readonly unsaved: { readonly [path: string]: string }
}

/** Returns the answer of a tool, as plain JSON. */
export const askAssistant: RequestOf<AssistantCall, object> = { method: 'protocolNotebook/askAssistant' }

/** Command with which the server asks the editor to check or simulate a protocol. Argument: a {@link CheckProtocol}. */
export const checkProtocol = 'protocolNotebook.checkProtocol'

export interface CheckProtocol {
  /** URIs of the documents of the cells that check or simulate the protocol. */
  readonly cells: readonly string[]
  /** URI of the document of the cell that declares the protocol. */
  readonly beside: string
  /** The call for a new cell. Only if no cell checks or simulates the protocol. `options` is source text. */
  readonly add?: { readonly name: 'check' | 'simulate'; readonly variable: string; readonly options?: string }
}

/** Command that opens the explorer of a protocol. Argument: a {@link ChosenProtocol}. */
export const exploreProtocol = 'protocolNotebook.explore'

/** Command that opens a protocol as a live cluster. Argument: a {@link ChosenProtocol}. */
export const playProtocol = 'protocolNotebook.play'

/** Command that doubts a protocol. Argument: a {@link ChosenProtocol}. */
export const doubtProtocol = 'protocolNotebook.doubt'

export interface ChosenProtocol {
  /** URI of the document of the cell, or of the file, that declares the protocol. */
  readonly cell: string
  /** Variable that contains the protocol. */
  readonly variable: string
  /** Name of the protocol, if the text contains it literally. */
  readonly protocol?: string
}
