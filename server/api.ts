/** The public API: everything that notebooks and Node programs import from `protocol-notebook`. */
import './runtime/execution/nodeOnly.js'
import './runtime/execution/xstateVersion.js'
import './features/handlers/index.js'

export * from '../protocols/library/index.js'
export {
  type AbstractState,
  type Action,
  type ActorOptions,
  type AnyOf,
  type Arrivals,
  type Asynchronous,
  adjustClock,
  allMetrics,
  anyNode,
  asynchronous,
  type Budget,
  boot,
  broadcast,
  bursts,
  type Capacity,
  type Chaos,
  type ChildView,
  type ClockOptions,
  type ClosedWorkload,
  type Command,
  type Commands,
  type Constant,
  choose,
  constant,
  type DeadEndOptions,
  type Deadline,
  type Definition,
  type Delay,
  type Disconnected,
  type Distribution,
  diurnal,
  type Empirical,
  type Entry,
  type EnvelopeView,
  type ErrorOptions,
  type EventPattern,
  type Exponential,
  empirical,
  equalKeys,
  exponential,
  type Fairness,
  type FairnessLevel,
  type Fault,
  type Faults,
  type Figure,
  type FigureKinds,
  type FigureRow,
  type Growing,
  hours,
  type Input,
  type Instance,
  type IsolationLevel,
  type ItemOptions,
  invoke,
  type Judgement,
  type Keys,
  type Link,
  type LinkOptions,
  type LogNormal,
  logNormal,
  type Machines,
  type Membership,
  type Message,
  type Metric,
  type Milliseconds,
  type MonitorInput,
  measure,
  milliseconds,
  minutes,
  type Network,
  type NetworkLink,
  type NetworkOptions,
  type NodeId,
  type NodeInput,
  type NodeOptions,
  type NodeView,
  type Normal,
  normal,
  type Observation,
  type OfProcess,
  type OneOf,
  type OpenWorkload,
  type Outcome,
  oneOf,
  type Pareto,
  type PartiallySynchronous,
  type PartitionShape,
  type PathOptions,
  type Picture,
  type Property,
  type PropertyKinds,
  type Protocol,
  ProtocolError,
  pareto,
  partiallySynchronous,
  poisson,
  programOnly,
  protocol,
  type Range,
  type ReasonOptions,
  type RefinementMapping,
  type Request,
  type RespondOptions,
  type Role,
  type RunStep,
  type RunStepKind,
  randomDelay,
  readClock,
  reply,
  respond,
  retire,
  type Scenario,
  type ScenarioOptions,
  type Script,
  type SeenAfterwards,
  type SequentialSpec,
  type Shown,
  type SimulationOptions,
  type StateOptions,
  type Synchronous,
  scenario,
  seconds,
  send,
  steady,
  sync,
  synchronous,
  type TimedFault,
  type Timing,
  type Toxic,
  toss,
  traceDriven,
  uniform,
  type View,
  type WeakPromise,
  type Who,
  type Workload,
  within,
  workload,
  zipf,
} from '../protocols/model/index.js'
export { type AxisOptions, type CurvesOptions, type PlotOptions, plot, type TradeOff } from './common/plots/index.js'
export type { ImpossibleFault } from './common/report/assumptions.js'
export type { BoundReport } from './common/report/bounds.js'
export type { DoubtReport, MutantReport, VariationReport } from './common/report/doubt.js'
export type { Estimate } from './common/report/estimate.js'
export type { EnabledAction, Exploration, Moment, PropertyValue } from './common/report/exploring/exploring.js'
export type { Breaking, Budgets, FrontierProperty, FrontierReport } from './common/report/frontier.js'
export type { HistoryModel } from './common/report/historyModels.js'
export type { LogEntry, LogFormat, LoggedTime, OperationEvent, SeenNode, SystemLog } from './common/report/log.js'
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
