/**
 * Messages between a viewer of traces and its host: a notebook's webview and the extension, or a page and its script.
 * Plain JSON, so that they can be posted. Steps are numbered as in the trace: 0 is the initial state.
 */
import type { Chart, ChartRequest, MachineOfRole, MachineRef, StatechartAt } from '../report/chart/chart.js'
import type { GraphRequest, LaidGraph } from '../report/chart/graph.js'
import type { Exploration, WalkAnswer, WalkRequest } from '../report/exploring/exploring.js'
import type { EarlyOutput } from '../report/progress.js'
import type { CheckReport } from '../report/report.js'
import type { LiveAnswer, LiveRequest, LiveRequests } from '../report/simulation/playback.js'
import type { SimulationProgress } from '../report/simulation/simulation.js'
import type { SourcePosition } from '../report/sourcePosition.js'
import type { NodeId, Trace } from '../report/trace/trace.js'
import { identityOf } from '../report/trace/traceIdentity.js'
import type { ResultAge } from './resultAge.js'

/** A moment of a trace: the state after one of its steps. */
export interface TraceMoment {
  readonly protocol: string
  /** Property that the trace belongs to. */
  readonly property: string
  /**
   * Identity of the trace among those of the property, see `identityOf`. Default: the trace that is shown, or the first
   * one.
   */
  readonly trace?: string
  readonly step: number
  /** Branch of the trace, to be drawn in its place. */
  readonly branch?: TraceBranch
}

/** A run that branches off from a trace after some step. */
export interface TraceBranch {
  readonly title: string
  readonly trace: Trace
  /** Step of the branch to show. */
  readonly step: number
}

export const momentOf = (protocol: string, trace: Trace, step: number): TraceMoment => ({
  protocol,
  property: trace.property,
  trace: identityOf(trace),
  step,
})

/** Time without a keystroke after which the editor of a trace replays its run. */
export const typingPauseMs = 200

/** What the editor of a trace shows. */
export interface TraceBeside {
  readonly type: 'trace'
  readonly version: 1
  readonly protocol: string
  readonly property: string
  /** The trace with its report. Absent if the notebook shows no such trace. */
  readonly found?: { readonly trace: Trace; readonly report: CheckReport }
  /** Is the cell running, so that the trace may come back? */
  readonly isRunning: boolean
}

/**
 * Messages from the viewer. `origin` is the metadata of the output. It tells equal reports of different outputs apart.
 */
export type ViewerMessage =
  /** An output has just been rendered. It did not receive any earlier command. */
  | { readonly type: 'rendered'; readonly origin?: unknown }
  /** The reader selected a step, or opened a trace. */
  | { readonly type: 'stepSelected'; readonly moment: TraceMoment; readonly origin?: unknown }
  /**
   * The stage shows a run in place of the trace of `moment`, because the reader has steered it or edited its code.
   * `isByHand` if the reader has selected the step.
   */
  | {
      readonly type: 'runShown'
      readonly moment: TraceMoment
      readonly trace: Trace
      readonly isByHand: boolean
      readonly origin?: unknown
    }
  /** The reader wants the editor of the trace to fill the window, or to give it back. */
  | { readonly type: 'fillWindow' }
  /** The reader closed the trace. */
  | { readonly type: 'traceClosed'; readonly protocol: string; readonly property: string; readonly origin?: unknown }
  /** The reader wants to see a trace in an editor beside the notebook. */
  | { readonly type: 'openBeside'; readonly moment: TraceMoment; readonly origin?: unknown }
  /** The reader wants to write the trace of a moment to a file. */
  | { readonly type: 'exportTrace'; readonly moment: TraceMoment; readonly origin?: unknown }
  /** The reader wants to debug a trace. */
  | { readonly type: 'debugTrace'; readonly protocol: string; readonly trace: Trace; readonly origin?: unknown }
  /** The reader wants to see the source of a step. */
  | { readonly type: 'openSource'; readonly position: SourcePosition; readonly origin?: unknown }
  /**
   * The reader wants to see the source of a part of a drawn machine: a state by its path, or a transition by its key.
   */
  | { readonly type: 'openPart'; readonly of: MachineRef; readonly part: string; readonly origin?: unknown }
  /**
   * The reader chose a node of the selected trace for the drawn machine. Without `node`, the machine follows the acting
   * node.
   */
  | { readonly type: 'nodeChosen'; readonly node?: NodeId }
  /** The viewer needs the layout of a machine. The answer is a `chart` with the same `id`. */
  | { readonly type: 'chartWanted'; readonly id: number; readonly request: ChartRequest; readonly origin?: unknown }
  /** The viewer needs the layout of a graph. The answer is a `graph` with the same `id`. */
  | { readonly type: 'graphWanted'; readonly id: number; readonly request: GraphRequest }
  /** A request about an `explore` session. The answer is a `walked` with the same `id`. */
  | { readonly type: 'walkAsked'; readonly id: number; readonly asked: WalkRequest; readonly origin?: unknown }
  /** The reader wants to explore interactively, starting after a step of a trace. */
  | {
      readonly type: 'exploreFrom'
      readonly protocol: string
      readonly trace: Trace
      readonly steps: number
      readonly origin?: unknown
    }
  /** The reader wants to make the advised change. */
  | ({ readonly type: 'followAdvice'; readonly code: string; readonly origin?: unknown } & ReportId)
  /** The reader no longer expects a violation of these properties. */
  | ({ readonly type: 'dropExpect'; readonly names: readonly string[]; readonly origin?: unknown } & ReportId)
  /** The reader has seen enough of a running check. */
  | { readonly type: 'stopCheck' }
  /** A request about a live cluster. The answer is a `steered` with the same `id`. */
  | { readonly type: 'steerAsked'; readonly id: number; readonly asked: LiveRequest }
  /** The reader wants a cell that repeats the run of a live cluster. */
  | ({ readonly type: 'keepRun'; readonly session: string; readonly origin?: unknown } & LiveRequests['keep']['answer'])
  /** The reader wants to rerun the cell of the output. */
  | { readonly type: 'runAgain'; readonly origin?: unknown }
  /** The reader wants to save the run of an `explore` session, up to the current step. */
  | { readonly type: 'keepWalk'; readonly exploration: Exploration; readonly how: WalkFormat }
  | RasterAnswer

