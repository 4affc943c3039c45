/**
 * The mutable state of one random run: nodes may mutate their data, and messages are plain lists. It reimplements the
 * network and timing rules, so no verdict may depend on it alone. Each method that takes a move returns `false`, and
 * changes nothing, if the declared model does not allow the move.
 */
import { truthOf } from '../../../../../protocols/model/results.js'
import { getOrMake } from '../../../../common/util/collections.js'
import { clockStart } from '../../../../common/wording/times.js'
import { evaluate } from '../../../confinement/index.js'
import { propertiesOf } from '../../../properties/index.js'
import {
  ActionKind,
  copyOf,
  isFailure,
  type LossCause,
  type Model,
  mayHit,
  type Step,
  Successors,
  slot,
  type VectorPair,
} from '../../../semantics/index.js'
import { isOvergrown } from '../../growth/sites.js'
import { Alarms, type TimingChoices } from './alarms.js'
import type { RunMove } from './moves.js'
import { type InFlightMessage, Network } from './network.js'
import { Nodes } from './nodes.js'
import { RunViews } from './views.js'

/** Everything that determines a run apart from its moves. */
export interface RunSetting extends TimingChoices {
  /** The initial state: one of `Successors.starts`. */
  readonly start: number
}

/** Receives a call at the start of a run, and after each move. */
export interface RunObserver {
  begin(setting: RunSetting): void
  /** @param step the machine's step; `undefined` if the move ran no machine */
  after(move: RunMove, step: Step | undefined): void
}

const scannedMessagesPerStep = 48

export class World {
  readonly configuration: Int32Array
  /** The configuration before the latest move. It is kept only if a step property or a bound needs it. */
  readonly before: Int32Array
  readonly nodes: Nodes
  readonly network: Network
  readonly alarms: Alarms
  readonly views: RunViews
  /** Placeholder vectors that identify the messages in flight, now and before the latest move. */
  readonly messages = { now: new Int32Array(0), before: new Int32Array(0) }
  readonly events = { steps: 0, crashes: 0, timeouts: 0 }
  setting!: RunSetting
  moves: RunMove[] = []
  /** The machine step of the latest move, if it had one. */
  step: Step | undefined
  /** True if the latest machine step changed the machine's active states, and not only its context. */
  hasChangedState = false
  /** True if the run has exceeded a bound irreversibly, or the run's observer has ended the run. */
  isEnded = false
  observer: RunObserver | undefined
  /** During a replay, the id to give the next move. */
  repeatedId: number | undefined
  readonly #successors: Successors
  readonly #initialStates = new Map<number, { state: VectorPair; steps: readonly Step[] }>()
  readonly #keepsPreviousState: boolean
  #previousNetwork: ReturnType<Network['saved']> | undefined
  #lastMoveId = 0
  #waitedMicroseconds = 0
  #initialContextSize = 0

  /**
   * @param model a model for this world's exclusive use
   * @param maxInFlight the option `inFlight`
   */
  constructor(
    readonly model: Model,
    readonly maxInFlight = Number.POSITIVE_INFINITY,
  ) {
    const { protocol, localStates } = model
    const configuration = new Int32Array(model.width)
    const judgesSteps = propertiesOf(protocol).some(([, { decidedBy }]) => decidedBy === 'step')
    this.#keepsPreviousState = judgesSteps || protocol.within !== undefined || Number.isFinite(maxInFlight)
    this.configuration = configuration
    this.before = configuration.slice()
    // Deferred and out-of-bounds steps must be undone, and premature timeouts need ids, so these cases need interning.
    const interns = this.#keepsPreviousState || protocol.network.unhandled === 'keep' || model.premature !== undefined
    this.nodes = new Nodes(model, configuration, interns)
    this.network = new Network(model, configuration)
    this.alarms = new Alarms(model, configuration)
    const flightsIn = (vector: Int32Array) => {
      const { inboxes, arrived } = vector === this.messages.before ? this.#previousNetwork! : this.network
      return [...inboxes.flat(), ...arrived]
    }
    this.views = new RunViews(
      model,
      (vector) => flightsIn(vector).map(({ envelope }) => this.nodes.idOf(envelope)),
      (vector) => (vector === this.messages.before ? flightsIn(vector).length : this.network.count),
    )
    this.#successors = new Successors(model)
    localStates.runs.twice = 0
    localStates.runs.checksIdentities = false
    if (model.times) localStates.clocks = (node) => clockStart + this.alarms.times[node] / 1000
  }

