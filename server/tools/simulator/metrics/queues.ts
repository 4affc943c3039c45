/** Queues of nodes that take time to handle messages: their lengths, the load of the nodes, and the waiting times. */
import type { NodeOfRole } from '../../../../protocols/model/index.js'
import { sumOf } from '../../../common/util/collections.js'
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

/** Numbers of waiting messages and of messages in service, and presence (1 or 0); or their sums over time. */
type Load = Record<'waiting' | 'served' | 'present', number>

const noLoad: Readonly<Load> = { waiting: 0, served: 0, present: 0 }

/** Statistics of one node's queue. */
class Queue {
  readonly load = { ...noLoad, present: 1 }
  sums = { ...noLoad }
  /** The sums at the last sample. */
  sampled = noLoad
  /** The sums at the end of the window. */
  total = noLoad
  /** Time of the last update. */
  since = 0
  /** Number of messages that were rejected. */
  refused = 0
}

/** Nodes that are reported together: those of a role, or a single one. */
interface NodeGroup {
  /** Placeholder in the name of a metric, such as `<node>`. */
  readonly place: 'a <role>' | '<node>'
  readonly name: string
  readonly nodes: readonly number[]
}

/** A node with time series. */
interface Followed {
  readonly node: number
  readonly queue: Track
  readonly utilisation: Track
}

export class Queues {
  readonly #queues: readonly Queue[]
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
    this.#queues = nodes.map(() => new Queue())
    this.#residence = nodes.map(({ id }) => new HdrHistogram(['time at <node>', id], id))
    this.#wait = nodes.map(({ id }) => new HdrHistogram(['time in queue of <node>', id], id))
    this.#followed = nodes.slice(0, maxNodes).flatMap(({ id }, node) => {
      if (!services[node].takesTime) return []
      const queue = new Track(series, { metric: ['queue of <node>', id], node: id })
      const utilisation = new Track(series, { metric: ['utilisation of <node>', id], node: id })
      return [{ node, queue, utilisation }]
    })
  }

  changed(node: number, waiting: number, served: number, now: number): void {
    const { load } = this.#settle(node, now)
    load.waiting = waiting
    load.served = served
  }

  /** Sets whether a node is present. The time in which it is absent does not count. */
  present(node: number, is: boolean, now: number): void {
    this.#settle(node, now).load.present = is ? 1 : 0
  }

  /** Counts a message or input for which the queue of a node has no room. */
  turnedAway(node: number): void {
    this.#queues[node].refused++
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
    for (const queue of this.#queues) {
      queue.since = now
      queue.sums = { ...noLoad }
      queue.sampled = noLoad
      queue.refused = 0
    }
  }

  /** Samples the means since the last sample. */
  sample(now: number): void {
    for (const { node, queue, utilisation } of this.#followed) {
      const { sums, sampled } = this.#settle(node, now)
      const time = sums.present - sampled.present
      queue.sample(time > 0 ? (sums.waiting - sampled.waiting) / time : null)
      utilisation.sample(time > 0 ? (sums.served - sampled.served) / time / this.services[node].concurrency : null)
      this.#queues[node].sampled = { ...sums }
    }
  }

  /** Ends the window of the means. @param time no queue has changed since then */
  endWindow(time: number): void {
    for (const [node, queue] of this.#queues.entries())
      if (this.services[node].takesTime) queue.total = { ...this.#settle(node, time).sums }
  }

  /** Adds the mean queue, load and times of a role's nodes: on average, and for each node if there are few. */
  numbers(role: string, all: Numbers): void {
    for (const { place, name, nodes } of this.#groupsOf(role, maxNodes)) {
      const queues = nodes.map((node) => this.#queues[node])
      const refused = sumOf(queues, (queue) => queue.refused)
      if (place === '<node>' && refused > 0) all.add(['turned away at <node>', name], refused)
      const time = sumOf(queues, ({ total }) => total.present)
      if (time === 0) continue
      const mean = (of: keyof Load) => sumOf(queues, ({ total }) => total[of]) / time
      all.add([`queue of ${place}`, name], mean('waiting'))
      all.add([`busy at ${place}`, name], mean('served'))
      const { concurrency } = this.services[nodes[0]]
      if (nodes.every((node) => this.services[node].concurrency === concurrency)) {
        all.add([`utilisation of ${place}`, name], mean('served') / concurrency)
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
  #settle(node: number, now: number): Queue {
    const queue = this.#queues[node]
    const { load, sums, since } = queue
    sums.waiting += load.waiting * (now - since)
    sums.served += load.served * (now - since)
    sums.present += load.present * (now - since)
    queue.since = now
    return queue
  }

  /**
   * Groups of nodes that are reported: all nodes of a role that take time, and each of them if there are at most
   * `maxNodes`.
   */
  #groupsOf(role: string, maxNodes: number): readonly NodeGroup[] {
    const nodes = [...this.nodes.keys()].filter(
      (node) => this.services[node].takesTime && this.nodes[node].role === role,
    )
    return [
      ...(nodes.length > 1 ? [{ place: 'a <role>', name: role, nodes } as const] : []),
      ...(nodes.length <= maxNodes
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
