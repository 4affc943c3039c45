/** A frontier as text: a table of the smallest budgets that break each property, then the runs. */

import {
  type Breaking,
  budgetEntries,
  budgetText,
  type FrontierProperty,
  type FrontierReport,
} from '../wire/frontier.js'
import { traitsOf } from '../wire/propertyKinds.js'
import { duration, number, plural } from '../wire/text/amounts.js'
import { columnsOf, toLeft, toRight } from './columns.js'
import { limitLine, warningLines } from './report.js'
import { blocksText, type Layout, plainLayout, wrap } from './style.js'
import { indentedTrace } from './trace.js'

/** The verdict on each property with its smallest budgets; then their runs. The text does not end with a line break. */
export function frontierText(report: FrontierReport, layout: Layout = plainLayout): string {
  const { style, width } = layout
  const properties: [string, FrontierProperty][] = Object.entries(report.properties)
  const { assumptions, asExpected, statistics, limits } = report
  const { budgets, checks, distinct, seconds } = statistics
  const colour = asExpected
    ? style.good
    : properties.some(([, { unknown }]) => unknown.length > 0)
      ? style.open
      : style.bad
  const dim = (text: string) => wrap(text, width, '  ', '    ').map(style.dim)
  const remark = asExpected
    ? ''
    : colour(
        properties.every(([, one]) => one.asExpected || one.unknown.length > 0)
          ? ': some results are unknown'
          : ': not as expected',
      )
  const blocks = [
    [
      `${style.bold(report.protocol)}: fault budgets up to ${budgetText(report.upTo)}${remark}`,
      ...(assumptions.length > 0 ? dim(`assuming ${assumptions.join(', ')}`) : []),
    ],
    tableLines(properties, report),
    properties.flatMap(([name, property]) =>
      wrap(`${name}: ${property.text}${expectation(property)}`, width, '  ', '    '),
    ),
    warningLines(report, layout),
    [
      ...dim(
        `${plural(budgets, 'combination')} of budgets, ${plural(checks, 'check')}, ${number(distinct)} distinct states in total, ${duration(seconds)}`,
      ),
      ...limits.flatMap((limit) => wrap(limitLine(limit), width, '  ', '    ')),
    ],
    ...properties.flatMap(([name, { minimal }]) =>
      minimal.map((one) => [
        ...wrap(`${name}, with ${one.name}: ${one.text}`, width, '  ', '    '),
        ...indentedTrace(one.trace, layout),
      ]),
    ),
  ]
  return blocksText(blocks, style)
}

/** One row for each smallest combination of budgets, and one column for each budget. */
function tableLines(properties: readonly [string, FrontierProperty][], { upTo }: FrontierReport): string[] {
  const heads = ['property', ...budgetEntries(upTo).map(({ name }) => name), '']
  const rows = properties.flatMap(([name, property]) =>
    property.minimal.length > 0
      ? property.minimal.map((one, index) => [
          index === 0 ? name : '',
          ...budgetEntries(one.budgets).map(({ max }) => String(max)),
          verdictOf(property, one),
        ])
      : [[name, ...budgetEntries(upTo).map(() => '-'), verdictWithout(property)]],
  )
  const widths = heads.map((head, column) => Math.max(columnsOf(head), ...rows.map((row) => columnsOf(row[column]))))
  return [heads, ...rows].map((row) =>
    `  ${row.map((cell, column) => (column === 0 ? toLeft(cell, widths[column]) : column === row.length - 1 ? cell : toRight(cell, widths[column]))).join('  ')}`.trimEnd(),
  )
}

const verdictOf = ({ kind }: FrontierProperty, { least }: Breaking) =>
  `${traitsOf(kind).isGoal ? 'reach it' : 'break it'}${least ? '' : ' (smaller budgets may be enough)'}`

const verdictWithout = ({ kind, verdict }: FrontierProperty) =>
  verdict === 'unknown' ? 'unknown' : traitsOf(kind).isGoal ? 'nothing here reaches it' : 'nothing here breaks it'

function expectation({ expected, asExpected, unknown }: FrontierProperty): string {
  if (!expected) return ''
  if (asExpected) return ' As expected.'
  const wanted = expected.length > 0 ? expected.map(budgetText).join(', or ') : 'nothing'
  return unknown.length > 0 ? '' : ` Expected: ${wanted}.`
}
