/** Measures a run. Counters grow with its events; samples at regular intervals make up the time series. */
import type { EventObject } from 'xstate'
import { allMetrics, type Measured, type Metric, type NodeOfRole } from '../../../../protocols/model/index.js'
import { hasSeries } from '../../../common/report/simulation/metrics.js'
import type { HeatOverTime } from '../../../common/report/simulation/simulation.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { Flights } from '../run/flights.js'
import { Counter, counters } from './counters.js'
import { Emitted } from './emitted.js'
import { HdrHistogram, Heat } from './histogram.js'
import { LinkMeter, Messages } from './messages.js'
import { Operations } from './operations.js'
import { Queues, type Service } from './queues.js'
import { Numbers, SeriesSet, Track } from './series.js'
import { Stays } from './stays.js'

/** Nodes of a run, and settings of its measurement. */
export interface Measurement {
  readonly nodes: readonly NodeOfRole[]
  /** How each node processes its queue, by node index. */
  readonly services: readonly Service[]
  /** Names of the counters that the machines declare. */
  readonly counters: readonly string[]
  /** Length of the warm-up, which is not measured, in microseconds. */
  readonly warmUp: number
  /** See `Setting.loadEnd`. */
  readonly loadEnd: number
  /** The messages in flight. */
  readonly underWay: Flights
  /** Ids of the message types. More types may follow during the run. */
  readonly types: ReadonlyMap<string, number>
  /** Metrics to be measured. Default: all. */
  readonly chosen?: readonly Metric[] | undefined
  /** True if samples are taken for time series. */
  readonly overTime: boolean
}

/** Maximum number of message types with time series. */
const maxTypes = 32

/** Metrics that each type of message has. */
type ByType = '<message> sent' | '<message> undelivered'

