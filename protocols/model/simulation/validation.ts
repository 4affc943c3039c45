/** Shapes of the options of scenarios and simulations: network, nodes, workload, faults and deadlines. */

import type { Protocol } from '../protocol.js'
import { nodesOf } from '../roles/nodes.js'
import {
  capacity,
  event,
  eventNames,
  partitionShapes,
  range,
  targetsOf,
  union,
} from '../validation/environmentValidation.js'
import { delaysOf, eventsOf } from '../validation/machineNames.js'
import {
  anything,
  byName,
  call,
  type Fields,
  flag,
  kinds,
  listOf,
  type Names,
  nameOf,
  needed,
  number,
  object,
  oneOf,
  type Shape,
  text,
  that,
  whole,
} from '../validation/shape.js'
import { validateOptions } from '../validation/validation.js'
import type { Distribution } from './distribution.js'
import type { Chaos, Link, TimedFault, Toxic } from './faults.js'
import type { Deadline, ScenarioOptions } from './options.js'
import type { Arrivals, Keys, OpenWorkload, Workload } from './workload.js'
import type { ClockOptions, LinkOptions, NetworkOptions, NodeOptions } from './world.js'

/** Second argument of `scenario(...)`. */
export type NamedOptions = ScenarioOptions & { readonly name: string }

/** @throws ProtocolError for the first fault in the options */
export const validateScenario = (protocol: Protocol, options: NamedOptions): void =>
  validateOptions<NamedOptions>(`The scenario "${options.name}"`, options, {
    name: needed(text),
    ...scenarioFields(protocol, options),
  })

/** Returns the shapes of a scenario's options. `warmUp` and other times may be infinite; the duration may not. */
export function scenarioFields(protocol: Protocol, { places }: ScenarioOptions): Fields<ScenarioOptions> {
  const targets = targetsOf(protocol)
  const ends: Names = {
    known: [...(targets.known ?? []), ...Object.keys(places ?? {})],
    lack: 'is neither a role, a node nor a place',
  }
  const machines = Object.values(protocol.nodes).map(({ machine }) => machine)
  const events = eventNames([['*'], ...machines.map(eventsOf)])
  const delays: Names = { known: union(machines.map(delaysOf)), lack: 'is not a delay of a machine' }
  return {
    duration,
    goal: nameOf({
      known: Object.keys(protocol.properties).filter((name) => protocol.properties[name].kind === 'reachable'),
      lack: 'is not a `reachable` property',
    }),
    network: object(network(ends)),
    places: (value, path, fail) => {
      const taken = Object.keys(value).find((name) => targets.known?.includes(name))
      if (taken !== undefined) fail(`${path}.${taken} has the name of a role or a node; give the place another name.`)
      byName({ known: undefined, lack: '' }, listOf(nameOf(targets)))(value, path, fail)
    },
    nodes: byName(targets, object(node(events, protocol.network.order === 'fifo'))) as Shape<object>,
    delays: byName(delays, distribution),
    workload: (value, path, fail) =>
      Array.isArray(value)
        ? listOf(workload(targets))(value, path, fail)
        : workload(targets)(value as Workload, path, fail),
    timeline: (value, path, fail) => {
      if (typeof value !== 'function') recordedFaults(protocol)(value as readonly TimedFault[], path, fail)
    },
    chaos: object(chaos(targets)),
    deadlines: (value, path, fail) => {
      for (const name of Object.keys(value)) {
        if (name in protocol.properties)
          fail(`the deadline "${name}" has the name of a property; give it another name.`)
      }
      byName({ known: undefined, lack: '' }, deadline)(value, path, fail)
    },
    liveness: (value, path, fail) =>
      typeof value === 'number' ? time(value, path, fail) : byName(propertiesOf(protocol), time)(value, path, fail),
    available: call,
    warmUp: time,
  }
}

export const duration = number('a finite number of milliseconds above 0, as in seconds(10)', (value) => value > 0)

export const recordedFaults = (protocol: Protocol): Shape<readonly TimedFault[]> =>
  listOf(recorded({ known: nodesOf(protocol).map(({ id }) => id), lack: 'is not a node' }))

export const propertiesOf = ({ properties }: Protocol): Names => ({
  known: Object.keys(properties),
  lack: 'is not a property',
})

/** A time or a duration. It may be infinite: until the end of the run, or never. */
export const time: Shape<number> = that('0 or more milliseconds', (value) => typeof value === 'number' && value >= 0)
const share = number('a probability, from 0 to 1', (value) => value >= 0 && value <= 1)
export const above = (what: string): Shape<number> =>
  that(`more than 0${what}`, (value) => typeof value === 'number' && value > 0)
