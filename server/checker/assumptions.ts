/** Assumptions of a verdict, in words: the network, the timing, the faults and their budgets. */
import { type Budget, choicesOf, idsByRole, type Network, type Protocol } from '../../protocols/model/index.js'
import { budgetedTimers, clockOf, type Model, undeclaredDelays } from '../semantics/index.js'
import type { ImpossibleFault } from '../wire/report.js'
import { listed, percent, plural, pluralOf } from '../wire/text/amounts.js'
import { actorsText } from './actors/actorsText.js'
import { fairnessText } from './fairnessText.js'
import { impossibleFaults } from './faults/declared.js'
import { inputsText } from './inputsText.js'

const budget = (of: Budget | undefined, one: string): string =>
  of === undefined || (of !== 'unbounded' && of.max === 0)
    ? `no ${pluralOf(one)}`
    : of === 'unbounded'
      ? `any number of ${pluralOf(one)}`
      : `at most ${plural(of.max, one)}`

/** Assumption about crashes, for protocols in which a step can send several messages. */
export const wholeSteps = 'a crash comes between steps: a step sends all its messages or none'

/**
 * Assumptions of a protocol, one phrase each.
 *
 * @param several has a node that may crash sent several messages in one step?
 * @param impossible faults that can never happen. They are named as such, and not among those that were assumed.
 * @param started nodes that have taken steps, and so know their actors
 */
export function assumptionsOf(
  protocol: Protocol,
  several = false,
  impossible: readonly ImpossibleFault[] = impossibleFaults(protocol),
  started?: Model['nodes'],
): string[] {
  const { network, faults, inputs, nodes, within } = protocol
  const can: Can = (fault) => !impossible.some((each) => each.fault === fault)
  const roles = Object.entries(nodes).map(([role, { count = 1 }]) => plural(count, role))
  const { crash, partition } = faults
  const shapes = [partition?.shape ?? 'halves'].flat().filter((one) => !impossible.some(({ shape }) => shape === one))
  const durable = Object.entries(nodes).flatMap(([role, { durable: keys }]) =>
    keys?.length
      ? [
          `${listed(keys.map((key) => `"${key}"`))} of each ${role} ${keys.length === 1 ? 'survives' : 'survive'} a crash`,
        ]
      : [],
  )
  return [
    roles.join(', '),
    ...startsText(protocol),
    ...sourcesText(protocol),
    network.order === 'fifo' ? 'messages between two nodes stay in order' : 'messages may overtake each other',
    ...linksText(network.links),
    budget(can('loss') ? network.loss : undefined, 'loss'),
    budget(can('duplication') ? network.duplication : undefined, 'duplicate'),
    timingText(protocol, can),
    ...(crash?.max && can('crash')
      ? [
          `at most ${plural(crash.max, 'crash')}${targets(crash.nodes)}${crash.restart === false ? ', without restart' : ''}`,
          ...(crash.midStep && can('midStep')
            ? ['a crash may come in the middle of a step, before any of its messages']
            : []),
          ...(several ? [wholeSteps] : []),
          ...durable,
        ]
      : ['no crashes']),
    ...(partition?.max && shapes.length > 0
      ? [`at most ${plural(partition.max, 'partition')}${targets(partition.nodes)} (${shapes.join(', ')})`]
      : ['no partitions']),
    ...membershipText(protocol, can),
    ...storageText(protocol, can),
    ...(can('byzantine') ? byzantineText(protocol) : []),
    ...impossible.map(impossibleText),
    ...Object.entries(inputs).flatMap(([role, entries]) => inputsText(role, entries)),
    ...timersText(protocol),
    ...(network.unhandled === 'keep' ? ['a message waits until its receiver handles it'] : []),
    ...actorsText(protocol, started),
    ...(within ? ['only states within the declared bound'] : []),
    ...undeclaredDelays(protocol).map(
      ({ role, name }) => `the delay "${name}" of ${role} is not declared, so it is 0 ms`,
    ),
    ...fairnessText(protocol),
  ]
}

/** Budgets of timers, one phrase each. In a timed model a budget also hides all that other timers would do later. */
export const timersText = (protocol: Protocol): string[] =>
  budgetedTimers(protocol).map(({ name, max }) => {
    const fires = max === 0 ? 'never fires' : `fires at most ${max === 1 ? 'once' : `${max} times`} in all`
    const stops =
      protocol.timing.kind === 'asynchronous' ? '' : ` (time stops when it is due${max > 0 ? ' again' : ''})`
    return `timer ${name} ${fires}${stops}`
  })

/** Can a fault happen? True unless it is known to be impossible. */
type Can = (fault: ImpossibleFault['fault']) => boolean

const faultNames: Record<ImpossibleFault['fault'], string> = {
  loss: 'loss',
  duplication: 'duplication',
  crash: 'a crash',
  midStep: 'a crash in the middle of a step',
  partition: 'a partition',
  storage: 'a lost write to storage',
  torn: 'a torn write',
  byzantine: 'a byzantine message',
  clockSkew: 'clock skew',
  join: 'a join',
  leave: 'a leave',
  capacity: 'a full queue',
}

