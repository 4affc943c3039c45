/** The public API: everything that notebooks and Node programs import from `protocol-notebook`. */
import './runtime/execution/nodeOnly.js'
import './runtime/execution/xstateVersion.js'
import './features/handlers/index.js'
import {
  type Measured as InternalMeasured,
  type NodeOfRole as InternalNodeOfRole,
  choicesOf as internalChoicesOf,
  clockOfNode as internalClockOfNode,
  entriesOf as internalEntriesOf,
  idsByRole as internalIdsByRole,
  isProgramOnly as internalIsProgramOnly,
  isProtocol as internalIsProtocol,
  isScenario as internalIsScenario,
  isSync as internalIsSync,
  measuredBy as internalMeasuredBy,
  nodesOf as internalNodesOf,
  orderOf as internalOrderOf,
  rangeOf as internalRangeOf,
  runStepKinds as internalRunStepKinds,
} from '../protocols/model/index.js'

export * from '../protocols/library/index.js'
export * from '../protocols/model/index.js'
export { type AxisOptions, type CurvesOptions, type PlotOptions, plot, type TradeOff } from './common/plots/index.js'
export type { ImpossibleFault } from './common/report/assumptions.js'
export type { BoundReport } from './common/report/bounds.js'
export type { DoubtReport, MutantReport, VariationReport } from './common/report/doubt.js'
export type { Estimate } from './common/report/estimate.js'
export type { EnabledAction, Exploration, Moment, PropertyValue } from './common/report/exploring/exploring.js'
export type { Breaking, Budgets, FrontierProperty, FrontierReport } from './common/report/frontier.js'
export type { HistoryModel } from './common/report/historyModels.js'
export type { LogEntry, LogFormat, OperationEvent, SeenNode, SystemLog } from './common/report/log.js'
export type {
  CheckProgress,
  CheckReport,
  CheckStatistics,
  LimitReport,
  PropertyOutcome,
  PropertyReport,
  VacuityReport,
  Verdict,
} from './common/report/report.js'
export type { Axis, Curve, CurvePlot, HeatPlot, LanePlot, Plot } from './common/report/simulation/plot.js'
export type {
  Histogram,
  Interval,
  RunRecord,
  RunSummary,
  Series,
  SimulatedProperty,
  SimulationReport,
  SweepPoint,
  SweepReport,
} from './common/report/simulation/simulation.js'
export type { FaultBand } from './common/report/simulation/spans.js'
export type { Trace, TraceAction, TraceMessage, TraceStep } from './common/report/trace/trace.js'
export type { Untested } from './common/report/untested.js'
export { type CheckOptions, check, type RowReports, type TableOptions, withoutEffects } from './engine/checker/index.js'
export { checkHistory, type HistoryEvent, type HistoryReport, type Operation } from './engine/history/index.js'
export { type CoverOptions, cover } from './features/cover/coverToFiles.js'
export { doubt } from './features/doubt/doubt.js'
export type { DoubtOptions } from './features/doubt/options.js'
export { frontier } from './features/frontier/frontier.js'
export type { FrontierOptions, UpTo } from './features/frontier/options.js'
export { conforms, type LogOptions } from './features/logs/conforms.js'
export { type HistoryOptions, type HistoryVerdict, judgeHistory } from './features/logs/files/judgeHistory.js'
export { type OpenOptions, openLog } from './features/logs/files/openLog.js'
export type { GrowingLog, LogNews } from './features/logs/growing/followLog.js'
export { drive } from './features/programs/drive.js'
export type { DriveOptions } from './features/programs/options.js'
/** Documents that the command line prints with `--json`. */
export type { ProblemsDocument, RunDocument } from './frontends/terminal/result.js'
export { assertExpected, show } from './runtime/execution/kernel/display.js'
export { replaceModule } from './runtime/execution/modules/replaceModule.js'
export { simulate, sweep, type Threads } from './runtime/execution/nodeSimulations.js'
export { type ExploreOptions, explore } from './tools/explorer/index.js'
export type { LoggedFact, LogNames, LogReading } from './tools/replay/index.js'
export { type ReplayOptions, replay } from './tools/replay/index.js'
export type { PlayOptions, RecordedRun, Simulation, SweepOptions } from './tools/simulator/index.js'
export { play } from './tools/simulator/index.js'

// Engine helpers that stay exported for compatibility. They are redeclared so that the deprecation warnings reach
// users, but not our own code.

/** @deprecated Internal. */
export const choicesOf: typeof internalChoicesOf = internalChoicesOf
/** @deprecated Internal. */
export const clockOfNode: typeof internalClockOfNode = internalClockOfNode
/** @deprecated Internal. */
export const entriesOf: typeof internalEntriesOf = internalEntriesOf
/** @deprecated Internal. */
export const idsByRole: typeof internalIdsByRole = internalIdsByRole
/** @deprecated Internal. */
export const isProgramOnly: typeof internalIsProgramOnly = internalIsProgramOnly
/** @deprecated Internal. */
export const isProtocol: typeof internalIsProtocol = internalIsProtocol
/** @deprecated Internal. */
export const isScenario: typeof internalIsScenario = internalIsScenario
/** @deprecated Internal. */
export const isSync: typeof internalIsSync = internalIsSync
/** @deprecated Internal. */
export const measuredBy: typeof internalMeasuredBy = internalMeasuredBy
/** @deprecated Internal. */
export const nodesOf: typeof internalNodesOf = internalNodesOf
/** @deprecated Internal. */
export const orderOf: typeof internalOrderOf = internalOrderOf
/** @deprecated Internal. */
export const rangeOf: typeof internalRangeOf = internalRangeOf
/** @deprecated Internal. */
export const runStepKinds: typeof internalRunStepKinds = internalRunStepKinds
/** @deprecated Internal. */
export type Measured = InternalMeasured
/** @deprecated Internal. */
export type NodeOfRole = InternalNodeOfRole
