/**
 * Functions that a page offers to the views. All are optional: without them the views show the whole report,
 * but some buttons are missing.
 */
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { ResultAge } from '../../server/common/editor/resultAge.js'
import type { RunningCheck, TraceMoment, WalkFormat } from '../../server/common/editor/viewer.js'
import type {
  Chart,
  ChartRequest,
  MachineOfRole,
  MachineRef,
  StatechartAt,
} from '../../server/common/report/chart/chart.js'
import type { GraphRequest, LaidGraph } from '../../server/common/report/chart/graph.js'
import type { Exploration, WalkAnswer, WalkRequest } from '../../server/common/report/exploring/exploring.js'
import type { CheckReport } from '../../server/common/report/report.js'
import type { LiveAnswer, LiveRequest, LiveRequests } from '../../server/common/report/simulation/playback.js'
import type { SimulationProgress } from '../../server/common/report/simulation/simulation.js'
import type { SourcePosition } from '../../server/common/report/sourcePosition.js'
import type { NodeId, Trace } from '../../server/common/report/trace/trace.js'

export interface Host {
  /** Whether the output is old or stale, and since when; `undefined` if it is current. */
  age?(): ResultAge | undefined
  /** Calls `listen` when the age of the output may have changed. @returns a function that stops the calls */
  onAge?(listen: () => void): () => void
  /** Called when the user selects a step or opens a trace. */
  stepSelected?(moment: TraceMoment): void
  /** Called when the stage shows a step of a run in place of the trace of `moment`. @param isByHand has the user selected it? */
  runShown?(moment: TraceMoment, trace: Trace, isByHand: boolean): void
  /** Calls `listen` when the author pauses after an edit. @returns a function that stops the calls */
  onEdit?(listen: () => void): () => void
  /** Lets the page's editor fill the window, or gives it back. */
  fillWindow?(): void
  /** Called when the user closes the trace of a property. */
  traceClosed?(trace: Pick<TraceMoment, 'protocol' | 'property'>): void
  /** Opens a trace at a step, in an editor beside the notebook. If absent, there is no button for it. */
  openBeside?(protocol: string, trace: Trace, step: number): void
  /** Asks for a format, and writes a trace to a file. If absent, there is no button for it. */
  exportTrace?(protocol: string, trace: Trace): void
  /** Opens a trace in the debugger. If absent, there is no button for it. */
  debugTrace?(protocol: string, trace: Trace): void
  /** Opens a place in the source. If absent, there are no links to the source. */
  openSource?(position: SourcePosition): void
  /** Lays out a machine. Without a layout, the machine is shown as text. */
  layoutChart?(request: ChartRequest): Promise<Chart | undefined>
  /** Lays out a graph. Without a layout, the graph is drawn level by level. */
  layoutGraph?(request: GraphRequest): Promise<LaidGraph | undefined>
  /**
   * Opens the source of a state, by its path, or of a transition, by its key. If absent,
   * there are no links to the source.
   */
  openPart?(of: MachineRef, part: string): void
  /** Calls `mark` when the author's cursor moves to a part of a machine. @returns a function that stops the calls */
  onMarkParts?(mark: (roles: readonly MachineOfRole[], parts: readonly string[]) => void): () => void
  /** Calls `show` when the view must show another machine. @returns a function that stops the calls */
  onMachine?(show: (machine: StatechartAt) => void): () => void
  /** Called when the user chooses the node that the statechart follows; `undefined` for the acting node. */
  nodeChosen?(node: NodeId | undefined): void
  /** Sends a request about a walk to the kernel. If absent, the walk can only be read. */
  walk?(asked: WalkRequest): Promise<WalkAnswer>
  /** Begins a walk at a step of a trace. If absent, there is no button for it. */
  exploreFrom?(protocol: string, trace: Trace, steps: number): void
  /** Inserts an advised change into the call of a check, and runs it again. If absent, there is no button for it. */
  followAdvice?(report: CheckReport, code: string): void
  /** Removes what a check expects of some properties, and runs it again. If absent, there is no button for it. */
  dropExpect?(report: CheckReport, names: readonly string[]): void
  /** Ends the running check with its report. */
  stopCheck?(): void
  /** Sends a request about a live cluster to the kernel. If absent, only its recording can be played. */
  steer?(asked: LiveRequest): Promise<LiveAnswer>
  /** Adds a cell that repeats the run of a live cluster. */
  keepRun?(session: string, kept: LiveRequests['keep']['answer']): void
  /** Runs the cell of the output again. */
  runAgain?(): void
  /** Exports the trace of a walk, or adds a cell that replays it. */
  keepWalk?(exploration: Exploration, how: WalkFormat): void
  /** Calls `listen` with the progress of the simulation in a cell. @returns a function that stops the calls */
  onProgress?(cell: string, listen: (progress: SimulationProgress) => void): () => void
  /** The same for the status of the check in a cell. */
  onStatus?(cell: string, listen: (running: RunningCheck) => void): () => void
  /** Calls `show` when a view must show a step. @returns a function that stops the calls */
  onShowStep?(show: (moment: TraceMoment) => void): () => void
}

export const HostContext = createContext<Host>({})
export const useHost = (): Host => useContext(HostContext)
