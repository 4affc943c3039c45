/** Describes the world of a simulation in words: nodes, network, load and faults. */

import type { Arrivals, Chaos, Distribution, Entry, NodeOptions, Workload } from '../../../protocols/model/index.js'
import { rolesWithNodes } from '../../../protocols/model/roles/nodes.js'
import { listed, number, percent, plural, rounded } from '../../common/util/amounts.js'
import { toJson } from '../../common/util/json.js'
import { assumptionText } from '../../common/wording/assumptions.js'
import { countOfRole } from '../../common/wording/names.js'
import { notSimulatedText, paceText } from '../../common/wording/simulatedText.js'
import { eventText } from '../../common/wording/values.js'
import { actorAssumptions } from '../../engine/checker/index.js'
import { Account } from './account.js'
import type { Tally } from './campaign/tally.js'
import type { Setting } from './setting.js'

/** Describes the simulated environment, with one phrase for each aspect: nodes, network, load and faults. */
export function worldOf(setting: Setting, tally: Tally): Record<'phrases' | 'warnings' | 'notSimulated', string[]> {
  const account = new Account(setting, tally)
  const { protocol, options } = setting
  const { network = {}, places = {}, chaos = {}, nodes = {}, delays = {}, workload } = options
  const roles = rolesWithNodes(protocol).map(([role, { count = 1 }]) => countOfRole(count, role))
  const notSimulated = [...account.faultsLeftOut(), ...account.inputsLeftOut()]
  const phrases = [
    roles.join(', '),
    ...setting.firstSteps.slice(0, 1).map(({ steps }) => assumptionText({ kind: 'from', steps: steps.length })),
    ...(protocol.membership?.absent?.length ? [`${listed(protocol.membership.absent)} absent at first`] : []),
    ...Object.entries(places).map(([place, members]) => `${members.join(', ') || 'nobody'} in ${place}`),
    `latency ${timeText(network.latency ?? setting.latency)}`,
    ...(network.jitter === undefined ? [] : [`jitter ${timeText(network.jitter)}`]),
    ...(network.bandwidth === undefined ? [] : [`${number(network.bandwidth)} bytes/s for each pair of nodes`]),
    ...probability(network.loss, 'lost'),
    ...probability(network.duplication, 'duplicated'),
    ...probability(network.reordering, 'reordered'),
    ...(network.links?.length ? [`${plural(network.links.length, 'exception')} for links`] : []),
    ...(network.links ?? []).flatMap(({ from, to, both, bandwidth }) =>
      bandwidth === undefined
        ? []
        : `${number(bandwidth)} bytes/s for each pair of nodes on ${from ?? 'any'} ${both ? '↔' : '→'} ${to ?? 'any'}`,
    ),
    ...Object.entries(nodes).flatMap(([name, node]) => {
      const parts = nodeTexts(node ?? {})
      return parts.length > 0 ? [`${name}: ${parts.join(', ')}`] : []
    }),
    ...delayTexts(delays),
    ...actorAssumptions(protocol).map(assumptionText),
    ...([workload ?? []].flat() as Workload[]).flatMap((each, index) =>
      account.text(`workload ${index}`, workloadText(account.asRun(each), setting), 'no node took any of its requests'),
    ),
    ...timelineTexts(setting.entries, account),
    ...account.recorded(),
    ...Object.entries(chaos).flatMap(([kind, value]) =>
      chaosTexts({ [kind]: value })
        .map((text) => text + periodText(chaos))
        .flatMap((text) => (typeof value === 'number' ? text : account.text(`chaos ${kind}`, text))),
    ),
    ...(account.hasHappened('fault slow') ? ['the messages that a slow node sends also travel that much longer'] : []),
    ...(options.goal === undefined ? [] : [`a run ends when “${options.goal}” is reached`]),
    ...(options.warmUp ? [`measured after ${timeText(options.warmUp)}`] : []),
    ...(setting.loadEnd < setting.duration ? ['rates without the idle time after the load'] : []),
    ...(options.guided ? ['faults mutated from runs that reached new coverage'] : []),
    ...account.unreached(),
    ...(notSimulated.length > 0 ? [notSimulatedText(notSimulated)] : []),
  ]
  return { phrases, warnings: account.warnings, notSimulated }
}

/** Named delays: `timeout 500 ms, pause1 and pause2 0 ms`. */
function delayTexts(delays: { readonly [name: string]: Distribution }): string[] {
  const byTime = Map.groupBy(Object.keys(delays), (name) => timeText(delays[name]))
  return [...byTime].map(([time, names]) => `${listed(names)} ${time}`)
}

