/** A frontier as text: a table of the smallest budgets that break each property, then the runs. */

import type { FrontierReport } from '../report/frontier.js'
import { line } from '../wording/blocks/block.js'
import { limitText } from '../wording/blocks/check.js'
import { frontierBlocks, frontierRuns } from '../wording/blocks/frontier.js'
import { assuming, draw, warningLines } from './blocks.js'
import { blocksText, type Layout, plainLayout } from './style.js'
import { indentedTrace } from './trace.js'

/** The text does not end with a line break. */
export function frontierText(report: FrontierReport, layout: Layout = plainLayout): string {
  const { heading, table, effort } = frontierBlocks(report)
  const blocks = [
    draw([heading, assuming(report.assumptions)], layout),
    draw([table], layout),
    warningLines(report, layout),
    draw([effort, ...report.limits.map((limit) => line(limitText(limit)))], layout),
    ...frontierRuns(report).map(({ title, text, trace }) => [
      ...draw([line(`${title} ${text}`)], layout),
      ...indentedTrace(trace, layout),
    ]),
  ]
  return blocksText(blocks, layout.style)
}
