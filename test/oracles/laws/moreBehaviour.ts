/** Law 1: more behaviour hides nothing. What is violated stays violated, and what was found stays found. */
import type { Budget, Faults, Timing } from '../../../protocols/model/index.js'
import { protocolSpec } from './random/drawProtocols.js'
import { kinds, type PropertySpec, readsMessages } from './random/properties.js'
import { type ProtocolSpec, withActorOptions } from './random/protocols.js'
import { boundsMessages, type WithinSpec } from './random/within.js'
import { type Law, pick } from './support/law.js'
import { assertRunsKept, type Variant } from './support/probes.js'

type Widenings = Record<string, Variant | false | undefined>

const ofStates = ({ kind }: PropertySpec) => kinds[kind].about === 'states'
const larger = (budget: Budget | undefined): Budget => ({ max: typeof budget === 'object' ? budget.max + 1 : 1 })

/** Faults need not happen, so they take away no deadlock and no fair path. */
export function moreFaults(spec: ProtocolSpec): Widenings {
  const { network, faults, capacity } = spec
  const { crash, partition, byzantine, storage } = faults
  const withNetwork = (changes: object) => ({ spec: { ...spec, network: { ...network, ...changes } } })
  const withFaults = (changes: Faults) => ({ spec: { ...spec, faults: { ...faults, ...changes } } })
  const { connections } = network
  const mayDuplicate = !connections && network.duplication !== 'unbounded' && !capacity
  return {
    'more loss': !connections && network.loss !== 'unbounded' && withNetwork({ loss: larger(network.loss) }),
    'unbounded loss': !connections && !network.loss && withNetwork({ loss: 'unbounded' }),
    'more duplication': mayDuplicate && withNetwork({ duplication: larger(network.duplication) }),
    // A network that is a set keeps delivered messages, so counting messages means something else there.
    'unbounded duplication': mayDuplicate &&
      !countsMessages(spec) && { ...withNetwork({ duplication: 'unbounded' }), keeps: (each) => !readsMessages(each) },
    'more crashes': Number.isFinite(crash?.max ?? 0) && withFaults({ crash: { ...crash, max: (crash?.max ?? 0) + 1 } }),
    'more nodes down': crash?.maxDown !== undefined && withFaults({ crash: { ...crash, maxDown: undefined } }),
    'unbounded crashes': crash?.maxDown !== undefined && withFaults({ crash: { ...crash, max: 'unbounded' as never } }),
    'more breaks':
      connections &&
      connections.breaks !== 'unbounded' &&
      withNetwork({ connections: { ...connections, breaks: larger(connections.breaks) } }),
    'overlapping connections':
      connections && connections.overlap !== true && withNetwork({ connections: { ...connections, overlap: true } }),
    'more partitions': withFaults({ partition: { ...partition, max: (partition?.max ?? 0) + 1 } }),
    'more shapes of partitions':
      partition && withFaults({ partition: { ...partition, shape: ['halves', 'isolate', 'one-way', 'bridge'] } }),
    'crashes of all nodes': crash?.nodes && withFaults({ crash: { ...crash, nodes: undefined } }),
    'crashes within steps':
      !connections && crash && !crash.midStep && withFaults({ crash: { ...crash, midStep: true } }),
    'crashes between syncs': crash?.midStep === false && withFaults({ crash: { ...crash, midStep: undefined } }),
    'crashes that lose messages':
      crash?.losesMessages === false && withFaults({ crash: { ...crash, losesMessages: undefined } }),
    'partitions that lose messages':
      partition?.losesMessages === false && withFaults({ partition: { ...partition, losesMessages: undefined } }),
    'more lies': byzantine?.max !== undefined && withFaults({ byzantine: { ...byzantine, max: undefined } }),
    // Writes that are not synced keep old terms, which count towards `apart`.
    'explicit sync':
      spec.growing?.apart === undefined &&
      crash &&
      !storage &&
      spec.roles.some(({ durable }) => durable.length > 0) &&
      withFaults({ storage: { sync: 'explicit' } }),
    'torn writes': storage && !storage.torn && withFaults({ storage: { ...storage, torn: true } }),
  }
}

const countsMessages = ({ within, inputs }: ProtocolSpec): boolean =>
  boundsMessages(within) || inputs.some(({ when }) => when?.of === 'messages')