  get starts(): readonly number[] {
    this.alarms.times.fill(0)
    return this.#successors.starts
  }

  /** Work so far. The unit is one in-place step on a small context. */
  get work(): number {
    return this.nodes.work + this.network.scannedMessages / scannedMessagesPerStep
  }

  /** Whether a context has grown so large that each step is slow. */
  get isOvergrown(): boolean {
    return isOvergrown(this.nodes.largest, this.#initialContextSize)
  }

  get isOver(): boolean {
    return this.isEnded || this.isOvergrown
  }

  /** Whether the time bounds of messages and timers are in force. */
  get isTimed(): boolean {
    return this.model.clock !== undefined && !this.hasBudget(slot.stabilise)
  }

  /** Whether the passage of time is a step of the model. Otherwise time only orders the timers. */
  get hasTicks(): boolean {
    return this.model.times !== undefined || this.isTimed
  }

  /** A view of the current state, to pass to a single call of a predicate. */
  get view(): object {
    return this.views.of(this.configuration, this.messages.now)
  }

  localOf(node: number) {
    return this.model.localStates.all[this.configuration[node]]
  }

  /** Whether any of a budget is left. @param budget the budget's slot in the environment's state */
  hasBudget(budget: number): boolean {
    return this.model.environment.at(this.#environmentId, budget) !== 0
  }

  budgetLeft(budget: number): number {
    const left = this.model.environment.at(this.#environmentId, budget)
    return left < 0 ? Number.POSITIVE_INFINITY : left
  }

  begin(setting: RunSetting): void {
    this.alarms.times.fill(0)
    const { state, steps } = getOrMake(this.#initialStates, setting.start, () => {
      const steps = this.#successors.initialise(setting.start)
      return { steps, state: copyOf(this.#successors) }
    })
    this.setting = setting
    this.moves = []
    this.step = undefined
    this.#waitedMicroseconds = 0
    this.configuration.set(state.configuration)
    this.nodes.begin()
    this.nodes.pick = setting.luck.pick
    this.#initialContextSize ||= this.nodes.measureAllContexts()
    this.network.origin = 0
    this.network.begin(state.network)
    this.alarms.begin(setting, this.model.prefixRuns ? undefined : steps)
    this.isEnded = !this.#isWithinBounds
    if (!this.isEnded) this.observer?.begin(setting)
  }

  /**
   * @param flight a message from `Network.ready`, or one that a set network has already delivered
   * @param how `unlessIgnored` leaves the message in flight if it has no effect
   */
  deliver(flight: InFlightMessage, how: 'once' | 'duplicate' | 'unlessIgnored' = 'once'): boolean {
    const { model, network, configuration } = this
    const { to } = flight
    const isDuplicate = how === 'duplicate' && !network.isSet && this.hasBudget(slot.duplication)
    const move = this.#begin(
      isDuplicate ? ActionKind.duplicate : ActionKind.deliver,
      to,
      this.#indexOnLink(flight),
      flight,
    )
    const wasReachable = this.localOf(to).isReachable
    const step = this.nodes.deliver(to, flight.envelope)
    const keeps = model.protocol.network.unhandled === 'keep'
    if (step.silent && (keeps || how === 'unlessIgnored')) {
      configuration[to] = step.next
      if (keeps) flight.deferredIn = step.next
      return this.#discardMove()
    }
    if (!wasReachable) this.#environmentId = model.environment.afterRecovery(this.#environmentId, to)
    if (isDuplicate) this.#spendBudget(slot.duplication)
    else network.deliver(flight)
    return this.#finishMove(move, step)
  }

  /** Drops a message, spending loss budget unless a fault explains the loss. @param flight any message in an inbox */
  lose(flight: InFlightMessage): boolean {
    const isFree = this.lossCauseOf(flight) !== undefined
    if (!isFree && !this.hasBudget(slot.loss)) return false
    const move = this.#begin(ActionKind.lose, flight.to, this.#indexOnLink(flight), flight)
    if (!isFree) this.#spendBudget(slot.loss)
    this.network.remove(flight)
    return this.#finishMove(move)
  }

  /** Whether a crash or a partition can cause a message to be lost now. */
  get mayLoseToFault(): boolean {
    return this.model.losses.arePossibleIn(this.#environmentId)
  }

  /** The fault that allows a message to be lost without spending loss budget, if any; see `Losses.causeOf`. */
  lossCauseOf(flight: InFlightMessage): LossCause | undefined {
    const causeIf = (isFollowed: boolean) => this.model.losses.causeOf(flight.envelope, this.#environmentId, isFollowed)
    // Looking for a later message scans the inbox, so do it only if the answer depends on it.
    const [ifLast, ifFollowed] = [causeIf(false), causeIf(true)]
    return ifLast === ifFollowed || this.network.link(flight.from, flight.to).at(-1) === flight ? ifLast : ifFollowed
  }

  /** The messages that a node's full queue may reject. */
  rejectable(node: number): InFlightMessage[] {
    const { queues } = this.model
    if (this.network.inboxes[node].length <= (queues?.fullOf(node) ?? Number.POSITIVE_INFINITY)) return []
    const { mailbox, flights } = this.network.mailboxOf(node, (envelope) => this.nodes.idOf(envelope))
    const isCut = (from: number) => flights.some((flight) => flight.from === from && this.network.isCutOff(flight))
    return queues!.positions(node, this.configuration[node], mailbox, isCut).map((position) => flights[position])
  }

  /** Rejects a message at a full queue. @param flight a message from {@link rejectable} */
  reject(flight: InFlightMessage): boolean {
    const { queues, envelopes } = this.model
    const move = this.#begin(ActionKind.lose, flight.to, -1 - this.#indexOnLink(flight), flight)
    const refusal = queues!.refusedBy(this.nodes.idOf(flight.envelope))
    const step = refusal === undefined ? undefined : this.nodes.deliver(flight.to, envelopes.all[refusal])
    this.network.remove(flight)
    return this.#finishMove(move, step)
  }

  /** Whether the model lets a timer fire now, ignoring the timer's budget. */
  mayFire(node: number, place: number): boolean {
    const { nextHeld } = this.localOf(node).timerList
    return nextHeld >= 0 ? place === nextHeld : !this.isTimed || this.alarms.mayFire(node, place)
  }

  fire(node: number, place: number): boolean {
    const timer = this.localOf(node).timers[place]
    const budget = this.model.timerBudgets.slotOf(timer)
    if (!this.mayFire(node, place) || (budget !== undefined && !this.hasBudget(budget))) return false
    const early = this.#prematureBudgetSlot(node, place)
    if (early !== undefined && !this.hasBudget(early)) return false
    const isEarly = this.alarms.all[node][place].due > this.alarms.times[node]
    const move = this.#begin(ActionKind.timer, node, place, undefined, timer.name, isEarly)
    const step = this.nodes.fire(node, place)
    if (budget !== undefined) this.#spendBudget(budget)
    if (early !== undefined) this.#spendBudget(early)
    if (step.transitions.length > 0) this.events.timeouts++
    return this.#finishMove(move, step)
  }

  /** The slot that firing this timer now would spend under `prematureTimeouts`, if any. */
  #prematureBudgetSlot(node: number, place: number): number | undefined {
    const { model, configuration, nodes } = this
    const { premature } = model
    if (!premature) return undefined
    const network = Int32Array.from(
      model.nodes,
      (_, to) => this.network.mailboxOf(to, (each) => nodes.idOf(each)).mailbox,
    )
    nodes.work += model.nodes.length
    return premature.costsIn({ configuration, network })(node, place, this.localOf(node).timers[place])
  }

  sendInput(node: number, input: number): boolean {
    const { inputs, localStates, conditions } = this.model
    const { budget, event } = inputs[input]
    if (!this.hasBudget(budget) || !localStates.accepts(this.configuration[node], event)) return false
    const when = conditions.of(input, node)
    if (when && !evaluate(when.name, () => truthOf(when.predicate(this.view as never)))) return false
    const move = this.#begin(ActionKind.input, node, input)
    const step = this.nodes.sendInput(node, input)
    if (!step) return this.#discardMove()
    this.#spendBudget(budget)
    return this.#finishMove(move, step)
  }

  /** Crashes a node. @param pick chooses which version of the node's durable keys survives */
  crash(node: number, pick: (versions: number) => number): boolean {
    const { protocol, environment, localStates, connections, nodes } = this.model
    const { crash } = protocol.faults
    if (!crash || !environment.allowsCrash(this.#environmentId) || !this.localOf(node).up) return false
    if (nodes[node].byzantine || !mayHit(crash.nodes, nodes[node])) return false
    const versions = localStates.crashes(this.nodes.interned(node))
    const move = this.#begin(ActionKind.crash, node, pick(versions.length))
    this.configuration[node] = versions[move.operand]
    this.#environmentId = environment.afterCrash(this.#environmentId, node)
    connections?.afterCrash(this.network.links, node)
    this.events.crashes++
    return this.#finishMove(move)
  }

  mayRestart(node: number): boolean {
    return !this.localOf(node).isReachable && this.model.protocol.faults.crash!.restart !== false
  }

  restart(node: number): boolean {
    if (!this.mayRestart(node)) return false
    const move = this.#begin(ActionKind.restart, node)
    this.#environmentId = this.model.environment.afterRecovery(this.#environmentId, node)
    return this.#finishMove(move, this.#startStep(node))
  }

  mayJoin(node: number): boolean {
    const { protocol, nodes } = this.model
    return (
      this.localOf(node).isAbsent && this.hasBudget(slot.join) && mayHit(protocol.membership!.join!.nodes, nodes[node])
    )
  }

  join(node: number): boolean {
    if (!this.mayJoin(node)) return false
    const move = this.#begin(ActionKind.join, node)
    this.#spendBudget(slot.join)
    return this.#finishMove(move, this.#startStep(node))
  }

  leave(node: number): boolean {
    const { protocol, nodes, environment, localStates } = this.model
    const { up, isAbsent, isSending } = this.localOf(node)
    if (isAbsent || isSending || nodes[node].byzantine || !this.hasBudget(slot.leave)) return false
    if (!mayHit(protocol.membership!.leave!.nodes, nodes[node])) return false
    const local = this.nodes.interned(node)
    const move = this.#begin(ActionKind.leave, node)
    if (!up) this.#environmentId = environment.afterRecovery(this.#environmentId, node)
    this.#spendBudget(slot.leave)
    this.configuration[node] = localStates.left(local)
    return this.#finishMove(move)
  }

  /** Lets a Byzantine node send a message. @param index the message's index in `Model.lies` */
  sendByzantine(index: number): boolean {
    const { node, to, envelope, step } = this.model.lies[index]
    const isEqual = (flight: InFlightMessage) =>
      flight.from === node && flight.to === to && flight.envelope.content === envelope
    if (!this.hasBudget(slot.byzantine) || this.network.inboxes[to].some(isEqual) || this.network.arrived.some(isEqual))
      return false
    const move = this.#begin(ActionKind.byzantine, node, index)
    this.#spendBudget(slot.byzantine)
    return this.#finishMove(move, step)
  }

  /** Starts or heals a partition. @param number the partition's 1-based index, or 0 to heal the current one */
  partition(number: number): boolean {
    if (
      number === 0
        ? !this.hasBudget(slot.partition)
        : this.hasBudget(slot.partition) || !this.hasBudget(slot.partitions)
    )
      return false
    const move = this.#begin(number === 0 ? ActionKind.heal : ActionKind.partition, -1, number)
    if (number > 0) this.#spendBudget(slot.partitions)
    this.#environmentId = this.model.environment.part(this.#environmentId, number)
    return this.#finishMove(move)
  }

  /** Breaks the connection between two nodes, which must be listed in `Connections.pairs`. */
  disconnect([a, b]: readonly [number, number]): boolean {
    const { connections, environment } = this.model
    const { breakSlot } = environment
    if (breakSlot === undefined || !this.hasBudget(breakSlot) || !connections!.mayBreak(this.network.links, a, b))
      return false
    const move = this.#begin(ActionKind.disconnect, a, b)
    this.#spendBudget(breakSlot)
    connections!.disconnect(this.network.links, a, b)
    return this.#finishMove(move)
  }

  stabilise(): boolean {
    if (!this.hasBudget(slot.stabilise)) return false
    const move = this.#begin(ActionKind.stabilise, -1)
    this.#spendBudget(slot.stabilise)
    if (!this.#finishMove(move)) return false
    this.alarms.stabilise()
    return true
  }

  /**
   * Lets time pass, as far as the timing allows. Drifting clocks take one tick.
   *
   * @param microseconds finite and positive
   */
  wait(microseconds: number): boolean {
    const { alarms, network, isTimed } = this
    if (!this.hasTicks) {
      alarms.advance(microseconds)
      this.#waitedMicroseconds += microseconds
      return true
    }
    const { tick } = this.model.clock!.ways
    const slack = isTimed ? network.slack : Number.POSITIVE_INFINITY
    const way = alarms.areDrifting && slack > 0 ? alarms.nextDriftingTick(Math.min(tick, slack), isTimed) : undefined
    const ticks = Math.min(
      Math.ceil(microseconds / tick),
      Math.floor(Math.min(slack, isTimed ? alarms.slack : slack) / tick),
    )
    if (alarms.areDrifting ? !way : ticks === 0) return false
    const move = this.#begin(ActionKind.tick, -1, way ? way.length : ticks * tick)
    move.way = way
    this.nodes.work += way ? 4 : 0.5
    alarms.advance(move.operand, way)
    network.advance(move.operand, isTimed)
    return this.#finishMove(move)
  }

  /** Whether only a fault or an input can happen next. */
  get isAtRest(): boolean {
    const mayAct = (_: unknown, node: number) =>
      this.mayRestart(node) || this.mayJoin(node) || !this.localOf(node).timers.every(isFailure)
    const mayArrive = this.network.ready().some((flight) => !this.network.isOptional(flight))
    return !mayArrive && !this.hasBudget(slot.partition) && !this.model.nodes.some(mayAct)
  }

  get #environmentId(): number {
    return this.configuration[this.model.nodes.length]
  }

  set #environmentId(environment: number) {
    this.configuration[this.model.nodes.length] = environment
  }

  get #isWithinBounds(): boolean {
    const { within } = this.model.protocol
    if (this.maxInFlight < Number.POSITIVE_INFINITY && this.network.count > this.maxInFlight) return false
    return !within || evaluate('within', () => truthOf(within(this.view as never)))
  }

  #spendBudget(budget: number): void {
    this.#environmentId = this.model.environment.spend(this.#environmentId, budget)
  }

  #startStep(node: number): Step {
    return this.nodes.general(() => this.model.localStates.restart(this.configuration[node]))
  }

  #indexOnLink(flight: InFlightMessage): number {
    if (this.model.mailboxes.discipline !== 'fifo') return 0
    let place = 0
    for (const other of this.network.inboxes[flight.to]) {
      if (other === flight) break
      if (other.from === flight.from) place++
    }
    return place
  }

  /** Records a move before it is executed, so that a run whose step throws still ends with that move. */
  #begin(kind: number, node: number, operand = 0, flight?: InFlightMessage, timer?: string, isEarly = false): RunMove {
    const id = this.repeatedId ?? ++this.#lastMoveId
    const hasArrived = flight !== undefined && this.network.isSet && this.network.arrived.includes(flight)
    const [waited, left] = [this.#waitedMicroseconds, flight?.left ?? 0]
    const move = {
      id,
      kind,
      node,
      operand,
      flight,
      timer,
      isEarly,
      waited,
      hasArrived,
      left,
      choices: undefined,
      way: undefined,
    }
    this.moves.push(move)
    this.network.origin = id
    if (this.#keepsPreviousState) {
      this.before.set(this.configuration)
      this.#previousNetwork = this.network.saved()
    }
    return move
  }

  #discardMove(): false {
    this.moves.pop()
    return false
  }

  /** Completes a move by applying its step, or rolls the move back if the new state violates a bound. */
  #finishMove(move: RunMove, step?: Step): boolean {
    const { configuration, alarms } = this
    const { node, kind } = move
    if (step) {
      const { all } = this.model.localStates
      this.hasChangedState = all[step.next].shape.timeless !== all[configuration[node]].shape.timeless
      configuration[node] = step.next
      this.network.send(step.sent)
      if (step.observations !== 0) this.model.observers.move(configuration, step.observations)
    }
    if (this.#keepsPreviousState && !this.#isWithinBounds) {
      this.isEnded = kind === ActionKind.tick
      configuration.set(this.before)
      this.network.restore(this.#previousNetwork!)
      return this.#discardMove()
    }
    if (step) alarms.change(node, step)
    else if (kind === ActionKind.crash || kind === ActionKind.leave) alarms.all[node] = []
    if (step) step.taken = true
    move.choices = step?.choices
    this.step = step
    this.#waitedMicroseconds = 0
    this.events.steps++
    this.observer?.after(move, step)
    return true
  }
}
