/**
 * One run: events in the order of virtual time. Each event is a local step of a node, as in the checker. All random
 * numbers come from one seed, with a separate stream for each purpose, so that an additional draw for one purpose does
 * not change the others.
 */

import type { EventObject } from 'xstate'
import type { Fault, TimedFault } from '../../../../protocols/model/index.js'
import type { Span } from '../../../common/report/simulation/spans.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { workDone } from '../../../common/util/workDone.js'
import type { FirstSteps } from '../../../engine/following/index.js'
import { Random } from '../../../engine/search/index.js'
import type { InputCondition } from '../../../engine/semantics/index.js'
import { ActionKind, areRivals, isHeldWrite, picksOf, type Step } from '../../../engine/semantics/index.js'
import type { RunCoverage } from '../campaign/coverage.js'
import { Choices } from '../chance/choices.js'
import { Faults } from '../faults/faults.js'
import { Timeline } from '../faults/timeline.js'
import { isDecided, Judging, type Violation } from '../judging/judging.js'
import { Counter } from '../metrics/counters.js'
import type { Ticket } from '../metrics/entries.js'
import { Ledger } from '../metrics/ledger.js'
import type { Meter } from '../metrics/meter.js'
import { type Downtime, downtimeOf } from '../metrics/outages.js'
import { Effects } from '../record/effects.js'
import { type Asked, EventLog, type Happening } from '../record/eventLog.js'
import { type Film, filmOf } from '../record/film.js'
import { type FineSampling, meterOf, Samples, type StateNames, stateNamesOf } from '../record/measuring.js'
import type { Setting } from '../setting.js'
import { Timers } from './clocks.js'
import { EventQueue } from './eventQueue.js'
import { Inputs, InputsLeft } from './inputs.js'
import { joined, type StepCache } from './memory.js'
import { NodeSteps } from './nodeSteps.js'
import { takePrefix } from './prefix.js'
import { absentNodes, Presence } from './presence.js'
import { drawnStart, type Start } from './start.js'
import { toMicros, toMillis } from './time.js'
import { Traffic } from './traffic.js'
import { Workloads } from './workloads.js'
import type { Giver } from './world.js'

/** Optional data that a run collects besides its log. */
export interface RunData {
  readonly recorded?: Happening[]
  readonly coverage?: RunCoverage
  /** What the nodes have to choose at their start, if the run follows a trace. */
  readonly chosenAtStart?: Trace['initial']['chosen']
  /**
   * Amount of data that is measured. `in full`: everything, with time series and scenes. `in short`, for one of many
   * runs: one number for each quantity, histograms, and the latest events for progress reports. `undefined`: nothing.
   */
  readonly detail?: 'in full' | 'in short'
  readonly fine?: FineSampling
  /** The times in which the protocol's picture is needed of every state, because it cannot be drawn later. */
  readonly pictured?: readonly Span[]
  /**
   * The requests of the workloads, which a recorded run adds to. A repetition that gets the same list takes them from it,
   * and does not call the author's function again.
   */
  readonly requests?: EventObject[]
  /** True for a run in real time, which must not outlast its duration. */
  readonly isPaced?: boolean
  /** True if a reader has to see a wrong history at once, and not only at the end. */
  readonly isWatched?: boolean
}

/** Bounds the cost of a deadline that is far longer than the run. @param events those within the duration */
const maxOvertimeEvents = (events: number): number => 1_000_000 + 10 * events

/** Number of events between yields to the event loop. It is small, so that a run of slow steps can be stopped in time. */
export const eventsPerYield = 32

/** Number of events between two looks at the size of the step cache. */
const eventsPerLook = 8

