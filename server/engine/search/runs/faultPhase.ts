/**
 * The phase of a random run that injects faults, delays and inputs. It usually delivers all pending messages first, so
 * that elections and commits complete, while a network cut keeps some nodes isolated.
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

/** Probabilities that are the same in all runs, unlike the drawn {@link Rates}. */
const fixedRates = {
  /** A node continues sending the messages of a step that a crash could interrupt. */
  sending: 0.9,
  /** A timer that sent nothing fires again at once. This speeds up timeouts that a machine counts in timer firings. */
  counting: 0.7,
  /** Time advances by a random number of ticks, rather than to the next timer. */
  anyWait: 0.1,
  /** A resumed fault phase keeps the earlier network cut. Also the probability of delaying each message in flight. */
  keeping: 0.5,
}

const never = Number.POSITIVE_INFINITY

export class FaultPhase {
  /** The phase's logical clock, which counts machine steps. */
  #stepsTaken = 0
  #cut = noCut
  #lastNode = -1
  /** The event source, or the name of the timer, that fired last. */
  #lastEventKind: ExternalEventSource | string | undefined
  /** An action to try first in the next step, such as restarting the node that just crashed. */
  #followUp: (() => boolean) | undefined
  readonly #weightByEventKind = new Map<ExternalEventSource | string, number>()
  readonly #isSlowType = new Map<string, boolean>()
  readonly #faultPlan: FaultPlan
  /** True if the loss budget is reserved for the fault plan. */
  readonly #reservesLossBudget: boolean
  /** The node that the latest input or fault targeted, and the step at which that event occurred. */
  #lastTarget = { node: -1, at: 0 }
  /** The event sources that are not in the fault plan, and so may fire at any step. */
  readonly #unplannedSources: readonly ExternalEventSource[]
  readonly #timeWeight: number
  readonly #picker: ChoicePicker

  /** @param length the number of steps over which the phase spreads its events */
  constructor(
    readonly world: World,
    readonly random: Random,
    sources: readonly ExternalEventSource[],
    readonly rates: Rates,
    readonly length: number,
  ) {
    this.#timeWeight = random.oneOf(weights.time)
    this.#picker = (options) => random.below(options)
    const isPlanned = ({ budget }: ExternalEventSource) => budget !== undefined && rates.eventTiming !== 'any'
    this.#unplannedSources = sources.filter((source) => !isPlanned(source))
    this.#faultPlan = new FaultPlan(world, random, sources.filter(isPlanned), rates, length)
    this.#reservesLossBudget = rates.eventTiming !== 'any' && Number.isFinite(world.budgetLeft(slot.loss))
    if (rates.cuts === 'often') this.#changeCut()
  }

  /** A message type to starve: such messages arrive only if nothing else can happen. */
  starved: string | undefined
  /** Called after each step of a machine. */
  onStep: ((node: number) => void) | undefined

  get cut(): NetworkCut {
    return this.#cut
  }

  /** Continues from the world's latest move, which an earlier fault phase took under `cut`. */
  resume(cut: NetworkCut): void {
    const { world, random } = this
    const last = world.moves.at(-1)
    this.#lastNode = last?.node ?? -1
    this.#lastTarget = { node: this.#lastNode, at: 0 }
    if (random.draw(fixedRates.keeping)) this.#cut = cut
    else this.#changeCut()
    for (const flight of world.network.inboxes.flat())
      if (flight.origin !== last?.id && random.draw(fixedRates.keeping)) flight.dueStep = this.#laterStep()
  }

  /** Runs up to `steps` machine steps. @returns `false` if the run cannot continue */
  run(steps: number): boolean {
    const { world } = this
    // Waits and losses are not machine steps, and may be all that remains, so limit the iterations too.
    for (let [end, left] = [this.#stepsTaken + steps, 4 * steps]; this.#stepsTaken < end && left > 0; left--) {
      const { length } = world.moves
      world.nodes.pick = this.#picker
      if (world.isOver || !this.#takeStep()) return false
      if (world.moves.length > length) this.#afterMove()
    }
    return !world.isOver
  }

  /** Takes a step that is due now: fires a timer, or drops or delivers a message, without delaying any. */
  takeDueStep(): boolean {
    const { world } = this
    return fireDue(world, world.setting.luck.pick) || this.#loseUndeliverable() || this.#deliver(true)
  }

  #loseUndeliverable(): boolean {
    const { world } = this
    if (!world.mayLoseToFault) return false
    const loses = (flight: InFlightMessage) => isKeptOut(world.lossCauseOf(flight)) && world.lose(flight)
    // A crash affects all messages of an inbox alike, so test only the first: a crashed node's backlog may be long.
    return world.network.inboxes.some((inbox) =>
      (world.hasBudget(slot.partition) ? inbox : inbox.slice(0, 1)).some(loses),
    )
  }

  #takeStep(): boolean {
    const { random, rates, world } = this
    const followUp = this.#followUp
    this.#followUp = undefined
    if (followUp?.() || this.#continueSending() || this.#takePlanned(false)) return true
    if (random.draw(rates.spontaneousEvents / this.length) && this.#takeExternalEvent(false)) return true
    const isPreempted = random.draw(rates.preemption)
    if (!isPreempted && this.#deliver()) return true
    if (!isPreempted && rates.cuts === 'often' && random.draw(rates.cutAtRest)) this.#changeCut(-1)
    return this.#takeExternalEvent(true) || this.#deliver() || takeOverdue(world, this.#picker) || this.#forceProgress()
  }

  #forceProgress(): boolean {
    return this.#takePlanned(true) || this.#deliver(true)
  }

  #takePlanned(isIdle: boolean): boolean {
    return this.#faultPlan.takeNext(this.#stepsTaken, isIdle, this.#injectEvent)
  }

  #continueSending(): boolean {
    const node = this.#lastNode
    const place = node < 0 ? -1 : this.world.localOf(node).timerList.nextHeld
    return place >= 0 && this.random.draw(fixedRates.sending) && this.world.fire(node, place)
  }

