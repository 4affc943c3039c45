/**
 * The part of a random run in which things go wrong. It mostly delivers messages until none is left, so that elections
 * and commits come about, while a cut keeps some nodes out.
 */
import { minBy } from 'es-toolkit'
import { getOrMake } from '../../../common/util/collections.js'
import { ActionKind, isDelivery, isKeptOut, slot } from '../../semantics/index.js'
import type { Random } from '../random.js'
import { cutLink, isolateMinority, type NetworkCut, noCut } from './cuts.js'
import type { ExternalEventSource } from './eventSources.js'
import { FaultPlan } from './faultPlan.js'
import { type Rates, weights } from './rates.js'
import type { InFlightMessage } from './world/network.js'
import type { ChoicePicker } from './world/nodes.js'
import { awaitTimer, fireDue, takeOverdue } from './world/time.js'
import type { World } from './world/world.js'

/** Probabilities that all runs share. */
const fixedRates = {
  /** A node goes on with a step that a crash could break off. */
  sending: 0.9,
  /** A timer fires again if it has only counted, as one does that waits for some ticks. */
  counting: 0.7,
  /** Time passes for a random number of ticks, and not until the next timer. */
  anyWait: 0.1,
  /** A storm that goes on from another keeps its cut, and holds back a message that the other has not delivered. */
  keeping: 0.5,
}

const never = Number.POSITIVE_INFINITY

export class FaultPhase {
  /** The steps that machines have taken. */
  #now = 0
  #cut = noCut
  #lastNode = -1
  /** The cause, or the name of the timer, that came last. */
  #lastKind: ExternalEventSource | string | undefined
  /** What is tried first in the next step. */
  #followUp: (() => boolean) | undefined
  readonly #weights = new Map<ExternalEventSource | string, number>()
  readonly #isSlowType = new Map<string, boolean>()
  readonly #plan: FaultPlan
  /** Does only the plan spend the budget of losses? */
  readonly #savesLosses: boolean
  /** The node that the latest input or fault has hit, and when. */
  #focus = { node: -1, at: 0 }
  /** The causes that may come at any moment. */
  readonly #unplanned: readonly ExternalEventSource[]
  readonly #timeWeight: number
  readonly #pick: ChoicePicker

  /** @param length the number of steps over which it spreads its events */
  constructor(
    readonly world: World,
    readonly random: Random,
    sources: readonly ExternalEventSource[],
    readonly rates: Rates,
    readonly length: number,
  ) {
    this.#timeWeight = random.oneOf(weights.time)
    this.#pick = (options) => random.below(options)
    const isPlanned = ({ budget }: ExternalEventSource) => budget !== undefined && rates.eventTiming !== 'any'
    this.#unplanned = sources.filter((source) => !isPlanned(source))
    this.#plan = new FaultPlan(world, random, sources.filter(isPlanned), rates, length)
    this.#savesLosses = rates.eventTiming !== 'any' && Number.isFinite(world.budgetLeft(slot.loss))
    if (rates.cuts === 'often') this.#changeCut()
  }

  /** The type of the messages that arrive only if nothing else can happen. */
  starved: string | undefined
  /** Called after each step of a machine. */
  onStep: ((node: number) => void) | undefined

  get cut(): NetworkCut {
    return this.#cut
  }

  /** Goes on from the latest move of the world, which an earlier storm has taken under a cut. */
  resume(cut: NetworkCut): void {
    const { world, random } = this
    const last = world.moves.at(-1)
    this.#lastNode = last?.node ?? -1
    this.#focus = { node: this.#lastNode, at: 0 }
    if (random.draw(fixedRates.keeping)) this.#cut = cut
    else this.#changeCut()
    for (const flight of world.network.inboxes.flat())
      if (flight.origin !== last?.id && random.draw(fixedRates.keeping)) flight.dueAt = this.#later()
  }

  /** Takes some steps of machines. @returns `false` if the run cannot go on */
  run(steps: number): boolean {
    const { world } = this
    // Waiting and losing are no steps of machines, and may be all that is left.
    for (let [end, left] = [this.#now + steps, 4 * steps]; this.#now < end && left > 0; left--) {
      const { length } = world.moves
      world.nodes.pick = this.#pick
      if (world.isOver || !this.#step()) return false
      if (world.moves.length > length) this.#noteMove()
    }
    return !world.isOver
  }

  /** Takes a step that needs no waiting, and holds no message back. */
  takeDue(): boolean {
    const { world } = this
    return fireDue(world, world.setting.luck.pick) || this.#loseKeptOut() || this.#deliver(true)
  }

  #loseKeptOut(): boolean {
    const { world } = this
    if (!world.mayLoseToFault) return false
    const loses = (flight: InFlightMessage) => isKeptOut(world.lossCauseOf(flight)) && world.lose(flight)
    // A crash treats a whole inbox alike, and the backlog of a node that never restarts may be long.
    return world.network.inboxes.some((inbox) =>
      (world.hasBudget(slot.partition) ? inbox : inbox.slice(0, 1)).some(loses),
    )
  }

  #step(): boolean {
    const { random, rates, world } = this
    const followUp = this.#followUp
    this.#followUp = undefined
    if (followUp?.() || this.#continueSending() || this.#takePlanned(false)) return true
    if (random.draw(rates.spontaneousEvents / this.length) && this.#takeExternalEvent(false)) return true
    const isPreempted = random.draw(rates.preemption)
    if (!isPreempted && this.#deliver()) return true
    if (!isPreempted && rates.cuts === 'often' && random.draw(rates.cutAtRest)) this.#changeCut(-1)
    return this.#takeExternalEvent(true) || this.#deliver() || takeOverdue(world, this.#pick) || this.#forceProgress()
  }

  #forceProgress(): boolean {
    return this.#takePlanned(true) || this.#deliver(true)
  }

  #takePlanned(isIdle: boolean): boolean {
    return this.#plan.takeNext(this.#now, isIdle, this.#take)
  }

  #continueSending(): boolean {
    const node = this.#lastNode
    const place = node < 0 ? -1 : this.world.localOf(node).timerList.nextHeld
    return place >= 0 && this.random.draw(fixedRates.sending) && this.world.fire(node, place)
  }