export class Run {
  now = 0
  ended: 'duration' | 'violation' | 'nothing left' | 'goal' | 'cancelled' | undefined
  /** True if the run completed before its duration was up: at its goal, or because nothing more could happen. */
  isFinished = false
  isInOvertime = false
  overtimeEvents = 0
  /** When and how the figures were closed, if the run has gone into overtime. */
  #closed: { readonly at: number; readonly how: NonNullable<Run['ended']> } | undefined
  readonly violations: Violation[] = []
  /** Local states of the nodes. The last number is 1 if the network is stable, else 0. */
  readonly state: Int32Array
  readonly log: EventLog
  /** What has been measured within the duration. */
  readonly measured: { readonly meter: Meter | undefined; readonly film: Film | undefined }
  /** The same instruments while they run; `undefined` in overtime. */
  meter: Meter | undefined
  film: Film | undefined
  readonly ledger: Ledger
  /** When the system was not available to its users. Set at the end, if that is measured. */
  downtime: Downtime | undefined
  readonly traffic: Traffic
  readonly judging: Judging
  readonly faults: Faults
  readonly script: Timeline
  readonly choices: Choices
  readonly steps: NodeSteps
  readonly presence = new Presence(this)
  readonly effects = new Effects()
  readonly workloads: Workloads = new Workloads(this)
  readonly inputs = new Inputs(this)
  memory: StepCache
  /** Request that a workload is giving to a node. Set only if the run is recorded. */
  asked: Asked | undefined
  readonly requests: EventObject[] | undefined
  readonly #queue = new EventQueue()
  /** Number of the queue's events that only overtime can bring. */
  #forOvertime = 0
  #events = 0
  readonly timers: Timers
  readonly start: Start
  /** The steps of `from` with which this run begins. */
  readonly prefix: FirstSteps | undefined
  /** The latest step of a machine. */
  lastStep: Step | undefined
  isInPrefix = false
  /** Number of recorded actions that belong to the prefix. */
  prefixLength = 0
  readonly #delays: readonly Random[]
  readonly #inputsLeft: InputsLeft
  readonly #samples: Samples
  readonly #isPaced: boolean
  #stateNames: StateNames | undefined
  #coverage: RunCoverage | undefined

