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
  const violated = (names: string[]) =>
    names.length > 0 && {
      ...{ tone: 'bad' as const, names },
      text: l10n.t(names.length === 1 ? '{0} is violated' : '{0} are violated', listed(names)),
    }
  const other = (tone: Tone | undefined, names: string[], say: (list: string) => string) =>
    names.length > 0 && { tone, names, text: say(listed(names)) }
  return (
    violated(namesOf(({ judgement, asExpected }) => judgement === 'violated' && !asExpected)) ||
    other(
      'bad',
      namesOf(({ judgement, asExpected }) => judgement !== 'not judged' && !asExpected),
      (list) => l10n.t('Not as expected: {0}', list),
    ) ||
    other(
      'open',
      namesOf(({ judgement, asExpected }) => judgement === 'not judged' && !asExpected),
      (list) => l10n.t('Not judged: {0}', list),
    ) ||
    violated(namesOf(({ judgement }) => judgement === 'violated')) ||
    other(
      // One run is too little evidence for a tick.
      count > 1 ? 'good' : undefined,
      namesOf(({ judgement }) => judgement !== 'not judged'),
      () => l10n.t('No violation found'),
    ) ||
    undefined
  )
}