  /** Delivers or loses a message. @param isIdle has it found nothing else to do, so that it holds no message back? */
  #deliver(isIdle = false): boolean {
    const { world, random, rates } = this
    const due = world.network.ready()
    let count = 0
    for (const flight of due) {
      if (flight.dueAt < 0 && this.#decideFate(flight)) return true
      const isHeld = flight.dueAt > this.#now || this.#cut.blocks(flight.from, flight.to)
      if (isHeld && flight.dueAt === 0 && this.#hitCut(flight)) return true
      if (!isHeld || isIdle) due[count++] = flight
    }
    due.length = count
    while (due.length > 0) {
      const [flight] = due.splice(this.#nextOf(due), 1)
      const mayWait = !isIdle && flight.dueAt <= 1 && random.draw(rates.deferIgnored)
      const how = mayWait ? 'unlessIgnored' : random.draw(rates.duplication) ? 'duplicate' : 'once'
      const isTaken = world.deliver(flight, how)
      if (how !== 'once') flight.dueAt = this.#later()
      if (isTaken) return true
    }
    return false
  }

  /** Decides the fate of a new message. @returns whether that was to lose it */
  #decideFate(flight: InFlightMessage): boolean {
    const { random, rates } = this
    const isSlow =
      rates.slowTypes > 0 && getOrMake(this.#isSlowType, flight.envelope.type, () => random.draw(rates.slowTypes))
    flight.dueAt = isSlow ? this.#later(1 / 2) : random.draw(rates.lateness) ? this.#later() : 0
    if (flight.envelope.type === this.starved) flight.dueAt = never
    return random.draw(rates.loss) && this.#lose(flight)
  }

  /** @returns whether the message is lost */
  #hitCut(flight: InFlightMessage): boolean {
    flight.dueAt = 1
    return this.random.draw(this.rates.lossAtCut) && this.#lose(flight)
  }

  #lose(flight: InFlightMessage): boolean {
    const isSaved = this.#savesLosses && !this.world.lossCauseOf(flight)
    if (!isSaved && this.world.lose(flight)) return true
    // Unless others wait behind it, a message that never arrives is as good as lost.
    if (this.world.model.mailboxes.discipline !== 'fifo') flight.dueAt = never
    return false
  }