  /**
   * @param stop see `stop` in the options of a simulation
   */
  constructor(
    readonly setting: Setting,
    readonly seed: number,
    readonly stop: boolean | undefined,
    {
      recorded,
      coverage,
      detail,
      fine,
      pictured,
      requests,
      chosenAtStart,
      isPaced = false,
      isWatched = false,
    }: RunData = {},
  ) {
    this.#isPaced = isPaced
    this.#coverage = coverage
    this.requests = requests
    if (setting.memory.isFull) setting.memory = setting.memory.renewed()
    this.memory = setting.memory
    this.memory.judge.restart()
    setting.watchers.restart(isWatched)
    this.log = new EventLog(recorded)
    this.traffic = new Traffic(this)
    this.memory.views.flights = this.traffic.flights
    const { nodes } = this.memory.model
    this.state = new Int32Array(nodes.length + 1)
    this.#delays = nodes.map(({ id }) => this.random(`delays ${id}`))
    const { firstSteps } = setting
    this.prefix = firstSteps[firstSteps.length > 1 ? this.random('from').below(firstSteps.length) : 0]
    this.choices = new Choices(this, this.prefix?.initial.chosen ?? chosenAtStart)
    this.steps = new NodeSteps(this)
    this.start = drawnStart(this, this.prefix?.inputs)
    this.timers = new Timers(
      this,
      this.start.clocks,
      (node, delay) => this.#due(node, delay),
      (node, place) => this.fire(node, this.#drawnOutcome(node, place)),
    )
    this.timers.clocks.showIn(this)
    this.meter = detail && meterOf(this, detail === 'in full')
    this.ledger = new Ledger(this, this.meter?.operations)
    this.film = detail && filmOf(this, detail === 'in full', pictured)
    this.measured = { meter: this.meter, film: this.film }
    this.#stateNames = stateNamesOf(this)
    this.#samples = new Samples(this, detail === 'in full', fine)
    this.#inputsLeft = new InputsLeft(this)
    this.faults = new Faults(this)
    this.judging = new Judging(this)
    this.script = new Timeline(this)
    this.#begin()
  }

  /** A random stream derived from the run's seed, independent for each `purpose`. */
  random(purpose: string): Random {
    return new Random(this.seed, purpose)
  }

  /** Calls a function at a virtual time. @param time in microseconds */
  later(time: number, call: () => void): void {
    this.#queue.push(Math.max(time, this.now), call)
  }

  laterIfRunning(time: number, call: () => void): void {
    if (time > this.setting.duration) this.#forOvertime++
    this.later(time, call)
  }

  /** The time that the run has taken without its overtime, in microseconds. */
  get time(): number {
    return this.#closed?.at ?? this.now
  }

  /** Time of the next event, in microseconds; Infinity if there is none. */
  get next(): number {
    return this.#queue.next
  }

  /** Processes up to the given number of events. @returns whether the run has ended */
  advance(events: number): boolean {
    const queue = this.#queue
    const { duration } = this.setting
    for (let left = events; left > 0; left--) {
      if (this.ended) return true
      if (this.isInOvertime && (!this.judging.isWaiting || this.overtimeEvents++ > maxOvertimeEvents(this.log.count))) {
        this.#end(this.#closed!.how)
        return true
      }
      this.film?.past?.add()
      if (this.inputs.giveUnblocked()) continue
      const next = queue.next
      if (next <= duration) this.#samples.upTo(next)
      else if (!this.isInOvertime) {
        this.#end(next === Number.POSITIVE_INFINITY || queue.size === this.#forOvertime ? 'nothing left' : 'duration')
        if (this.ended === 'duration' && !this.#isPaced && this.judging.isWaiting) this.#startOvertime()
        continue
      }
      // A prefix may leave an event overdue.
      this.now = Math.max(this.now, next)
      workDone.simulatedEvents++
      queue.pop().happen()
      if (++this.#events % eventsPerLook === 0 && this.memory.isFull) this.#renew()
    }
    return this.ended !== undefined
  }

  /** Ends the run as complete before its duration is up, because nothing more can happen. */
  finish(): void {
    this.isFinished = true
    this.#end('nothing left')
  }

  /** Ends the run early. */
  cancel(): void {
    this.#end('cancelled')
  }

  /** Applies a fault: a scripted, a random or a recorded one. */
  inflict(fault: Fault, struck?: () => void): boolean {
    const hasEffect = this.faults.inflict(fault, struck)
    this.effects.note(`fault ${fault.fault}`, hasEffect)
    return hasEffect
  }

  get timeline(): readonly TimedFault[] {
    return this.faults.timeline
  }

  isUp(node: number): boolean {
    return this.memory.model.localStates.all[this.state[node]].up
  }

  /** Has the node left, or not joined yet? */
  isAbsent(node: number): boolean {
    return this.memory.model.localStates.all[this.state[node]].isAbsent
  }

  /** View of the state for conditions, and for functions that choose nodes. */
  get view(): object {
    return this.judging.view
  }

  /** Value of a condition that the protocol declares outside its properties. @param name for an error */
  holds(name: string, condition: (state: never) => unknown): boolean {
    return this.judging.holds(name, condition)
  }

  meets(condition: InputCondition | undefined): boolean {
    return !condition || this.holds(condition.name, condition.predicate)
  }

  takes(node: number, event: EventObject): boolean {
    return this.isUp(node) && this.steps.takes(node, this.memory.input(event))
  }

  /** Sends a node an external event. See `OpenWorld.give` for the parameters and the result. */
  give(node: number, event: EventObject, giver?: Giver, ticket?: Ticket): boolean {
    if (!this.isUp(node)) return this.#refused(ticket)
    const input = this.memory.input(event)
    if (this.isInPrefix || !this.traffic.stations[node].takesTime) return this.given(node, input, giver, ticket)
    this.traffic.give(node, input, giver, ticket)
    return true
  }

  /** Gives an input to a node's machine. @param input id in the step cache @returns whether the machine takes it */
  given(node: number, input: number, giver?: Giver, ticket?: Ticket, arrival = this.now): boolean {
    const step = this.steps.onInput(node, input)
    if (!step || (step.silent && !step.handled)) return this.#refused(ticket)
    this.meter?.count(Counter.inputs)
    this.effects.noteInput(this.memory.inputs[input].type, this.memory.model.nodes[node].role)
    this.#inputsLeft.spend(node, this.memory.inputs[input])
    this.log.note(ActionKind.input, this.now, node, this.memory.inputHashes[input])
    const { asked } = this
    this.log.recorded?.push({
      at: this.now,
      type: 'input',
      node,
      event: this.memory.inputs[input],
      ...(asked && { asked }),
    })
    giver?.onTaken?.()
    this.ledger.taking(ticket, arrival)
    this.apply(node, step, ActionKind.input, node, input)
    return true
  }

  /** Lets a timer fire. @param timer index among the timers of the node */
  fire(node: number, timer: number): void {
    this.meter?.count(Counter.timers)
    this.#fire(node, timer)
    this.#finishStep(node)
  }

  /** With `midStep`, sends the messages of a node's step one by one, unless a crash comes between them. */
  #finishStep(node: number): void {
    const { nodes, localStates } = this.memory.model
    while (nodes[node].breaksOff && !this.ended && !this.isInPrefix) {
      const { timers, nextHeld } = localStates.all[this.state[node]].timerList
      if (nextHeld < 0) break
      if (!(isHeldWrite(timers[nextHeld]) ? this.faults.survivesWrite(node) : this.faults.survivesSend(node))) break
      this.#fire(node, nextHeld)
    }
    this.ledger.endStep(node)
    this.workloads.clients[node]?.moved()
    this.inputs.moved(node)
  }

  #fire(node: number, timer: number): void {
    const { localStates } = this.memory.model
    const local = this.state[node]
    this.log.note(ActionKind.timer, this.now, node, timer)
    this.log.recorded?.push({ at: this.now, type: 'timer', node, timer: localStates.all[local].timers[timer].name })
    this.takeStep(node, this.steps.onTimer(node, timer), ActionKind.timer, node, timer)
  }

  /** Virtual time at which a node's clock reaches its next whole millisecond, in microseconds. */
  nextReading(node: number): number {
    return this.timers.clocks.nextReading(node, this.now)
  }

  /** Removes the timers of a node, and puts the node into a state in which it is down. */
  takeDown(node: number, local: number): void {
    this.timers.clear(node)
    this.ledger.crashed(node)
    this.#coverage?.crashed(this.memory, node, this.state[node], local)
    this.#moved(node, local)
    this.workloads.clients[node]?.moved()
  }

  /** Applies a change of the links: messages that wait try to arrive again. */
  relink(): void {
    const blocked = this.traffic.links.blocked()
    this.log.note(ActionKind.partition, this.now, blocked.length, 0)
    this.log.recorded?.push({ at: this.now, type: 'partition', blocked })
    this.traffic.releaseAll()
  }

  /** A Byzantine node sends a message. */
  lie(node: number, to: number, message: EventObject): void {
    this.log.recorded?.push({ at: this.now, type: 'lie', node, to, message })
    this.traffic.send(this.memory.model.envelopes.intern(node, to, message))
    this.judging.judge(ActionKind.byzantine, node, to)
  }

  /**
   * Applies a step to its node and the network, and judges the result. For `kind`, `a` and `b`, see
   * {@link Judging.judge}.
   */
  apply(node: number, step: Step, kind: number, a: number, b: number): void {
    this.takeStep(node, step, kind, a, b)
    this.#finishStep(node)
  }

  protected takeStep(node: number, step: Step, kind: number, a: number, b: number): void {
    this.memory.steps++
    this.lastStep = step
    const chooses = step.choices !== undefined
    if (chooses) this.log.noteChoices(picksOf(step))
    this.#coverage?.stepped(this.memory, node, this.state[node], step, kind, a, b, this.steps.isCounted(node))
    this.timers.change(node, step.timers, this.now)
    this.#moved(node, step.next)
    this.#effects(node, step)
    this.judging.judge(kind, a, b, chooses)
    if (!step.silent) this.traffic.moved(node)
  }

  violate = (property: string, text: string): void => {
    const { now: at, log } = this
    this.film?.upTo(`the violation of ${property}`)
    this.violations.push({ property, at, text, actions: log.recorded?.slice() })
    this.settle()
  }

  /** Ends the run if all properties are decided, or if it has reached its goal. */
  settle(): void {
    const { duration, options } = this.setting
    if (this.now >= duration || this.isInOvertime) this.judging.noteOpenDeadlines()
    if (isDecided(this)) this.#end('violation')
    // The step that has reached the goal must end first.
    else if (options.goal !== undefined && this.judging.reached.has(options.goal)) this.later(this.now, this.#endAtGoal)
  }

  readonly #endAtGoal = (): void => {
    if (this.isFinished) return
    this.isFinished = true
    this.#end('goal')
    if (this.ended === 'goal' && !this.#isPaced && this.judging.isWaiting) this.#startOvertime()
  }

  #begin(): void {
    const { memory, setting, judging } = this
    const absent = absentNodes(setting)
    this.isInPrefix = this.prefix !== undefined
    this.state.set(this.start.steps.map(({ next }) => next))
    this.start.steps.forEach((step, node) => {
      this.#coverage?.started(memory, node, step)
      this.timers.change(node, step.timers, 0)
      this.#stateNames?.entered(node, step.next)
      if (!absent.has(node)) this.#effects(node, step)
    })
    this.state[memory.model.nodes.length] = setting.delta !== undefined && setting.stable === 0 ? 1 : 0
    judging.begin()
    if (setting.stable > 0 && setting.stable < setting.duration) this.later(setting.stable, () => this.#stabilise())
    for (const { node, at, rate } of this.start.clocks.corrections) {
      this.laterIfRunning(at, () => this.timers.adjust(node, (clocks, now) => clocks.correct(node, rate, now)))
    }
    setting.deadlines.start(this)
    setting.watchers.watchPending(this)
    for (const node of absent) {
      if (this.isAbsent(node)) this.presence.changed(node)
      else this.inflict({ fault: 'leave', node: memory.model.nodes[node].id })
    }
    if (this.prefix) this.#takePrefix(this.prefix)
    this.script.start()
    this.inputs.start()
    this.workloads.start()
    judging.judgeConditions()
    for (const node of memory.model.nodes.keys()) this.#finishStep(node)
  }

  #takePrefix({ initial, steps }: FirstSteps): void {
    const { timeline } = this.faults
    const scripted = timeline.length
    this.judging.judgeConditions()
    takePrefix(this, initial.sent, steps)
    // A run that repeats the timeline takes the prefix again.
    timeline.length = scripted
    this.prefixLength = this.log.recorded?.length ?? 0
    this.isInPrefix = false
    this.judging.begin(steps.length > 0)
  }

  #stabilise(): void {
    this.state[this.memory.model.nodes.length] = 1
    this.judging.stabilised()
    this.log.note(ActionKind.stabilise, this.now, 0, 0)
    this.judging.judge(ActionKind.stabilise, 0, 0)
  }

