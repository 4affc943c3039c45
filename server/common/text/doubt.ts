/** A doubt as text: one screen of findings, worst first, then the worst counterexample. */
import {
  type DoubtEntry,
  type DoubtKind,
  type DoubtReport,
  type DoubtSection,
  doubtSections,
  isFlaw,
  type VariationReport,
  worstText,
} from '../wire/doubt.js'
import { duration, number, outOf, plural } from '../wire/text/amounts.js'
import { blocksText, type Layout, plainLayout, wrap } from './style.js'
import { indent, indentedTrace } from './trace.js'

/** Number of mutants that are listed, by outcome. */
const mostListed: { readonly [Kind in DoubtKind]?: number } = { narrow: 4, survived: 10, undecided: 3 }

export function doubtText(report: DoubtReport, layout: Layout = plainLayout): string {
  const { style, width } = layout
  const { mutants, faults, bounds, stale, statistics } = report
  const section = ({ kind, title, entries }: DoubtSection) => {
    const lines = (text: string) => wrap(text, width, '    ', '      ')
    const all = entries.map((entry) => [
      ...lines(kind in mostListed ? mutantText(entry) : `${entry.name}: ${entry.text}`),
      ...(entry.code ? wrap(entry.code, width, '      - ', '        ').map(style.dim) : []),
    ])
    // With `expect`, the author needs every name that is missing from it.
    const most = stale ? all.length : (mostListed[kind] ?? all.length)
    const listed =
      all.length > most + 1
        ? [...all.slice(0, most), lines(`… and ${all.length - most} more; \`expect: []\` lists all`)]
        : all
    return [`  ${isFlaw(kind) ? style.bad(title) : style.open(title)}`, ...listed.flat()]
  }
  const variations = [...bounds, ...faults]
  const summary = (title: string, outcome: VariationReport['outcome']) => {
    const names = variations.filter((each) => each.outcome === outcome).map(({ name }) => name)
    return names.length > 0 ? [`${title} ${names.join('; ')}`] : []
  }
  const killed = mutants.filter(({ outcome }) => outcome === 'killed').length
  const accepted = mutants.filter((each) => each.accepted && each.outcome !== 'killed').length
  const remark = `${accepted > 0 ? `, ${accepted} accepted` : ''}${report.asExpected ? '' : style.bad(': not as expected')}`
  const worst = variations.find(({ trace }) => trace)
  const heading = worstText(report)
  return blocksText(
    [
      [
        ...(heading ? wrap(heading, width, '', '  ').map(style.bold) : []),
        `${heading ? report.protocol : style.bold(report.protocol)}: the check kills ${outOf(killed, mutants.length, 'mutant')}${remark}`,
        ...doubtSections(report).flatMap(section),
      ],
      [
        ...summary('still holds with', 'holds'),
        ...summary('undecided with', 'undecided'),
        ...report.warnings,
        `${plural(statistics.checks, 'check')}, ${number(statistics.distinct)} distinct states in total, ${duration(statistics.seconds)}`,
      ].flatMap((line) => wrap(line, width, '  ', '    ').map(style.dim)),
      worst?.trace ? [...indent(`With ${worst.name}:`), ...indentedTrace(worst.trace, layout)] : [],
    ],
    style,
  )
}

const mutantText = ({ name, place, text }: DoubtEntry): string => `${name}${place ? ` (${place})` : ''}. ${text}`