function looserTiming(spec: ProtocolSpec): Widenings {
  const { timing, faults, network } = spec
  if (timing.kind === 'asynchronous') return {}
  const withTiming = (changes: object) => ({ spec: { ...spec, timing: { ...timing, ...changes } as Timing } })
  const hasClocks = timing.skew !== undefined
  // Only time takes messages out of a set.
  const isSet = network.duplication === 'unbounded' && network.order === 'unordered'
  return {
    'partial synchrony': timing.kind === 'synchronous' && withTiming({ kind: 'partially synchronous' }),
    asynchrony: !hasClocks &&
      !(isSet && countsMessages(spec)) && {
        spec: { ...spec, timing: { kind: 'asynchronous' } },
        keeps: (each) => !(isSet && readsMessages(each)),
      },
    'a finer tick': withTiming({ tick: timing.tick === 5 ? 1 : 5 }),
    'a larger delta': withTiming({ delta: timing.delta + 10, tick: timing.tick ?? 10 }),
    'more drift': withTiming({ drift: (timing.drift ?? 0) + 0.25 }),
    'more skew': hasClocks && withTiming({ skew: timing.skew! + 10 }),
    'a wrong clock': !faults.clockSkew && {
      spec: { ...spec, faults: { ...faults, clockSkew: { drift: 0.75, nodes: ['p1'] } } },
    },
  }
}

function otherWidenings(spec: ProtocolSpec): Widenings {
  const { network, within, inputs, membership, growing, fairness, timers } = spec
  // A message that waits at the head of a queue holds up those behind it, which an unordered network has to deliver.
  const mayBlock = (each: PropertySpec) =>
    network.unhandled === 'keep' || [fairness, each.fairness].some((own) => own?.deliveries !== undefined)
  const withBound = (changes: WithinSpec) => ({ spec: { ...spec, within: { ...within, ...changes } } })
  const becomesSet = network.duplication === 'unbounded'
  return {
    'an unordered network': !network.connections &&
      network.order === 'fifo' &&
      !(becomesSet && countsMessages(spec)) && {
        spec: { ...spec, network: { ...network, order: 'unordered' } },
        keeps: (each) => (ofStates(each) || !mayBlock(each)) && !(becomesSet && readsMessages(each)),
      },
    'no budget of losses': typeof network.loss === 'object' && {
      spec: { ...spec, network: { ...network, loss: 'unbounded' } },
    },
    'more timeouts': typeof timers === 'object' && { spec: { ...spec, timers: larger(timers) } },
    'no budgets of timers': timers && { spec: { ...spec, timers: undefined } },
    'endless rejections': fairness.rejections === 'finite' && {
      spec: { ...spec, fairness: { ...fairness, rejections: 'unbounded' } },
    },
    'endless bad luck': fairness.chance === 'fair' && { spec: { ...spec, fairness: { ...fairness, chance: 'none' } } },
    'more messages within': within?.length !== undefined && withBound({ length: within.length + 1 }),
    'any nodes within': within?.nodes && withBound({ nodes: undefined }),
    'any contents within': within?.contents && withBound({ contents: undefined }),
    'any pairs within': within?.pairs && withBound({ pairs: undefined }),
    'no within': within !== undefined && { spec: { ...spec, within: undefined } },
    'terms further apart': growing?.apart !== undefined && {
      spec: { ...spec, growing: { ...growing, apart: growing.apart + 1 } },
    },
    // Inputs and joins are progress, and inputs may be fair.
    'more inputs': inputs.length > 0 && {
      spec: { ...spec, inputs: inputs.map((input) => ({ ...input, max: 'unbounded' })) },
      keeps: ofStates,
    },
    'more leaves': membership && {
      spec: { ...spec, membership: { ...membership, leave: { ...membership.leave, max: 3 } } },
    },
  }
}

function moreOutcomes(spec: ProtocolSpec): Widenings {
  if (!spec.roles.some(({ machine }) => machine.actors)) return {}
  return {
    'promises that hang': { spec: withActorOptions(spec, () => ({ hangs: true })) },
    // What an actor may do is progress.
    'actors that fail': { spec: withActorOptions(spec, () => ({ fails: true })), keeps: ofStates },
    'more actors and events': { spec: withActorOptions(spec, () => ({ max: undefined })), keeps: ofStates },
    'actors that take any time': { spec: withActorOptions(spec, () => ({ takes: undefined })), keeps: ofStates },
  }
}

export const moreBehaviour: Law = {
  protocols: protocolSpec,
  async verify({ spec, choice }) {
    const others = { ...looserTiming(spec), ...otherWidenings(spec), ...moreOutcomes(spec) }
    // There are always many faults to add, which would crowd out the rest.
    const widening =
      (choice % 3 > 0 && pick(others, Math.floor(choice / 3))) || pick(moreFaults(spec), Math.floor(choice / 3))!
    const [change, { keeps = () => true, ...variant }] = widening
    // More steps that are not faults may lead out of a trap.
    const opensWays = change in looserTiming(spec) || change === 'an unordered network'
    const isKept = (each: PropertySpec) =>
      keeps(each) && !(opensWays && ['alwaysPossible', 'noDeadEnd'].includes(each.kind))
    return assertRunsKept({ spec, choice }, change, { ...variant, keeps: isKept })
  },
}