  #end(how: NonNullable<Run['ended']>): void {
    if (this.ended) return
    const { setting, judging } = this
    this.ended = how
    judging.noteOpenDeadlines()
    if (this.isInOvertime) return
    if (how !== 'violation') {
      setting.watchers.judgeEnd(this.violate)
      if (how === 'nothing left' && !this.#couldGoOn()) judging.stuck()
      if (isDecided(this)) this.ended = 'violation'
      if (how !== 'cancelled' && !this.isFinished) {
        this.#samples.upTo(setting.duration)
        this.now = setting.duration
      }
    }
    judging.endGap()
    this.film?.upTo(this.ended === 'cancelled' ? 'where it was stopped' : 'the end')
    judging.noteOpenDeadlines()
    this.workloads.end()
    this.ledger.end()
    // Without operations, only the end of all events shows that the load has been worked off.
    if (!this.ledger.hasOperations) this.meter?.loadedUntil(this.traffic.flights.isEmpty ? this.log.lastTime : this.now)
    this.meter?.end(this.now)
    this.faults.end()
    this.downtime =
      setting.available === undefined
        ? this.meter?.operations?.outages.end(toMillis(this.now), this.faults.bands, {
            hasLostMessages: this.effects.of('fault loss').hits > 0,
            isCutShort: this.now < setting.duration && how !== 'nothing left',
            longestFlight: toMillis(this.traffic.flights.longestDelay),
          })
        : downtimeOf(judging.gaps, toMillis(setting.warmUp))
  }

