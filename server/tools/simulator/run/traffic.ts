/** Messages and inputs on their way: from the sender over a link to the receiver's queue, and into its machine. */

import type { EventObject } from 'xstate'
import { refuseUndeclaredDuplicate } from '../../../../protocols/model/roles/asyncRoles.js'
import { clockReads } from '../../../engine/confinement/index.js'
import type { Random } from '../../../engine/search/index.js'
import {
  ActionKind,
  type FaultsInForce,
  isKeptOut,
  type LossCause,
  nowhere,
  type Step,
} from '../../../engine/semantics/index.js'
import type { Choices } from '../chance/choices.js'
import { type Sampler, samplerOf } from '../chance/sampling.js'
import { Counter } from '../metrics/counters.js'
import type { Ticket } from '../metrics/entries.js'
import type { Ledger } from '../metrics/ledger.js'
import type { Meter } from '../metrics/meter.js'
import type { EventLog } from '../record/eventLog.js'
import type { Film, UnderWay } from '../record/film.js'
import type { Setting } from '../setting.js'
import { Flights, Lanes, noCopy } from './flights.js'
import { Links, lostOnTheWay } from './links.js'
import { joined, type StepCache } from './memory.js'
import { Sockets, type SocketWorld } from './sockets.js'
import { Station } from './stations.js'
import { toMicros } from './time.js'
import type { Giver } from './world.js'

/** The part of `Run` that traffic uses. */
export interface ConnectedWorld extends SocketWorld {
  readonly choices: Choices
  readonly log: EventLog
  readonly meter: Meter | undefined
  readonly ledger: Ledger
  readonly film: Film | undefined
  readonly workloads: { readonly clients: readonly ({ released(): void } | undefined)[] }
  /** Applies a step to its node and the network, and judges the result. */
  apply(node: number, step: Step, kind: number, a: number, b: number): void
  isAbsent(node: number): boolean
  readonly presence: { obey(node: number, deliver: () => void): void }
  /** Gives an input to a node's machine. */
  given(node: number, input: number, giver?: Giver, ticket?: Ticket, arrival?: number): boolean
  /** Virtual time at which a node's clock reaches its next whole millisecond. */
  nextReading(node: number): number
}

/** If connections overlap, an end takes up to this many latencies to learn of a break, so its peer may be faster. */
const maxLatenciesToLearn = 10