/** Options of a node: `service 20 ms, 4 at a time, clock 50% fast`; `service 20 ms for job, 1 ms for others`. */
function nodeTexts(options: NodeOptions): string[] {
  const { service, bandwidth, concurrency = 1, queue, shed, beside = [], clock = {} } = options
  const { drift = 0, offset } = clock
  return [
    ...(service === undefined ? [] : [`service ${serviceText(service)}`]),
    ...(bandwidth === undefined ? [] : [`${number(bandwidth)} bytes/s each way for all its links`]),
    ...(concurrency > 1 ? [`${concurrency} at a time`] : []),
    ...(queue === undefined || !Number.isFinite(queue)
      ? []
      : [`at most ${queue} waiting${shed === 'oldest' ? ', the oldest is dropped' : ''}`]),
    ...(beside.length > 0 ? [`${beside.join(' and ')} beside other work`] : []),
    ...(typeof drift === 'object' ? [`clock ${paceText(drift.min)} to ${paceText(drift.max)}`] : []),
    ...(typeof drift === 'number' && drift !== 0 ? [`clock ${paceText(drift)}`] : []),
    ...(offset === undefined ? [] : [`clock ahead by ${timeText(offset)}`]),
  ]
}

function serviceText(service: NonNullable<NodeOptions['service']>): string {
  if (typeof service === 'function') return 'time by a function of the message'
  if (typeof service === 'number' || 'kind' in service) return timeText(service as Distribution)
  return listed(
    Object.entries(service).map(([type, time]) => `${timeText(time)} for ${type === '*' ? 'others' : type}`),
  )
}

/** Commands whose texts describe a state that continues, not an event. */
const continuing: ReadonlySet<Entry['command']['kind']> = new Set(['partition', 'cut', 'slow', 'poison'])

/** Maximum number of inputs of one type that are listed one by one. */
const maxListedInputs = 3

/**
 * The entries of a timeline. Inputs of one type share a phrase if they are many or simultaneous. Like a workload, they
 * have an effect if one is taken: `propose is given 30 times from 1 s to 4 s (20 never taken)`.
 */
function timelineTexts(entries: readonly Entry[], account: Account): string[] {
  const inputs = entries.flatMap(({ command, moment }, index) => {
    const { due, hits } = account.tally.effects.of(`entry ${index}`)
    if (due === 0 || command.kind !== 'input' || moment.kind !== 'at') return []
    return { index, type: command.event.type, time: moment.time, isTaken: hits > 0 }
  })
  const shared = new Map<number, string[]>()
  for (const [type, alike] of Map.groupBy(inputs, ({ type }) => type)) {
    const times = alike.map(({ time }) => time).sort((a, b) => a - b)
    const taken = alike.filter(({ isTaken }) => isTaken).length
    const isSimultaneous = new Set(times).size < times.length
    if (taken === 0 || (alike.length <= maxListedInputs && (taken === alike.length || !isSimultaneous))) continue
    const [first, last] = [times[0], times[times.length - 1]].map(timeText)
    const period = first === last ? `at ${first}` : `from ${first} to ${last}`
    const text = `${type} is given ${alike.length} times ${period}${taken < alike.length ? ` (${alike.length - taken} never taken)` : ''}`
    for (const input of alike) shared.set(input.index, input === alike[0] ? [text] : [])
  }
  return entries.flatMap((entry, index) => {
    const text = entryText(account.asDone(entry))
    const missed = entry.command.kind === 'input' ? 'no node took the event' : undefined
    return shared.get(index) ?? account.text(`entry ${index}`, text, missed)
  })
}

/** An entry of a timeline: `worker1 crashes at 40 s`, `server1 ↛ server4 from 1 s`. */
function entryText({ moment, command, lasts }: Entry): string {
  const what = commandText(command)
  const long = lengthText(lasts)
  if (moment.kind === 'at') {
    const from = lasts === undefined && continuing.has(command.kind) ? 'from' : 'at'
    return `${what} ${from} ${moment.time === 0 ? 'the start' : timeText(moment.time)}${long}`
  }
  return moment.kind === 'every'
    ? `${what} every ${timeText(moment.period)}${long}${periodText(moment)}`
    : `${what}${long} when a condition becomes true`
}

function commandText(command: Entry['command']): string {
  switch (command.kind) {
    case 'crash':
      return acting(command.who, 'crashes', 'crash')
    case 'restart':
      return command.who === undefined ? 'all crashed nodes restart' : acting(command.who, 'restarts', 'restart')
    case 'join':
    case 'leave':
      return acting(command.who, `${command.kind}s`, command.kind)
    case 'partition':
      return command.groups.length === 1 ? `${whoText(command.groups[0])} cut off` : 'a partition'
    case 'cut':
      return `${whoText(command.from)} ↛ ${whoText(command.to ?? others)}`
    case 'heal':
      return 'links restored'
    case 'slow':
      return `${whoText(command.who)} ${command.factor} times slower`
    case 'clockJump':
      return `clock of ${whoText(command.who)} jumps`
    case 'input':
      return `${acting(command.who, 'is given', 'are given')} ${eventText(toJson(command.event))}`
    case 'poison': {
      const { toxic, from, to } = command
      const links = from || to ? `${whoText(from ?? others)} → ${whoText(to ?? others)}` : 'all links'
      return `${toxic.type === 'latency' ? `added latency ${timeText(toxic.latency)}` : toxic.type} on ${links}`
    }
  }
}

/** Subject and verb of an entry. The verb is plural only for nodes that a function chooses. */
const acting = (who: unknown, one: string, many: string): string =>
  `${whoText(who)} ${typeof who === 'function' ? many : one}`

