/** The results of simulations and sweeps. As in a check, an expected violation is still a violation. */

import type { Cause, CoverageReport } from '../../report/simulation/campaign.js'
import type { Judgement, SimulatedProperty, SimulationReport, SweepReport } from '../../report/simulation/simulation.js'
import { number } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { headingIn, toneIn } from '../exercise.js'
import { type Headline, listed, type Tone } from '../headline.js'
import { runText, simulatedText } from '../simulatedText.js'
import { type Block, type Heading, type Line, muted, present, type Some } from './block.js'

export function toneOfJudged({ judgement, asExpected }: SimulatedProperty): Tone {
  if (judgement === 'not judged' || (judgement === 'not reached' && asExpected)) return 'open'
  return asExpected && judgement !== 'violated' ? 'good' : 'bad'
}

export function simulationHeadline({
  properties,
  count,
  inExercise,
}: Pick<SimulationReport, 'properties' | 'count' | 'inExercise'>): Headline | undefined {
  const all = Object.entries<SimulatedProperty>(properties)
  const namesOf = (test: (property: SimulatedProperty) => boolean) =>
    all.filter(([, property]) => test(property)).map(([name]) => name)
  const unexpected = namesOf(({ judgement, asExpected }) => judgement === 'violated' && !asExpected)
  if (unexpected.length > 0) return violation(unexpected)
  const wrong = namesOf(({ judgement, asExpected }) => judgement !== 'not judged' && !asExpected)
  // An exercise puts its own verdict first, so the headline gives the reason.
  if (wrong.length > 0 && inExercise) {
    const text = l10n.t('{0} is {1}', listed(wrong.slice(0, 1)), judgementText(properties[wrong[0]].judgement))
    return { tone: 'bad', names: wrong.slice(0, 1), text }
  }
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
    heading: headingIn<Heading>(report, {
      type: 'heading',
      tone: headline?.tone,
      asExpected,
      text: headline?.text ?? subject,
      notes,
    }),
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

export function judgements(report: SimulationReport): Block | false {
  const { properties, count } = report
  const rows = Object.entries<SimulatedProperty>(properties).map(([name, property]) => {
    const { kind, judgement, asExpected, expected, text } = property
    const tone = count === 1 && asExpected && judgement === 'not violated' ? undefined : toneOfJudged(property)
    const expectation = asExpected || !expected ? '' : l10n.t('expected: {0}', judgementText(expected))
    return { name, kind, tone: toneIn(report, tone), verdict: judgementText(judgement), asExpected, expectation, text }
  })
  return rows.length > 0 && { type: 'verdicts', verdictWidth: 'not violated'.length, rows }
}

const maxSeeds = 8

/** Seeds of a cause, each once. In a guided campaign, several runs can have the same seed and different faults. */
function seedsText({ seeds, count }: Cause): string {
  const all = [...new Set(seeds)]
  return all.slice(0, maxSeeds).join(', ') + (all.length > maxSeeds || count > seeds.length ? ', …' : '')
}

export const causesTitle = (name: string, { causes, compared }: SimulatedProperty): string =>
  l10n.t('{0}: {1} in {2}', name, l10n.count(causes.length, 'cause'), l10n.count(compared, 'run'))

/** `Cause 2: 5 of 17 runs that were compared (seeds 3, 9, …). Seed 9 at 1.2 s. Random faults: 3% of messages lost.` */
export function causeLine({ causes, compared }: SimulatedProperty, index: number): Line {
  const cause = causes[index]
  const seeds = l10n.t(new Set(cause.seeds).size > 1 ? 'seeds {0}' : 'seed {0}', seedsText(cause))
  const parts = [
    causes.length > 1 && l10n.t('Cause {0}:', index + 1),
    compared > 1 && l10n.t('{0} of {1} runs that were compared ({2}).', number(cause.count), number(compared), seeds),
    runText(cause),
    cause.chance && l10n.t('Random faults: {0}.', cause.chance),
  ]
  return muted(present(parts).join(' '))
}

/** Names what never happened in the runs, and says whether more runs may cover more. */
export function coverageGaps(report: SimulationReport, maxNamed = Infinity): Some<Block> {
  const { roles } = report.coverage
  const some = (names: readonly string[]) =>
    names.length > maxNamed ? [...names.slice(0, maxNamed), l10n.t('and {0} more', names.length - maxNamed)] : names
  const gaps = roles.flatMap(({ role, states, transitions: { reached, all, missing } }) => {
    const share = l10n.t('{0} of {1}', reached, number(all))
    const taken = l10n.t(all === 1 ? '{0} transition was taken' : '{0} transitions were taken', share)
    return [
      states.missing.length > 0 && muted(l10n.t('{0}: never in {1}', role, some(states.missing).join(', '))),
      missing.length > 0 && muted(l10n.t('{0}: {1}; never taken: {2}', role, taken, some(missing).join('; '))),
    ]
  })
  return [...gaps, report.count > 1 && roles.length > 0 && muted(newsText(report))]
}

export function slowPropertyLine({ statistics: { slowProperty } }: SimulationReport): Line | undefined {
  if (!slowProperty) return undefined
  return muted(
    l10n.t(
      '“{0}” took {1}% of the time. Let it read less, such as only the end of a log, or leave it out with `only`.',
      slowProperty.name,
      Math.round(100 * slowProperty.share),
    ),
  )
}

export const coverageTotals = ({ steps, localStates }: CoverageReport): Line =>
  muted(l10n.t('{0} of steps, {1}', l10n.count(steps, 'kind'), l10n.count(localStates, 'local state')))

/** Says how many of the last runs added no coverage. */
function newsText({ coverage: { nothingNew }, count }: SimulationReport): string {
  if (nothingNew === 0) return l10n.t('The last run reached something new, so more runs may reach more.')
  const [last, all] = [number(nothingNew), number(count)]
  if (nothingNew === 1) return l10n.t('The last of {0} runs reached no new state, transition or kind of step.', all)
  return l10n.t('The last {0} of {1} runs reached no new state, transition or kind of step.', last, all)
}

/** @param isDrawn whether a plot or a table of the violations follows */
export function sweepHeading({ name, protocol, parameter, points }: SweepReport, isDrawn: boolean): Heading {
  const counts = points.map(({ runs }) => l10n.count(runs, 'run'))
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
    new Set(counts).size > 1
      ? points.map(({ label }, index) => `${label}: ${counts[index]}`).join(', ')
      : l10n.t('{0} for each of {1}', counts[0], values),
  ]
  return { type: 'heading', tone: undefined, text: l10n.t('{0} by {1}', name ?? protocol, parameter), notes }
}
