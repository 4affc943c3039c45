/** Queues of nodes that take time to handle messages: their lengths, the load of the nodes, and the waiting times. */
import type { NodeOfRole } from '../../../protocols/model/index.js'
import { sumOf } from '../../wire/collections.js'
import { HdrHistogram, type HistogramName } from './histogram.js'
import { type Numbers, type SeriesSet, Track } from './series.js'

/** Maximum number of nodes with time series, and of a role's nodes whose means are reported one by one. */
const maxNodes = 32
/** A role's nodes get individual histograms only if there are at most this many. */
const maxWithTimes = 8

/** How a node processes its queue. */
export interface Service {
  /** True if handling a message takes time. */
  readonly takesTime: boolean
  /** Number of messages that the node handles at the same time. */
  readonly concurrency: number
}

/**
 * Indices in the row of a node: number of waiting messages, number of messages in service, presence (1 or 0), time of
 * the last update, the sums of the first three over time, and number of messages that were rejected. `row` is the
 * length of a row. One row keeps the numbers of a node side by side in the cache.
 */
const [waits, serves, isThere, since, waitingArea, busyArea, thereArea, refused, row] = [0, 1, 2, 3, 4, 5, 6, 7, 8]

/** Nodes that are reported together: those of a role, or a single one. */
interface NodeGroup {
  /** Placeholder in the name of a metric, such as `<node>`. */
  readonly place: 'a <role>' | '<node>'
  readonly name: string
  readonly nodes: readonly number[]
}

/** A node with time series, and its sums at the last sample. */
interface Followed {
  readonly node: number
  readonly queue: Track
  readonly utilisation: Track
  waited: number
  worked: number
  there: number
}

export class Queues {
  /** Queue statistics of all nodes: `row` consecutive numbers for each node. */
  readonly #numbers: Float64Array
  readonly #residence: readonly HdrHistogram[]
  readonly #wait: readonly HdrHistogram[]
  /** Nodes with time series. */
  readonly #followed: readonly Followed[]