  /** Reopens a run whose figures are complete, to decide the deadlines that are open. */
  #startOvertime(): void {
    const { deadlines, watchers, stable, duration } = this.setting
    this.#closed = { at: this.now, how: this.ended! }
    this.ended = undefined
    this.isInOvertime = this.log.isSealed = true
    this.meter = this.film = this.#stateNames = this.#coverage = undefined
    deadlines.startOvertime()
    watchers.startOvertime()
    this.inputs.startOvertime()
    if (stable >= duration) this.later(stable, () => this.#stabilise())
  }

  /** Could a heal, a restart, a Byzantine message or an input still change the state, although no event is left? */
  #couldGoOn(): boolean {
    const { localStates, lies, nodes } = this.memory.model
    const { membership, faults } = this.setting.protocol
    if (this.traffic.links.ids.length > 0 || lies.length > 0) return true
    // An input may become possible when time passes.
    if (localStates.readsClocks && this.#inputsLeft.isAnyLeft) return true
    return nodes.some((_, node) => {
      if (membership && this.isAbsent(node)) return (membership.join?.max ?? 0) > 0
      return this.isUp(node) ? this.#inputsLeft.isAnyPossible(node) : faults.crash?.restart !== false
    })
  }

  #refused(ticket: Ticket | undefined): false {
    this.ledger.refused(ticket)
    this.meter?.count(Counter.refused)
    return false
  }

  #effects(node: number, { sent, observed, failure }: Step): void {
    const { memory, setting } = this
    if (failure) this.judging.failures[node] = failure
    const { causalities } = setting.watchers
    if (!this.isInOvertime)
      causalities?.observed(
        node,
        observed.map((event) => memory.views.shown(event)),
        this.violate,
      )
    if (memory.judge.judgesSteps) memory.views.put = joined(memory.views.put, sent)
    for (let i = 0; i < observed.length; i++) this.ledger.observed(observed[i], node)
    for (let i = 0; i < sent.length; i++) this.traffic.send(sent[i])
    for (let i = 0; i < observed.length; i++) this.#observe(node, observed[i])
  }

  #observe(node: number, event: EventObject): void {
    const { model } = this.memory
    const { watchers } = this.setting
    this.meter?.observed(event, node)
    if (watchers.isNeeded) {
      const { value, key } = model.values.unnoted(() => model.values.of(event))
      watchers.observe(value as EventObject, model.nodes[node].id, key, this.now, this.violate)
      watchers.watchPending(this)
    }
    if (event.type === 'respond') this.workloads.clients[node]?.released()
  }

  /** Delay of a timer on its node's clock, in microseconds. @param delay as XState reports it */
  #due(node: number, delay: number): number {
    const sampler = this.setting.delay(delay)
    return toMicros(typeof sampler === 'number' ? sampler : sampler(this.#delays[node]))
  }

  /** The timer to fire. If the due timer is one of an actor's mutually exclusive outcomes, one of these is drawn. */
  #drawnOutcome(node: number, due: number): number {
    const { timers } = this.memory.model.localStates.all[this.state[node]]
    if (!timers[due].outcome) return due
    const rivals = [...timers.keys()].filter((place) => areRivals(timers[due], timers[place]))
    return rivals[Math.floor(this.#delays[node].unit() * rivals.length)]
  }

  #moved(node: number, local: number): void {
    const before = this.state[node]
    if (local === before) return
    this.state[node] = local
    this.judging.moved(node, before)
    const { all } = this.memory.model.localStates
    if (all[before].shape.number !== all[local].shape.number) this.#stateNames?.entered(node, local)
  }

  /** Replaces the step cache with an empty one. Local states and messages get new ids. */
  #renew(): void {
    const old = this.memory
    const fresh = old.renewed()
    for (let node = 0; node < fresh.model.nodes.length; node++) this.state[node] = this.steps.adopted(node, fresh)
    this.traffic.renew(old, fresh)
    fresh.adoptedParts = fresh.model.values.size
    fresh.views.flights = this.traffic.flights
    this.memory = fresh
    this.setting.memory = fresh
    this.timers.clocks.showIn(this)
    this.#stateNames?.renew()
    this.judging.renew()
  }
}
