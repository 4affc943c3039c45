/** Result of a check in one line. Its tone is that of the verdict: an expected violation is still a violation. */

import { joinBounds } from '../report/bounds.js'
import { walked } from '../report/exploring/exploring.js'
import { isOpen, outcomeOf } from '../report/outcome.js'
import type { CheckReport, PropertyOutcome, PropertyReport } from '../report/report.js'
import { l10n } from '../util/l10n.js'
import { type Scope, scopeNotes } from './scope.js'
import { traceTitle } from './trace/traceTexts.js'

export type Tone = 'good' | 'bad' | 'open'

export interface Headline {
  /** `undefined` if nothing was judged. */
  readonly tone: Tone | undefined
  readonly text: string
  /** Properties that the text is about. */
  readonly names: readonly string[]
}

export function headlineOf({ properties, statistics }: CheckReport): Headline {
  const all = Object.keys(properties)
  if (all.length === 0) {
    return statistics.complete
      ? { tone: 'good', text: l10n.t('Every reachable state was visited; there are no properties to check'), names: [] }
      : { tone: 'open', text: l10n.t('A limit ended the exploration; there are no properties to check'), names: [] }
  }
  const { trace } = properties[all[0]]
  if (trace?.purpose === 'record' || trace?.property === walked)
    return { tone: undefined, text: traceTitle(trace), names: all }
  const names = mostUrgent(properties)
  const first = properties[names[0]]
  const { verdict, asExpected, expected } = first
  const say = (text: string): Headline => ({ tone: toneOf(first), text, names })
  const [isOne, list] = [names.length === 1, listed(names)]
  if (verdict === 'violated') return say(l10n.t(isOne ? '{0} is violated' : '{0} are violated', list))
  if (verdict === 'unknown') return say(l10n.t(isOne ? '{0} is unknown' : '{0} are unknown', list))
  // Earlier releases let such a verdict pass, and also gave it on a guess.
  if (first.mayBeVacuous && asExpected && expected !== 'vacuous')
    return say(l10n.t(isOne ? '{0} holds, but may test nothing' : '{0} hold, but may test nothing', list))
  if (first.mayBeVacuous) return say(l10n.t(isOne ? '{0} is vacuous' : '{0} are vacuous', list))
  if (asExpected && names.length === 2 && !fits(names)) return say(l10n.t('Both properties hold'))
  if (asExpected)
    return say(
      names.length > 2
        ? l10n.t('All {0} properties hold', names.length)
        : l10n.t(isOne ? '{0} holds' : '{0} hold', list),
    )
  return expected === 'violated'
    ? say(l10n.t(isOne ? '{0} holds, but a violation was expected' : '{0} hold, but a violation was expected', list))
    : say(l10n.t(isOne ? '{0} holds, which was not expected' : '{0} hold, which was not expected', list))
}

/** Verdicts by their priority for the headline. Unexpected ones come first. */
const urgency: readonly (readonly [PropertyOutcome, asExpected: boolean])[] = [
  ['violated', false],
  ['holds', false],
  ['vacuous', false],
  ['unknown', false],
  ['violated', true],
  ['unknown', true],
  ['vacuous', true],
  ['holds', true],
]

const rankOf = (property: PropertyReport): number =>
  urgency.findIndex(([outcome, asExpected]) => outcomeOf(property) === outcome && property.asExpected === asExpected)

/** Names of all properties, the most urgent first. */
export const byUrgency = (properties: CheckReport['properties']): string[] =>
  Object.keys(properties).sort((one, other) => rankOf(properties[one]) - rankOf(properties[other]))

function mostUrgent(properties: CheckReport['properties']): string[] {
  const names = byUrgency(properties)
  const first = properties[names[0]]
  // Violations are counted together, whether they were expected or not.
  return names.filter((name) =>
    first.verdict === 'violated' ? properties[name].verdict === 'violated' : rankOf(properties[name]) === rankOf(first),
  )
}

/** Tone of a single verdict. Only a property that holds as expected, and was tested, is `good`. */
export function toneOf(property: Pick<PropertyReport, 'verdict' | 'asExpected' | 'mayBeVacuous'>): Tone {
  if (isOpen(property)) return 'open'
  return property.verdict === 'holds' && property.asExpected ? 'good' : 'bad'
}

export const verdictText = (outcome: PropertyOutcome): string =>
  ({ holds: l10n.t('holds'), violated: l10n.t('violated'), unknown: l10n.t('unknown'), vacuous: l10n.t('vacuous') })[
    outcome
  ]

/** Returns `as expected` or `expected: holds`; empty if the check expected nothing of the property. */
export const expectationText = ({ expected, asExpected }: PropertyReport): string =>
  expected === undefined ? '' : asExpected ? l10n.t('as expected') : l10n.t('expected: {0}', verdictText(expected))

/** The expectation as a note to the headline. The headline of an unexpected `holds` says it already. */
export const expectationNote = (property: PropertyReport): string =>
  outcomeOf(property) === 'holds' ? '' : expectationText(property)

/** Longest list of names in a headline, in characters. A longer list is replaced by a count. */
const maxListChars = 64

const quote = (name: string): string => `“${name}”`

const fits = (names: readonly string[]): boolean => names.length <= 3 && names.map(quote).join().length <= maxListChars

export function listed(names: readonly string[]): string {
  const quoted = names.map(quote)
  if (quoted.length === 1) return quoted[0]
  if (!fits(names)) return l10n.t('{0} properties', quoted.length)
  return l10n.t('{0} and {1}', quoted.slice(0, -1).join(', '), quoted[quoted.length - 1])
}

/** True if the property simply holds, as expected, and has no trace to show. */
export const isPlain = (property: PropertyReport): boolean => toneOf(property) === 'good' && !property.trace

export const othersHold = (count: number): string =>
  l10n.t(count === 1 ? '1 other property holds' : '{0} other properties hold', count)

/** A witness stays one with more messages, so only the other verdicts count. */
export function holdsWithAnyMessages({ properties }: CheckReport): boolean {
  const proved = Object.values(properties).filter(({ trace }) => !trace)
  return proved.length > 0 && proved.every(({ anyMessages }) => anyMessages)
}

/** How far the verdicts go that hold as expected, or are vacuous. @param names of the properties to look at. Default: all */
export function scopeOfHolding({ properties, bounds }: CheckReport, names = Object.keys(properties)): Scope {
  if (Object.keys(properties).length === 0) return { bounds }
  const holding = names
    .map((name) => properties[name])
    .filter((each) => each.verdict === 'holds' && (each.asExpected || each.mayBeVacuous))
  return {
    bounds: joinBounds(holding.flatMap((each) => each.bounds ?? [])),
    notes: holding.flatMap((each) => each.notes ?? []),
    ...(holding.some((each) => each.mayBeVacuous) && { mayBeVacuous: true }),
  }
}

/** The notes that follow the protocol's name in a heading. The name of a variant may state its bound already. */
export const notesBesideName = (report: CheckReport, names?: string[]): string[] =>
  scopeNotes(scopeOfHolding(report, names)).filter((note) => !report.protocol.includes(note.replace('with ', '')))