  /** @param services by node */
  constructor(
    readonly nodes: readonly NodeOfRole[],
    readonly services: readonly Service[],
    series: SeriesSet,
  ) {
    this.#numbers = new Float64Array(nodes.length * row)
    for (let at = 0; at < this.#numbers.length; at += row) this.#numbers[at + isThere] = 1
    this.#residence = nodes.map(({ id }) => new HdrHistogram(['time at <node>', id], id))
    this.#wait = nodes.map(({ id }) => new HdrHistogram(['time in queue of <node>', id], id))
    this.#followed = nodes.slice(0, maxNodes).flatMap(({ id }, node) => {
      if (!services[node].takesTime) return []
      const queue = new Track(series, { metric: ['queue of <node>', id], node: id })
      const utilisation = new Track(series, { metric: ['utilisation of <node>', id], node: id })
      return [{ node, queue, utilisation, waited: 0, worked: 0, there: 0 }]
    })
  }

  changed(node: number, waiting: number, served: number, now: number): void {
    this.#settle(node, now)
    const numbers = this.#numbers
    numbers[node * row + waits] = waiting
    numbers[node * row + serves] = served
  }

  /** Sets whether a node is present. The time in which it is absent does not count. */
  present(node: number, is: boolean, now: number): void {
    this.#settle(node, now)
    this.#numbers[node * row + isThere] = is ? 1 : 0
  }

  /** Counts a message or input for which the queue of a node has no room. */
  turnedAway(node: number): void {
    this.#numbers[node * row + refused]++
  }

  /** Adds the time that a message or input waited before its service. @param time in microseconds */
  waited(node: number, time: number): void {
    this.#wait[node].add(time / 1000)
  }

  /** Adds the time from the arrival of a message or input to the end of its service. @param time in microseconds */
  stayed(node: number, time: number): void {
    this.#residence[node].add(time / 1000)
  }

  begin(now: number): void {
    const numbers = this.#numbers
    for (let at = 0; at < numbers.length; at += row) {
      numbers[at + since] = now
      numbers.fill(0, at + waitingArea, at + row)
    }
    for (const followed of this.#followed) {
      followed.waited = 0
      followed.worked = 0
      followed.there = 0
    }
  }

  /** Samples the means since the last sample. */
  sample(now: number): void {
    const numbers = this.#numbers
    for (const followed of this.#followed) {
      const { node, queue, utilisation } = followed
      this.#settle(node, now)
      const at = node * row
      const [waited, worked, there] = [numbers[at + waitingArea], numbers[at + busyArea], numbers[at + thereArea]]
      const time = there - followed.there
      const { concurrency } = this.services[node]
      queue.sample(time > 0 ? (waited - followed.waited) / time : null)
      utilisation.sample(time > 0 ? (worked - followed.worked) / time / concurrency : null)
      Object.assign(followed, { waited, worked, there })
    }
  }

  /** Adds the mean queue, load and times of a role's nodes: on average, and for each node if there are few. */
  numbers(role: string, all: Numbers, now: number): void {
    for (const { place, name, nodes } of this.#groupsOf(role, maxNodes)) {
      for (const node of nodes) this.#settle(node, now)
      const sum = (area: number) => sumOf(nodes, (node) => this.#numbers[node * row + area])
      if (place === '<node>' && sum(refused) > 0) all.add(['turned away at <node>', name], sum(refused))
      const time = sum(thereArea)
      if (time === 0) continue
      const mean = (area: number) => sum(area) / time
      all.add([`queue of ${place}`, name], mean(waitingArea))
      all.add([`busy at ${place}`, name], mean(busyArea))
      const { concurrency } = this.services[nodes[0]]
      if (nodes.every((node) => this.services[node].concurrency === concurrency)) {
        all.add([`utilisation of ${place}`, name], mean(busyArea) / concurrency)
      }
      all.add([`time at ${place}`, name], this.#together(this.#residence, [`time at ${place}`, name], nodes).mean)
      all.add(
        [`time in queue of ${place}`, name],
        this.#together(this.#wait, [`time in queue of ${place}`, name], nodes).mean,
      )
    }
  }

  histograms(roles: readonly string[]): readonly HdrHistogram[] {
    const groups = roles.flatMap((role) => this.#groupsOf(role, maxWithTimes))
    return [
      ...groups.map(({ place, name, nodes }) => this.#together(this.#residence, [`time at ${place}`, name], nodes)),
      ...groups.map(({ place, name, nodes }) => this.#together(this.#wait, [`time in queue of ${place}`, name], nodes)),
    ]
  }

  /** Adds the time since the last update to the sums. */
  #settle(node: number, now: number): void {
    const numbers = this.#numbers
    const at = node * row
    const time = now - numbers[at + since]
    numbers[at + waitingArea] += numbers[at + waits] * time
    numbers[at + busyArea] += numbers[at + serves] * time
    numbers[at + thereArea] += numbers[at + isThere] * time
    numbers[at + since] = now
  }

  /**
   * Groups of nodes that are reported: all nodes of a role that take time, and each of them if there are at most
   * `most`.
   */
  #groupsOf(role: string, most: number): readonly NodeGroup[] {
    const nodes = [...this.nodes.keys()].filter(
      (node) => this.services[node].takesTime && this.nodes[node].role === role,
    )
    return [
      ...(nodes.length > 1 ? [{ place: 'a <role>', name: role, nodes } as const] : []),
      ...(nodes.length <= most
        ? nodes.map((node) => ({ place: '<node>', name: this.nodes[node].id, nodes: [node] }) as const)
        : []),
    ]
  }

  #together(histograms: readonly HdrHistogram[], metric: HistogramName, nodes: readonly number[]): HdrHistogram {
    if (nodes.length === 1) return histograms[nodes[0]]
    const all = new HdrHistogram(metric)
    for (const node of nodes) all.merge(histograms[node])
    return all
  }
}
