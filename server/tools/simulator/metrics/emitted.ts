/** Measures what machines emit: observations by their types, and the metrics that machines define themselves. */
import type { Measured, NodeOfRole } from '../../../../protocols/model/index.js'
import { getOrMake, sumOf } from '../../../common/util/collections.js'
import { HdrHistogram } from './histogram.js'
import { type Numbers, type SeriesSet, Track } from './series.js'

/** A count with its time series. */
interface Count {
  value: number
  readonly track: Track
}

export class Emitted {
  readonly #histograms = new Map<string, HdrHistogram>()
  readonly #counted = new Map<string, Count>()
  readonly #gauges = new Map<string, Gauge>()
  readonly #observed = new Map<string, Count>()

  /** @param counters names of the counters that start at 0 */
  constructor(
    readonly nodes: readonly NodeOfRole[],
    counters: readonly string[],
    readonly series: SeriesSet,
  ) {
    for (const name of counters) this.#count(this.#counted, '<counter>', name, 0)
  }

  observed(type: string): void {
    this.#count(this.#observed, 'observed <event>', type, 1)
  }

  /** @param warm whether the warm-up is over */
  measured({ metric, name, value, together }: Measured, node: number, now: number, warm: boolean): void {
    if (metric === 'counter') this.#count(this.#counted, '<counter>', name, value)
    else if (metric === 'gauge')
      getOrMake(this.#gauges, name, () => new Gauge(name, together, this.nodes, this.series)).set(node, value, now)
    else if (warm) getOrMake(this.#histograms, name, () => new HdrHistogram(['<histogram>', name])).add(value)
  }

  /** Ends the gauges of a node that is absent. */
  nodeLeft(node: number, now: number): void {
    for (const gauge of this.#gauges.values()) gauge.nodeLeft(node, now)
  }

  begin(now: number): void {
    for (const count of [...this.#counted.values(), ...this.#observed.values()]) count.value = 0
    for (const gauge of this.#gauges.values()) gauge.forget(now)
  }

  sample(): void {
    for (const { track, value } of this.#counted.values()) track.sample(value)
    for (const { track, value } of this.#observed.values()) track.sample(value)
    for (const gauge of this.#gauges.values()) gauge.sample()
  }

  numbers(all: Numbers, now: number): void {
    for (const [name, { value }] of this.#observed) all.add(['observed <event>', name], value)
    for (const [name, { value }] of this.#counted) all.add(['<counter>', name], value)
    for (const gauge of this.#gauges.values()) gauge.numbers(all, now)
    for (const [name, histogram] of this.#histograms) all.add(['<measure> (mean)', name], histogram.mean)
  }

  get histograms(): readonly HdrHistogram[] {
    return [...this.#histograms.values()]
  }

  #count(counts: Map<string, Count>, metric: '<counter>' | 'observed <event>', name: string, more: number): void {
    getOrMake(counts, name, () => ({ value: 0, track: new Track(this.series, { metric: [metric, name] }) })).value +=
      more
  }
}

/** Maximum number of nodes whose values are reported one by one. */
const maxNodes = 32

interface Own {
  readonly level: Level
  readonly track: Track | undefined
}

/** A gauge that machines set with `measure('gauge', ...)`. Each node has its own value. */
class Gauge {
  readonly #byNode = new Map<number, Own>()
  /** Sum or average over all nodes; `undefined` if each node is reported by itself. */
  readonly #together: Own | undefined
  #sum = 0
  #known = 0

  /** @param together how the values of several nodes are combined; `undefined`: each node is reported by itself */
  constructor(
    readonly name: string,
    readonly together: Measured['together'],
    readonly nodes: readonly NodeOfRole[],
    readonly series: SeriesSet,
  ) {
    if (together) this.#together = { level: new Level(), track: new Track(series, { metric: ['<gauge>', name] }) }
  }

  /** @param value `NaN` if the node is absent */
  set(node: number, value: number, now: number): void {
    const own = getOrMake(this.#byNode, node, () => ({ level: new Level(), track: this.#trackOf(node) }))
    const before = own.level.value
    own.level.set(value, now)
    if (!this.#together) return
    this.#sum += (own.level.value ?? 0) - (before ?? 0)
    this.#known += (own.level.value === undefined ? 0 : 1) - (before === undefined ? 0 : 1)
    const all = this.together === 'sum' ? this.#sum : this.#sum / this.#known
    this.#together.level.set(this.#known > 0 ? all : Number.NaN, now)
  }

  /** Marks the value of a node that has left as unknown, so that its last value stops counting. */
  nodeLeft(node: number, now: number): void {
    if (this.#byNode.has(node)) this.set(node, Number.NaN, now)
  }

  /** Restarts the means. */
  forget(now: number): void {
    for (const { level } of this.#levels) level.forget(now)
  }

  sample(): void {
    for (const { level, track } of this.#levels) track?.sample(level.value ?? null)
  }

  /**
   * Adds the mean over time. If several nodes have values, adds the mean of each node, and the average of these means.
   */
  numbers(all: Numbers, now: number): void {
    const means = [...this.#byNode].flatMap(([node, { level }]) => {
      const mean = level.mean(now)
      return mean === undefined ? [] : [{ node, mean }]
    })
    if (means.length === 0) return
    const average = sumOf(means, ({ mean }) => mean) / means.length
    all.add(['<measure> (mean)', this.name], this.#together?.level.mean(now) ?? average)
    if (this.#together || means.length === 1 || means.length > maxNodes) return
    for (const { node, mean } of means.sort((a, b) => a.node - b.node))
      all.add(['<gauge> of <node> (mean)', this.name, this.nodes[node].id], mean)
  }

  get #levels(): Iterable<Own> {
    return this.#together ? [this.#together] : this.#byNode.values()
  }

  /** Time series of a node. Its name includes the node as soon as another node has a value. */
  #trackOf(node: number): Track | undefined {
    if (this.#together || this.#byNode.size >= maxNodes) return undefined
    const { name, nodes } = this
    const isAlone = () => this.#byNode.size === 1
    return new Track(this.series, {
      get metric() {
        return isAlone() ? (['<gauge>', name] as const) : (['<gauge> of <node>', name, nodes[node].id] as const)
      },
      get node() {
        return isAlone() ? undefined : nodes[node].id
      },
    })
  }
}

/** A quantity that is constant between its changes, with its mean over the time in which it is known. */
class Level {
  /** `undefined` if the value is unknown. */
  value: number | undefined
  /** Time of the last update, integral over time, and total time known. */
  #since = 0
  #area = 0
  #time = 0

  /** @param value `NaN` if the value is unknown from now on */
  set(value: number, now: number): void {
    this.#settle(now)
    this.value = Number.isNaN(value) ? undefined : value
  }

  /** Restarts the mean. */
  forget(now: number): void {
    this.#area = 0
    this.#time = 0
    this.#since = now
  }

  /** Mean over time; `undefined` if the value was never known. */
  mean(now: number): number | undefined {
    this.#settle(now)
    return this.#time > 0 ? this.#area / this.#time : this.value
  }

  #settle(now: number): void {
    if (this.value !== undefined) {
      this.#area += this.value * (now - this.#since)
      this.#time += now - this.#since
    }
    this.#since = now
  }
}