  /** Delivers or loses a message. @param isIdle true if nothing else can happen, so delays and cuts are ignored */
  #deliver(isIdle = false): boolean {
    const { world, random, rates } = this
    const due = world.network.ready()
    let count = 0
    for (const flight of due) {
      if (flight.dueStep < 0 && this.#decideDelayOrLoss(flight)) return true
      const isHeld = flight.dueStep > this.#stepsTaken || this.#cut.blocks(flight.from, flight.to)
      if (isHeld && flight.dueStep === 0 && this.#loseOrHoldAtCut(flight)) return true
      if (!isHeld || isIdle) due[count++] = flight
    }
    due.length = count
    while (due.length > 0) {
      const [flight] = due.splice(this.#chooseMessageIndex(due), 1)
      const mayWait = !isIdle && flight.dueStep <= 1 && random.draw(rates.deferIgnored)
      const how = mayWait ? 'unlessIgnored' : random.draw(rates.duplication) ? 'duplicate' : 'once'
      const isTaken = world.deliver(flight, how)
      if (how !== 'once') flight.dueStep = this.#laterStep()
      if (isTaken) return true
    }
    return false
  }

  /** Decides whether a new message is on time, delayed or lost. @returns `true` if it was lost */
  #decideDelayOrLoss(flight: InFlightMessage): boolean {
    const { random, rates } = this
    const isSlow =
      rates.slowTypes > 0 && getOrMake(this.#isSlowType, flight.envelope.type, () => random.draw(rates.slowTypes))
    flight.dueStep = isSlow ? this.#laterStep(1 / 2) : random.draw(rates.lateness) ? this.#laterStep() : 0
    if (flight.envelope.type === this.starved) flight.dueStep = never
    return random.draw(rates.loss) && this.#loseOrDelayForever(flight)
  }

  /** Decides whether a message blocked by the cut is lost or waits. @returns `true` if it was lost */
  #loseOrHoldAtCut(flight: InFlightMessage): boolean {
    flight.dueStep = 1
    return this.random.draw(this.rates.lossAtCut) && this.#loseOrDelayForever(flight)
  }

  #loseOrDelayForever(flight: InFlightMessage): boolean {
    const isSaved = this.#reservesLossBudget && !this.world.lossCauseOf(flight)
    if (!isSaved && this.world.lose(flight)) return true
    // Delaying a message forever is equivalent to losing it, unless the message blocks a FIFO link.
    if (this.world.model.mailboxes.discipline !== 'fifo') flight.dueStep = never
    return false
  }

