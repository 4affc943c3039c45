/** Generates the requests of workloads, and sends them to nodes. */

import type { EventObject } from 'xstate'
import type { Arrivals, ClosedWorkload, OpenWorkload, Request, Workload } from '../../../../protocols/model/index.js'
import type { Random } from '../../../engine/search/index.js'
import { keySamplerOf, samplerOf } from '../chance/sampling.js'
import { NodeChooser } from '../faults/nodeChooser.js'
import type { Asked, EventLog } from '../record/eventLog.js'
import { OptionError } from '../setting.js'
import { Client, type PreparedRequest } from './client.js'
import { toMicros } from './time.js'
import type { OpenWorld, VisibleWorld } from './world.js'

/** Milliseconds per second, for rates. */
const msPerSecond = 1000

/** The part of `Run` that workloads use. */
interface ServedWorld extends OpenWorld, VisibleWorld {
  /** Request that a workload is giving to a node. Set only if the run is recorded. */
  asked: Asked | undefined
  readonly log: EventLog
  readonly traffic: { readonly queued: readonly number[] }
  /** See `requests` in `RunData`. */
  readonly requests: EventObject[] | undefined
}

export class Workloads {
  /** Number of requests of all workloads. */
  #count = 0
  /** By node. */
  readonly clients: (Client | undefined)[] = []
  readonly #clientsInOrder: Client[] = []

  constructor(readonly run: ServedWorld) {}

  start(): void {
    const { setting } = this.run
    const { workload } = setting.options
    for (const [number, each] of [workload ?? []].flat().entries()) {
      const random = this.run.random(`workload ${number}`)
      if ((each as Workload).kind === 'open') this.#open(each as OpenWorkload, number, random)
      else this.#closed(each as ClosedWorkload, number, random)
    }
  }

  end(): void {
    const { effects, memory, ledger, traffic } = this.run
    const queued = new Set(traffic.queued.map((slot) => ledger.requestBehind(slot)))
    // A queue inside a machine or on a link shows only in the waits of the other clients.
    const usualWait = Math.max(...this.#clientsInOrder.map(({ lastWait }) => lastWait))
    for (const client of this.#clientsInOrder)
      if (client.isStalled(queued, usualWait)) effects.note(`stalled client ${memory.model.nodes[client.node].id}`)
  }

  #open(workload: OpenWorkload, place: number, random: Random): void {
    const { run } = this
    const chooser = new NodeChooser(run, random, 'workload.to')
    const request = this.#requests(workload, place, random)
    const until = toMicros(workload.until ?? Number.POSITIVE_INFINITY)
    const ask = () => {
      const asked = chooser.nodes(workload.to as never)
      const up = asked.filter((node) => run.isUp(node))
      // Always draw this number, so that later requests do not depend on which nodes are up.
      const chance = random.unit()
      if (up.length > 0) request(up[Math.floor(chance * up.length)]).give(run.ledger.offer())
      else {
        run.ledger.withoutReceiver(run.ledger.offer())
        run.effects.note(`workload ${place}`, false)
      }
    }
    const times = arrivalTimes(workload.arrivals, toMicros(workload.from ?? 0), random)
    const next = () => {
      const { value: time, done } = times.next()
      if (done || time > until) return
      run.laterIfRunning(time, () => {
        ask()
        next()
      })
    }
    next()
  }

  #closed(workload: ClosedWorkload, place: number, random: Random): void {
    const { run } = this
    const all = new NodeChooser(run, random).nodes(workload.to as never)
    const think = samplerOf(workload.think ?? 0)
    const from = toMicros(workload.from ?? 0)
    const until = toMicros(workload.until ?? Number.POSITIVE_INFINITY)
    const timeout = workload.patience === undefined ? undefined : toMicros(workload.patience)
    for (const node of all.slice(0, workload.clients)) {
      const known = this.clients[node]
      // Each loop has its own random numbers, so that its requests do not change the others.
      const own = run.random(`client ${run.memory.model.nodes[node].id}${known ? ` ${place}` : ''}`)
      const request = this.#requests(workload, place, own)
      const client = known ?? new Client(run, node)
      if (!known) this.#clientsInOrder.push((this.clients[node] = client))
      client.think({ from, until, timeout, think: () => toMicros(think(own)), request: () => request(node) })
    }
  }