/** Tells the reports of a cell apart. */
export interface ReportId {
  readonly protocol: string
  /** Those of its statistics. */
  readonly seconds: number
}

/** Form in which a walk's trace is saved: a cell that replays it, or a file. */
export type WalkFormat = 'regression' | 'export'

/** The report has no `fixes`, which are large, and are in the output. */
export type RunningCheck = Pick<EarlyOutput, 'status' | 'report'>

/** Messages to the viewer. */
export type ViewerCommand =
  /** Progress of the simulation that a cell runs. */
  | { readonly type: 'progress'; readonly cell: string; readonly progress: SimulationProgress }
  /** What the check that a cell runs knows about its open properties. */
  | ({ readonly type: 'status'; readonly cell: string } & RunningCheck)
  /** Shows a moment of a trace. A viewer that does not show this trace ignores the message. */
  | { readonly type: 'showStep'; readonly moment: TraceMoment }
  /** The author has paused after an edit of the code. */
  | { readonly type: 'edited' }
  /** Scrolls the notebook to the first result among the outputs of a cell. */
  | { readonly type: 'revealResult'; readonly cell: string }
  /** Draws a machine. */
  | { readonly type: 'machine'; readonly machine: StatechartAt }
  /** Highlights the states and transitions under the author's cursor in the statecharts. */
  | { readonly type: 'markParts'; readonly roles: readonly MachineOfRole[]; readonly parts: readonly string[] }
  /** Answer to the `chartWanted` with the same `id`. `chart` is `null` if there is no layout. */
  | { readonly type: 'chart'; readonly id: number; readonly chart: Chart | null }
  /** Answer to the `graphWanted` with the same `id`. `graph` is `null` if there is no layout. */
  | { readonly type: 'graph'; readonly id: number; readonly graph: LaidGraph | null }
  /** Answer to the `walkAsked` with the same `id`. */
  | { readonly type: 'walked'; readonly id: number; readonly answer: WalkAnswer }
  /** Answer to the `steerAsked` with the same `id`. */
  | { readonly type: 'steered'; readonly id: number; readonly answer: LiveAnswer }
  /** All outputs of the notebook that are not current, by the URIs of their cells. */
  | { readonly type: 'ages'; readonly ages: { readonly [cell: string]: ResultAge | undefined } }
  | RasterRequest

/** Converts a drawing to pixels, which only a page can do. The answer is a {@link RasterAnswer}. */
export interface RasterRequest {
  readonly type: 'rasterise'
  readonly request: number
  /** Text of an SVG file. */
  readonly svg: string
}

/** A PNG file in base64, or the reason why there is none. */
export type RasterAnswer = { readonly type: 'rasterised'; readonly request: number } & (
  | { readonly png: string }
  | { readonly error: string }
)
