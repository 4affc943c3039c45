/** Data that all runs of a simulation share: the protocol, the prepared options, and the step cache. */

import type { EventObject } from 'xstate'
import { instancesOf } from '../../../protocols/model/forEach.js'
import {
  type Distribution,
  type Entry,
  entriesOf,
  type NodeOptions,
  nodesOf,
  type Protocol,
  ProtocolError,
  type SimulationOptions,
  seconds,
  type TimedFault,
  type Workload,
} from '../../../protocols/model/index.js'
import { isObject } from '../../common/wording/values.js'
import { type FirstSteps, firstStepsOf } from '../../engine/following/index.js'
import { declaredNames, isImplied, propertiesOf, withImpliedProperty } from '../../engine/properties/index.js'
import {
  anyTime,
  computedDistribution,
  firstRange,
  following,
  numbersIn,
  withCodeOf,
} from '../../engine/semantics/index.js'
import { type Sampler, samplerOf } from './chance/sampling.js'
import { Deadlines, limitOf } from './judging/deadlines.js'
import { Watchers } from './judging/watchers.js'
import { type Condition, StepCache, simulated } from './run/memory.js'
import { toMicros } from './run/time.js'

/** Options without type parameters, because the compiler has checked the types where the options were written. */
export type Options = SimulationOptions

const defaultLatency: Distribution = { kind: 'uniform', min: 1, max: 5 }

export class Setting {
  /** The protocol, with the implicit property "no unhandled error". */
  readonly protocol: Protocol
  /** Like `protocol`, it lacks what the option `only` leaves out. */
  readonly options: Options
  /** Time at which a run ends, in microseconds. */
  readonly duration: number
  /** Time over which the protocol's inputs are spread. It differs from {@link duration} with the option `until`. */
  readonly span: number
  readonly sample: number
  readonly warmUp: number
  /** Time after which no workload makes a request, in microseconds; Infinity without workloads. */
  readonly loadEnd: number
  readonly entries: readonly Entry[]
  /** Faults of a recorded timeline, and the interventions. */
  readonly recorded: readonly TimedFault[]
  /** The runs that `from` may mean. Each simulated run begins with one of them; empty without that option. */
  readonly firstSteps: readonly FirstSteps[]
  readonly watchers: Watchers
  readonly deadlines: Deadlines
  /** Index in `StepCache.conditions` of the condition that each `when` entry of the timeline waits for. */
  readonly triggers: ReadonlyMap<Entry, number>
  /** Index in `StepCache.conditions` of the condition `available`; `undefined` if the options have none. */
  readonly available: number | undefined
  /**
   * For each `eventually` property without a deadline, by name: the index in `StepCache.conditions` of each instance.
   */
  readonly eventually: ReadonlyMap<string, readonly number[]>
  /** Names of properties without a deadline that no run can decide, however long it is. */
  readonly unbounded: ReadonlySet<string>
  /** Time at which a partially synchronous network becomes synchronous, in microseconds. 0 for other timings. */
  readonly stable: number
  /**
   * Maximum latency that the protocol's timing promises, in milliseconds; `undefined` if the timing is asynchronous.
   */
  readonly delta: number | undefined
  /** Largest difference between clocks that the timing promises, in milliseconds; `undefined` if it promises none. */
  readonly skew: number | undefined
  readonly latency: Distribution
  /** Names that options can use for each node: its id, its role, and the places where it is. */
  readonly names: readonly (readonly string[])[]
  readonly #delays: readonly { readonly distribution: Distribution; readonly sampler: Sampler }[]
  readonly #tables: { memory: StepCache }

