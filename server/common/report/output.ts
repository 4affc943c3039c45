/** The outputs of cells. Every rich output also has a plain text, for viewers without our renderer. */

import type { JsonValue } from '../util/json.js'
import type { Assuming } from './assumptions.js'
import type { CheckTable } from './checkTable.js'
import type { ValueOutput } from './display.js'
import type { DoubtReport } from './doubt.js'
import type { ExerciseReport } from './exercise.js'
import type { Exploration } from './exploring/exploring.js'
import type { FrontierReport } from './frontier.js'
import type { LogReport } from './log.js'
import type { StateOutline } from './outline.js'
import type { CheckReport } from './report.js'
import type { Playback } from './simulation/playback.js'
import type { PlotGroup } from './simulation/plot.js'
import type { SimulationReport, SweepReport } from './simulation/simulation.js'
import type { SourcePosition } from './sourcePosition.js'

/** Report that each kind of output shows, by the `type` of the report. */
export interface Reports {
  check: CheckReport
  checkTable: CheckTable
  doubt: DoubtReport
  frontier: FrontierReport
  simulation: SimulationReport
  sweep: SweepReport
  exploration: Exploration
  playback: Playback
  plots: PlotGroup
  logReport: LogReport
  protocol: ProtocolCard
  exercise: ExerciseReport
}

export type OutputKind = keyof Reports

/** Properties of an output that shows a report. */
interface KindOfOutput {
  /** MIME type of the report in VS Code's notebooks. */
  readonly mime: string
  /** Is the report the result of a call that takes time, such as `check`? It replaces the progress of the call. */
  readonly isResult: boolean
}

export const outputKinds = {
  check: { mime: 'application/vnd.protocol-notebook.check+json', isResult: true },
  checkTable: { mime: 'application/vnd.protocol-notebook.check-table+json', isResult: true },
  frontier: { mime: 'application/vnd.protocol-notebook.frontier+json', isResult: true },
  doubt: { mime: 'application/vnd.protocol-notebook.doubt+json', isResult: true },
  simulation: { mime: 'application/vnd.protocol-notebook.simulation+json', isResult: true },
  sweep: { mime: 'application/vnd.protocol-notebook.sweep+json', isResult: true },
  exploration: { mime: 'application/vnd.protocol-notebook.exploration+json', isResult: true },
  playback: { mime: 'application/vnd.protocol-notebook.playback+json', isResult: true },
  plots: { mime: 'application/vnd.protocol-notebook.plots+json', isResult: false },
  logReport: { mime: 'application/vnd.protocol-notebook.log+json', isResult: false },
  protocol: { mime: 'application/vnd.protocol-notebook.protocol+json', isResult: false },
  exercise: { mime: 'application/vnd.protocol-notebook.exercise+json', isResult: false },
} as const satisfies { readonly [Kind in OutputKind]: KindOfOutput }

/** MIME type of the progress of a simulation or a check, which is drawn as long as it runs. */
export const liveMime = 'application/vnd.protocol-notebook.live+json'

/** Output of a cell that declares a protocol. */
export interface ProtocolCard extends Assuming {
  readonly type: 'protocol'
  readonly version: 1
  readonly name: string
  readonly roles: readonly {
    readonly role: string
    readonly nodes: readonly string[]
    readonly durable: readonly string[]
    readonly machine: StateOutline
    readonly context: JsonValue
  }[]
  readonly properties: readonly { readonly name: string; readonly kind: string }[]
}

export interface StackFrame {
  readonly name: string
  readonly position?: SourcePosition
}

/** Error of a cell. */
export interface CellError {
  readonly name: string
  /** Message that says what to do. */
  readonly message: string
  /** Stack frames, those in cells and the user's files first. Frames of this product are left out. */
  readonly frames: readonly StackFrame[]
  /** The source line of the first frame, and below it a line that marks the column. */
  readonly excerpt?: readonly string[]
  /** Id of the cell whose failure kept this one from running. */
  readonly failedCell?: string
  /** What a refusal asks for: a `Cure` of the library. */
  readonly cure?: object
  /** What the error is about: an `ErrorSubject` of the library. */
  readonly subject?: object
}

/** Output that shows a report, with the report as plain text. */
export type ReportOutput<Kind extends OutputKind = OutputKind> = {
  [Each in Kind]: {
    readonly type: Each
    readonly report: Reports[Each]
    readonly text: string
    /** Position of the call that made the report. Only a report that is not as expected has it. */
    readonly calledAt?: SourcePosition
  }
}[Kind]

export type CellOutput =
  | ReportOutput
  | ValueOutput
  | { readonly type: 'stream'; readonly stream: 'stdout' | 'stderr'; readonly text: string }
  | { readonly type: 'error'; readonly error: CellError }

/** Is an error one of ours that says why a cell has not ended? Its message is a sentence, which needs no name. */
export const isNotice = (name: string): boolean => name === 'NotRun' || name === 'Interrupted' || name === 'KernelEnded'
