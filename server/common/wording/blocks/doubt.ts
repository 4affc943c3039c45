/** A doubt: its worst finding, and the results that are no findings. `doubtSections` words the findings. */

import type { DoubtReport } from '../../report/doubt.js'
import { l10n } from '../../util/l10n.js'
import { type DoubtSection, doubtSections, isFlaw, killsText } from '../doubt.js'
import { headingIn } from '../exercise.js'
import type { Heading } from './block.js'

export function doubtHeading(report: DoubtReport): Heading {
  const { protocol, asExpected, statistics } = report
  const sections = doubtSections(report)
  const { accepted, undecided } = otherResults(report)
  const isBad = !asExpected || sections.some(({ kind }) => isFlaw(kind))
  const isOpen = sections.length > 0 || undecided.entries.length > 0 || statistics.isCut
  const names = undecided.entries.map(({ name }) => name).join('; ')
  const open = sections.find(({ kind }) => kind === 'undecided')?.entries.length ?? 0
  return headingIn<Heading>(report, {
    type: 'heading',
    tone: isBad ? 'bad' : isOpen ? 'open' : 'good',
    text: worstText(report) ?? killsText(report),
    notes: [
      !asExpected && l10n.t('not as expected'),
      open > 0 && sections[0].kind !== 'undecided' && l10n.t('{0} undecided', l10n.count(open, 'mutant')),
      accepted.entries.length > 0 && l10n.t('{0} accepted', accepted.entries.length),
      protocol,
      names && l10n.t('undecided with {0}', names),
    ],
  })
}

export type Results = Omit<DoubtSection, 'kind'>

export function otherResults(report: DoubtReport): Record<'accepted' | 'killed' | 'undecided' | 'tolerated', Results> {
  const varied = (wanted: string) => [...report.bounds, ...report.faults].filter(({ outcome }) => outcome === wanted)
  const accepted = report.mutants.filter((each) => each.accepted && each.outcome !== 'killed')
  return {
    accepted: { title: l10n.t('Accepted survivors'), entries: accepted },
    killed: { title: l10n.t('Killed mutants'), entries: report.mutants.filter(({ outcome }) => outcome === 'killed') },
    undecided: { title: l10n.t('Undecided faults and bounds'), entries: varied('undecided') },
    tolerated: { title: l10n.t('Tolerated faults and bounds'), entries: varied('holds') },
  }
}

/** The worst finding as a heading; `undefined` if there is none. */
function worstText(report: DoubtReport): string | undefined {
  const [worst] = doubtSections(report)
  if (!worst) return undefined
  const [{ name, property }] = worst.entries
  const mutants = l10n.count(worst.entries.length, 'mutant')
  const broken = property === undefined ? l10n.t('a property') : `“${property}”`
  return {
    bound: l10n.t('A wider bound breaks {0}', broken),
    narrow: l10n.t('The bound hides {0}', mutants),
    impossible: l10n.t('A declared fault never happens: {0}', name),
    fault: l10n.t('With {0}, {1} is violated', name, broken),
    survived: l10n.t('The check misses {0}', mutants),
    undecided: l10n.t('A limit left {0} undecided', mutants),
    stale: l10n.t('`expect` lists {0} too many', mutants),
  }[worst.kind]
}