  /** @param delay the longest, as a share of the run */
  #later(delay = this.rates.delay): number {
    return this.#now + 2 + this.random.below(Math.ceil(delay * Math.max(1, this.length)))
  }

  /** Index of the message whose turn it is. */
  #nextOf(due: readonly InFlightMessage[]): number {
    const { order } = this.rates
    if (order === 'sent') return due.indexOf(minBy(due, ({ age }) => age)!)
    let best = due.length > 1 ? this.random.below(due.length) : 0
    if (order === 'any') return best
    // The messages of one step have no order.
    for (let at = 0; at < due.length; at++)
      if (order === 'oldest' ? due[at].origin < due[best].origin : due[at].origin > due[best].origin) best = at
    return best
  }

  /** Takes an event that no message causes. @param withTimers may that be a timer, or the passing of time? */
  #takeExternalEvent(withTimers: boolean, onlyFaults = false): boolean {
    const { random } = this
    const sources = this.#unplanned.filter((source) => (source.isFault || !onlyFaults) && source.isPossible())
    const all = sources.map((source) => this.#weightOf(source, source.weights))
    if (withTimers) all.push(this.rates.timersInOrder || this.world.isTimed ? this.#timeWeight : 2)
    while (all.some((weight) => weight > 0)) {
      const at = random.weighted(all)
      all[at] = 0
      if (at === sources.length ? this.#timer() : this.#take(sources[at])) return true
    }
    return false
  }

  readonly #take = (source: ExternalEventSource): boolean => {
    const { random, rates, world } = this
    this.#loseToFaults()
    const isFollowUp = this.#focus.node >= 0 && this.#now - this.#focus.at <= world.model.nodes.length
    const aim =
      isFollowUp && random.draw(rates.targeting)
        ? this.#focus.node
        : random.draw(rates.targeting / 2)
          ? this.#lastNode
          : -1
    if (!source.take(aim)) return false
    this.#lastKind = source
    const { kind, node, flight } = world.moves.at(-1)!
    this.#focus = { node: flight?.from ?? node, at: this.#now }
    // The messages of a node that has just crashed would arrive before the next cause.
    if (kind === ActionKind.crash) this.#loseToFaults()
    if (kind === ActionKind.crash && random.draw(rates.instantRestart)) this.#followUp = () => world.restart(node)
    return true
  }

  /** A crash or a partition can lose messages only while it lasts. */
  #loseToFaults(): void {
    const { world, random, rates } = this
    if (!world.mayLoseToFault) return
    // The latest first, because the crash of a sender loses a suffix.
    for (const flight of world.network.inboxes.flat().reverse()) {
      if (flight.dueAt === 1 || !world.lossCauseOf(flight)) continue
      flight.dueAt = 1
      if (!world.isOver && random.draw(rates.lossAtCut)) world.lose(flight)
    }
  }

  #timer(): boolean {
    const { world, random } = this
    const mayWait = world.hasTicks && random.draw(fixedRates.anyWait)
    if (mayWait && this.#waitAnyTime()) return true
    const fireInTime = () => fireDue(world, this.#pick, random.below(world.model.nodes.length))
    const timersInOrder = world.isTimed || this.rates.timersInOrder
    if (timersInOrder && !random.draw(0.02)) {
      if (fireInTime()) return true
      // Without ticks, waiting is no move, and so nothing can come between it and the timer.
      if (awaitTimer(world) && (world.hasTicks || fireInTime())) return true
    }
    return this.#fireAny() || (world.hasTicks && takeOverdue(world, this.#pick)) || this.#waitAnyTime()
  }

  #waitAnyTime(): boolean {
    const { world, random } = this
    if (!world.hasTicks || (!world.model.times && world.alarms.slack === never && world.network.count === 0))
      return false
    const most = world.model.times ? 2 ** random.below(7) : 2
    return world.wait(world.model.clock!.ways.tick * (1 + random.below(most)))
  }

  /** Fires any timer that may fire, by the weight of its name. */
  #fireAny(): boolean {
    const { world, random, rates } = this
    const [nodes, places, all]: number[][] = [[], [], []]
    for (let node = 0; node < world.model.nodes.length; node++) {
      const { timers } = world.localOf(node)
      const factor = this.#cut.isOff(node) ? rates.timersBehindCut : 1
      for (let place = 0; place < timers.length; place++) {
        nodes.push(node)
        places.push(place)
        all.push(factor * this.#weightOf(timers[place].name, weights.timer))
      }
    }
    while (all.some((weight) => weight > 0)) {
      const at = random.weighted(all)
      all[at] = 0
      if (this.#fire(nodes[at], places[at])) return true
    }
    return false
  }

  #fire(node: number, place: number): boolean {
    const { world } = this
    const { name } = world.localOf(node).timers[place]
    if (!world.fire(node, place)) return false
    this.#lastKind = name
    if (world.step!.sent.length === 0 && this.random.draw(fixedRates.counting))
      this.#followUp = () => {
        const again = world.localOf(node).timers.findIndex((timer) => timer.name === name)
        return again >= 0 && this.#fire(node, again)
      }
    return true
  }

  #weightOf(kind: ExternalEventSource | string, among: readonly number[]): number {
    const weight = getOrMake(this.#weights, kind, () => this.random.oneOf(among))
    return kind === this.#lastKind ? weight * this.rates.repetition : weight
  }

  #noteMove(): void {
    const { world, rates, random } = this
    const { step, hasChangedState } = world
    if (!step) return
    const { kind, node } = world.moves.at(-1)!
    this.#now++
    this.#lastNode = node
    if (!step.silent && !world.isOver) this.onStep?.(node)
    const isProgress =
      step.observed.length > 0 ||
      kind === ActionKind.input ||
      (isDelivery(kind) && (step.sent.length > 1 || hasChangedState))
    const ofOften = isProgress ? rates.cutAfterProgress : rates.cutAfterStep
    if (random.draw(rates.cuts === 'often' ? ofOften : rates.cuts / this.length)) this.#changeCut()
  }

  /** @param target the node at which it may aim */
  #changeCut(target = this.#lastNode): void {
    const { random, rates } = this
    const { model } = this.world
    const isAimed = target >= 0 && random.draw(rates.targeting)
    const node = isAimed ? target : random.below(model.nodes.length)
    if (!isAimed && random.draw(rates.healing)) this.#cut = noCut
    else
      this.#cut = random.draw(rates.singleLink)
        ? cutLink(model, random, node)
        : isolateMinority(model, random, node, this.#cut)
    if (this.#now > 0 && random.draw(rates.faultAtCut)) this.#followUp = () => this.#takeExternalEvent(false, true)
  }
}
