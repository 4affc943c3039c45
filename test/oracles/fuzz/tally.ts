/**
 * Counts the features of the protocols that a fuzz has tried, because a fuzz without deliveries, crashes or violations
 * is worthless.
 */
import type { Answer } from '../reference/search.js'
import type { FuzzCase } from './fuzzCase.js'

/** Plain data, so that processes can send it to each other. */
export interface Tally {
  seeds: number
  /** Protocols that were tried against a law. */
  forLaws: number
  /** Protocols that were tried against the reference. */
  protocols: number
  /** Protocols that both the checker and the reference refuse. */
  refused: number
  /** Distinct states of all protocols. */
  states: number
  /** Number of protocols with each feature and verdict. */
  readonly counts: Record<string, number>
}

export const emptyTally = (): Tally => ({ seeds: 0, forLaws: 0, protocols: 0, refused: 0, states: 0, counts: {} })

export function add(into: Tally, more: Tally): void {
  into.seeds += more.seeds
  into.forLaws += more.forLaws
  into.protocols += more.protocols
  into.refused += more.refused
  into.states += more.states
  for (const [feature, count] of Object.entries(more.counts)) into.counts[feature] = (into.counts[feature] ?? 0) + count
}

/** Adds a protocol on which both sides agreed. */
export function note(tally: Tally, fuzzCase: FuzzCase, answer: Answer | undefined): void {
  tally.protocols++
  if (!answer) {
    tally.refused++
    return
  }
  tally.states += answer.distinct
  const seen = new Set([
    ...declared(fuzzCase),
    ...[...answer.happened].map((type) => `did ${type}`),
    ...outcomes(answer),
  ])
  for (const feature of seen) tally.counts[feature] = (tally.counts[feature] ?? 0) + 1
}

function declared({ spec, engine }: FuzzCase): string[] {
  const { network, within, roles, timing, faults } = spec
  return [
    engine,
    timing?.kind ?? 'asynchronous',
    ...(timing?.drift ? ['drift'] : []),
    ...Object.entries(faults).flatMap(([fault, declared]) => (declared ? [`may ${fault}`] : [])),
    `network ${network.order}`,
    `network ${network.unhandled}`,
    ...(network.duplication === 'unbounded' && network.order === 'unordered' ? ['network set'] : []),
    ...(within ? ['within'] : []),
    ...(roles.some(({ durable }) => durable.length) ? ['durable'] : []),
  ]
}

function outcomes({ properties, cut, depth }: Answer): string[] {
  const limits = Object.entries(cut).flatMap(([limit, count]) => (count ? [`cut by ${limit}`] : []))
  const verdicts = Object.entries(properties).map(([name, { verdict }]) => `${name.replace(/^\d+ /, '')} ${verdict}`)
  return [...limits, ...verdicts, ...(depth > 5 ? ['more than 5 levels'] : [])]
}

/** The tally as lines of at most `columns` characters. */
export function textOf({ seeds, forLaws, protocols, refused, states, counts }: Tally, columns = 120): string {
  const average = Math.round(states / Math.max(1, protocols - refused))
  const head = `${seeds} seeds: ${forLaws} protocols against the laws, ${protocols} against the reference (${refused} refused, ${average} states on average)`
  const lines = [forLaws + protocols > 0 ? head : `${seeds} seeds:`, ' ']
  for (const [feature, count] of Object.entries(counts).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const part = ` ${feature} ${count},`
    if (lines.at(-1)!.length + part.length > columns) lines.push(' ')
    lines.push(lines.pop() + part)
  }
  return lines.join('\n')
}