export class Traffic {
  readonly flights = new Flights()
  readonly links: Links
  /** `undefined` if the network has no connections. */
  readonly sockets: Sockets | undefined
  readonly stations: readonly Station[]
  /** Number of messages that were intercepted, and that no crash or partition could have lost. */
  interceptions = 0
  /** Remaining loss budget for unreachable receivers, if the fault itself loses nothing. After that, messages wait. */
  #losses: number
  /** True if the declared faults lose messages, whatever the budget. */
  readonly #faultsLose: boolean
  readonly #faultsInForce: FaultsInForce = {
    isDown: (node) => !this.run.memory.model.localStates.all[this.run.state[node]].isReachable,
    isCut: (from, to) => this.links.isCut(from, to, this.run.now),
  }
  /** By node: decides which of its messages a crash loses. Made at the node's first crash. */
  readonly #crashLosses: Random[] = []
  /** `undefined` if messages may overtake each other. */
  readonly #lanes: Lanes | undefined
  /** Slots of messages whose service time is over, but that wait for an earlier message on their FIFO link. */
  readonly #handled = new Set<number>()
  /** Nodes whose deferred messages are retried when their clocks advance. */
  readonly #retrying = new Set<number>()
  /** True if a message that would not change its receiver stays in flight. */
  readonly #keeps: boolean
  /** For each receiver: the messages that cannot be delivered yet, as slots of `Flights`. */
  readonly #parked: Set<number>[]
  readonly #latency: readonly Random[]
  readonly #service: readonly Random[]
  /** Time at which each message or input reached its node, by its slot in `Flights`. */
  readonly #arrivedAt: number[] = []
  /** For each queued input, by its slot in `Flights`: who follows it. */
  readonly #givers: (Giver | undefined)[] = []
  /** Likewise: its entry in the ledger, if it is a request. */
  readonly #tickets: (Ticket | undefined)[] = []
  /** Draws the latency of messages that are sent before the network is stable. */
  readonly #early: Sampler

  constructor(readonly run: ConnectedWorld) {
    const { setting, memory } = run
    const { protocol, options } = setting
    const { nodes } = memory.model
    const isFifo = protocol.network.order === 'fifo'
    this.links = new Links(setting)
    this.stations = nodes.map((node) => new Station(setting.nodeOptions(node), setting.hasDeclaredQueue(node)))
    this.#losses = lossesOf(setting)
    this.#faultsLose = memory.model.losses.areAny && options.network?.unreachable !== 'wait'
    this.#lanes = isFifo ? new Lanes() : undefined
    this.sockets =
      memory.model.connections &&
      new Sockets(run, {
        flights: this.flights,
        slotsOf: (from, to) => this.#laneOf(from, to)!,
        notify: (notice) => this.#notify(notice),
        discard: (slot) => this.#discard(slot),
        replace: (slot) => this.#replace(slot),
      })
    this.#keeps = protocol.network.unhandled === 'keep'
    this.#parked = nodes.map(() => new Set())
    this.#latency = nodes.map(({ id }) => run.random(`latency ${id}`))
    this.#service = nodes.map(({ id }) => run.random(`service ${id}`))
    this.#early = samplerOf({ kind: 'exponential', mean: 10 * (setting.delta ?? 0) })
  }

  send(envelope: number): void {
    const { flights, links } = this
    const { memory, meter, now, isInPrefix } = this.run
    memory.register(envelope)
    const { from, to } = memory.model.envelopes.all[envelope]
    if (memory.model.envelopes.entering(envelope) === nowhere) return
    const bytes = memory.bytesOf[envelope]
    const random = this.#latency[from]
    const { slowness, card } = this.stations[from]
    const left = card && from !== to ? card.sent(bytes, now) : now
    const arrive = this.stations[to].card && from !== to ? this.#reachCard : this.arrive
    const drawn = links.arrival(from, to, bytes, left, slowness, random)
    const arrival = this.#bounded(drawn === lostOnTheWay && isInPrefix ? this.#plainArrival(from, to) : drawn, random)
    const slot = flights.add(envelope, to, now)
    const { causalities } = this.run.setting.watchers
    causalities?.sent(slot, from)
    this.run.ledger.sent(slot)
    meter?.messages?.sent(memory.typeOf[envelope], bytes, from, to)
    if (this.sockets?.carries(slot)) {
      this.#lanes!.add(slot, from * this.stations.length + to)
      if (arrival === lostOnTheWay) this.lose(slot)
      else this.#schedule(arrive, arrival, slot)
      this.sockets.afterSending(envelope)
      return
    }
    if (arrival === lostOnTheWay) {
      this.lose(slot)
      return
    }
    this.#lanes?.add(slot, from * this.stations.length + to)
    this.#schedule(arrive, arrival, slot)
    if (isInPrefix || !links.duplicates(from, to, this.run.now, random)) return
    refuseUndeclaredDuplicate(this.run.setting.protocol)
    const again = links.arrival(from, to, bytes, left, slowness, random)
    if (again === lostOnTheWay) return
    const otherCopy = flights.add(envelope, to, now)
    causalities?.sent(otherCopy, from)
    this.run.ledger.sent(otherCopy)
    flights.otherCopy[otherCopy] = slot
    flights.otherCopy[slot] = otherCopy
    meter?.count(Counter.duplicated)
    this.run.effects.note('fault duplication')
    this.#lanes?.add(otherCopy, from * this.stations.length + to)
    this.#schedule(arrive, again, otherCopy)
  }

  /** Messages take their turns at the receiver's network card in the order in which they reach it. */
  #reachCard(slot: number): void {
    const { flights, run } = this
    const bytes = run.memory.bytesOf[flights.envelope[slot]]
    this.#schedule(this.arrive, this.stations[flights.to[slot]].card!.received(bytes, run.now), slot)
  }

  /** Sends the notice of a broken connection. It takes the latency of its link, but none of the link's faults. */
  #notify(notice: number): void {
    const { memory, meter, now } = this.run
    memory.register(notice)
    const { from, to } = memory.model.envelopes.all[notice]
    const slot = this.flights.add(notice, to, now)
    meter?.messages?.sent(memory.typeOf[notice], 0, from, to)
    this.run.setting.watchers.causalities?.sent(slot, from)
    this.run.ledger.sent(slot)
    this.#lanes!.add(slot, from * this.stations.length + to)
    const latencies = this.sockets!.overlaps(slot) ? 1 + (maxLatenciesToLearn - 1) * this.#latency[from].unit() : 1
    this.#schedule(this.arrive, now + Math.round(latencies * (this.#plainArrival(from, to) - now)), slot)
  }

  /** Marks a notice as replaced. Nothing is written to that connection any more, so half of these never arrive. */
  #replace(slot: number): void {
    const { memory } = this.run
    const notice = memory.model.envelopes.replaced(this.flights.envelope[slot])
    memory.register(notice)
    this.flights.envelope[slot] = notice
    if (this.#latency[memory.model.envelopes.all[notice].from].unit() < 0.5) this.flights.version[slot]++
  }

  #plainArrival(from: number, to: number): number {
    return this.run.now + toMicros(samplerOf(this.links.rulesOf(from, to).latency!)(this.#latency[from]))
  }

  /** Loses a message of a broken connection, wherever it waits. This is not a step of its own. */
  #discard(slot: number): void {
    const to = this.flights.to[slot]
    const { waiting, served } = this.stations[to]
    this.#parked[to].delete(slot)
    this.#removeLost(slot)
    if (served.delete(slot)) this.#serveNext(to)
    else if (waiting.includes(slot)) {
      waiting.splice(waiting.indexOf(slot), 1)
      this.run.meter?.queues?.changed(to, waiting.length, served.size, this.run.now)
    }
  }

  /** Handles a message that reaches its receiver. @param slot its index in `Flights` */
  arrive(slot: number): void {
    const { memory, now } = this.run
    const { from, to, order, isNotice } = memory.model.envelopes.all[this.flights.envelope[slot]]
    const passage = this.links.passage(from, to, now)
    if (isNotice) this.#deliver(slot)
    else if (passage === 'lose' || (this.#faultsLose && isKeptOut(this.#causeOfLoss(slot)))) this.lose(slot)
    else if (passage === 'wait') this.#hold(slot, this.#waits())
    else if (order) this.run.presence.obey(to, () => this.#deliver(slot))
    else if (!this.run.isUp(to)) this.#hold(slot, this.#waitsFor(to))
    else if (this.stations[to].takesTime && !this.#handled.has(slot) && !this.run.isInPrefix) this.#queueUp(slot)
    else this.#deliver(slot)
  }

  /** Queues an input at a node that takes time to handle it. @param input id in the step cache */
  give(node: number, input: number, giver: Giver | undefined, ticket: Ticket | undefined): void {
    const slot = this.flights.add(~input, node, this.run.now)
    this.#givers[slot] = giver
    this.#tickets[slot] = ticket
    this.#queueUp(slot)
  }

  /** Called when a slot's service time ends: passes its message or input to the machine. */
  served(slot: number): void {
    const { flights, run } = this
    const to = flights.to[slot]
    const station = this.stations[to]
    const takesPlace = !station.aside.delete(slot)
    if (takesPlace) {
      station.served.delete(slot)
      if (run.meter?.warm) run.meter.queues?.stayed(to, run.now - this.#arrivedAt[slot])
      if (!this.#keeps) this.#serveNext(to)
    }
    const envelope = flights.envelope[slot]
    if (envelope >= 0) {
      if (this.#isBlocked(slot)) this.#handled.add(slot)
      this.#deliver(slot, this.#arrivedAt[slot])
    } else {
      flights.remove(slot)
      const giver = this.#givers[slot]
      if (giver?.isAllowed?.() ?? true) run.given(to, ~envelope, giver, this.#tickets[slot], this.#arrivedAt[slot])
    }
    // The node's new state decides which message it can handle next.
    if (takesPlace && this.#keeps) this.#serveNext(to)
  }

  /** Slots of the messages that nodes are serving, or have in their queues. */
  get queued(): number[] {
    const slots = this.stations.flatMap(({ served, aside, waiting }) => [...served, ...aside, ...waiting])
    return slots.filter((slot) => this.flights.envelope[slot] >= 0)
  }

  /** Slots of all messages, in the order of sending. */
  get oldestFirst(): number[] {
    const { flights } = this
    const slots = [...flights.slots()].filter((slot) => flights.envelope[slot] >= 0)
    return slots.sort((one, other) => flights.since[one] - flights.since[other] || one - other)
  }

  /** Loses a message that travels or waits, but is in no queue. Unless a fault allows that, it spends the budget. */
  intercept(slot: number): void {
    this.#parked[this.flights.to[slot]].delete(slot)
    if (!this.#causeOfLoss(slot)) {
      this.interceptions++
      this.#losses = Math.max(0, this.#losses - 1)
    }
    this.lose(slot)
  }

  /** Lets such a message arrive later. @param by microseconds */
  delay(slot: number, by: number): void {
    const { flights } = this
    this.#parked[flights.to[slot]].delete(slot)
    flights.version[slot]++
    this.#schedule(this.arrive, Math.max(flights.due[slot], this.run.now) + by, slot)
  }

  /** Takes a message out of the network. */
  lose(slot: number): void {
    if (this.sockets?.carries(slot)) {
      this.sockets.breakAt(slot)
      return
    }
    const { flights, run } = this
    const envelope = flights.envelope[slot]
    const otherCopy = flights.otherCopy[slot]
    const cause = run.log.recorded && this.#causeOfLoss(slot)
    this.#removeLost(slot)
    run.effects.note('fault loss')
    run.log.note(ActionKind.lose, run.now, flights.to[slot], run.memory.hashOf[envelope])
    // If one of two copies is lost, the other one is an ordinary message, and nothing is recorded.
    if (otherCopy !== noCopy) flights.otherCopy[otherCopy] = noCopy
    else {
      this.#record('lose', envelope, 0, cause)
      run.memory.model.envelopes.release(envelope)
    }
  }

  #removeLost(slot: number): void {
    const { memory, meter, film } = this.run
    const envelope = this.flights.envelope[slot]
    const { from, to } = memory.model.envelopes.all[envelope]
    this.#remove(slot)
    meter?.deliveries?.lost(slot, memory.typeOf[envelope])
    film?.message(1, memory.typeOf[envelope], from, to, slot)
  }

  /** Clears the queue of a node that has crashed or left. Its messages wait or are lost; its inputs are dropped. */
  crashed(node: number): void {
    const station = this.stations[node]
    // The node's state does not show the crash yet.
    const crash: FaultsInForce = { isDown: (each) => each === node && !this.run.isAbsent(node), isCut: () => false }
    for (const slot of [...station.served, ...station.aside, ...station.waiting]) {
      if (this.flights.envelope[slot] < 0) this.#dropInput(slot)
      else if (this.#faultsLose && isKeptOut(this.#causeOfLoss(slot, crash))) {
        // The message arrives again when the node is down, so that its loss follows the crash, as in a check.
        this.flights.version[slot]++
        this.#schedule(this.arrive, this.run.now, slot)
      } else if (this.#waitsFor(node)) {
        // Invalidate the scheduled end of service: the message is served from the beginning after the restart.
        this.flights.version[slot]++
        this.#park(slot)
      } else this.lose(slot)
    }
    for (const slot of this.#parked[node]) this.#handled.delete(slot)
    station.served.clear()
    station.aside.clear()
    station.waiting.length = 0
    this.run.meter?.queues?.changed(node, 0, 0, this.run.now)
  }

  /**
   * Loses some of the messages that a node had in flight when it crashed. Each crash draws its own rate, so that even a
   * large broadcast is sometimes lost or delivered in full. A message that has reached its receiver's queue is safe.
   */
  loseSentBy(node: number): void {
    if (!this.#faultsLose) return
    const { flights, run } = this
    const { envelopes, nodes } = run.memory.model
    const random = (this.#crashLosses[node] ??= run.random(`crash losses ${nodes[node].id}`))
    const rate = random.unit()
    const queued = new Set(this.queued)
    const sent = this.oldestFirst.filter((slot) => envelopes.all[flights.envelope[slot]].from === node)
    // Slots that are reused do not keep the order of one step's messages, but the lanes do.
    const links = [...Map.groupBy(sent, (slot) => flights.to[slot])].map(
      ([to, slots]) => this.#laneOf(node, to) ?? slots,
    )
    for (const slot of links.flatMap((link) => link.toReversed()))
      if (!queued.has(slot) && this.#causeOfLoss(slot) === 'sender' && random.unit() < rate) this.intercept(slot)
  }

  /** Retries deferred messages, because the node may handle them in its new state. */
  moved(node: number): void {
    if (this.#keeps) this.release(node)
  }

  /** Retries the arrival of all messages that are parked for a node. */
  release(node: number): void {
    const parked = this.#parked[node]
    if (parked.size === 0) return
    for (const slot of parked) this.#schedule(this.arrive, this.run.now, slot)
    parked.clear()
  }

  releaseAll(): void {
    for (let node = 0; node < this.stations.length; node++) this.release(node)
  }

  /** Translates the ids of messages and inputs into those of a renewed step cache. */
  renew(old: StepCache, fresh: StepCache): void {
    const { flights } = this
    for (const slot of flights.slots()) {
      const envelope = flights.envelope[slot]
      if (envelope < 0) {
        flights.envelope[slot] = ~fresh.input(old.inputs[~envelope])
        continue
      }
      const { from, to, sent } = old.model.envelopes.all[envelope]
      const number = fresh.model.envelopes.intern(from, to, sent)
      flights.envelope[slot] = number
      fresh.register(number)
    }
  }

  /** Schedules the arrival of a message, or the end of its service time. Nothing happens if its slot is outdated. */
  #schedule(handle: (slot: number) => void, time: number, slot: number): void {
    const version = this.flights.version[slot]
    if (handle !== this.served) this.flights.due[slot] = time
    this.run.later(time, () => {
      if (this.flights.version[slot] === version) handle.call(this, slot)
    })
  }

  /** Before stabilisation a message may take any time, but it arrives at most delta after stabilisation. */
  #bounded(arrival: number, random: Random): number {
    const { now, setting } = this.run
    if (arrival === lostOnTheWay || now >= setting.stable) return arrival
    const bound = setting.stable + toMicros((setting.delta as number) * random.unit())
    return Math.min(bound, Math.max(arrival, now + toMicros(this.#early(random))))
  }

  #queueUp(slot: number): void {
    const { flights, run } = this
    const to = flights.to[slot]
    const station = this.stations[to]
    if (this.#isOfNoUse(slot)) {
      this.#park(slot)
      return
    }
    const event = this.#eventOf(slot)
    this.#arrivedAt[slot] = run.now
    if (station.isBeside(event.type, flights.envelope[slot] < 0)) {
      station.aside.add(slot)
      this.#schedule(this.served, run.now + station.serviceTime(event, this.#service[to]), slot)
      return
    }
    if (station.served.size < station.concurrency && station.waiting.length === 0) this.#serve(slot, station)
    else if (station.waiting.length < station.capacity) station.waiting.push(slot)
    else {
      const oldest = station.shedsOldest ? station.waiting.shift() : undefined
      if (oldest !== undefined) station.waiting.push(slot)
      this.#turnAway(oldest ?? slot)
    }
    run.meter?.queues?.changed(to, station.waiting.length, station.served.size, run.now)
  }

  #dropInput(slot: number): void {
    this.flights.remove(slot)
    this.#givers[slot]?.onDropped?.()
    this.run.ledger.refused(this.#tickets[slot])
  }

  #turnAway(slot: number): void {
    const { flights, run } = this
    const to = flights.to[slot]
    const envelope = flights.envelope[slot]
    run.meter?.count(Counter.turnedAway)
    run.meter?.queues?.turnedAway(to)
    if (envelope < 0) {
      this.#dropInput(slot)
      run.workloads.clients[to]?.released()
      return
    }
    this.lose(slot)
    const { refuse } = this.stations[to]
    if (refuse === undefined) return
    const { nodes, envelopes } = run.memory.model
    const event = { type: refuse, from: nodes[envelopes.all[envelope].from].id }
    run.later(run.now, () => {
      if (run.isUp(to)) run.given(to, run.memory.input(event))
    })
  }

  /** Serves the first queued message or input that the node can handle. */
  #serveNext(node: number): void {
    const station = this.stations[node]
    let next = station.waiting.shift()
    while (next !== undefined && this.#isOfNoUse(next)) {
      this.#park(next)
      next = station.waiting.shift()
    }
    if (next !== undefined) this.#serve(next, station)
    this.run.meter?.queues?.changed(node, station.waiting.length, station.served.size, this.run.now)
  }

  #serve(slot: number, station: Station): void {
    const { flights, run } = this
    const to = flights.to[slot]
    station.served.add(slot)
    if (run.meter?.warm) run.meter.queues?.waited(to, run.now - this.#arrivedAt[slot])
    this.#schedule(this.served, run.now + station.serviceTime(this.#eventOf(slot), this.#service[to]), slot)
  }

  /** Is this a message that would not change its node, and therefore stays in flight? */
  #isOfNoUse(slot: number): boolean {
    const envelope = this.flights.envelope[slot]
    if (!this.#keeps || envelope < 0) return false
    return this.#stepOn(slot, true).silent
  }

  /**
   * The receiver's step on a message. If it read its clock and deferred the message, retries when the clock advances.
   *
   * @param isTrial true if the step will not be applied
   */
  #stepOn(slot: number, isTrial = false): Step {
    const { flights, run } = this
    const to = flights.to[slot]
    const reads = clockReads()
    const envelope = flights.envelope[slot]
    const step = isTrial ? run.steps.tryMessage(to, envelope) : run.steps.onMessage(to, envelope)
    if (this.#keeps && step.silent && clockReads() !== reads && !this.#retrying.has(to)) {
      this.#retrying.add(to)
      run.later(run.nextReading(to), () => {
        this.#retrying.delete(to)
        this.release(to)
      })
    }
    return step
  }

  #eventOf(slot: number): EventObject {
    const envelope = this.flights.envelope[slot]
    const { inputs, model } = this.run.memory
    return envelope < 0 ? inputs[~envelope] : model.envelopes.all[envelope].event
  }

  #isBlocked(slot: number): boolean {
    return Boolean(this.#lanes?.isBlocked(slot)) && !this.sockets?.mayOvertake(slot)
  }

  #deliver(slot: number, arrival = this.run.now): void {
    const { flights, run } = this
    const { memory, meter, log } = run
    const envelope = flights.envelope[slot]
    const to = flights.to[slot]
    if (this.#isBlocked(slot)) {
      this.#park(slot)
      return
    }
    const step = this.#stepOn(slot)
    if (step.silent && this.#keeps) {
      this.#handled.delete(slot)
      this.#park(slot)
      return
    }
    const otherCopy = flights.otherCopy[slot]
    const kind = otherCopy === noCopy ? ActionKind.deliver : ActionKind.duplicate
    if (otherCopy !== noCopy) flights.otherCopy[otherCopy] = noCopy
    const noticesAhead = this.sockets?.beforeDelivery(slot)
    this.#remove(slot)
    if (meter) {
      meter.deliveries?.delivered(!step.isIgnored, slot)
      if (meter.transit && meter.warm) meter.transit.add((run.now - flights.since[slot]) / 1000)
    }
    run.setting.watchers.causalities?.received(slot, to)
    run.film?.message(0, memory.typeOf[envelope], memory.model.envelopes.all[envelope].from, to, slot)
    log.note(kind, run.now, to, memory.hashOf[envelope])
    this.#record(kind === ActionKind.deliver ? 'deliver' : 'duplicate', envelope, noticesAhead)
    if (memory.judge.judgesSteps && otherCopy === noCopy) memory.views.taken = joined(memory.views.taken, [envelope])
    run.ledger.delivering(slot, arrival)
    run.apply(to, step, kind, envelope, 0)
    if (otherCopy === noCopy) memory.model.envelopes.release(envelope)
  }

  /** Removes a message from the network, and retries the next one on its FIFO link if that was blocked behind it. */
  #remove(slot: number): void {
    this.flights.remove(slot)
    if (!this.#lanes) return
    if (this.#handled.size > 0) this.#handled.delete(slot)
    const next = this.#lanes.remove(slot, this.flights.envelope[slot] >= 0 && this.sockets?.overlaps(slot))
    if (next === undefined || !this.#parked[this.flights.to[next]].delete(next)) return
    this.#schedule(this.arrive, this.run.now, next)
  }

  #record(type: 'deliver' | 'duplicate' | 'lose', envelope: number, noticesAhead = 0, cause?: LossCause): void {
    const { log, memory, now } = this.run
    if (!log.recorded) return
    const { from, to, sent } = memory.model.envelopes.all[envelope]
    log.recorded.push({
      at: now,
      type,
      from,
      to,
      message: sent,
      ...(cause && { cause }),
      ...(noticesAhead > 0 && { noticesAhead }),
    })
  }

  /** The declared fault to which a check could lose this message now. */
  #causeOfLoss(slot: number, faults = this.#faultsInForce): LossCause | undefined {
    const { envelopes, losses } = this.run.memory.model
    const envelope = envelopes.all[this.flights.envelope[slot]]
    return losses.causeUnder(envelope, faults, this.#laneOf(envelope.from, envelope.to)?.at(-1) !== slot)
  }

  /** Slots of the messages of a FIFO link, oldest first; `undefined` if messages may overtake each other. */
  #laneOf(from: number, to: number): readonly number[] | undefined {
    return this.#lanes?.of(from * this.stations.length + to)
  }

  /** Messages in flight or waiting, for the playback of the run. */
  get underWay(): UnderWay[] {
    const { flights } = this
    const { envelopes } = this.run.memory.model
    return [...flights.slots()].flatMap((slot) => {
      const envelope = flights.envelope[slot]
      if (envelope < 0) return []
      const { from, to } = envelopes.all[envelope]
      return [{ type: this.run.memory.typeOf[envelope], from, to, since: flights.since[slot] }]
    })
  }

  /** Do messages wait for a node that is not up? An absent node never gets them, unless every message is kept. */
  #waitsFor(node: number): boolean {
    return this.run.isAbsent(node) ? this.#keeps : this.#waits()
  }

  /** Does a message that cannot reach its receiver wait? If not, it counts against the loss budget. */
  #waits(): boolean {
    if (this.#losses === 0) return true
    this.#losses--
    return false
  }

  #hold(slot: number, waits: boolean): void {
    if (waits) this.#park(slot)
    else this.lose(slot)
  }

  #park(slot: number): void {
    this.#parked[this.flights.to[slot]].add(slot)
  }
}

/** How many messages to unreachable receivers are lost before the rest wait. Default: the protocol's loss budget. */
function lossesOf({ options, protocol }: Setting): number {
  const { unreachable } = options.network ?? {}
  const { loss } = protocol.network
  if (unreachable === 'wait') return 0
  return unreachable === 'lose' || loss === 'unbounded' ? Number.POSITIVE_INFINITY : (loss?.max ?? 0)
}
