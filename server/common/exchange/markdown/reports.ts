/** Reports as Markdown: their words as paragraphs and lists, and their diagrams as pictures. */

import { tracesOfReport } from '../../editor/outputTraces.js'
import { plotsOf } from '../../plots/plotsOf.js'
import { type CheckTable, checksOf } from '../../report/checkTable.js'
import type { StateOutline } from '../../report/outline.js'
import type { OutputKind, Reports } from '../../report/output.js'
import type { CheckReport, PropertyReport } from '../../report/report.js'
import type { Plot } from '../../report/simulation/plot.js'
import type { SimulatedProperty, SimulationReport, SweepReport } from '../../report/simulation/simulation.js'
import type { Trace } from '../../report/trace/trace.js'
import { draw } from '../../text/blocks.js'
import { machineLines } from '../../text/card.js'
import { cited, entryOf } from '../../text/checkTable.js'
import { keyLines } from '../../text/measures.js'
import { plotsText } from '../../text/plot.js'
import { textOfReport } from '../../text/reportTexts.js'
import { runLines } from '../../text/trace.js'
import { markup } from '../../util/markup.js'
import { withSigns } from '../../util/printable.js'
import { type Heading, line, present, type Some } from '../../wording/blocks/block.js'
import { fixLines, holdingNotes, limitText, verdicts, whyUnknown } from '../../wording/blocks/check.js'
import { wordedTable } from '../../wording/blocks/checkTable.js'
import { doubtHeading } from '../../wording/blocks/doubt.js'
import { frontierBlocks, frontierRuns } from '../../wording/blocks/frontier.js'
import { causeLine, judgements, simulationSummary, sweepHeading } from '../../wording/blocks/simulation.js'
import { exerciseHeading, headingIn } from '../../wording/exercise.js'
import { expectationNote, headlineOf, notesBesideName } from '../../wording/headline.js'
import { warningsOf } from '../../wording/smallPrint.js'
import { causeLines } from '../../wording/trace/deviations.js'
import { verdictText } from '../../wording/trace/reason.js'
import { traceTitle } from '../../wording/trace/traceTexts.js'
import { unknownSummaries } from '../../wording/unknown/summary.js'
import { assumedBy } from '../assumed.js'
import { blocksMarkdown, layout } from './blocks.js'
import { bold, escaped, fenced, folded, grid, paragraphs, sentence } from './syntax.js'

/** Each function draws a picture, and returns its address; `undefined` if the document has to do with text. */
export interface Pictures {
  trace(trace: Trace): string | undefined
  plot(plot: Plot): string | undefined
  machine(name: string, machine: StateOutline): string | undefined
}

/** What the verdicts assume is never folded. */
export function reportMarkdown(report: Reports[OutputKind], pictures: Pictures): string {
  const { open, folds = [] } = parts[report.type](report as never, pictures)
  const assumed = assumedBy(report).map(({ lead, text }) => `${bold(lead)} ${sentence(text)}`)
  return paragraphs([...open, ...assumed, ...folds])
}

interface Parts {
  readonly open: Some<string>
  readonly folds?: Some<string>
}

const parts: { readonly [Kind in OutputKind]: (report: Reports[Kind], pictures: Pictures) => Parts } = {
  check: checkParts,
  checkTable: tableParts,
  simulation: simulationParts,
  sweep: (report, pictures) => ({
    open: [
      blocksMarkdown([sweepHeading(report, false)]),
      ...warningLines(report.warnings),
      firstPlot(report, pictures),
    ],
    folds: [folded('Metrics', fenced(textOfReport('sweep', { ...report, world: [], warnings: [] }, layout)))],
  }),
  doubt: (report, pictures) => {
    const untraced = <Entry>(entries: readonly Entry[]) => entries.map((each) => ({ ...each, trace: undefined }))
    const findings = { ...report, bounds: untraced(report.bounds), faults: untraced(report.faults) }
    return {
      open: belowHeading(doubtHeading(report), textOfReport('doubt', findings, layout)),
      folds: tracesOfReport(report).map(({ trace, note }) => foldedRun(trace, note, pictures)),
    }
  },
  frontier: (report, pictures) => {
    const { heading, table } = frontierBlocks(report)
    return {
      open: [
        blocksMarkdown([heading, table, ...report.limits.map((limit) => line(limitText(limit)))]),
        ...warningLines(report.warnings),
      ],
      folds: frontierRuns(report).map(({ trace, name }) => foldedRun(trace, `with ${name}`, pictures)),
    }
  },
  protocol: ({ name, roles }, pictures) => ({
    open: [
      [bold(name), ...roles.map(({ role, nodes }) => escaped(`${role} × ${nodes.length}`))].join(' · '),
      ...roles.map(({ role, machine }) => machineMarkdown(role, machine, pictures)),
    ],
  }),
  plots: ({ plots }, pictures) => ({ open: plots.map((plot) => plotMarkdown(plot, pictures)) }),
  logReport: ({ trace }, pictures) => ({ open: [bold(traceTitle(trace)), runMarkdown(trace, pictures)] }),
  exercise: (report) => ({ open: [blocksMarkdown([exerciseHeading(report)])] }),
  exploration: (report) => ({ open: [fenced(textOfReport('exploration', report, layout))] }),
  playback: (report) => ({ open: [fenced(textOfReport('playback', report, layout))] }),
}

