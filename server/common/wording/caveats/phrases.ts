/** The phrases of which the texts of assumptions are made. */

import type {
  ActorBehaviour,
  AnyMessagesObstacle,
  Assumption,
  AssumptionOf,
  ImpossibleFault,
} from '../../report/assumptions.js'
import { listed, percent, plural, pluralOf } from '../../util/amounts.js'
import { countOfRole } from '../names.js'

const obstacleTexts: Record<AnyMessagesObstacle, string> = {
  fifo: 'the network is FIFO',
  timing: 'the timing is not asynchronous',
  prematureTimeouts: '`prematureTimeouts` is set',
  capacity: '`capacity` is set',
  growing: '`growing` is set',
  calls: 'the numbers of calls are reused',
  depth: '`depth` is set',
  inFlight: 'an option limits the messages in flight',
  property: 'this kind of property depends on the messages in flight',
}

export const obstacleText = (obstacle: AnyMessagesObstacle): string => obstacleTexts[obstacle]

/** What became of a proof for any number of messages. */
export const attemptText = (notTried: AnyMessagesObstacle | undefined): string =>
  notTried ? `was not tried, because ${obstacleTexts[notTried]}` : 'was tried and not decided'

export const quoted = (names: readonly string[]): string => listed(names.map((name) => `"${name}"`))
export const targets = (nodes: readonly string[] | undefined): string => (nodes ? ` of ${nodes.join(', ')}` : '')
export const briefTargets = (nodes: readonly string[] | undefined): string =>
  nodes ? ` (${nodes.length > 1 ? 'some nodes' : `${nodes[0]} only`})` : ''
export const timesText = (count: number): string => (count === 1 ? 'once' : `${count} times`)

export const atMost = (max: number | 'unbounded', noun: string): string =>
  max === 'unbounded' ? `any number of ${pluralOf(noun)}` : `at most ${plural(max, noun)}`

/** The short form of {@link atMost}. */
export const upTo = (max: number | 'unbounded', noun: string): string =>
  max === 'unbounded' ? `unlimited ${pluralOf(noun)}` : `≤ ${plural(max, noun)}`

export const rolesText = (counts: Record<string, number>): string =>
  Object.entries(counts)
    .map(([role, count]) => countOfRole(count, role))
    .join(', ')

export const crashesText = ({ max, nodes, restart }: AssumptionOf<'crash'>): string =>
  `${plural(max, 'crash')}${targets(nodes)}${restart ? '' : ', without restart'}`

export const unboundedCrashesText = ({ nodes, restart }: AssumptionOf<'unboundedCrashes'>): string =>
  `any number of crashes${targets(nodes)}${restart ? '' : ', without restart'}`

export const partitionsText = ({ max, nodes, shapes }: AssumptionOf<'partition'>): string =>
  `${plural(max, 'partition')}${targets(nodes)} (${shapes.join(', ')})`

export const faultNames: Record<ImpossibleFault['fault'], string> = {
  loss: 'loss',
  duplication: 'duplication',
  crash: 'a crash',
  midStep: 'a crash in the middle of a step',
  losesMessages: 'the loss of a message to a crashed node',
  breaks: 'a broken connection',
  partition: 'a partition',
  storage: 'a lost write to storage',
  torn: 'a torn write',
  byzantine: 'a byzantine message',
  clockSkew: 'clock skew',
  join: 'a join',
  leave: 'a leave',
  capacity: 'a full queue',
}

const maxListedLinks = 8

export function linksText({ links }: AssumptionOf<'links'>): string {
  const all = links.map(({ from = 'any node', to = 'any node', both }) => `${from} ${both ? '↔' : '→'} ${to}`)
  const unlisted = all.length - maxListedLinks
  const shown = listed(unlisted > 0 ? [...all.slice(0, maxListedLinks), `${unlisted} more`] : all)
  return shown ? `messages pass only over the links ${shown}` : 'no links, so no message arrives'
}