const others = 'all others'

const whoText = (who: unknown): string => {
  if (typeof who === 'string') return who
  if (Array.isArray(who)) return who.map(whoText).join(' and ')
  return typeof who === 'object' && who !== null && 'anyOf' in who ? `any ${whoText(who.anyOf)}` : 'chosen nodes'
}

/** Random faults: `a crash every 50 ms on average (exponential) for 20 ms`. */
export const chaosTexts = (chaos: Chaos): string[] =>
  Object.entries(chaos).flatMap(([fault, value]) => {
    if (value === undefined || fault === 'from' || fault === 'until' || fault === 'syncLoss') return []
    if (typeof value === 'number') return probability(value, chaosWords[fault] ?? fault)
    const { every, down, lasts = down, by } = value as Record<string, Distribution>
    const amount = by === undefined ? '' : ` ${fault === 'delay' ? 'with added latency' : 'by'} ${timeText(by)}`
    return [`${chaosWords[fault] ?? fault}${amount} every ${timeText(every)}${lengthText(lasts)}`]
  })

const probability = (share: number | undefined, what: string): string[] =>
  share ? [`${percent(share, 6)} of messages ${what}`] : []

const chaosWords: Readonly<Record<string, string>> = {
  crash: 'a crash',
  partition: 'a partition',
  oneWay: 'a one-way link',
  delay: 'slow links',
  slow: 'a slow node',
  clockJump: 'a clock jump',
  lie: 'a lie',
  loss: 'lost',
  duplication: 'duplicated',
  reordering: 'reordered',
}

function workloadText(workload: Workload, { names }: Setting): string {
  if (workload.kind === 'open')
    return `${arrivalsText(workload.arrivals)} to ${whoText(workload.to)}${periodText(workload)}`
  const { to, clients, think } = workload
  const isNode = names.some(([id]) => id === to)
  const who = isNode ? to : clients === undefined ? `each ${whoText(to)}` : countOfRole(clients, whoText(to))
  const pause = think === undefined ? 'right' : timeText(think)
  return `${who} ${(clients ?? 1) === 1 ? 'asks' : 'ask'} again ${pause} after the answer${periodText(workload)}`
}

const lengthText = (lasts?: Distribution): string => (lasts === undefined ? '' : ` for ${timeText(lasts)}`)

const periodText = ({ from, until = Number.POSITIVE_INFINITY }: Pick<Workload, 'from' | 'until'>): string =>
  (from ? ` from ${timeText(from)}` : '') + (Number.isFinite(until) ? ` until ${timeText(until)}` : '')

function arrivalsText(arrivals: Arrivals): string {
  switch (arrivals.kind) {
    case 'poisson':
      return `${perSecondText(arrivals.perSecond)} (Poisson)`
    case 'constant':
      return perSecondText(arrivals.perSecond)
    case 'bursts':
      return `bursts of ${distributionText(arrivals.size)} requests every ${timeText(arrivals.every)}`
    case 'diurnal':
      return `${arrivals.low} to ${arrivals.high} requests/s (diurnal)`
    case 'trace':
      return plural(arrivals.times.length, 'recorded request')
  }
}

const perSecondText = (rate: number): string => `${shown(rate)} ${rate === 1 ? 'request' : 'requests'}/s`

/** `1 to 5`, `10 on average (exponential)`. @param unit text that follows each amount */
function distributionText(distribution: Distribution, unit = ''): string {
  if (typeof distribution === 'number') return shown(distribution) + unit
  switch (distribution.kind) {
    case 'constant':
      return shown(distribution.value) + unit
    case 'uniform':
      return `${shown(distribution.min)} to ${shown(distribution.max)}${unit}`
    case 'normal':
      return `${shown(distribution.mean)} ± ${shown(distribution.deviation)}${unit} (normal)`
    case 'logNormal': {
      const most = Number((distribution.median * Math.exp(2.3263 * distribution.sigma)).toPrecision(2))
      return `${shown(distribution.median)}${unit} (median; 1% over ${unit ? timeText(most) : shown(most)})`
    }
    case 'exponential':
      return `${shown(distribution.mean)}${unit} on average (exponential)`
    case 'pareto':
      return `${shown(distribution.least)}${unit} and more (Pareto, shape ${distribution.shape})`
    case 'empirical':
      return plural(distribution.values.length, 'measured value')
  }
}

/** A distribution of times, in seconds if its values are one second or more. */
function timeText(time: Distribution): string {
  if (typeof time === 'number') return time >= 1000 ? `${shown(time / 1000)} s` : `${shown(time)} ms`
  if (time.kind === 'constant') return timeText(time.value)
  if (time.kind === 'exponential' && time.mean >= 1000)
    return distributionText({ ...time, mean: time.mean / 1000 }, ' s')
  if (time.kind === 'uniform' && time.min >= 1000)
    return distributionText({ ...time, min: time.min / 1000, max: time.max / 1000 }, ' s')
  return distributionText(time, ' ms')
}

/** Formats an option's value without floating-point noise. */
const shown = (value: number): string => rounded(value, 6)
