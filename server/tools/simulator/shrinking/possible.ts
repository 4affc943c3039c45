/**
 * Checks whether a short list of actions can be a complete run of the simulated world. That requires times for them
 * such that every message has a latency that its link allows, every timer is due, faults and requests follow their
 * distributions, and nothing else has to happen in between. For features that the check does not model (service times,
 * cut links, a timeline that has begun), the answer is no.
 */
import type { EventObject } from 'xstate'
import type { ClosedWorkload, Distribution, OpenWorkload, Workload } from '../../../../protocols/model/index.js'
import { appendTo } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { ActionKind, actorOf, anyTime, changeTimers, indexIn, type Step } from '../../../engine/semantics/index.js'
import { type Span, spanOf } from '../chance/sampling.js'
import { maxDown } from '../faults/chaos.js'
import type { Happening } from '../record/eventLog.js'
import { Links } from '../run/links.js'
import { toMicros } from '../run/time.js'
import type { Setting } from '../setting.js'
import type { Schedule } from './schedule.js'

/** Thrown if the check cannot tell that the actions are possible. */
class Unclear extends Error {}

const clear = <T>(value: T | undefined): T => {
  if (value === undefined) throw new Unclear()
  return value
}

const demand = (is: boolean): void => {
  if (!is) throw new Unclear()
}

/** Maximum number of actions that are checked, because the time of a check grows faster than their number. */
const maxActions = 300

/** @returns the time of each action, in microseconds; `undefined` if the actions are impossible or not covered */
export function momentsOf(
  setting: Setting,
  schedule: Schedule,
  actions: readonly Happening[],
): readonly number[] | undefined {
  if (actions.length === 0 || actions.length > maxActions) return undefined
  return unlessThrown(() => new Claim(setting, schedule, actions).moments(), Unclear)
}

/** Regenerates the events of the remaining requests, because an event may contain the count of earlier requests. */
export function renumbered({ options, memory }: Setting, actions: readonly Happening[]): readonly Happening[] {
  const workloads = [options.workload ?? []].flat() as Workload[]
  const counts = new Map<string, number>()
  return actions.map((action) => {
    if (action.type !== 'input' || !action.asked) return action
    const { workload, key, chance } = action.asked
    const { kind, event } = workloads[workload]
    if (typeof event !== 'function') return action
    const to = memory.model.nodes[action.node].id
    const who = kind === 'closed' ? `${workload} ${to}` : `${workload}`
    const number = counts.get(who) ?? 0
    counts.set(who, number + 1)
    return { ...action, event: (event as (request: object) => EventObject)({ number, key, chance, to }) }
  })
}

/** A timer that is set: the action that has set it, and the range of its duration. */
interface Pending {
  readonly since: number
  readonly span: Span
}

class Claim {
  readonly #times: Moments
  readonly #links: Links
  /** Position of the current action in `actions`, counted from 1; 0 is the start of the run. */
  #at = 0
  /** For each envelope: positions in `actions` (from 1) of the actions that sent its copies in flight. */
  readonly #sent = new Map<number, number[]>()
  readonly #timers: (Pending | undefined)[][]
  /** For each node that is down: position in `actions` (from 1) of its crash. */
  readonly #down = new Map<number, number>()
  readonly #requests: Requests
  #lastCrash = 0
  /** Nodes in the middle of a step. They send or crash before anything else happens, and without delay. */
  readonly #sending = new Set<number>()

  constructor(
    readonly setting: Setting,
    readonly schedule: Schedule,
    readonly actions: readonly Happening[],
  ) {
    const { protocol } = setting
    const { nodes } = schedule.model
    this.#times = new Moments(actions.length)
    this.#links = new Links(setting)
    this.#timers = nodes.map(() => [])
    this.#requests = new Requests(setting, schedule, this.#times)
    demand(protocol.timing.kind === 'asynchronous' && !protocol.faults.clockSkew && !protocol.network.connections)
    for (const node of nodes) {
      const { service, bandwidth, clock } = setting.nodeOptions(node)
      demand(service === undefined && bandwidth === undefined)
      demand(clock?.drift === undefined || typeof clock.drift === 'number')
    }
  }