function checkParts(report: CheckReport, pictures: Pictures): Parts {
  const { tone, text } = headlineOf(report)
  const { protocol, properties, repeated } = report
  const all = Object.values<PropertyReport>(properties)
  // The heading names a single property, so it needs no list.
  const only = all.length === 1 ? all[0] : undefined
  const notes = [
    only && expectationNote(only),
    ...(tone === 'good' ? holdingNotes(report) : [protocol, ...notesBesideName(report)]),
  ]
  const runs = tracesOfReport(report)
  // As in the editor, a counterexample is open, and witnesses and further runs are folded.
  const first = runs.find(({ trace, note }) => !repeated && !note && (!tone || trace.purpose === 'violation'))
  const blocks = [
    headingIn<Heading>(report, { type: 'heading', tone, text, notes }),
    only ? line(verdictText(only)) : verdicts(report, verdictText),
    ...fixLines(report, Object.keys(properties)),
    ...unknownSummaries(report).map((summary) => whyUnknown(summary, only ? undefined : report)),
  ]
  return {
    open: [blocksMarkdown(blocks), ...warningLines(warningsOf(report)), first && runMarkdown(first.trace, pictures)],
    folds: runs.map((run) => run !== first && foldedRun(run.trace, run.note, pictures)),
  }
}

function tableParts(table: CheckTable, pictures: Pictures): Parts {
  const { heading, columns, rows, footnotes } = wordedTable(table)
  const heads = columns.length > 0 ? columns : ['']
  const cells = rows.map((row) => [
    row.row.protocol + cited(row.footnotes),
    ...heads.map((_, column) => entryOf(row, column).text),
  ])
  return {
    open: [
      blocksMarkdown([heading]),
      grid(['', ...heads], cells),
      ...footnotes.map((text, index) => sentence(`[${index + 1}] ${text}`)),
    ],
    folds: checksOf(table).map((row) =>
      folded(
        oneLine(`${row.protocol}: ${headlineOf(row).text}`),
        reportMarkdown({ ...row, repeated: undefined }, pictures),
      ),
    ),
  }
}

function simulationParts(report: SimulationReport, pictures: Pictures): Parts {
  const figures = keyLines(report, layout)
  const runs = Object.values<SimulatedProperty>(report.properties).flatMap((property) =>
    property.causes.map(({ trace, seed }, index) =>
      paragraphs([blocksMarkdown([causeLine(property, index)]), trace && foldedRun(trace, `seed ${seed}`, pictures)]),
    ),
  )
  return {
    open: [
      blocksMarkdown([simulationSummary(report).heading, judgements(report)]),
      figures.length > 0 && fenced(figures.join('\n')),
      ...warningLines(report.warnings),
      firstPlot(report, pictures),
    ],
    folds: runs,
  }
}

/** A report that stays plain text, except for the heading with which that text begins. */
function belowHeading(heading: Heading, text: string): string[] {
  const rest = text
    .split('\n')
    .slice(draw([heading], layout).length)
    .join('\n')
  return [blocksMarkdown([heading]), rest.trim() && fenced(rest)]
}

const warningLines = (warnings: readonly string[] = []): string[] =>
  warnings.map((warning) => `${bold('Warning:')} ${sentence(warning)}`)

const oneLine = (text: string): string => markup(withSigns(text))

const foldedRun = (trace: Trace, note: string | undefined, pictures: Pictures): string =>
  folded(oneLine(present([traceTitle(trace), note]).join(', ')), runMarkdown(trace, pictures))

function runMarkdown(trace: Trace, pictures: Pictures): string {
  const address = pictures.trace(trace)
  // Folded below a picture, the text has room for every step in words.
  const lines = runLines(trace, address ? { ...layout, verbose: undefined } : layout)
  const causes = address ? [...causeLines(trace), ...(trace.rules ?? []).map(({ text }) => text)] : []
  return paragraphs([
    blocksMarkdown(causes.map((cause) => line(cause))),
    figure(traceTitle(trace), address, lines.join('\n')),
  ])
}

/** An author who plots a run has chosen how to look at it. */
function firstPlot(report: SimulationReport | SweepReport, pictures: Pictures): string | undefined {
  const [plot] = report.plotted ? [] : plotsOf(report)
  return plot && plotMarkdown(plot, pictures)
}

const plotMarkdown = (plot: Plot, pictures: Pictures): string =>
  figure(plot.title, pictures.plot(plot), plotsText({ type: 'plots', version: 1, plots: [plot] }, layout))

export const machineMarkdown = (name: string, machine: StateOutline, pictures: Pictures): string =>
  figure(`Statechart of ${name}`, pictures.machine(name, machine), [name, ...machineLines(machine, '  ')].join('\n'))

/** The text stays with its picture: for a diff, for a screen reader, and for a copy without the pictures. */
const figure = (title: string, address: string | undefined, text: string): string =>
  address ? paragraphs([`![${escaped(title)}](${address})`, folded('As text', fenced(text))]) : fenced(text)
