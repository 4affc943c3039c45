/** The wording and the effect of caveats about the declared model, and how it was searched. */

import { type Assumption, type AssumptionOf, isFault } from '../../report/assumptions.js'
import type { ModelAssumption, ModelUntested } from '../../report/caveats/model.js'
import { listed, plural, pluralOf } from '../../util/amounts.js'
import {
  atMost,
  attemptText,
  boundedInputsText,
  briefTargets,
  clockBoundsText,
  clocksText,
  crashesText,
  faultNames,
  inputsText,
  linksText,
  partitionsText,
  quoted,
  rolesText,
  targets,
  timesText,
  unboundedCrashesText,
  upTo,
} from './phrases.js'
import { l10n, perName, type Rows } from './row.js'

const oneAtATime = 'both ends learn of a break or crash before the next connection opens'
const overlapping = 'the next connection may open before an end has learnt of a break or crash'
const overlapTexts = {
  irrelevant: oneAtATime,
  none: `${oneAtATime} (real sockets need not: see \`overlap\`)`,
  all: overlapping,
  'not of services': `${overlapping}, unless one end is a service`,
}

/** The adjective of a fault that has `losesMessages: false`. */
const lossless = (all: readonly Assumption[], until: 'restart' | 'heal'): string =>
  all.some((each) => each.kind === 'heldMessages' && each.until === until) ? 'lossless ' : ''

/** A real connection breaks in a long partition. Without `breaks`, that of a check only waits. */
function unbroken(all: readonly Assumption[]): string | false {
  const has = (...kinds: Assumption['kind'][]) => all.some(({ kind }) => kinds.includes(kind))
  if (has('breaks')) return false
  if (!has('crash', 'unboundedCrashes')) return 'no connection breaks'
  return has('partition') && 'no connection breaks without a crash'
}

function briefOverlap({ overlap, acceptors }: AssumptionOf<'connections'>): string | false {
  if (overlap === 'not of services') return 'no overlap at services'
  return acceptors ? `overlap only at ${listed(acceptors)}` : overlap === 'none' && 'no overlapping connections'
}

const probed = '(tested on samples, not proved)'