const finite = number('a number', () => true)

export const distribution: Shape<Distribution> = (value, path, fail) => {
  if (typeof value !== 'number') {
    kinds<'kind', Exclude<Distribution, number>>(
      'kind',
      {
        constant: { value: needed(finite) },
        uniform: range,
        normal: { mean: needed(finite), deviation: needed(anything) },
        logNormal: { median: needed(anything), sigma: needed(anything) },
        exponential: { mean: needed(anything) },
        pareto: { least: needed(anything), shape: needed(anything) },
        empirical: { values: needed(listOf(finite)), interpolate: needed(flag) },
      },
      'a number or a distribution, as in uniform(1, 5) or exponential(seconds(10))',
    )(value, path, fail)
  }
  const fault = faultOf(value)
  if (fault) fail(`${path} ${fault}`)
}

/** Returns what is wrong with the numbers of a distribution, as the end of a sentence; `undefined` if nothing is. */
function faultOf(value: Distribution): string | undefined {
  if (typeof value === 'number') {
    return value >= 0 && Number.isFinite(value) ? undefined : `is ${value}; it must be 0 or more.`
  }
  switch (value.kind) {
    case 'constant':
      return undefined
    case 'uniform':
      return value.min <= value.max ? undefined : 'needs two numbers, the smaller first: uniform(1, 5).'
    case 'normal':
      return Number.isFinite(value.mean) && value.deviation >= 0
        ? undefined
        : 'needs a mean and a deviation of 0 or more: normal(10, 2).'
    case 'logNormal':
      return value.median > 0 && value.sigma >= 0
        ? undefined
        : 'needs a median above 0, and a p99 not below it: logNormal(5, { p99: 40 }).'
    case 'exponential':
      return value.mean >= 0 && Number.isFinite(value.mean) ? undefined : 'needs a mean of 0 or more: exponential(10).'
    case 'pareto':
      return value.least > 0 && value.shape > 0 ? undefined : 'needs two numbers above 0: pareto(1, 1.5).'
    case 'empirical':
      return value.values.length > 0 ? undefined : 'needs at least one measured value: empirical([1, 2, 5]).'
  }
}

const bandwidth = above(' bytes a second')

const link: Fields<LinkOptions> = {
  latency: distribution,
  jitter: distribution,
  bandwidth,
  loss: share,
  duplication: share,
  reordering: share,
}

const network = (ends: Names): Fields<NetworkOptions> => ({
  ...link,
  links: listOf(
    object<NonNullable<NetworkOptions['links']>[number]>({
      ...link,
      from: nameOf(ends),
      to: nameOf(ends),
      both: flag,
    }),
  ),
  unreachable: oneOf('wait', 'lose'),
  bytes: call,
})

const node = (events: Names, isFifo: boolean): Fields<NodeOptions> => ({
  service: (value, path, fail) => {
    if (typeof value === 'function') return
    if (typeof value === 'number' || typeof value?.kind === 'string') distribution(value as Distribution, path, fail)
    else byName(events, distribution)(value as { readonly [type: string]: Distribution }, path, fail)
  },
  bandwidth,
  ...capacity(events, isFifo),
  clock: object<ClockOptions>({ offset: signed, drift: clockDrift }),
})

/** A quantity that may be negative. */
const signed: Shape<Distribution> = (value, path, fail) =>
  typeof value === 'number' ? finite(value, path, fail) : distribution(value, path, fail)

const clockDrift: Shape<NonNullable<ClockOptions['drift']>> = (value, path, fail) => {
  if (typeof value !== 'number') {
    object<{ min: number; max: number; kind?: string }>({ min: needed(finite), max: needed(finite), kind: text })(
      value,
      path,
      fail,
    )
  }
  const { min, max } = typeof value === 'number' ? { min: value, max: value } : value
  if (!(min > -1 && max >= min && max < 10)) {
    fail(`${path} must be more than -1 (0.01 is 1% fast), the smaller number first.`)
  }
}

const deadline = object<Deadline<never>>({
  time: needed(time),
  predicate: needed(call),
  whenever: call,
})

type Part<Kind extends keyof Chaos> = NonNullable<Chaos[Kind]>

