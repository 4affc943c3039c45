/** Result of a simulation in one line. As in a check, an expected violation is still a violation. */
import type { SimulatedProperty, SimulationReport } from '../../../server/common/wire/simulation/simulation.js'
import { type Headline, listed, type Tone } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'

export function toneOfJudged({ judgement, asExpected }: SimulatedProperty): Tone {
  if (judgement === 'not judged' || (judgement === 'not reached' && asExpected)) return 'open'
  return asExpected && judgement !== 'violated' ? 'good' : 'bad'
}

export function simulationHeadline({
  properties,
  count,
}: Pick<SimulationReport, 'properties' | 'count'>): Headline | undefined {
  const all = Object.entries<SimulatedProperty>(properties)
  const namesOf = (test: (property: SimulatedProperty) => boolean) =>
    all.filter(([, property]) => test(property)).map(([name]) => name)
  const unexpected = namesOf(({ judgement, asExpected }) => judgement === 'violated' && !asExpected)
  if (unexpected.length > 0) return violation(unexpected)
  const wrong = namesOf(({ judgement, asExpected }) => judgement !== 'not judged' && !asExpected)
  if (wrong.length > 0) return { tone: 'bad', names: wrong, text: l10n.t('Not as expected: {0}', listed(wrong)) }
  const open = namesOf(({ asExpected }) => !asExpected)
  if (open.length > 0) return { tone: 'open', names: open, text: l10n.t('Not judged: {0}', listed(open)) }
  const expected = namesOf(({ judgement }) => judgement === 'violated')
  if (expected.length > 0) return violation(expected)
  const judged = namesOf(({ judgement }) => judgement !== 'not judged')
  if (judged.length === 0) return undefined
  // One run is too little evidence for a tick.
  return { tone: count > 1 ? 'good' : undefined, names: judged, text: l10n.t('No violation found') }
}

const violation = (names: string[]): Headline => ({
  tone: 'bad',
  names,
  text: l10n.t(names.length === 1 ? '{0} is violated' : '{0} are violated', listed(names)),
})