  moments(): readonly number[] {
    const { schedule, actions } = this
    for (const [node, step] of schedule.start().entries()) this.#stepped(node, step)
    for (const [place, action] of actions.entries()) {
      const { coded, step } = clear(schedule.take(action))
      const { kind, a, b } = coded
      this.#at = place + 1
      if (this.#sending.size === 0) this.#times.atLeast(place, this.#at, this.#isLostWithSender(action) ? 0 : 1)
      else {
        demand((kind === ActionKind.timer || kind === ActionKind.crash) && this.#sending.has(a))
        this.#times.within(place, this.#at, { least: 0, most: 0 })
      }
      this.#act(action, kind, a, indexIn(b))
      if (step) this.#stepped(actorOf(schedule.model, kind, a), step)
    }
    this.#end()
    return clear(this.#times.earliest()).slice(1)
  }

  #act(action: Happening, kind: number, a: number, b: number): void {
    const at = this.#at
    switch (kind) {
      case ActionKind.deliver:
      case ActionKind.duplicate:
      case ActionKind.lose: {
        const { from, to } = this.schedule.model.envelopes.all[a]
        const sent = clear(this.#sent.get(a))
        if (this.#isLostWithSender(action)) {
          this.#times.within(clear(this.#down.get(from)), at, { least: 0, most: 0 })
          this.#times.atMost(clear(sent.pop()), at, this.#latency(from, to).most)
          return
        }
        const { unreachable } = this.setting.options.network ?? {}
        const { loss = 0, duplication = 0 } = this.#links.rulesOf(from, to)
        // A node that is down loses a message when it arrives.
        const meetsCrash = 'cause' in action && action.cause === 'receiver' && unreachable !== 'wait'
        if (kind === ActionKind.lose && !meetsCrash) demand(loss > 0)
        else {
          demand(loss < 1 && (kind !== ActionKind.duplicate || duplication > 0))
          this.#times.within(sent[0], at, this.#latency(from, to))
        }
        if (kind !== ActionKind.duplicate) sent.shift()
        return
      }
      case ActionKind.timer: {
        const { since, span } = clear(this.#timers[a][b])
        // An actor's mutually exclusive outcomes share one drawn time, which only one of them carries.
        demand(span.least !== anyTime)
        this.#times.within(since, at, span)
        this.#timers[a][b] = undefined
        return
      }
      case ActionKind.input:
        this.#requests.made(a, at, action)
        return
      case ActionKind.crash:
        this.#crash(a)
        return
      case ActionKind.restart: {
        const down = clear(this.setting.options.chaos?.crash?.down)
        this.#times.within(clear(this.#down.get(a)), at, microsOf(down))
        this.#down.delete(a)
        return
      }
      default:
        throw new Unclear()
    }
  }

  /** Is this the loss of a message in the moment of its sender's crash? */
  #isLostWithSender(action: Happening): boolean {
    return 'cause' in action && action.cause === 'sender' && this.setting.options.network?.unreachable !== 'wait'
  }

  #crash(node: number): void {
    const { chaos = {} } = this.setting.options
    const { every } = clear(chaos.crash)
    const at = this.#at
    // The time to the first crash counts from the start of the random faults.
    const from = this.#lastCrash === 0 ? toMicros(chaos.from ?? 0) : 0
    const { least, most } = microsOf(every)
    this.#times.within(this.#lastCrash, at, { least: from + least, most: from + most })
    this.#times.atMost(0, at, toMicros(chaos.until ?? Number.POSITIVE_INFINITY))
    // Random crashes begin after the first steps.
    if (this.#sending.delete(node)) this.#times.atLeast(0, at, 1)
    this.#lastCrash = at
    this.#down.set(node, at)
    demand(this.#down.size <= maxDown(chaos, this.schedule.model.nodes))
    this.#requests.crashed(node)
    for (const timer of this.#timers[node]) this.#notYet(timer)
    this.#timers[node] = []
  }

  #stepped(node: number, { next, timers, sent, observed }: Step): void {
    const { drift = 0 } = this.setting.nodeOptions(this.schedule.model.nodes[node]).clock ?? {}
    const removed = changeTimers(this.#timers[node], timers, (delay) => {
      const { least, most } = microsOf(this.setting.delayRule(delay))
      const rate = 1 + (drift as number)
      return { since: this.#at, span: { least: Math.round(least / rate), most: Math.round(most / rate) } }
    })
    for (const timer of removed) this.#notYet(timer)
    this.#sending.delete(node)
    for (const [place, { held }] of this.schedule.model.localStates.all[next].timers.entries()) {
      if (held === undefined) continue
      this.#sending.add(node)
      this.#timers[node][place] = { since: this.#at, span: { least: 0, most: anyTime } }
    }
    for (const envelope of sent) appendTo(this.#sent, envelope, this.#at)
    if (observed.some(({ type }) => type === 'respond')) this.#requests.answered(node, this.#at)
  }

  /** Demands that nothing else had to happen before the last action. */
  #end(): void {
    const { chaos = {} } = this.setting.options
    const end = this.actions.length
    const { envelopes } = this.schedule.model
    for (const [envelope, times] of this.#sent) {
      const { from, to } = envelopes.all[envelope]
      for (const since of times) this.#before(since, end, this.#latency(from, to).most)
    }
    for (const timers of this.#timers) for (const timer of timers) this.#notYet(timer)
    for (const since of this.#down.values()) {
      if (chaos.crash?.down !== undefined) this.#before(since, end, microsOf(chaos.crash.down).most)
    }
    const from = toMicros(chaos.from ?? 0)
    for (const [fault, rule] of Object.entries(chaos)) {
      if (typeof rule !== 'object' || !('every' in rule)) continue
      const isCrash = fault === 'crash' && this.#lastCrash > 0
      this.#before(isCrash ? this.#lastCrash : 0, end, (isCrash ? 0 : from) + microsOf(rule.every).most)
    }
    this.#before(0, end, Math.min(this.setting.duration, this.#script()))
    this.#requests.end(end)
  }

  /** Time of the first entry in the timeline, in microseconds. */
  #script(): number {
    const { recorded, entries } = this.setting
    const moments = entries.map(({ moment }) => {
      if (moment.kind === 'when') throw new Unclear()
      return moment.kind === 'at' ? moment.time : moment.from + clear(spanOf(moment.period)).least
    })
    return toMicros(Math.min(Number.POSITIVE_INFINITY, ...moments, ...recorded.map(({ at }) => at)))
  }

  #latency(from: number, to: number): Span {
    const { latency, jitter = 0, bandwidth } = this.#links.rulesOf(from, to)
    demand(bandwidth === undefined)
    const [own, more] = [microsOf(clear(latency)), microsOf(jitter)]
    return { least: own.least + more.least, most: own.most + more.most }
  }

  #notYet(timer: Pending | undefined): void {
    if (timer && timer.span.most !== anyTime) this.#before(timer.since, this.#at, timer.span.most)
  }

  /** Requires moment `at` to come strictly less than `most` microseconds after moment `since`. */
  #before(since: number, at: number, most: number): void {
    this.#times.atMost(since, at, most - 1)
  }
}

/**
 * Requests of workloads. Clients of a closed workload wait for answers; requests of an open workload come by
 * themselves.
 */
class Requests {
  readonly #workloads: readonly Workload[]
  /**
   * By workload and client: action after which the next request comes; `undefined` while the client waits for an
   * answer.
   */
  readonly #since = new Map<string, number | undefined>()

