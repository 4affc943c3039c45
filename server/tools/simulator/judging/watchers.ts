/** Properties that are judged by the observations of nodes: monitors, histories of operations, and causality. */

import type { AnyStateMachine, EventObject } from 'xstate'
import {
  idsByRole,
  nodesOf,
  type Property,
  type Protocol,
  type SimulationOptions,
} from '../../../../protocols/model/index.js'
import { truthOf } from '../../../../protocols/model/results.js'
import { moment } from '../../../common/util/amounts.js'
import { CanonicalValues, evaluate, isSkipped, valuesFor } from '../../../engine/confinement/index.js'
import {
  disagreementOf,
  failedOperationsOf,
  type HistoryEvent,
  operationsOf,
  violationOf,
} from '../../../engine/history/index.js'
import { brokenText, propertiesOf } from '../../../engine/properties/index.js'
import {
  historyObservation,
  monitorTags,
  namingProperty,
  type OperationsProperty,
  type Placed,
  PureMachine,
  type Seen,
  saidByMonitor,
  sequentialOf,
} from '../../../engine/semantics/index.js'
import { toMicros, toMillis } from '../run/time.js'
import { limitOf, type Moments } from './deadlines.js'

/** Maximum number of monitor steps that are remembered. */
const maxCachedSteps = 10_000

/** A monitor, with the current snapshot of its machine and a limited cache of its steps. */
class RunningMonitor {
  #machine: PureMachine
  #start: Placed
  #at: Placed
  #known = new Map<string, Placed>()
  /** Start of the current wait, in microseconds; `undefined` if there is none. */
  since: number | undefined

  /** @param limit how long the monitor may stay in `pending` states, in milliseconds */
  constructor(
    readonly name: string,
    readonly limit: number | undefined,
    machine: AnyStateMachine,
    input: unknown,
    ids: readonly string[],
  ) {
    this.#machine = new PureMachine(`monitor "${name}"`, machine, valuesFor(machine, input), ids)
    this.#start = this.#machine.start(input)
    this.#at = this.#start
  }

  restart(): void {
    this.#at = this.#start
    this.since = undefined
  }

  /** @param key identifies the observation and its sender */
  observe(observation: EventObject, from: string, key: string): void {
    const { snapshot } = this.#at
    if (snapshot.status !== 'active' || this.violated) return
    const place = `${this.#at.key}\n${key}`
    let after = this.#known.get(place)
    if (!after) {
      if (this.#known.size >= maxCachedSteps) this.#forget()
      const event = this.#machine.values.of({ ...observation, from }).value as EventObject
      after = this.#machine.step(snapshot, event, `on "${observation.type}" from ${from}`)
      this.#known.set(place, after)
    }
    this.#at = after
  }

  get violated(): boolean {
    return this.#at.snapshot.hasTag(monitorTags.violation)
  }

  get pending(): boolean {
    return this.#at.snapshot.hasTag(monitorTags.pending)
  }

  get text(): string {
    const { snapshot } = this.#at
    return saidByMonitor(snapshot) ?? `The monitor is in ${JSON.stringify(snapshot.value)}, which is tagged violation.`
  }

  #forget(): void {
    this.#known = new Map()
    this.#machine.values = new CanonicalValues(undefined, this.#machine.values.trapsWrites)
    this.#start = this.#machine.place(this.#start.snapshot)
    this.#at = this.#machine.place(this.#at.snapshot)
  }
}

/** Length at which a history is judged for the first time. After that, it is judged whenever its length has doubled. */
const firstJudged = 64
/** Length of a history up to which a reader sees its violation at once. */
const maxWatched = 256

