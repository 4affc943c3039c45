/** The results of simulations and sweeps. As in a check, an expected violation is still a violation. */

import type { Cause } from '../simulation/campaign.js'
import { simulatedText } from '../simulation/simulatedText.js'
import type { Judgement, SimulatedProperty, SimulationReport, SweepReport } from '../simulation/simulation.js'
import { number } from '../text/amounts.js'
import { type Headline, listed, type Tone } from '../text/headline.js'
import { l10n } from '../text/l10n.js'
import type { Block, Heading } from './block.js'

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
  // One run is too little evidence for a check mark.
  return { tone: count > 1 ? 'good' : undefined, names: judged, text: l10n.t('No violation found') }
}

const violation = (names: string[]): Headline => ({
  tone: 'bad',
  names,
  text: l10n.t(names.length === 1 ? '{0} is violated' : '{0} are violated', listed(names)),
})

interface Summary {
  readonly heading: Heading
  /** The properties that the heading names as findings. */
  readonly named: readonly string[]
  /** The assumptions, with the simulated time if the heading has no room for it. */
  readonly world: readonly string[]
}

export function simulationSummary(report: SimulationReport): Summary {
  const { protocol, scenario, properties, count, world } = report
  const headline = simulationHeadline(report)
  const named = headline?.tone && headline.tone !== 'good' ? headline.names : []
  const lead = named.length > 0 ? properties[named[0]] : undefined
  const asExpected = lead?.asExpected
  const subject = scenario ? `${protocol}, ${scenario}` : protocol
  const share =
    lead?.judgement === 'violated' && count > 1 && l10n.t('{0} of {1}', number(lead.count), l10n.count(count, 'run'))
  const notes = [asExpected && l10n.t('as expected'), headline && subject, share || simulatedText(report)]
  return {
    heading: { type: 'heading', tone: headline?.tone, asExpected, text: headline?.text ?? subject, notes },
    named,
    world: share ? [simulatedText(report), ...world] : world,
  }
}

export const judgementText = (judgement: Judgement): string =>
  ({
    violated: l10n.t('violated'),
    'not violated': l10n.t('not violated'),
    'not judged': l10n.t('not judged'),
    reached: l10n.t('reached'),
    'not reached': l10n.t('not reached'),
  })[judgement]

export function judgements({ properties, count }: SimulationReport): Block | false {
  const rows = Object.entries<SimulatedProperty>(properties).map(([name, property]) => {
    const { kind, judgement, asExpected, expected, text } = property
    const tone = count === 1 && asExpected && judgement === 'not violated' ? undefined : toneOfJudged(property)
    const expectation = asExpected || !expected ? '' : l10n.t('expected: {0}', judgementText(expected))
    return { name, kind, tone, verdict: judgementText(judgement), asExpected, expectation, text }
  })
  return rows.length > 0 && { type: 'verdicts', verdictWidth: 'not violated'.length, rows }
}

const maxSeeds = 8

/** Seeds of a cause, each once. In a guided campaign, several runs can have the same seed and different faults. */
export function seedsText({ seeds, count }: Cause): string {
  const all = [...new Set(seeds)]
  return all.slice(0, maxSeeds).join(', ') + (all.length > maxSeeds || count > seeds.length ? ', …' : '')
}

/** Says how many of the last runs added no coverage. */
export function newsText({ coverage: { nothingNew }, count }: SimulationReport): string {
  if (nothingNew === 0) return l10n.t('The last run reached something new, so more runs may reach more.')
  const [last, all] = [number(nothingNew), number(count)]
  if (nothingNew === 1) return l10n.t('The last of {0} runs reached no new state, transition or kind of step.', all)
  return l10n.t('The last {0} of {1} runs reached no new state, transition or kind of step.', last, all)
}

/** @param isDrawn whether a plot or a table of the violations follows */
export function sweepHeading({ name, protocol, parameter, points }: SweepReport, isDrawn: boolean): Heading {
  const runs = points[0]?.runs ?? 0
  const values = points.map(({ label }) => label).join(', ')
  const judged = [...new Set(points.flatMap(({ violated }) => Object.keys(violated)))]
  const violated = judged.filter((property) => points.some((point) => point.violated[property] > 0))
  const isAnyJudged = points.some(({ violated, notJudged = [] }) => Object.keys(violated).length > notJudged.length)
  const open = [...new Set(points.flatMap(({ notJudged = [] }) => notJudged))].map((property) => {
    const labels = points.filter(({ notJudged }) => notJudged?.includes(property)).map(({ label }) => label)
    return `“${property}”${labels.length < points.length ? ` (${labels.join(', ')})` : ''}`
  })
  const found = violated.length === 0 ? l10n.t('no violation') : !isDrawn && l10n.t('violated: {0}', listed(violated))
  const notes = [
    isAnyJudged && found,
    open.length > 0 && l10n.t('not judged: {0}', open.join(', ')),
    l10n.t('{0} for each of {1}', l10n.count(runs, 'run'), values),
  ]
  return { type: 'heading', tone: undefined, text: l10n.t('{0} by {1}', name ?? protocol, parameter), notes }
}