export class Meter {
  readonly chosen: ReadonlySet<Metric>
  readonly warmUp: number
  /** True if the warm-up is over. */
  warm: boolean
  readonly #loadEnd: number
  /** End of the window over which rates are taken, in microseconds. */
  windowEnd = 0
  /** Messages within that window: how many were sent, and the mean number in flight. */
  #traffic = { sent: 0, inFlight: 0 }
  /**
   * Sent messages. This field and the following ones are `undefined` if their metrics are not wanted, so that they cost
   * nothing.
   */
  readonly messages: Messages | undefined
  /** Messages that arrive or are lost. */
  readonly deliveries: Messages | undefined
  /** Times that delivered messages were in flight. */
  readonly transit: HdrHistogram | undefined
  /** Queues of the nodes that take time to handle messages. */
  readonly queues: Queues | undefined
  readonly stays: Stays | undefined
  readonly operations: Operations | undefined
  readonly emitted: Emitted | undefined
  /** Values of the counters, by {@link Counter}. */
  readonly counts = new Float64Array(Object.keys(Counter).length)
  /** The counters that are wanted. */
  readonly #counters: typeof counters
  readonly links: LinkMeter | undefined
  readonly #heats: readonly Heat[]
  readonly series: SeriesSet
  readonly #followed: readonly { readonly counter: number; readonly track: Track }[]
  readonly #inFlight: Track | undefined
  readonly #types: ReadonlyMap<string, number>
  /** Sent and lost messages over time, by their type. */
  readonly #typeTracks = {
    '<message> sent': new Map<string, Track>(),
    '<message> undelivered': new Map<string, Track>(),
  }
  readonly #roles: readonly string[]
  /** Names of states, indexed by the ids from {@link numberOf}. */
  readonly stateNames: string[] = []
  readonly #numbers = new Map<string, number>()

  /** @param clock shows virtual time in microseconds */
  constructor(
    readonly clock: { readonly now: number },
    {
      nodes,
      services,
      counters: declared,
      warmUp,
      loadEnd,
      underWay,
      types,
      chosen = allMetrics,
      overTime,
    }: Measurement,
  ) {
    const series = new SeriesSet(warmUp)
    this.series = series
    this.warmUp = warmUp
    this.#loadEnd = loadEnd
    this.#types = types
    this.warm = warmUp === 0
    this.chosen = new Set(chosen)
    const has = (...metrics: readonly Metric[]) => metrics.some((metric) => this.chosen.has(metric))
    this.#roles = [...new Set(nodes.map(({ role }) => role))]
    this.#counters = counters.filter(({ group }) => has(group))
    if (has('transit')) this.transit = new HdrHistogram('time under way')
    if (has('links')) this.links = new LinkMeter(nodes)
    const messages = new Messages(clock, underWay, this.counts, has('messages'), this.links)
    if (has('messages', 'bytes', 'links')) this.messages = messages
    if (has('messages')) this.deliveries = messages
    if (has('operations')) this.operations = new Operations(clock, series, warmUp)
    if (has('emitted')) this.emitted = new Emitted(nodes, declared, series)
    if (has('queues')) this.queues = new Queues(nodes, services, series)
    if (has('states')) this.stays = new Stays(nodes, this.#roles, this.stateNames, overTime)
    const overTimeToo = overTime ? [this.operations?.latency, this.transit] : []
    this.#heats = overTimeToo.flatMap((each) => (each ? [new Heat(each)] : []))
    this.#followed = this.#counters.flatMap(({ counter, metric }) =>
      hasSeries(metric) ? [{ counter, track: new Track(series, { metric }) }] : [],
    )
    if (has('messages')) this.#inFlight = new Track(series, { metric: 'messages in flight' })
  }

  /** The id of a state's name. */
  numberOf(name: string): number {
    return getOrMake(this.#numbers, name, () => this.stateNames.push(name) - 1)
  }

  /** Increments a counter. @param counter one of {@link Counter} */
  count(counter: number): void {
    this.counts[counter]++
  }

  /** Updates the metrics for an event that a node emitted. */
  observed(observation: EventObject, node: number): void {
    const { now } = this.clock
    const { type } = observation
    if (type === 'invoke' || type === 'respond') return
    if (type !== 'measure') this.emitted?.observed(type)
    else this.emitted?.measured(observation as Measured, node, now, this.warm)
  }

  /** Called when a node becomes present or absent. */
  present(node: number, is: boolean): void {
    const { now } = this.clock
    this.queues?.present(node, is, now)
    if (!is) this.emitted?.nodeLeft(node, now)
  }

  /** Ends the warm-up. Counts and means start again. */
  begin(now: number): void {
    this.warm = true
    this.counts.fill(0)
    this.messages?.begin(now)
    this.queues?.begin(now)
    this.emitted?.begin(now)
    this.stays?.begin(now)
    this.series.restart(now)
    this.links?.reset()
  }

  /** Takes a sample. */
  sample(now: number): void {
    const series = this.series
    series.at(now)
    for (const heat of this.#heats) heat.sample(series.times.length - 1)
    for (const { counter, track } of this.#followed) track.sample(this.counts[counter])
    if (this.deliveries) this.#inFlight?.sample(this.deliveries.sample(now))
    if (this.messages?.counted) {
      this.#sampleTypes('<message> sent', this.messages.sentByType)
      this.#sampleTypes('<message> undelivered', this.messages.lostByType)
    }
    this.operations?.sample()
    this.emitted?.sample()
    this.queues?.sample(now)
  }

  /** Message types and their ids. Sorted by name, because the ids differ between threads. */
  get #sortedTypes(): [type: string, number: number][] {
    return [...this.#types].sort(([a], [b]) => (a < b ? -1 : 1))
  }

  #sampleTypes(metric: ByType, counts: readonly (number | undefined)[]): void {
    const tracks = this.#typeTracks[metric]
    for (const [type, number] of this.#sortedTypes) {
      const count = counts[number] ?? 0
      let track = tracks.get(type)
      if (!track && count > 0 && tracks.size < maxTypes) {
        track = new Track(this.series, { metric: [metric, type] })
        tracks.set(type, track)
      }
      track?.sample(count)
    }
  }

  /** Notes that the system had work until a time, since which nothing has happened. The last such time ends the window. */
  loadedUntil(time: number): void {
    if (time >= this.#loadEnd && time > this.warmUp) this.#endWindow(time)
  }

  #endWindow(time: number): void {
    this.windowEnd = time
    this.#traffic = { sent: this.counts[Counter.sent], inFlight: this.messages?.inFlightUntil(time) ?? 0 }
    this.queues?.endWindow(time)
  }

  /** Called at the end of the run. */
  end(now: number): void {
    if (this.windowEnd === 0) this.#endWindow(now)
    this.operations?.end()
    this.stays?.end(now)
  }

  /** The final value of each metric; none if the run has ended during the warm-up. */
  numbers(now: number): Numbers {
    const time = Math.max(1, this.windowEnd - this.warmUp)
    const all = new Numbers()
    if (!this.warm) return all
    for (const { counter, metric } of this.#counters) all.add(metric, this.counts[counter])
    if (this.messages?.counted) {
      const { sentByType, lostByType } = this.messages
      for (const [type, number] of this.#sortedTypes) {
        if (sentByType[number]) all.add(['<message> sent', type], sentByType[number])
        if (lostByType[number]) all.add(['<message> undelivered', type], lostByType[number])
      }
      // A violation ends a run in the middle of a step, which may still send.
      const sent = this.windowEnd < now ? this.#traffic.sent : this.counts[Counter.sent]
      all.add('messages per second', sent / (time / 1e6))
      all.add('messages in flight', this.#traffic.inFlight)
    }
    this.operations?.numbers(all, time)
    this.emitted?.numbers(all, now)
    for (const [place, role] of this.#roles.entries()) {
      this.queues?.numbers(role, all)
      this.stays?.numbers(place, all)
    }
    return all
  }

  /** Latencies of operations over time; if there are none, times that messages are in flight. */
  get heat(): HeatOverTime | undefined {
    const { operations } = this
    const heats = this.#heats.filter(({ of }) => of !== operations?.latency || operations.hasLatency)
    return heats.map((each) => each.toJSON(this.series.times)).find(Boolean)
  }

  /** Histograms that have values. */
  get histograms(): readonly HdrHistogram[] {
    const all = [
      ...(this.operations?.histograms ?? []),
      ...(this.transit ? [this.transit] : []),
      ...(this.emitted?.histograms ?? []),
      ...(this.queues?.histograms(this.#roles) ?? []),
    ]
    return all.filter(({ count }) => count > 0)
  }
}