  /**
   * @param given result of {@link mergedOptions}
   * @param earlier setting of the same protocol and scenario, whose step cache is shared
   */
  constructor(declared: Protocol, given: Options, earlier?: Setting) {
    const protocol = given.only ? { ...declared, properties: chosen(declared.properties, given) } : declared
    const options = given.only ? { ...given, deadlines: chosen(given.deadlines ?? {}, given) } : given
    const from = options.from as Parameters<typeof numbersIn>[0] | undefined
    this.protocol = withImpliedProperty(from ? following(protocol, numbersIn(from)) : protocol, declared)
    this.options = options
    const { duration = seconds(60), timeline, available } = options
    const { until = duration, interventions = [] } = options
    this.duration = toMicros(until)
    this.span = toMicros(duration)
    this.sample = toMicros(options.sample ?? until / 200)
    this.warmUp = toMicros(options.warmUp ?? 0)
    const ends = ([options.workload ?? []].flat() as Workload[]).map(endOf)
    this.loadEnd = ends.length > 0 ? Math.max(...ends) : Number.POSITIVE_INFINITY
    this.entries = typeof timeline === 'function' ? (entriesOf(timeline as never) as readonly Entry[]) : []
    this.recorded = [...(Array.isArray(timeline) ? timeline : []), ...interventions.map(asIntervention)]
    const { timing } = protocol
    this.delta = timing.kind === 'asynchronous' ? undefined : timing.delta
    this.skew = timing.kind === 'asynchronous' ? undefined : timing.skew
    this.firstSteps = earlier?.firstSteps ?? firstStepsOf(protocol, options as Parameters<typeof firstStepsOf>[1])
    // No time passes in a check before the network is stable.
    const isStable = this.firstSteps.some(({ steps }) => steps.some(({ action }) => action.type === 'stabilise'))
    this.stable = timing.kind === 'partially synchronous' && !isStable ? toMicros(timing.gst ?? duration / 4) : 0
    this.latency = this.delta === undefined ? defaultLatency : { kind: 'uniform', min: 0, max: this.delta }
    const places = Object.entries(options.places ?? {})
    this.names = nodesOf(protocol).map(({ id, role }) => {
      const here = places.filter(([, members]) => members.includes(id) || members.includes(role))
      return [id, role, ...here.map(([place]) => place)]
    })
    this.watchers = new Watchers(protocol, options.liveness)
    this.deadlines = new Deadlines(protocol, options)
    const conditions: Condition[] = [...this.deadlines.conditions]
    this.triggers = new Map(
      this.entries.flatMap((entry) => {
        const { moment } = entry
        if (moment.kind !== 'when') return []
        return [[entry, conditions.push({ name: 'a condition of the timeline', predicate: moment.condition }) - 1]]
      }),
    )
    this.available = available && conditions.push({ name: 'available', predicate: available }) - 1
    const bounded = new Set(this.deadlines.claims.map(({ name }) => name))
    const open = propertiesOf(protocol).filter(([name, { decidedBy, demand }]) =>
      demand === 'right answers'
        ? limitOf(options.liveness, name) === undefined
        : decidedBy === 'path' && !bounded.has(name),
    )
    this.eventually = new Map(
      open.flatMap(([name, property]) =>
        property.demand === 'once'
          ? [[name, instancesOf(property).map(({ predicate }) => conditions.push({ name, predicate }) - 1)]]
          : [],
      ),
    )
    this.unbounded = new Set(open.flatMap(([name, { demand }]) => (demand === 'once' ? [] : [name])))
    const delays: Record<string, Distribution> = { ...protocol.delays, ...options.delays }
    this.#delays = Object.values(delays).map((distribution) => ({ distribution, sampler: samplerOf(distribution) }))
    const code = [options.workload, options.timeline, options.network, options.nodes, options.chaos, conditions]
    const made = () =>
      new StepCache(
        withCodeOf(simulated(this.protocol, delays as Protocol['delays']), code),
        conditions,
        options.network?.bytes && withValidSizes(options.network.bytes),
      )
    this.#tables = earlier ? earlier.#tables : { memory: made() }
  }

  get memory(): StepCache {
    return this.#tables.memory
  }

  set memory(memory: StepCache) {
    this.#tables.memory = memory
  }

  /**
   * Delay of a timer in milliseconds, or a sampler that draws the delay.
   *
   * @param delay as XState reports it; values from `firstRange` up encode a named delay or a range
   */
  delay(delay: number): Sampler | number {
    if (delay < firstRange || delay === anyTime) return delay
    const range = computedDistribution(delay)
    return range ? samplerOf(range) : this.#delays[delay - firstRange].sampler
  }