  /** Draws the step at which a delayed message arrives. @param delay the maximum, as a share of the phase */
  #laterStep(delay = this.rates.delay): number {
    return this.#stepsTaken + 2 + this.random.below(Math.ceil(delay * Math.max(1, this.length)))
  }

  /** Picks the index of the message to deliver next, according to the run's delivery order. */
  #chooseMessageIndex(due: readonly InFlightMessage[]): number {
    const { order } = this.rates
    if (order === 'sent') return due.indexOf(minBy(due, ({ sequence }) => sequence)!)
    let best = due.length > 1 ? this.random.below(due.length) : 0
    if (order === 'any') return best
    // Messages sent in the same step are unordered, so the random start breaks ties.
    for (let at = 0; at < due.length; at++)
      if (order === 'oldest' ? due[at].origin < due[best].origin : due[at].origin > due[best].origin) best = at
    return best
  }

  /** Injects a weighted random event other than a delivery. @param withTimers also allow timers and waiting */
  #takeExternalEvent(withTimers: boolean, onlyFaults = false): boolean {
    const { random } = this
    const sources = this.#unplannedSources.filter((source) => (source.isFault || !onlyFaults) && source.isPossible())
    const all = sources.map((source) => this.#weightOf(source, source.weights))
    if (withTimers) all.push(this.rates.timersInOrder || this.world.isTimed ? this.#timeWeight : 2)
    while (all.some((weight) => weight > 0)) {
      const at = random.weighted(all)
      all[at] = 0
      if (at === sources.length ? this.#fireTimerOrWait() : this.#injectEvent(sources[at])) return true
    }
    return false
  }

  readonly #injectEvent = (source: ExternalEventSource): boolean => {
    const { random, rates, world } = this
    this.#loseToFaults()
    const isFollowUp = this.#lastTarget.node >= 0 && this.#stepsTaken - this.#lastTarget.at <= world.model.nodes.length
    const aim =
      isFollowUp && random.draw(rates.targeting)
        ? this.#lastTarget.node
        : random.draw(rates.targeting / 2)
          ? this.#lastNode
          : -1
    if (!source.take(aim)) return false
    this.#lastEventKind = source
    const { kind, node, flight } = world.moves.at(-1)!
    this.#lastTarget = { node: flight?.from ?? node, at: this.#stepsTaken }
    // Lose the crashed node's messages now, or they would be delivered before the next external event.
    if (kind === ActionKind.crash) this.#loseToFaults()
    if (kind === ActionKind.crash && random.draw(rates.instantRestart)) this.#followUp = () => world.restart(node)
    return true
  }

  /** Randomly drops the messages that a crash or a partition can lose. Such losses need the fault to be in effect. */
  #loseToFaults(): void {
    const { world, random, rates } = this
    if (!world.mayLoseToFault) return
    // Newest first, because a sender's crash loses a suffix of its messages.
    for (const flight of world.network.inboxes.flat().reverse()) {
      if (flight.dueStep === 1 || !world.lossCauseOf(flight)) continue
      flight.dueStep = 1
      if (!world.isOver && random.draw(rates.lossAtCut)) world.lose(flight)
    }
  }

  #fireTimerOrWait(): boolean {
    const { world, random } = this
    const mayWait = world.hasTicks && random.draw(fixedRates.anyWait)
    if (mayWait && this.#waitAnyTime()) return true
    const fireInTime = () => fireDue(world, this.#picker, random.below(world.model.nodes.length))
    const timersInOrder = world.isTimed || this.rates.timersInOrder
    if (timersInOrder && !random.draw(0.02)) {
      if (fireInTime()) return true
      // In a model without ticks, waiting is not recorded as a step, so the timer must fire in the same step.
      if (awaitTimer(world) && (world.hasTicks || fireInTime())) return true
    }
    return this.#fireRandomTimer() || (world.hasTicks && takeOverdue(world, this.#picker)) || this.#waitAnyTime()
  }

  #waitAnyTime(): boolean {
    const { world, random } = this
    if (!world.hasTicks || (!world.model.times && world.alarms.slack === never && world.network.count === 0))
      return false
    const most = world.model.times ? 2 ** random.below(7) : 2
    return world.wait(world.model.clock!.ways.tick * (1 + random.below(most)))
  }

  /** Fires a random enabled timer. Each timer name has its own weight. */
  #fireRandomTimer(): boolean {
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
    this.#lastEventKind = name
    if (world.step!.sent.length === 0 && this.random.draw(fixedRates.counting))
      this.#followUp = () => {
        const again = world.localOf(node).timers.findIndex((timer) => timer.name === name)
        return again >= 0 && this.#fire(node, again)
      }
    return true
  }

  #weightOf(kind: ExternalEventSource | string, among: readonly number[]): number {
    const weight = getOrMake(this.#weightByEventKind, kind, () => this.random.oneOf(among))
    return kind === this.#lastEventKind ? weight * this.rates.repetition : weight
  }

  #afterMove(): void {
    const { world, rates, random } = this
    const { step, hasChangedState } = world
    if (!step) return
    const { kind, node } = world.moves.at(-1)!
    this.#stepsTaken++
    this.#lastNode = node
    if (!step.silent && !world.isOver) this.onStep?.(node)
    const isProgress =
      step.observed.length > 0 ||
      kind === ActionKind.input ||
      (isDelivery(kind) && (step.sent.length > 1 || hasChangedState))
    const ofOften = isProgress ? rates.cutAfterProgress : rates.cutAfterStep
    if (random.draw(rates.cuts === 'often' ? ofOften : rates.cuts / this.length)) this.#changeCut()
  }

  /** Replaces the network cut with a random cut, or heals the network. @param target the preferred node to isolate */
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
    if (this.#stepsTaken > 0 && random.draw(rates.faultAtCut))
      this.#followUp = () => this.#takeExternalEvent(false, true)
  }
}
