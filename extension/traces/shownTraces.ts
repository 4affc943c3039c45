/** Finds the traces that the outputs of a notebook show. */
import type { NotebookCell, NotebookCellOutput, NotebookDocument } from 'vscode'
import {
  type ReportedTrace,
  tracedMimes,
  tracesOfEarly,
  tracesOfReport,
} from '../../server/common/editor/outputTraces.js'
import type { CheckTable } from '../../server/common/report/checkTable.js'
import type { Exploration } from '../../server/common/report/exploring/exploring.js'
import { liveMime, outputKinds } from '../../server/common/report/output.js'
import type { EarlyOutput, LiveOutput } from '../../server/common/report/progress.js'
import { isRepeatable } from '../../server/common/report/trace/trace.js'
import { reportOfWalk } from '../../server/common/wording/walkReport.js'
import { checksIn, valuesIn } from '../notebook/outputs.js'

export interface ShownTrace extends ReportedTrace {
  readonly cell: NotebookCell
  /** Id of the walk that the trace belongs to. Absent for all other traces. */
  readonly walk?: string
}

/** Latest state of each walk, by id. The output itself holds only the first state. */
const explorations = new Map<string, Exploration>()

/** Stores the latest state of a walk, so that its trace ends where the walk does. */
export function keepExploration(exploration: Exploration): void {
  explorations.set(exploration.walk, exploration)
}

/** All traces, in the order of the cells and then of the properties. */
export const tracesIn = (notebook: NotebookDocument): ShownTrace[] => notebook.getCells().flatMap(tracesInCell)

export const tracesInCell = (cell: NotebookCell): ShownTrace[] =>
  cell.outputs.flatMap((output) => [
    ...tracesInOutput(output).map((found) => ({ ...found, cell })),
    ...walksIn(output).flatMap((first) => {
      const now = explorations.get(first.walk) ?? first
      return tracesOfReport(reportOfWalk(now)).flatMap((found) =>
        found.trace.steps.length > 0 ? [{ ...found, cell, walk: first.walk }] : [],
      )
    }),
  ])

/** The notebook's traces that the model can replay: all but logs and runs of real programs. */
export const runsIn = (notebook: NotebookDocument): ShownTrace[] =>
  tracesIn(notebook).filter(({ trace }) => isRepeatable(trace))

/** The counterexamples that edits have fixed. A check shows them beside its verdicts. */
export const fixedRunsIn = (cell: NotebookCell): ShownTrace[] =>
  checksIn(cell.outputs).flatMap((report) =>
    (report.fixes ?? []).map(({ property, before }) => ({ report, property, trace: before, cell })),
  )

/** Traces in an output. The objects stay the same as long as the output does not change. */
function tracesInOutput(output: NotebookCellOutput): readonly ReportedTrace[] {
  // VS Code replaces the items of an output inside their array, so only an item shows whether they are new.
  const [first] = output.items
  const known = read.get(output)
  if (known && known.first === first) return known.traces
  const running = valuesIn<CheckTable | EarlyOutput | LiveOutput>([output], liveMime)
  const traces = [
    ...valuesIn<Parameters<typeof tracesOfReport>[0]>([output], ...tracedMimes).flatMap(tracesOfReport),
    ...running.flatMap((each) => (each.type === 'early' ? tracesOfEarly(each) : [])),
    ...running.flatMap((each) => (each.type === 'checkTable' ? tracesOfReport(each) : [])),
  ]
  read.set(output, { first, traces })
  return traces
}

const read = new WeakMap<NotebookCellOutput, { first: unknown; traces: readonly ReportedTrace[] }>()

const walksIn = (output: NotebookCellOutput): Exploration[] => valuesIn([output], outputKinds.exploration.mime)