/** How clocks drift, and how far those that machines read may be apart. Each clause begins with a comma. */
export function clocksText({ drift, faultyClocks, skew, horizon }: AssumptionOf<'timing'>): string {
  const driftText = (share: number) => `up to ${percent(share, 6)} fast or slow`
  const clauses = [
    drift > 0 && `clocks ${driftText(drift)}`,
    faultyClocks && `clocks${targets(faultyClocks.nodes)} ${driftText(faultyClocks.drift)}`,
    skew !== undefined && (skew === 0 ? 'all showing the same time' : `at most ${skew} ms apart`),
    skew !== undefined && horizon !== undefined && `ages over ${horizon} ms treated as equal`,
  ]
  return clauses.map((clause) => (clause ? `, ${clause}` : '')).join('')
}

/** The short form of {@link clocksText}: the worst drift, and the skew. */
export function clockBoundsText({ drift, faultyClocks, skew }: AssumptionOf<'timing'>): string {
  const worst = faultyClocks?.drift ?? drift
  return `${worst > 0 ? `, drift ≤ ${percent(worst, 6)}` : ''}${skew === undefined ? '' : `, skew ≤ ${skew} ms`}`
}

/** How many inputs a run has at most, and which it never has: `≤ 1 “propose”, no “remove”`. Empty without such a bound. */
export function boundedInputsText(all: readonly Assumption[]): string {
  const byType = Map.groupBy(
    all.filter((each) => each.kind === 'inputs'),
    ({ type }) => type,
  )
  const bounds = [...byType].flatMap(([type, alike]) => {
    const most = alike.reduce((sum, each) => sum + maxOf(each), 0)
    return most === Number.POSITIVE_INFINITY ? [] : `${most === 0 ? 'no' : `≤ ${most}`} “${type}”`
  })
  return bounds.length > maxNamedBounds ? 'limited inputs' : bounds.join(', ')
}

const maxNamedBounds = 2

const maxOf = ({ events, max }: AssumptionOf<'inputs'>): number =>
  max === 'unbounded' ? Number.POSITIVE_INFINITY : events.length * max

/** Inputs of one type are listed by their payloads up to these sizes, and counted above them. */
const maxListedInputs = 3
const maxInputListChars = 60

/** `inputs add(job 1) and add(job 2) to queue: once each` */
export function inputsText({ role, type, events, max, conditional }: AssumptionOf<'inputs'>): string {
  if (max === 0) return `no input ${type} to ${role}`
  const often = max === 'unbounded' ? 'any number' : `${max === 1 ? '' : 'up to '}${timesText(max)}`
  const condition = conditional ? ', while a condition is true' : ''
  if (events.length === 1) return `input ${type} to ${role}: ${often}${condition}`
  const each = `${often}${max === 'unbounded' ? '' : ' each'}${condition}`
  return events.length <= maxListedInputs && listed(events).length <= maxInputListChars
    ? `inputs ${listed(events)} to ${role}: ${each}`
    : `input ${type} to ${role}: ${each} (${events.length} payloads)`
}

export function behaviourText(behaviour: ActorBehaviour): string {
  if (behaviour.as === 'call') return `waits for the answer of ${behaviour.callee ?? 'the node that it calls'}`
  if (behaviour.as === 'promise') {
    const { resolves, rejects, hangs } = behaviour
    const outcomes = [
      resolves !== 'never' && `resolves ${resolves === 'declared' ? 'as declared' : 'with undefined'}`,
      rejects !== 'never' && `rejects ${rejects === 'declared' ? 'as declared' : 'with an Error'}`,
    ].filter(Boolean)
    return outcomes.length === 0
      ? 'never settles'
      : `${outcomes.join(' or ')} ${hangs ? 'or hangs' : 'and never hangs'}`
  }
  const { sends, max, listens, completes, fails } = behaviour
  const sent = [
    sends && `sends ${max === undefined ? 'only the declared events' : `at most ${plural(max, 'declared event')}`}`,
    listens && 'passes on messages while it lives',
  ].filter(Boolean)
  const ends = [completes && 'complete', fails && 'fail'].filter(Boolean)
  return `${sent.join(' and ') || 'sends nothing'}${ends.length > 0 ? ` and may ${ends.join(' or ')}` : ''}`
}

export function paceText(behaviour: ActorBehaviour): string {
  if (!behaviour.timed) return ''
  return behaviour.as === 'source' ? ', with an event each time that `takes` is over' : ', in the time of `takes`'
}