const chaos = (targets: Names): Fields<Chaos> => {
  const every = needed(distribution)
  const lasts = every
  return {
    crash: object<Part<'crash'>>({ every, down: distribution, nodes: listOf(nameOf(targets)), atMost: whole(0) }),
    partition: object<Part<'partition'>>({ every, lasts, nodes: listOf(nameOf(targets)), shape: partitionShapes }),
    oneWay: object<Part<'oneWay'>>({ every, lasts }),
    delay: object<Part<'delay'>>({ every, lasts, by: every }),
    slow: object<Part<'slow'>>({ every, lasts, factor: needed(above(' (10 takes ten times as long)')) }),
    clockJump: object<Part<'clockJump'>>({ every, by: every }),
    lie: object<Part<'lie'>>({ every }),
    loss: share,
    duplication: share,
    reordering: share,
    syncLoss: share,
    from: time,
    until: time,
  }
}

/** Returns the shape of a fault in a recorded timeline. */
function recorded(ids: Names): Shape<TimedFault> {
  const at = needed(time)
  const node = needed(nameOf(ids))
  const id = needed(text)
  const links = needed(
    listOf<Link>((value, path, fail) => {
      listOf(nameOf(ids))(value, path, fail)
      if (value.length !== 2) fail(`${path} must be two nodes: [from, to].`)
    }),
  )
  return kinds<'fault', TimedFault>(
    'fault',
    {
      crash: { at, node, survives: whole(0), afterSends: whole(0), losesSent: flag },
      restart: { at, node },
      cut: { at, id, links },
      mend: { at, id },
      heal: { at },
      poison: { at, id, links, toxic: needed(toxic) },
      cure: { at, id },
      join: { at, node },
      leave: { at, node },
      slow: { at, node, factor: needed(above('')), timers: flag },
      clockJump: { at, node, by: needed(finite) },
      input: { at, node, event: needed(event) },
      fire: { at, node, timer: needed(text) },
      lose: { at, from: node, to: node, type: needed(text), index: whole(0) },
      delay: { at, from: node, to: node, type: needed(text), index: whole(0), by: needed(above(' milliseconds')) },
      lie: { at, node, to: node, message: needed(event) },
    },
    'a recorded fault, as in { fault: "crash", node: "server1", at: 1000 }',
  )
}

const toxicity = share
const probability = needed(share)

export const toxic: Shape<Toxic> = kinds<'type', Toxic>(
  'type',
  {
    latency: { toxicity, latency: needed(distribution), jitter: distribution },
    bandwidth: { toxicity, rate: needed(bandwidth) },
    slowClose: { toxicity, delay: needed(time) },
    timeout: { toxicity, timeout: needed(time) },
    reset: { toxicity, timeout: time },
    slicer: { toxicity, size: needed(above(' bytes')), variation: time, delay: needed(time) },
    limit: { toxicity, bytes: needed(time) },
    loss: { toxicity, probability },
    duplication: { toxicity, probability },
    reordering: { toxicity, probability },
  },
  'a toxic, as in { type: "latency", latency: 100 }',
)

const rate = needed(above(' requests a second'))

const arrivals = kinds<'kind', Arrivals>(
  'kind',
  {
    poisson: { perSecond: rate },
    constant: { perSecond: rate },
    bursts: { every: needed(distribution), size: needed(distribution), spread: needed(time) },
    diurnal: { low: needed(time), high: rate, period: needed(above(' milliseconds')) },
    trace: { times: needed(listOf(time)) },
  },
  'made by poisson(100), steady(100), bursts({ ... }), diurnal({ ... }) or traceDriven([...])',
)

const keys = kinds<'kind', Keys>(
  'kind',
  { zipf: { count: needed(whole(1)), exponent: needed(finite) }, equal: { count: needed(whole(1)) } },
  'made by zipf(1000) or equalKeys(1000)',
)

const requested: Shape<OpenWorkload['event']> = (value, path, fail) => {
  if (typeof value !== 'function') event(value, path, fail)
}

const common = { event: needed(requested), keys, from: time, until: time }

const workload = (targets: Names): Shape<Workload> =>
  kinds<'kind', Workload>(
    'kind',
    {
      open: { ...common, to: needed(asked), arrivals: needed(arrivals) },
      closed: {
        ...common,
        to: needed(nameOf(targets)),
        think: distribution,
        clients: whole(0),
        patience: time,
      },
    },
    'made by workload.open({ ... }) or workload.closed({ ... })',
  )

/** Target of requests. Any name is accepted, because names of states are known only when the simulation runs. */
const asked: Shape<OpenWorkload['to']> = (value, path, fail) => {
  if (typeof value !== 'function') text(value, path, fail)
}
