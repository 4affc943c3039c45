/** The text of each kind of report. */

import type { OutputKind, Reports } from '../report/output.js'
import { exerciseHeading } from '../wording/exercise.js'
import { draw } from './blocks.js'
import { briefReportText } from './briefReport.js'
import { cardText } from './card.js'
import { checkTableText } from './checkTable.js'
import { doubtText } from './doubt.js'
import { explorationText } from './exploration.js'
import { frontierText } from './frontier.js'
import { playbackText } from './playback.js'
import { plotsText } from './plot.js'
import { reportText } from './report.js'
import { simulationText } from './simulation.js'
import { type Layout, plainLayout, withText } from './style.js'
import { sweepText } from './sweep.js'
import { traceText } from './trace.js'

const texts: { readonly [Kind in OutputKind]: (report: Reports[Kind], layout?: Layout) => string } = {
  check: (report, layout) => (layout?.verbose === false ? briefReportText(report, layout) : reportText(report, layout)),
  checkTable: checkTableText,
  doubt: doubtText,
  frontier: frontierText,
  simulation: simulationText,
  sweep: sweepText,
  exploration: explorationText,
  playback: playbackText,
  plots: plotsText,
  logReport: ({ trace }, layout = plainLayout) => traceText(trace, { style: layout.style, width: layout.width }),
  protocol: cardText,
  exercise: (report, layout = plainLayout) => draw([exerciseHeading(report)], layout).join('\n'),
}

/** Returns a report as text. The text does not end with a line break. */
export const textOfReport = <Kind extends OutputKind>(kind: Kind, report: Reports[Kind], layout?: Layout): string =>
  texts[kind](report, layout)

/** Makes `String(report)` the text of a report of any kind. */
export function printable<Report extends Reports[OutputKind] & { readonly type: OutputKind }>(report: Report): Report {
  return withText(report, () => textOfReport<OutputKind>(report.type, report))
}
