/** The public API: everything that notebooks and Node programs import from `protocol-notebook`. */
import './execution/nodeOnly.js'
import './execution/xstateVersion.js'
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
export { type CheckOptions, check, type FrontierOptions, frontier, type UpTo, withoutEffects } from './checker/index.js'
export type { GrowingLog, LoggedFact, LogNames, LogNews, LogReading } from './conformance/index.js'
export { conforms, type LogOptions, type ReplayOptions, replay } from './conformance/index.js'
export { type DoubtOptions, doubt } from './doubt/index.js'
export { type DriveOptions, drive } from './driver/index.js'
export { assertExpected } from './execution/assertExpected.js'
export { type CoverOptions, cover } from './execution/cover.js'
export { type HistoryOptions, type HistoryVerdict, judgeHistory } from './execution/logs/judgeHistory.js'
export { type OpenOptions, openLog } from './execution/logs/openLog.js'
export { replaceModule } from './execution/modules/replaceModule.js'
export { simulate, sweep, type Threads } from './execution/nodeSimulations.js'
export { show } from './execution/show.js'
export { type ExploreOptions, explore } from './explorer/index.js'
export { checkHistory, type HistoryEvent, type HistoryReport, type Operation } from './history/index.js'
export { type AxisOptions, type CurvesOptions, type PlotOptions, plot, type TradeOff } from './plots/index.js'
export type { RecordedRun, Simulation, SweepOptions } from './simulator/index.js'
/** Documents that the command line prints with `--json`. */
export type { ProblemsDocument, RunDocument } from './terminal/result.js'
export type { ImpossibleFault } from './wire/assumptions.js'
export type { BoundReport } from './wire/bounds.js'
export type { DoubtReport, MutantReport, VariationReport } from './wire/doubt.js'
export type { Estimate } from './wire/estimate.js'
export type { EnabledAction, Exploration, Moment, PropertyValue } from './wire/exploring/exploring.js'
export type { Breaking, Budgets, FrontierProperty, FrontierReport } from './wire/frontier.js'
export type { HistoryModel } from './wire/historyModels.js'
export type { LogEntry, LogFormat, OperationEvent, SeenNode, SystemLog } from './wire/log.js'
export type {
  CheckProgress,
  CheckReport,
  CheckStatistics,
  LimitReport,
  PropertyReport,
  VacuityReport,
  Verdict,
} from './wire/report.js'
export type { Axis, Curve, CurvePlot, HeatPlot, LanePlot, Plot } from './wire/simulation/plot.js'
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
} from './wire/simulation/simulation.js'
export type { FaultBand } from './wire/simulation/spans.js'
export type { Trace, TraceAction, TraceMessage, TraceStep } from './wire/trace/trace.js'
export type { Untested } from './wire/untested.js'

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