  /** Distribution of a timer's delay. @param delay as XState reports it */
  delayRule(delay: number): Distribution {
    if (delay === anyTime) return delay
    return computedDistribution(delay) ?? (delay >= firstRange ? this.#delays[delay - firstRange].distribution : delay)
  }

  /**
   * Options of a node: the capacity that the protocol declares, overridden by the options of its role and of its id.
   */
  nodeOptions({ id, role }: { readonly id: string; readonly role: string }): NodeOptions {
    const nodes = this.options.nodes as Record<string, NodeOptions | undefined> | undefined
    const { capacity } = this.protocol
    return { ...capacity?.[role], ...capacity?.[id], ...nodes?.[role], ...nodes?.[id] }
  }

  /** Do a node's queue and inputs both come from the protocol? Then inputs do not occupy the queue, as in a check. */
  hasDeclaredQueue({ id, role }: { readonly id: string; readonly role: string }): boolean {
    const limits = (all: Readonly<Record<string, NodeOptions | undefined>> | undefined) =>
      (all?.[id]?.queue ?? all?.[role]?.queue) !== undefined
    const { workload, nodes } = this.options
    return workload === undefined && limits(this.protocol.capacity) && !limits(nodes)
  }

  /** Names of all declared properties and deadlines. */
  get claims(): readonly string[] {
    return [...declaredNames(this.protocol), ...Object.keys(this.options.deadlines ?? {})]
  }
}

/** In microseconds. */
function endOf(workload: Workload): number {
  const { from = 0, until = Number.POSITIVE_INFINITY } = workload
  if (workload.kind === 'closed' || workload.arrivals.kind !== 'trace') return toMicros(until)
  const last = workload.arrivals.times.reduce((a, b) => Math.max(a, b), 0)
  return Math.min(toMicros(until), toMicros(from) + toMicros(last))
}

/** The properties or deadlines that the option `only` names. The implied property and the goal stay. */
const chosen = <All extends object>(all: All, { only, goal }: Options): All =>
  Object.fromEntries(
    Object.entries(all).filter(([name, each]) => only?.includes(name) || name === goal || isImplied(each)),
  ) as All

// Merges options from two sources: a scenario and the call that uses it, or a sweep and one of its points.

/** Options of a simulation together with those of its scenario. Options of the simulation take precedence. */
export function mergedOptions(protocol: Protocol, { scenario, ...options }: Options): Options {
  return { ...overridden(protocol, scenario?.options ?? {}, options), ...(scenario && { scenario }) }
}

/**
 * How many levels deep each option is merged: two for `nodes` (the nodes, then the options of each). Other options are
 * replaced whole, because half a workload or timeline makes no sense.
 */
const levels: { readonly [K in keyof Options]: number } = {
  delays: 1,
  deadlines: 1,
  liveness: 1,
  network: 1,
  places: 1,
  nodes: 2,
}

/** Merges two sets of options; the overriding ones win. */
export function overridden(protocol: Protocol, below: Options, above: Options): Options {
  const { liveness } = below
  const all = typeof liveness === 'number' ? { ...below, liveness: forEachProperty(protocol, liveness) } : below
  const result: Record<string, unknown> = { ...below }
  for (const [name, value] of Object.entries(above)) {
    if (value !== undefined)
      result[name] = merged(all[name as keyof Options], value, levels[name as keyof Options] ?? 0)
  }
  return result
}

/** Expands a single deadline into one for each property, by name. */
const forEachProperty = ({ properties }: Protocol, limit: number) =>
  Object.fromEntries(Object.keys(properties).map((name) => [name, limit]))

function merged(below: unknown, above: unknown, depth: number): unknown {
  if (above === undefined) return below
  if (depth === 0 || !isObject(below) || !isObject(above)) return above
  const changed = Object.entries(above).map(([name, value]) => [name, merged(below[name], value, depth - 1)])
  return { ...below, ...Object.fromEntries(changed) }
}

/**
 * An invalid simulation option that is only detected during a run. The stack trace points to the call of `simulate`.
 */
export class OptionError extends ProtocolError {}

const withValidSizes =
  (sizeOf: (message: EventObject) => number) =>
  (message: EventObject): number => {
    const bytes = sizeOf(message)
    if (Number.isFinite(bytes) && bytes >= 0) return bytes
    const found = typeof bytes === 'number' || bytes === undefined ? bytes : `of type ${typeof bytes}`
    throw new OptionError(`The result of \`bytes\` for "${message.type}" must be a number, 0 or more, but is ${found}.`)
  }

/** Whoever steers a run drops messages by hand, so their crash draws no losses. */
export const asIntervention = (fault: TimedFault): TimedFault =>
  fault.fault === 'crash' ? { losesSent: false, ...fault } : fault