  /** Creates a function that makes the next request for a node. */
  #requests({ event, keys }: Workload, workload: number, random: Random): (node: number) => PreparedRequest {
    const subject = `workload ${workload}` as const
    const { run } = this
    const key = keySamplerOf(keys)
    let number = 0
    return (node) => {
      const to = run.memory.model.nodes[node].id
      const request: Request = { number: number++, key: key(random), chance: random.unit(), to }
      const place = this.#count++
      const made =
        run.requests?.[place] ??
        (typeof event === 'function' ? (event as (request: Request) => EventObject)(request) : event)
      if (typeof (made as EventObject | undefined)?.type !== 'string') {
        throw new OptionError(
          'The event of a workload must be an object with a type, as in { type: "..." }, or a function that returns one.',
        )
      }
      // Only a short run is repeated, unless its pictures are needed.
      if (run.requests && (run.log.recorded || run.setting.protocol.picture)) run.requests[place] = made as EventObject
      return {
        event: made as EventObject,
        give(ticket) {
          run.asked = run.log.recorded && { workload, key: request.key, chance: request.chance }
          run.give(node, made as EventObject, { onTaken: run.effects.due(subject) }, ticket)
          run.asked = undefined
        },
      }
    }
  }
}

/** Times of the requests, in microseconds. */
function* arrivalTimes(arrivals: Arrivals, from: number, random: Random): Generator<number, undefined> {
  let time = from
  switch (arrivals.kind) {
    case 'poisson': {
      const pause = samplerOf({ kind: 'exponential', mean: msPerSecond / arrivals.perSecond })
      for (;;) yield (time += toMicros(pause(random)))
    }
    case 'constant':
      // Multiply instead of summing the intervals, so that rounding errors do not accumulate.
      for (let number = 1; ; number++) yield from + toMicros((number * msPerSecond) / arrivals.perSecond)
    case 'bursts': {
      const pause = samplerOf(arrivals.every)
      const size = samplerOf(arrivals.size)
      // Bursts may overlap, so the end of one may have to wait for the next.
      let left: number[] = []
      for (;;) {
        time += Math.max(1, toMicros(pause(random)))
        const count = Math.round(size(random))
        const burst = Array.from({ length: count }, () => time + toMicros(arrivals.spread * random.unit()))
        const all = [...left, ...burst].sort((a, b) => a - b)
        left = all.filter((each) => each > time)
        yield* all.slice(0, all.length - left.length)
      }
    }
    case 'diurnal': {
      // Thinning (Lewis and Shedler 1979): requests are drawn at the highest rate, and each is kept with the
      // probability `rate / high`.
      const { low, high, period } = arrivals
      const pause = samplerOf({ kind: 'exponential', mean: msPerSecond / high })
      for (;;) {
        time += toMicros(pause(random))
        const phase = (time - from) / toMicros(period)
        const rate = low + (high - low) * rise(phase - Math.floor(phase))
        if (random.unit() * high < rate) yield time
      }
    }
    case 'trace':
      for (const each of [...arrivals.times].sort((a, b) => a - b)) yield from + toMicros(each)
  }
  return undefined
}

/**
 * Rises from 0 at the start of a period to 1 in its middle, and falls back. Each half consists of parabolas, because
 * they are exact on every machine; they differ from a sine by less than 6%.
 */
function rise(phase: number): number {
  const x = phase < 0.5 ? 2 * phase : 2 - 2 * phase
  return x < 0.5 ? 2 * x * x : 1 - 2 * (1 - x) * (1 - x)
}