  constructor(
    readonly setting: Setting,
    readonly schedule: Schedule,
    readonly times: Moments,
  ) {
    const { workload } = setting.options
    this.#workloads = [workload ?? []].flat() as Workload[]
    this.#workloads.forEach((each, place) => {
      const to = this.#nodesOf(each.to)
      demand(to.length > 0)
      if (each.kind === 'open') this.#since.set(`${place}`, 0)
      else {
        demand(each.patience === undefined)
        for (const node of to.slice(0, each.clients)) this.#since.set(`${place} ${node}`, 0)
      }
    })
  }

  made(node: number, at: number, action: Happening): void {
    if (this.setting.options.workload === undefined) return
    const { workload } = clear(action.type === 'input' ? action.asked : undefined)
    const each = this.#workloads[workload]
    const key = each.kind === 'open' ? `${workload}` : `${workload} ${node}`
    const since = clear(this.#since.get(key))
    this.times.within(since, at, this.#pause(each, since))
    this.#since.set(key, each.kind === 'open' ? at : undefined)
  }

  answered(node: number, at: number): void {
    for (const key of this.#since.keys()) if (key.endsWith(` ${node}`)) this.#since.set(key, at)
  }

  /** Gives up if the crashed node is a workload's client, because the check does not model that. */
  crashed(node: number): void {
    demand(![...this.#since.keys()].some((key) => key.endsWith(` ${node}`)))
  }

  end(end: number): void {
    for (const [key, since] of this.#since) {
      if (since === undefined) continue
      this.times.atMost(since, end, this.#pause(this.#workloads[Number.parseInt(key, 10)], since).most - 1)
    }
  }

  #pause(each: Workload, since: number): Span {
    const from = since === 0 ? toMicros(each.from ?? 0) : 0
    const { least, most } = each.kind === 'open' ? pauseOf(each) : microsOf((each as ClosedWorkload).think ?? 0)
    return { least: from + Math.max(1, least), most: from + Math.max(1, most) }
  }

  #nodesOf(to: unknown): number[] {
    return this.schedule.model.nodes.flatMap(({ id, role }, node) => (to === id || to === role ? [node] : []))
  }
}

/** Range of the pause between two requests of an open workload. */
function pauseOf({ arrivals }: OpenWorkload): Span {
  if (arrivals.kind !== 'poisson') throw new Unclear()
  return microsOf({ kind: 'exponential', mean: 1000 / arrivals.perSecond })
}

/** Range of a distribution in microseconds. @param distribution in milliseconds */
function microsOf(distribution: Distribution): Span {
  const { least, most } = clear(spanOf(distribution))
  return { least: toMicros(least), most: toMicros(most) }
}

// Moments with minimum and maximum times between them: a system of difference constraints (Bellman 1958), and its
// earliest solution.

interface Bound {
  readonly from: number
  readonly to: number
  /** Minimum time from `from` to `to`. */
  readonly least: number
}

class Moments {
  readonly #bounds: Bound[] = []

  /** @param count number of moments after moment 0, which is the start */
  constructor(readonly count: number) {}

  atLeast(from: number, to: number, time: number): void {
    this.#bounds.push({ from, to, least: time })
  }

  atMost(from: number, to: number, time: number): void {
    if (time < Number.POSITIVE_INFINITY) this.#bounds.push({ from: to, to: from, least: -time })
  }

  within(from: number, to: number, { least, most }: Span): void {
    this.atLeast(from, to, least)
    this.atMost(from, to, most)
  }

  /** Earliest times of all moments; `undefined` if the constraints contradict each other. */
  earliest(): readonly number[] | undefined {
    const times = new Array<number>(this.count + 1).fill(0)
    // Bellman-Ford: unless the constraints contradict each other, each pass fixes the time of at least one more moment.
    for (let round = 0; round <= this.count + 1; round++) {
      let hasChanged = false
      for (const { from, to, least } of this.#bounds) {
        if (times[from] + least <= times[to]) continue
        times[to] = times[from] + least
        hasChanged = true
      }
      if (times[0] > 0) return undefined
      if (!hasChanged) return times
    }
    return undefined
  }
}
