/** A doubt as text: one screen of findings, worst first, then the worst counterexample. */

import type { DoubtReport } from '../report/doubt.js'
import { muted, present } from '../wording/blocks/block.js'
import { doubtHeading, otherResults } from '../wording/blocks/doubt.js'
import { effortText } from '../wording/blocks/stateSpace.js'
import {
  type DoubtEntry,
  type DoubtKind,
  type DoubtSection,
  doubtSections,
  isFlaw,
  killsText,
} from '../wording/doubt.js'
import { draw } from './blocks.js'
import { blocksText, type Layout, plainLayout, wrap } from './style.js'
import { indent, indentedTrace } from './trace.js'

/** Number of mutants that are listed, by outcome. */
const maxListed: { readonly [Kind in DoubtKind]?: number } = { narrow: 4, survived: 10, undecided: 3 }

export function doubtText(report: DoubtReport, layout: Layout = plainLayout): string {
  const { style, width } = layout
  const { faults, bounds, stale, statistics } = report
  const section = ({ kind, title, entries }: DoubtSection) => {
    const lines = (text: string) => wrap(text, width, '    ', '      ')
    const all = entries.map((entry) => [
      ...lines(kind in maxListed ? mutantText(entry) : `${entry.name}: ${entry.text}`),
      ...(entry.code ? wrap(entry.code, width, '      - ', '        ').map(style.dim) : []),
    ])
    // With `expect`, the author needs every name that is missing from it.
    const max = stale ? all.length : (maxListed[kind] ?? all.length)
    const listed =
      all.length > max + 1
        ? [...all.slice(0, max), lines(`… and ${all.length - max} more; \`expect: []\` lists all`)]
        : all
    return [`  ${isFlaw(kind) ? style.bad(title) : style.open(title)}`, ...listed.flat()]
  }
  const sections = doubtSections(report)
  const { title, entries } = otherResults(report).tolerated
  const tolerated = entries.length > 0 && `${title}: ${entries.map(({ name }) => name).join('; ')}`
  const smallPrint = [sections.length > 0 && killsText(report), tolerated, ...report.warnings, effortText(statistics)]
  const worst = [...bounds, ...faults].find(({ trace }) => trace)
  const blocks = [
    [...draw([doubtHeading(report)], layout), ...sections.flatMap(section)],
    draw(present(smallPrint).map(muted), layout),
    worst?.trace ? [...indent(`With ${worst.name}:`), ...indentedTrace(worst.trace, layout)] : [],
  ]
  return blocksText(blocks, style)
}

const mutantText = ({ name, place, text }: DoubtEntry): string => `${name}${place ? ` (${place})` : ''}. ${text}`