const impossibleText = ({ fault, shape, reason }: ImpossibleFault): string =>
  `${faultNames[fault]}${shape ? ` (${shape})` : ''} is declared but can never happen (${reason})`

/** Largest number of links that are listed. */
const mostLinks = 8

function linksText(links: Network['links']): string[] {
  if (!links) return []
  const all = links.map(({ from = 'any node', to = 'any node', both }) => `${from} ${both ? '↔' : '→'} ${to}`)
  const shown =
    all.length > mostLinks ? `${all.slice(0, mostLinks).join(', ')} and ${all.length - mostLinks} more` : listed(all)
  return [shown ? `messages pass only over the links ${shown}` : 'no links, so no message arrives']
}

/** Assumptions about the initial states, if there may be several. */
function startsText(protocol: Protocol): string[] {
  const byRole = idsByRole(protocol)
  const several = Object.entries(protocol.nodes).flatMap(([role, { input }]) => {
    const [id, ...peers] = byRole[role]
    const { length } = choicesOf(input?.(id, peers, byRole))
    return length > 1 ? [`each ${role} starts with any of ${length} inputs`] : []
  })
  return [...several, ...(protocol.initially ? ['only initial states that `initially` allows'] : [])]
}

/** Assumptions about `Date.now()` and `Math.random()`, for the roles that declare `now` or `random`. */
const sourcesText = ({ nodes }: Protocol): string[] =>
  Object.entries(nodes).flatMap(([role, { now, random }]) => [
    ...(now === undefined ? [] : [`Date.now() in ${role} always returns ${now}`]),
    ...(random === undefined
      ? []
      : [
          `Math.random() in ${role} ${random === 'distinct' ? 'returns one fixed sequence of distinct numbers' : `returns ${random.join(' or ')}`}`,
        ]),
  ])

/** Assumptions about nodes that come and go, if the protocol has such nodes. */
function membershipText({ membership }: Protocol, can: Can): string[] {
  if (!membership) return []
  const { absent = [], join, leave, storage } = membership
  const moves = [join, leave].map((move, index) => {
    const what = (['join', 'leave'] as const)[index]
    if (!move?.max || !can(what)) return `no node ${what}s by itself`
    return `nodes${targets(move.nodes)} ${what} ${move.max === 1 ? 'at most once' : `at most ${move.max} times`}`
  })
  return [
    ...(absent.length > 0 ? [`${listed([...absent])} ${absent.length === 1 ? 'is' : 'are'} absent at first`] : []),
    ...moves,
    ...(storage === 'new' ? ['a node that joins again has lost its durable keys'] : []),
  ]
}

const targets = (nodes: readonly string[] | undefined) => (nodes ? ` of ${nodes.join(', ')}` : '')

function timingText(protocol: Protocol, can: Can): string {
  const { timing, faults } = protocol
  const clock = clockOf(protocol)
  if (timing.kind === 'asynchronous' || !clock) {
    return 'asynchronous: a timer may fire and a message may arrive at any moment'
  }
  const skew = can('clockSkew') ? faults.clockSkew : undefined
  const worst = Math.max(timing.drift ?? 0, skew?.drift ?? 0)
  // Without `nodes`, the fault hits all clocks.
  const drift = skew?.nodes ? timing.drift : worst
  const clocks = drift ? `clocks ${driftText(drift)}` : 'clocks exact'
  const skewed = skew?.nodes ? `, clocks${targets(skew.nodes)} ${driftText(worst)}` : ''
  const before = timing.kind === 'synchronous' ? 'synchronous' : 'asynchronous until the network stabilises, then'
  const unit = `in ticks of ${clock.tick} ms`
  return `${before}${timing.kind === 'synchronous' ? ':' : ''} messages within ${timing.delta} ms, ${clocks}${skewed}${readClocksText(timing)} (${unit})`
}

/** How far the clocks that machines read may be apart. Empty if no machine reads one. */
function readClocksText({ skew, horizon }: Exclude<Protocol['timing'], { kind: 'asynchronous' }>): string {
  if (skew === undefined) return ''
  const old = horizon === undefined ? '' : `, ages over ${horizon} ms treated as equal`
  return `${skew === 0 ? ', all showing the same time' : `, at most ${skew} ms apart`}${old}`
}

const driftText = (drift: number): string => `up to ${percent(drift, 6)} fast or slow`

function storageText({ faults }: Protocol, can: Can): string[] {
  const { storage } = faults
  if (storage?.sync !== 'explicit' || !can('storage')) return []
  const torn = storage.torn && can('torn') ? ', and perhaps a part of the next write' : ''
  return [
    `after a crash, durable keys${targets(storage.nodes)} have the values of the last sync or of a later write${torn}`,
  ]
}

function byzantineText({ faults }: Protocol): string[] {
  const { byzantine } = faults
  if (!byzantine) return []
  const types = [...new Set(byzantine.messages.map(({ type }) => type))].join(', ')
  const often = byzantine.max === undefined ? '' : `, at most ${plural(byzantine.max, 'time')} in all`
  return [`byzantine: ${byzantine.nodes.join(', ')} may send ${types} to anyone${often}`]
}
