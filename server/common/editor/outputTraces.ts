/**
 * The traces of a cell's output. Each comes with the report of a check, because everything that handles traces expects
 * one.
 */

import type { Assumption } from '../report/assumptions.js'
import { type CheckTable, checksOf } from '../report/checkTable.js'
import type { DoubtReport } from '../report/doubt.js'
import type { FrontierProperty, FrontierReport } from '../report/frontier.js'
import type { LogReport } from '../report/log.js'
import { type OutputKind, outputKinds, type Reports } from '../report/output.js'
import type { EarlyOutput } from '../report/progress.js'
import type { CheckReport } from '../report/report.js'
import { firstRunOf, type SimulatedProperty, type SimulationReport } from '../report/simulation/simulation.js'
import type { Trace } from '../report/trace/trace.js'
import { assuming } from '../wording/assumptions.js'
import { counterexampleOf } from '../wording/blocks/early.js'
import { coverageOfRuns } from '../wording/chartCoverage.js'
import { reportOfTrace } from '../wording/walkReport.js'

/** A trace, and a report that contains it. */
export interface ReportedTrace {
  readonly report: CheckReport
  readonly property: string
  readonly trace: Trace
  /** Short text that distinguishes the trace from others of its property. */
  readonly note?: string
}

const tracesOfCheck = (report: CheckReport): ReportedTrace[] => [
  ...Object.entries(report.properties).flatMap(([property, { trace, otherTraces = [] }]) => [
    ...(trace ? [{ report, property, trace }] : []),
    ...otherTraces.map((other, index) => reportedTrace(report, other, `run ${index + 2}`, [])),
  ]),
  ...(report.beyondBound ?? []).map((trace) => reportedTrace(report, trace, 'beyond the bound', [])),
  ...(report.suspicions ?? []).map((trace) => reportedTrace(report, trace, 'possibly stuck', [])),
]

/** Traces of each kind of report, in the order in which the report shows them; `undefined` if it has none. */
const tracesOf = {
  check: tracesOfCheck,
  checkTable: (table: CheckTable) => [
    ...checksOf(table).flatMap(tracesOfCheck),
    ...table.rows.flatMap(({ protocol, verdicts }) => (verdicts ? tracesOfEarly({ protocol, verdicts }) : [])),
  ],
  frontier: (report: FrontierReport) =>
    Object.values<FrontierProperty>(report.properties).flatMap(({ minimal }) =>
      minimal.map(({ name, trace }) => reportedTrace(report, trace, `with ${name}`, [name])),
    ),
  doubt: (report: DoubtReport) =>
    [...report.bounds, ...report.faults].flatMap(({ name, trace }) =>
      trace ? [reportedTrace(report, trace, `with ${name}`, [name])] : [],
    ),
  simulation: (report: SimulationReport) => [
    ...Object.values<SimulatedProperty>(report.properties).flatMap(({ causes }) =>
      causes.flatMap(({ seed, trace, checker }) => [
        ...(trace ? [reportedTrace(report, trace, `seed ${seed}`, report.world)] : []),
        ...(checker?.trace ? [reportedTrace(report, checker.trace, 'found by the checker', report.world)] : []),
      ]),
    ),
    ...[firstRunOf(report) ?? []]
      .flat()
      .map((trace) => reportedTrace(report, trace, `seed ${report.seed}`, report.world)),
  ],
  logReport: ({ file, trace }: LogReport) => [{ report: reportOfTrace(file, trace), property: file, trace }],
  // A walk continues in the kernel, so the trace stored in its output is incomplete.
  exploration: undefined,
  playback: undefined,
  sweep: undefined,
  plots: undefined,
  protocol: undefined,
  exercise: undefined,
} as const satisfies { readonly [Kind in OutputKind]: ((report: Reports[Kind]) => ReportedTrace[]) | undefined }

/** Reports with traces that can be read without a kernel. */
export type Reported = {
  [Kind in OutputKind]: (typeof tracesOf)[Kind] extends undefined ? never : Reports[Kind]
}[OutputKind]

/** MIME types of the reports that contain traces. */
export const tracedMimes: readonly string[] = (Object.keys(tracesOf) as OutputKind[])
  .filter((kind) => tracesOf[kind])
  .map((kind) => outputKinds[kind].mime)

/** Returns the traces of a report in the order in which it shows them. */
export const tracesOfReport = (report: Reported): ReportedTrace[] => tracesOf[report.type](report as never)

/** The counterexamples that a running check shows, and its runs that may be stuck. */
export const tracesOfEarly = ({
  protocol,
  verdicts,
  suspicions = [],
}: Pick<EarlyOutput, 'protocol' | 'verdicts' | 'suspicions'>): ReportedTrace[] =>
  [
    ...Object.entries(verdicts).map(([property, found]) => [property, counterexampleOf(found)] as const),
    ...suspicions.map((trace) => [trace.property!, trace] as const),
  ].flatMap(([property, trace]) => (trace ? [{ report: reportOfTrace(protocol, trace), property, trace }] : []))

function reportedTrace(
  of: CheckReport | DoubtReport | FrontierReport | SimulationReport,
  trace: Trace,
  note: string,
  settings: readonly string[],
): ReportedTrace {
  const exercised = of.type === 'simulation' ? coverageOfRuns(of) : of.machines && { machines: of.machines }
  const setting = (text: string): Assumption => ({ kind: 'setting', text })
  const shared = of.type === 'simulation' ? [] : (of.assumed ?? of.assumptions.map(setting))
  const report = {
    ...reportOfTrace(of.protocol, trace),
    ...assuming([...shared, ...settings.map(setting)]),
    ...exercised,
  }
  return { report, property: trace.property, trace, note }
}