export class Watchers {
  readonly #monitors: RunningMonitor[] = []
  readonly #promises: {
    readonly name: string
    readonly property: Exclude<OperationsProperty, { kind: 'eventuallyConsistent' }>
  }[] = []
  /** Eventual consistency properties. Reads that begin after `limit` milliseconds must agree. */
  readonly #agreements: { readonly name: string; readonly property: OperationsProperty; readonly limit: number }[] = []
  #history: HistoryEvent[] = []
  #nextJudged = firstJudged
  #isWatched = false
  #isInOvertime = false
  /** Names of the violated properties, which are not judged again. */
  #decided = new Set<string>()

  /** `undefined` if the protocol has no `causally` property. */
  readonly causalities: Causalities | undefined

  constructor(protocol: Protocol, liveness?: SimulationOptions['liveness']) {
    const ids = nodesOf(protocol).map(({ id }) => id)
    const nodes = idsByRole(protocol)
    const causal: Causalities['properties'][number][] = []
    for (const [name, property] of propertiesOf(protocol)) {
      if (property.decidedBy !== 'observations') continue
      if (property.kind === 'eventuallyConsistent') {
        const limit = limitOf(liveness, name)
        if (limit !== undefined) this.#agreements.push({ name, property, limit })
        continue
      }
      if (property.ofOperations) {
        this.#promises.push({ name, property })
        continue
      }
      switch (property.kind) {
        case 'monitor':
          this.#monitors.push(new RunningMonitor(name, limitOf(liveness, name), property.machine, { nodes }, ids))
          break
        case 'causally':
          causal.push({ name, property })
          break
        default:
          // The compiler reports an error here if a kind has no case.
          property satisfies never
      }
    }
    if (causal.length > 0) this.causalities = new Causalities(causal, ids)
  }

  /** True if a monitor or a history needs the observations. */
  get isNeeded(): boolean {
    return this.#monitors.length + this.#promises.length + this.#agreements.length > 0
  }

  /** Names of the monitors that still wait for something. */
  get pending(): readonly string[] {
    return this.#monitors.flatMap(({ name, pending }) => (pending ? [name] : []))
  }

  /** Names of the properties that have an open deadline. */
  openAt(now: number): string[] {
    const agreements = this.#agreements.filter(({ limit }) => toMicros(limit) >= now)
    return [...this.pending.filter((name) => !this.#decided.has(name)), ...agreements.map(({ name }) => name)]
  }

  /** From now on, only the monitors that have a deadline running are judged, until their waits end. */
  startOvertime(): void {
    this.#isInOvertime = true
  }

  /** Is the deadline of some monitor still to come? */
  get isWaiting(): boolean {
    return this.#monitors.some(
      ({ name, since, limit }) => since !== undefined && Number.isFinite(limit) && !this.#decided.has(name),
    )
  }

  /** Sets a deadline for each monitor that has begun to wait. Call it at the start, and after each observation. */
  watchPending(run: Moments): void {
    for (const monitor of this.#monitors) {
      const { name, limit } = monitor
      if (limit === undefined) continue
      if (!monitor.pending) monitor.since = undefined
      else if (monitor.since === undefined) {
        const start = run.now
        monitor.since = start
        run.later(run.now + toMicros(limit), () => {
          if (monitor.since !== start || this.#decided.has(name)) return
          this.#decided.add(name)
          const since = start > 0 ? moment(toMillis(start)) : 'the start'
          run.violate(name, `The monitor has waited since ${since}, and may wait for only ${moment(limit)}.`)
        })
      }
    }
  }

  /** @param isWatched should a short history be judged after each of its events? */
  restart(isWatched = false): void {
    for (const monitor of this.#monitors) monitor.restart()
    this.#isWatched = isWatched
    this.causalities?.restart()
    this.#isInOvertime = false
    this.#history = []
    this.#nextJudged = firstJudged
    this.#decided = new Set()
  }

  /** @param key identifies the observation @param time in microseconds */
  observe(observation: EventObject, from: string, key: string, time: number, violated: Violated): void {
    for (const monitor of this.#monitors) {
      if (this.#decided.has(monitor.name) || (this.#isInOvertime && monitor.since === undefined)) continue
      monitor.observe(observation, from, `${from} ${key}`)
      if (!monitor.violated) continue
      this.#decided.add(monitor.name)
      violated(monitor.name, monitor.text)
    }
    if (this.#promises.length + this.#agreements.length === 0 || this.#isInOvertime) return
    const event = historyObservation(observation, from)
    if (!event) return
    this.#history.push({ ...event, time: toMillis(time) })
    if (this.#history.length >= this.#nextJudged) {
      this.#nextJudged *= 2
      this.#judgeHistory(violated)
    } else if (this.#isWatched && this.#history.length < maxWatched) this.#judgeHistory(violated)
  }

  /** Judges the whole history of a run that is over. */
  judgeEnd(violated: Violated): void {
    this.#judgeHistory(violated)
    for (const { name, property, limit } of this.#agreements) {
      const sequential = sequentialOf(property)
      const isLate = ({ invoked }: { readonly invoked: number }) => (this.#history[invoked].time ?? 0) >= limit
      const violation = namingProperty(name, () => disagreementOf(sequential, operationsOf(this.#history), isLate))
      if (violation) violated(name, violation.text)
    }
  }

  /** Judges the history so far. */
  #judgeHistory(violated: Violated): void {
    for (const { name, property } of this.#promises) {
      if (this.#decided.has(name)) continue
      const sequential = sequentialOf(property)
      const violation = namingProperty(name, () =>
        violationOf(property.kind, sequential, operationsOf(this.#history), failedOperationsOf(this.#history)),
      )
      if (!violation) continue
      this.#decided.add(name)
      violated(name, violation.text)
    }
  }
}

/** Reports a violation: the name of the property, and the reason in a sentence. */
type Violated = (property: string, text: string) => void

/** Maximum number of observations kept for each node, to bound the time and memory of long runs. */
const maxObservationsPerNode = 100

type CausalProperty = Extract<Property<never>, { kind: 'causally' }>

/**
 * Judges `causally` properties in a run. Each node and each message in flight has a vector clock: the number of
 * observations of each node that happened before (Mattern, "Virtual time and global states of distributed systems",
 * 1989). So a new observation is compared with exactly those that happened before it.
 */
class Causalities {
  /** Each node's vector clock: how many observations of every node happened before its next one. */
  #clocks: number[][] = []
  /** For each message in flight, by its slot in `Flights`: the sender's vector clock at the time of sending. */
  #messages: (readonly number[])[] = []
  /** For each node: its last observations. */
  #latest: Seen[][] = []
  #decided = new Set<string>()

  /** @param ids ids of the nodes, by node index */
  constructor(
    readonly properties: readonly { readonly name: string; readonly property: CausalProperty }[],
    readonly ids: readonly string[],
  ) {}

  restart(): void {
    this.#clocks = this.ids.map(() => this.ids.map(() => 0))
    this.#messages = []
    this.#latest = this.ids.map(() => [])
    this.#decided = new Set()
  }

  sent(slot: number, node: number): void {
    this.#messages[slot] = [...this.#clocks[node]]
  }

  copied(slot: number, original: number): void {
    this.#messages[slot] = this.#messages[original]
  }

  received(slot: number, node: number): void {
    const clock = this.#clocks[node]
    this.#messages[slot]?.forEach((count, other) => {
      if (count > clock[other]) clock[other] = count
    })
  }

  /** Judges the observations of a step, before its messages are sent. */
  observed(node: number, events: readonly EventObject[], violated: Violated): void {
    for (const event of events) {
      if (isSkipped(event)) continue
      const later = { ...event, from: this.ids[node] }
      for (const { name, property } of this.properties) {
        if (this.#decided.has(name)) continue
        const earlier = this.#before(node).find(
          (other) => !evaluate(name, () => truthOf(property.relation(other as never, later as never))),
        )
        if (!earlier) continue
        this.#decided.add(name)
        violated(name, brokenText(name, [earlier, later]))
      }
      this.#clocks[node][node]++
      this.#latest[node].push(later)
      if (this.#latest[node].length > maxObservationsPerNode) this.#latest[node].shift()
    }
  }

  /** The retained observations that happened before a node's next one. */
  #before(node: number): Seen[] {
    return this.#latest.flatMap((observations, other) => {
      const forgotten = this.#clocks[other][other] - observations.length
      return observations.slice(0, Math.max(0, this.#clocks[node][other] - forgotten))
    })
  }
}
