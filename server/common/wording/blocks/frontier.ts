/** A frontier: for each property, the smallest budgets that break it. */

import {
  type Breaking,
  budgetEntries,
  budgetText,
  type FrontierProperty,
  type FrontierReport,
} from '../../report/frontier.js'
import { traitsOf } from '../../report/propertyKinds.js'
import { l10n } from '../../util/l10n.js'
import { headingIn } from '../exercise.js'
import { toneOf } from '../headline.js'
import { type Block, type Heading, muted, type TableBlock } from './block.js'
import { effortText } from './stateSpace.js'

export function frontierBlocks(report: FrontierReport): { heading: Heading; table: TableBlock; effort: Block } {
  const { protocol, upTo, asExpected, statistics } = report
  const properties = Object.entries<FrontierProperty>(report.properties)
  const isOpen = properties.some(([, { unknown }]) => unknown.length > 0)
  const isWrong = properties.some(([, each]) => !each.asExpected && each.unknown.length === 0)
  const isBroken = properties.some(([, { verdict }]) => verdict === 'violated')
  const mayBeVacuous = properties.some(([, each]) => each.mayBeVacuous) || undefined
  const budgets = budgetEntries(upTo).map(({ name }) => name)
  return {
    heading: headingIn<Heading>(report, {
      type: 'heading',
      tone: toneOf({ verdict: isOpen ? 'unknown' : isBroken ? 'violated' : 'holds', asExpected, mayBeVacuous }),
      asExpected,
      text: l10n.t('Fault budgets up to {0}', budgetText(upTo)),
      notes: [
        mayBeVacuous && l10n.t('vacuous'),
        isWrong && l10n.t('not as expected'),
        isOpen && l10n.t('some results are unknown'),
        protocol,
      ],
    }),
    table: {
      type: 'table',
      heads: [l10n.t('Property'), ...budgets, l10n.t('Result')],
      groups: properties.map(([name, property]) => groupOf(name, property, budgets)),
    },
    effort: muted(l10n.t('{0} of budgets, {1}', l10n.count(statistics.budgets, 'combination'), effortText(statistics))),
  }
}

/** The run of each row of the table. */
export const frontierRuns = ({ properties }: FrontierReport): (Breaking & { key: string; title: string })[] =>
  Object.entries<FrontierProperty>(properties).flatMap(([name, { minimal }]) =>
    minimal.map((one) => ({ ...one, key: keyOf(name, one), title: l10n.t('{0}, with {1}:', name, one.name) })),
  )

const keyOf = (property: string, { name }: Breaking): string => `${property}\n${name}`

function groupOf(name: string, property: FrontierProperty, budgets: readonly string[]): TableBlock['groups'][number] {
  const { kind, verdict, asExpected, unknown, expected, minimal, text } = property
  const { isGoal } = traitsOf(kind)
  const rows = minimal.map((one) => ({
    amounts: budgetEntries(one.budgets).map(({ max }) => String(max)),
    result: l10n.t(isGoal ? 'reached' : 'violated') + (one.least ? '' : l10n.t('; smaller budgets may be enough')),
    trace: { key: keyOf(name, one), label: l10n.t('trace') },
  }))
  const result = l10n.t(verdict === 'unknown' ? 'unknown' : isGoal ? 'not reached' : 'not violated')
  return {
    name,
    kind,
    tone: unknown.length > 0 ? 'open' : toneOf({ ...property, asExpected: asExpected || !expected }),
    rows: rows.length > 0 ? rows : [{ amounts: budgets.map(() => '-'), result }],
    note: `${text} ${expectation(property)}`.trim(),
  }
}

function expectation({ expected, asExpected, unknown, mayBeVacuous }: FrontierProperty): string {
  if (!expected) return ''
  if (asExpected) return l10n.t('As expected.')
  const wanted = expected.length > 0 ? expected.map(budgetText).join(l10n.t(', or ')) : l10n.t('nothing')
  return unknown.length > 0 || mayBeVacuous ? '' : l10n.t('Expected: {0}.', wanted)
}
