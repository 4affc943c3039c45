/** Generates the requests of workloads, and sends them to nodes. */

import type { EventObject } from 'xstate'
import {
  type Arrivals,
  type ClosedWorkload,
  idsByRole,
  type OpenWorkload,
  type Request,
  type Workload,
} from '../../../../protocols/model/index.js'
import { truthOf } from '../../../../protocols/model/results.js'
import { eventsFor } from '../../../../protocols/model/roles/anyNode.js'
import { toJson } from '../../../common/wire/text/json.js'
import { evaluate } from '../../../engine/confinement/index.js'
import { type FirstSteps, keyOf } from '../../../engine/following/index.js'
import type { Random } from '../../../engine/search/index.js'
import { keySamplerOf, samplerOf } from '../chance/sampling.js'
import { NodeChooser } from '../faults/nodeChooser.js'
import { OptionError } from '../optionError.js'
import type { Asked, EventLog } from '../record/eventLog.js'
import { toMicros, toMillis } from './time.js'
import type { OpenWorld, VisibleWorld } from './world.js'

/** Milliseconds per second, for rates. */
const msPerSecond = 1000
/** How many times per run a waiting input polls its `when` condition. */
const pollsPerRun = 200

/** The part of `Run` that workloads use. */
interface ServedWorld extends OpenWorld, VisibleWorld {
  /** Request that a workload is giving to a node. Set only if the run is recorded. */
  asked: Asked | undefined
  /** For each node: a callback for when the node emits the response to an operation. */
  readonly onAnswer: (((now: number) => void) | undefined)[]
  readonly log: EventLog
  /** See `requests` in `RunData`. */
  readonly requests: EventObject[] | undefined
  readonly prefix: FirstSteps | undefined
}

export class Workloads {
  /** Number of requests of all workloads. */
  #count = 0

  constructor(readonly run: ServedWorld) {}

  start(): void {
    const { setting } = this.run
    const { workload } = setting.options
    if (workload === undefined) this.#inputs()
    for (const [number, each] of [workload ?? []].flat().entries()) {
      const random = this.run.random(`workload ${number}`)
      if ((each as Workload).kind === 'open') this.#open(each as OpenWorkload, number, random)
      else this.#closed(each as ClosedWorkload, number, random)
    }
  }

  /**
   * Gives the protocol's own inputs to random nodes of their role at random times, each as often as the protocol
   * allows.
   */
  #inputs(): void {
    const { run } = this
    const { protocol, duration } = run.setting
    const random = run.random('inputs')
    const ids = idsByRole(protocol)
    for (const [role, inputs] of Object.entries(protocol.inputs)) {
      const nodes = run.memory.model.nodes.flatMap((node, number) => (node.role === role ? [number] : []))
      for (const { event, max, when } of inputs) {
        const isAllowed =
          when && (() => evaluate(`the condition of input ${event.type}`, () => truthOf(when(run.view as never))))
        const events = eventsFor(event, ids)
        // Unbounded inputs come once per second on average.
        const count =
          max === 'unbounded' ? Math.ceil(toMillis(duration) / msPerSecond) : max - this.#givenBefore(nodes, events)
        for (let i = 0; i < count; i++) {
          const time = Math.floor(random.unit() * duration)
          const first = random.below(nodes.length)
          const order = events.length > 1 ? random.shuffled(events.length) : [0]
          const give = () => {
            if (isAllowed && !isAllowed()) {
              // The input waits for its condition.
              const next = run.now + Math.ceil(duration / pollsPerRun)
              if (next < duration) run.later(next, give)
              return
            }
            // If a node refuses the input, the next node of the role gets it. If all do, another payload is tried.
            order.some((drawn) =>
              nodes.some((_, k) => run.give(nodes[(first + k) % nodes.length], events[drawn], isAllowed)),
            )
          }
          run.later(time, give)
        }
      }
    }
  }

  /** How often has the prefix given one of these events to one of these nodes? */
  #givenBefore(nodes: readonly number[], events: readonly EventObject[]): number {
    const { prefix, memory } = this.run
    if (!prefix) return 0
    const keys = nodes.flatMap((node) => events.map((event) => keyOf(memory.model.nodes[node].id, toJson(event))))
    return prefix.steps.filter(
      ({ action }) => action.type === 'input' && keys.includes(keyOf(action.node, action.event)),
    ).length
  }

  #open(workload: OpenWorkload, place: number, random: Random): void {
    const { run } = this
    const chooser = new NodeChooser(run, random, 'workload.to')
    const request = this.#requests(workload, place, random)
    const until = Math.min(run.setting.duration, toMicros(workload.until ?? Number.POSITIVE_INFINITY))
    const ask = () => {
      const asked = chooser.nodes(workload.to as never)
      const up = asked.filter((node) => run.isUp(node))
      // Always draw this number, so that later requests do not depend on which nodes are up.
      const chance = random.unit()
      if (up.length > 0) request(up[Math.floor(chance * up.length)])
      else run.ledger.withoutReceiver(run.ledger.offer())
    }
    const times = arrivalTimes(workload.arrivals, toMicros(workload.from ?? 0), random)
    const next = () => {
      const { value: time, done } = times.next()
      if (done || time > until) return
      run.later(time, () => {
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
    const until = Math.min(run.setting.duration, toMicros(workload.until ?? Number.POSITIVE_INFINITY))
    const patience = workload.patience === undefined ? undefined : toMicros(workload.patience)
    for (const client of all.slice(0, workload.clients)) {
      // Each client has its own random numbers, so that requests of one client do not change the others.
      const own = run.random(`client ${run.memory.model.nodes[client].id}`)
      const request = this.#requests(workload, place, own)
      let round = 0
      const again = (now: number) => {
        const mine = ++round
        const time = now + Math.max(1, toMicros(think(own)))
        if (time > until) return
        run.later(time, () => {
          if (mine !== round) return
          const taken = request(client)
          // A client that is down or busy asks again later.
          if (!taken) run.later(run.now + toMicros(msPerSecond / 10), () => mine === round && again(run.now))
          else if (patience !== undefined) run.later(run.now + patience, () => mine === round && again(run.now))
        })
      }
      run.onAnswer[client] = again
      again(from)
    }
  }

  /** Creates a function that gives the next request to a node and returns whether the node takes it. */
  #requests({ event, keys }: Workload, workload: number, random: Random): (node: number) => boolean {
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
      if (run.requests && run.log.recorded) run.requests[place] = made as EventObject
      run.asked = run.log.recorded && { workload, key: request.key, chance: request.chance }
      const isTaken = run.give(node, made as EventObject, undefined, run.ledger.offer())
      run.asked = undefined
      return isTaken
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
      for (;;) {
        time += Math.max(1, toMicros(pause(random)))
        const count = Math.round(size(random))
        const burst = Array.from({ length: count }, () => time + toMicros(arrivals.spread * random.unit()))
        yield* burst.sort((a, b) => a - b)
        time = Math.max(time, burst.at(-1) ?? time)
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