export const modelCaveats: Rows<ModelAssumption, ModelUntested> = {
  nodes: {
    text: ({ counts }) => rolesText(counts),
    brief: ({ counts }) => {
      const all = Object.values(counts)
      return all.length > 2 ? `${all.reduce((sum, count) => sum + count)} nodes` : rolesText(counts)
    },
  },
  from: {
    text: ({ steps }) => `only runs that begin with the ${plural(steps, 'step')} of \`from\`, judged from there on`,
    brief: ({ steps }) => `the first ${plural(steps, 'step')} given`,
  },
  // A check names the bounds that have cut it in the line of its verdict. A frontier has no such line.
  bounds: {
    text: ({ names }) => `only runs with ${listed(names)}`,
    brief: ({ names }) => `only for ${names.join(', ')}`,
  },
  childBound: { text: () => 'no node has more live children than the `max` of their actor' },
  defaultChildBound: {
    isFound: true,
    text: ({ role, name, max }) => `no ${role} has more than ${max} live "${name}", which is the default \`max\``,
    implies: (bound) => [bound],
    note: ({ name, max }) => l10n.t('runs with more than {0} live “{1}”', String(max), name),
    warning: ({ role, name, max }) =>
      `To accept this bound, write \`actors: { ${JSON.stringify(name)}: { max: ${max} } }\` in \`nodes.${role}\`.`,
    outcome: 'unknown',
  },
  heldMessages: {
    text: ({ until }) =>
      until === 'restart'
        ? 'a crash loses no message: those to a crashed node wait for its restart (`losesMessages: false`)'
        : 'a partition loses no message: those on a cut link wait until it heals (`losesMessages: false`)',
  },
  within: { text: () => 'only states that `within` allows' },
  messageBound: {
    text: ({ properties, notTried }) =>
      `no more messages in flight than \`within\` allows, for ${quoted(properties)} (a proof for any number ${attemptText(notTried)})`,
  },
  initially: { text: () => 'only initial states that `initially` allows', brief: () => 'only some starts' },
  links: { text: linksText, brief: () => 'only the declared links' },
  messageFault: {
    text: ({ fault, max }) => atMost(max, fault),
    brief: ({ fault, max }, all) =>
      all.filter((each) => each.kind === 'messageFault' && each.max === 'unbounded').length > 1
        ? 'unlimited losses and duplicates'
        : upTo(max, fault),
  },
  crash: {
    text: (crash) => `at most ${crashesText(crash)}`,
    brief: ({ max, nodes, restart }, all) =>
      `${upTo(max, `${lossless(all, 'restart')}${restart ? 'crash' : 'permanent crash'}`)}${briefTargets(nodes)}`,
  },
  unboundedCrashes: {
    text: unboundedCrashesText,
    brief: (crashes, all) => unboundedCrashesText(crashes).replace('crashes', `${lossless(all, 'restart')}crashes`),
  },
  maxDown: { text: ({ max }) => `${atMost(max, 'node')} down at once`, brief: ({ max }) => `≤ ${max} down at once` },
  breaks: { text: ({ max }) => atMost(max, 'broken connection'), brief: ({ max }) => upTo(max, 'broken connection') },
  connections: {
    text: ({ between, overlap, acceptors }) =>
      `connections (${between?.map((pair) => pair.join(' ↔ ')).join(', ') ?? 'all nodes'}): ${overlapTexts[overlap ?? 'irrelevant']}` +
      (acceptors ? `; only ${listed(acceptors)} may accept it that early` : ''),
    brief: (connections, all) => [unbroken(all), briefOverlap(connections)].filter(Boolean).join(' · '),
  },
  partition: {
    text: (cut) => `at most ${partitionsText(cut)}`,
    brief: ({ max, nodes }, all) => `${upTo(max, `${lossless(all, 'heal')}partition`)}${briefTargets(nodes)}`,
  },
  byzantine: {
    text: ({ nodes, types, max }) =>
      `byzantine: ${nodes.join(', ')} may send ${types.join(', ')} to anyone${max === undefined ? '' : `, at most ${plural(max, 'time')} in all`}`,
    brief: ({ nodes }) => `byzantine ${listed(nodes)}`,
  },
  noFault: {
    text: ({ fault }) => `no ${pluralOf(fault)}`,
    brief: (_, all) => (all.some(isFault) ? 'no other faults' : 'no faults'),
  },
  fairness: {
    text: ({ level, actions }) =>
      level === 'none' ? `${listed(actions)} are not guaranteed to happen` : `${level}ly fair: ${actions.join(', ')}`,
  },
  finerTick: { text: ({ tick }) => `also searched in ticks of ${tick} ms` },
  probedTick: {
    isFound: true,
    text: ({ tick }) => `ticks finer than ${tick} ms add nothing (tested on samples, not proved)`,
  },
  inputs: { text: inputsText, brief: (_, all) => boundedInputsText(all) },
  order: {
    text: ({ fifo }) => (fifo ? 'messages between two nodes stay in order' : 'messages may overtake each other'),
    brief: ({ fifo }) => fifo && 'FIFO',
  },
  timing: {
    text: (timing) =>
      `${timing.partial ? 'asynchronous until the network stabilises, then' : 'synchronous:'} messages within ${timing.delta} ms${timing.drift ? '' : ', clocks exact'}${clocksText(timing)}${timing.partial && timing.skew !== undefined ? ' from the start' : ''} (in ticks of ${timing.tick} ms)`,
    brief(timing) {
      const delays = timing.delta === 0 ? 'no delay' : `delays ≤ ${timing.delta} ms`
      return `${timing.partial ? 'eventually ' : ''}${delays}${clockBoundsText(timing)}`
    },
    implies: ({ drift, skew }) => (drift > 0 && skew === 0 ? [{ kind: 'idleDrift' }] : []),
  },
  probedDate: {
    isFound: true,
    text: ({ horizon }) =>
      `the date makes no difference${horizon === undefined ? '' : `, nor does the age of times older than ${horizon} ms`} ${probed}`,
    implies: ({ kind }) => [{ kind }],
    note: () => l10n.t('other dates only probed'),
  },
  wholeTicks: { isFound: true, text: () => 'a finer tick opens no trap, and no way out of one' },
  probedGrowth: {
    isFound: true,
    text: ({ keys, apart, period }) =>
      `${period ? `adding multiples of ${period} to` : 'the size of'} ${listed(keys)} makes no difference ${probed}${apart === undefined ? '' : `, but no two of them are more than ${apart} apart`}`,
    implies: ({ kind }) => [{ kind }],
    note: () => l10n.t('assuming counter size does not matter'),
  },
  initialInputs: {
    text: ({ role, count }) => `each ${role} starts with any of ${count} inputs`,
    implies: ({ role }, { roles }) => (roles[role] ? [{ kind: 'ignoredInput', role }] : []),
  },
  losesMessages: {
    text: ({ fault = 'crash' }) =>
      fault === 'crash'
        ? 'a crash may lose what its node has sent, and what is sent to it while it is down'
        : 'a partition may lose the messages on the links that it cuts',
  },
  midStep: {
    text: () =>
      'a crash may come in the middle of a step: before any of its messages, and between its saves of durable keys',
  },
  wholeSteps: {
    text: () => 'a crash comes only between steps, so a step completes all its syncs (`midStep: false`)',
    brief: () => 'crashes only between steps',
  },
  durable: {
    text: ({ role, keys }) => `${quoted(keys)} of each ${role} ${keys.length === 1 ? 'survives' : 'survive'} a crash`,
  },
  absent: { text: ({ nodes }) => `${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} absent at first` },
  membership: {
    text: ({ change, max, nodes }) =>
      max === 0 ? `no node ${change}s by itself` : `nodes${targets(nodes)} ${change} at most ${timesText(max)}`,
    brief: ({ change, max }) => max > 0 && upTo(max, change),
  },
  newStorage: { text: () => 'a node that joins again has lost its durable keys' },
  explicitSync: {
    text: ({ nodes, torn }) =>
      `after a crash, durable keys${targets(nodes)} have the values of the last sync or of a later write${torn ? ', and perhaps a part of the next write' : ''}`,
  },
  sentAfterSync: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} sends ${quoted(names)} after a \`sync()\` that is written later, because XState sends after all actions of a step`,
    implies: perName,
    note: ({ name }) => l10n.t('only if “{0}” is sent after sync(), not before it as written', name),
    warning: ({ name }) =>
      `"${name}" is written before a \`sync()\`, but XState sends it afterwards, so no crash comes between the two. If your system sends first, let the node \`send\` itself an event, and sync on that. Otherwise write \`sync()\` first.`,
  },
  timerBudget: {
    text: ({ name, max, stopsTime }) => {
      const fires = max === 0 ? 'never fires' : `fires at most ${timesText(max)} in all`
      return `${name === '*' ? 'a timer without a budget of its own' : `timer ${name}`} ${fires}${stopsTime ? ` (time stops when it is due${max > 0 ? ' again' : ''})` : ''}`
    },
  },
  prematureTimeouts: {
    text: ({ max }) => (max === 0 ? 'no timer fires prematurely' : `timers fire prematurely at most ${timesText(max)}`),
  },
  messagesStay: { text: () => 'a delivered message stays in `messages`, because it may arrive again' },
  unhandledKept: {
    text: () => 'a message waits until its receiver handles it, and in a FIFO network so do those behind it',
  },
  finiteRejections: { text: () => 'full queues do not reject messages forever' },
  fairChance: {
    text: () => 'chance is fair: the scheduler foresees no coin, and learns a random delay only in its last tick',
  },
  setting: { text: ({ text }) => text },
  asynchronous: { text: () => 'asynchronous: a timer may fire and a message may arrive at any moment' },
  impossibleFault: {
    text: ({ fault, shape, reason }) =>
      `${faultNames[fault]}${shape ? ` (${shape})` : ''} is declared but can never happen (${reason})`,
    note: ({ fault }) => l10n.t('the fault “{0}” never happens', fault),
  },
  roundedTimes: {
    isFound: true,
    text: () => 'times are rounded outward, which can only add runs',
    note: () => l10n.t('with rounded times'),
  },
  ordersKept: {
    text: ({ place, tooMany }) => {
      const details = [place, tooMany && 'too many orders to try'].filter(Boolean).join(': ')
      return `states also differ in the order of Sets, Maps and the keys of objects, because a machine or a property reads this order${details && ` (${details})`}`
    },
  },
  datesKept: {
    text: ({ reason = 'a machine or a property does not only add, subtract and compare times' }) =>
      `states also differ in the time since the start, because ${reason}`,
  },
  idleConnections: { note: () => l10n.t('no message uses a connection') },
  prefix: { note: ({ steps }) => l10n.t('only from step {0} of the given run', String(steps)) },
  noNewStorage: { note: () => l10n.t('no node gets new storage') },
  idleDrift: { note: () => l10n.t('no clock drifts from another') },
  partialIsolation: { note: ({ name }) => l10n.t('an isolated node still reaches {0}', name) },
  idlePartition: {
    note: () => l10n.t('no partition stops a message'),
    warning: () =>
      "No partition cuts a link that a message takes. Partitions separate the `nodes` from each other; to cut each of them off from all other nodes, write `shape: 'isolate'`.",
  },
  earlyClocks: { note: () => l10n.t('clocks are good from the start') },
  blockedLinks: { note: () => l10n.t('a kept message blocks its link') },
}
