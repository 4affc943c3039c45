/**
 * Local states of all nodes, and their steps. Steps are cached, so a machine runs only for pairs of local state and
 * event that the search has not seen before. A step that makes choices is a fork: see choices/outcomes.ts.
 */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import type { Protocol } from '../../../../protocols/model/index.js'
import { withoutItems } from '../../confinement/effects/storedItems.js'
import type { Aliasing } from '../../confinement/values/inPlace/aliasing.js'
import { clockReads } from '../../confinement/values/nodeClock.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { PairMemo } from '../../interning/pairMemo.js'
import { withoutFloors } from '../actors/names.js'
import { maxStarts } from '../choices/everyOutcome.js'
import { forkOf, unlessChoosing } from '../choices/outcomes.js'
import { pickerOf, Tape } from '../choices/tape.js'
import type { Coverage } from '../coverage.js'
import { canonicalSurvivor, durableAliasingIn } from '../environment/durableAliases.js'
import type { InputEntry } from '../environment/environmentStates.js'
import { isNextToReceiver } from '../environment/midStep.js'
import type { Envelopes } from '../environment/network.js'
import { inOrder } from '../environment/storage.js'
import { ignores } from '../machine/descriptors.js'
import { DoubleRuns } from '../machine/doubleRuns.js'
import type { LocalStep } from '../machine/localStep.js'
import { beyondContext } from '../machine/snapshotKey.js'
import type { Observations } from '../observers/observers.js'
import type { Clock } from '../timers/clock.js'
import { type ClockReading, TimerLists } from '../timers/timerLists.js'
import { areAlike, pendingBefore, type Timer } from '../timers/timers.js'
import { type LocalState, LocalStateTable } from './localStateTable.js'
import { movedTo, type Node, prepareNodes } from './nodes.js'
import { OwnedNode } from './ownedNode.js'
import { refusedAmong } from './refusedInputs.js'
import { StepMaker } from './stepMaker.js'
import type { Step } from './steps.js'
import { StepsByReads } from './stepsByReads.js'
import { mayMindProxies } from './trackedData.js'

/** A computed step of a handler, or of a service of the user. */
export interface AsyncStep {
  readonly node: number
  /** `undefined` at the start. */
  readonly before: LocalState | undefined
  readonly cause: unknown
  readonly step: Step
  /** @param outcome the step, or one of its outcomes */
  repeat(outcome: Step): void
}

const maxRepetitions = 2000

/** Distinct numbers for all causes of steps. */
const keys = {
  ofMessage: (envelope: number): number => 3 * envelope,
  ofTimer: (place: number): number => 3 * place + 1,
  ofInput: (input: number): number => 3 * input + 2,
}

export class LocalStates {
  /** Empty in a simulation. */
  readonly asyncSteps: AsyncStep[] = []
  /** Each takes one of the first steps of machines again, and returns whether the result is the same. */
  readonly repetitions: (() => boolean)[] = []
  readonly nodes: readonly Node[]
  readonly table: LocalStateTable
  readonly all: readonly LocalState[]
  readonly #steps: Step[] = []
  #isSimulation = false
  #mindsProxies: boolean | undefined
  readonly #maker: StepMaker
  readonly #byReads: StepsByReads
  /**
   * Cache of deliveries: maps a local state and an envelope to the step's index in `#steps` plus 1, or {@link ignored}.
   */
  readonly #onMessage = new PairMemo()
  readonly #onTimers: (readonly (Step | undefined)[] | undefined)[] = []
  readonly #onTimer: Step[][] = []
  readonly #onRipeTimers: (readonly (Step | undefined)[] | undefined)[] = []
  /** Number of steps in the cached lists of inputs and timers. */
  #listed = 0
  /** Total number of outcomes of steps that make choices, for the memory estimate. */
  #outcomes = 0
  readonly #onInputs: (readonly { readonly input: number; readonly step: Step }[] | undefined)[] = []
  readonly #onInput: (Step | undefined)[][] = []
  readonly #afterCrash: (readonly number[] | undefined)[] = []
  readonly #afterLeaving: (number | undefined)[] = []
  readonly #afterRestart: (Step | undefined)[] = []
  readonly #initial: Step[] = []
  /** Runs steps before they are cached, and checks that they are deterministic. */
  readonly runs: DoubleRuns

  constructor(
    readonly protocol: Protocol,
    readonly values: CanonicalValues,
    readonly envelopes: Envelopes,
    readonly coverage: Coverage,
    /** Actions refer to inputs by their index in this list. */
    readonly inputs: readonly InputEntry[],
    /** Interns the events that steps emit; `undefined` if no property observes them. */
    observations: Observations | undefined,
    /** Converts delays to ticks; `undefined` in an asynchronous model. */
    clock: Clock | undefined,
    /** Local states of the same protocol, whose prepared machines are reused. */
    earlier?: LocalStates,
  ) {
    this.readsClocks = earlier?.readsClocks ?? false
    this.nodes = earlier ? movedTo(values, earlier.nodes) : prepareNodes(protocol, coverage, values)
    this.runs = new DoubleRuns(values, envelopes, protocol.network.order === 'fifo', earlier?.computed)
    for (const { stepper } of this.nodes) stepper.substitutions.countSteps = () => this.computed
    const timerLists = new TimerLists(values, clock, protocol.prematureTimeouts !== undefined)
    this.table = new LocalStateTable(this.nodes, values, coverage, timerLists)
    this.#maker = new StepMaker(this.table, envelopes, observations, this.runs)
    this.#byReads = new StepsByReads(this.#maker)
    this.all = this.table.all
  }

  /** Call this before the first step of a simulation. */
  simulate(): void {
    this.isSampled = this.#isSimulation = true
    this.#maker.simulate()
  }

  /** True if outcomes of choices are computed only on demand, because only single runs are followed. */
  isSampled = false

  /** Has a machine read its clock in a simulation? */
  readsClocks: boolean

  /** Set in simulations: the time that the clock of a node shows now. */
  set clocks(clocks: (node: number) => number) {
    this.#maker.clocks = clocks
  }

  /** The time on the node's clock in a local state, or a message that explains why it has no clock. */
  timeOf(local: number): number | string {
    const { node, timerList } = this.all[local]
    const { clocks } = this.#maker
    const time = clocks ? clocks(node) + timerList.clock / 1000 : this.table.timeAt(timerList)
    return typeof time === 'number' ? Math.floor(time) : time
  }

  /**
   * Did a simulated step read the clock? Then it must not be cached.
   *
   * @param reads result of {@link clockReads} before the step
   */
  dependsOnClock(reads: number): boolean {
    if (this.#maker.clocks === undefined || clockReads() === reads) return false
    this.readsClocks = true
    return true
  }

  /** Number of steps computed so far. Repetitions for comparison do not count. */
  get computed(): number {
    return this.runs.computed
  }

  get bytes(): number {
    // Estimates for JavaScript objects, in bytes.
    const steps = 60 * (this.#steps.length + this.#maker.ignored.length) + 150 * this.#listed + this.#maker.bytes
    const locals = 220 * this.all.length + this.table.timerLists.bytes
    return this.#onMessage.bytes + this.#byReads.bytes + steps + 400 * this.#outcomes + locals + 16 * this.values.size
  }

  /**
   * Runs a method of `StepMaker`.
   * @param key identifies the cause among all messages, timers and inputs, if other local states may reuse the step
   * @returns its step or, if it makes choices, a placeholder for all outcomes (a fork)
   */
  #made<C>(make: (this: StepMaker, local: number, cause: C) => Step, local: number, cause: C, key?: number): Step {
    const step =
      key !== undefined && this.#reusesSteps(local)
        ? (this.#byReads.reused(local, key) ?? this.#onDrafts(make, local, cause, key))
        : (unlessChoosing(make, this.#maker, local, cause) ?? this.#fork(make, local, cause))
    this.#outcomes += step.outcomes?.steps.length ?? 0
    const before = make === this.#maker.initial ? undefined : this.all[local]
    const node = before?.node ?? local
    const { kind } = this.nodes[node]
    if (kind.isGenerated && !kind.isReadyMade && !this.#isSimulation) {
      const repeat = (outcome: Step) => this.#again(node, outcome, () => make.call(this.#maker, local, cause))
      this.asyncSteps.push({ node, before, cause, step, repeat })
    }
    if (!kind.isGenerated && !this.#isSimulation && this.repetitions.length < maxRepetitions) {
      for (const outcome of step.outcomes?.steps ?? [step]) {
        const again = () => this.#again(node, outcome, () => make.call(this.#maker, local, cause))
        this.repetitions.push(() => this.runs.doSame(outcome, again()))
      }
    }
    return step
  }

  #reusesSteps(local: number): boolean {
    return !this.#isSimulation && this.#byReads.serves(local) && !(this.#mindsProxies ??= mayMindProxies(this.protocol))
  }

  #onDrafts<C>(make: (this: StepMaker, local: number, cause: C) => Step, local: number, cause: C, key: number): Step {
    const take = (): Step => make.call(this.#maker, local, cause)
    // A fork may run later, when the machine has begun to use ids or children.
    const run = (): Step => (this.#reusesSteps(local) ? this.#byReads.outcome(local, key, take) : take())
    return (this.isSampled && unlessChoosing(run, undefined, local, cause)) || forkOf(run, this.isSampled)
  }

  /** Runs one outcome of a step once more, without the caches of replays. */
  #again(node: number, { choices = [] }: Step, run: () => Step): Step {
    const { substitutions } = this.nodes[node].stepper
    return this.runs.once(() => new Tape(pickerOf(), [...choices]).play(() => substitutions.runShown(run)))
  }

  #fork<C>(make: (this: StepMaker, local: number, cause: C) => Step, local: number, cause: C): Step {
    const run = () => {
      const reads = clockReads()
      const step = make.call(this.#maker, local, cause)
      // Called only to set `readsClocks`: the outcomes that a simulation draws are never cached anyway.
      this.dependsOnClock(reads)
      return step
    }
    return forkOf(run, this.isSampled, make === this.#maker.initial ? maxStarts : undefined)
  }

  /**
   * First step of a node when the protocol starts.
   *
   * @param input index of the node's input
   * @param clock see `ClockReading.clock`
   */
  initial(node: number, input = 0, clock = 0): Step {
    const start = { input, clock: { clock, turned: 0 }, durable: undefined }
    const step = this.#made(this.#maker.initial, node, start)
    this.#initial[node + input * this.nodes.length] = step
    return step
  }

  /** All cached steps, with the first step of each node. */
  *remembered(): Iterable<Step> {
    for (const step of this.#cached()) {
      if (step.outcomes) yield* step.outcomes.steps
      else yield step
    }
  }

  *#cached(): Iterable<Step> {
    for (const step of this.#initial) if (step) yield step
    yield* this.#steps
    for (const step of this.#maker.ignored) if (step) yield step
    for (const steps of [...this.#onTimers, ...this.#onTimer, ...this.#onRipeTimers, ...this.#onInput]) {
      for (const step of steps ?? []) if (step) yield step
    }
    for (const inputs of this.#onInputs) for (const { step } of inputs ?? []) yield step
    for (const step of this.#afterRestart) if (step) yield step
  }

  /** The cached steps that have an effect, each with the local state before it, and the message or input that causes it. */
  *origins(): Iterable<{
    readonly local: number
    readonly envelope?: number
    readonly input?: number
    readonly step: Step
  }> {
    const each = (local: number, cached: Step | undefined, cause?: { envelope: number } | { input: number }) =>
      (cached?.outcomes?.steps ?? (cached ? [cached] : [])).map((step) => ({ local, ...cause, step }))
    for (const [local, envelope, known] of this.#onMessage.entries())
      if (known !== ignored) yield* each(local, this.#steps[known - 1], { envelope })
    for (const byLocal of [this.#onTimers, this.#onTimer, this.#onRipeTimers])
      for (const [local, steps = []] of byLocal.entries()) for (const step of steps) yield* each(local, step)
    for (const [local, steps = []] of this.#onInput.entries())
      for (const [input, step] of steps.entries()) yield* each(local, step, { input })
    for (const [local, inputs = []] of this.#onInputs.entries())
      for (const { input, step } of inputs) yield* each(local, step, { input })
    for (const [local, step] of this.#afterRestart.entries()) yield* each(local, step)
  }

  /** Steps of timers that an asynchronous search has taken, each with the local state before it. */
  *firings(): Iterable<{ readonly local: number; readonly timer: LocalState['timers'][number]; readonly step: Step }> {
    for (const local of this.all.keys()) {
      for (const [index, fired] of (this.#onTimers[local] ?? this.#onTimer[local] ?? []).entries()) {
        for (const step of fired?.outcomes?.steps ?? [fired])
          if (step?.taken) yield { local, timer: this.all[local].timers[index], step }
      }
    }
  }

  /** Does any cached message delivery have an effect? */
  get heedsMessages(): boolean {
    return this.#steps.some(({ silent }) => !silent)
  }

  /** Is the step of a local state on a message cached? */
  hasMet(local: number, envelope: number): boolean {
    return this.#onMessage.get(local, envelope) >= 0
  }

  onMessage(local: number, envelope: number): Step {
    const known = this.#onMessage.get(local, envelope)
    if (known === ignored) return this.#maker.ignored[local] as Step
    if (known >= 0) return this.#steps[known - 1]
    const reads = clockReads()
    const step = this.#made(this.#maker.deliver, local, envelope, keys.ofMessage(envelope))
    const dependsOnClock = this.dependsOnClock(reads)
    const { to, event } = this.envelopes.all[envelope]
    this.coverage.delivered(event.type, this.nodes[to].role, !step.isIgnored)
    if (dependsOnClock) return step
    this.#onMessage.add(local, envelope, step === this.#maker.ignored[local] ? ignored : this.#steps.push(step))
    return step
  }

  /**
   * Steps of the pending timers, by the index of the timer. A timer that equals the one before it has no step, because
   * both are the same action. While messages of the last step wait, only the message that leaves next has a step.
   */
  onTimers(local: number): readonly (Step | undefined)[] {
    this.#onTimers[local] ??= this.#firing(local, false)
    return this.#onTimers[local]
  }

  /** The cached steps of all timers of a local state; `undefined` unless a search has expanded that local state. */
  timerStepsOf(local: number): readonly (Step | undefined)[] | undefined {
    return this.#onTimers[local] ?? this.#onRipeTimers[local]
  }

  /**
   * Like {@link onTimers}, but only for timers that may fire at this moment. Of those that are due at the same moment,
   * only the one that was set first has a step. Only in timed models.
   */
  onRipeTimers(local: number): readonly (Step | undefined)[] {
    this.#onRipeTimers[local] ??= this.#firing(local, true)
    return this.#onRipeTimers[local]
  }

  /** Like {@link onTimers} or {@link onRipeTimers}, but it computes only the steps of the timers that are wanted. */
  onSomeTimers(local: number, onlyRipe: boolean, isWanted: (timer: number) => boolean): readonly (Step | undefined)[] {
    return this.all[local].timers.map((_, place) =>
      this.#mayFire(local, place, onlyRipe) && isWanted(place) ? this.onTimer(local, place) : undefined,
    )
  }

  #mayFire(local: number, place: number, onlyRipe: boolean): boolean {
    const { node, timerList } = this.all[local]
    const { timers, nextHeld } = timerList
    const timer = timers[place]
    if (nextHeld >= 0) return this.nodes[node].sendsInAnyOrder ? isNextToReceiver(timer, timers) : place === nextHeld
    if (place > 0 && areAlike(timer, timers[place - 1])) return false
    return !onlyRipe || (timer.left?.earliest === 0 && !timer.left.turn)
  }

  #firing(local: number, onlyRipe: boolean): readonly (Step | undefined)[] {
    const { timers } = this.all[local]
    if (timers.length === 0) return none
    // In a simulation each timer must keep the same step object: if it makes choices, it stores the outcomes kept so
    // far.
    const stepOf = (place: number) =>
      (this.isSampled ? this.#onTimer[local]?.[place] : undefined) ??
      this.#made(this.#maker.fire, local, place, keys.ofTimer(place))
    const steps = timers.map((_, place) => (this.#mayFire(local, place, onlyRipe) ? stepOf(place) : undefined))
    this.#listed += steps.length
    return steps
  }

  /** Step of one pending timer. @param timer index of the timer */
  onTimer(local: number, timer: number): Step {
    const known = this.#onTimers[local]?.[timer]
    if (known) return known
    const reads = clockReads()
    const step = this.#onTimer[local]?.[timer] ?? this.#made(this.#maker.fire, local, timer, keys.ofTimer(timer))
    if (this.dependsOnClock(reads)) return step
    this.#onTimer[local] ??= []
    this.#onTimer[local][timer] = step
    return step
  }

  /** Inputs that have an effect in this local state, with their steps. */
  onInputs(local: number): readonly { readonly input: number; readonly step: Step }[] {
    let steps = this.#onInputs[local]
    if (!steps) {
      const reads = clockReads()
      const found = []
      for (const input of this.#unrefused(local, this.#acceptedInputs(local))) {
        const step = this.#onAccepted(local, this.inputs[input].event, keys.ofInput(input))
        if (step) found.push({ input, step })
      }
      steps = found.slice()
      if (this.dependsOnClock(reads)) return steps
      if (steps.length === 0) steps = none
      this.#listed += steps.length
      this.#onInputs[local] = steps
    }
    return steps
  }

  /** Like {@link onInputs}, but it computes only the steps of the inputs that are wanted. */
  onSomeInputs(local: number, isWanted: (input: number) => boolean): ReturnType<LocalStates['onInputs']> {
    const known = this.#onInputs[local]
    if (known) return known.filter(({ input }) => isWanted(input))
    const cached = (this.#onInput[local] ??= [])
    const wanted = this.#acceptedInputs(local).filter(isWanted)
    const fresh = wanted.filter((input) => !(input in cached))
    const reads = clockReads()
    const open = this.#unrefused(local, fresh)
    if (!this.dependsOnClock(reads)) for (const input of fresh) if (!open.includes(input)) cached[input] = undefined
    return wanted.flatMap((input) => {
      const step = this.onInput(local, input)
      return step ? [{ input, step }] : []
    })
  }

  #acceptedInputs(local: number): number[] {
    const { role } = this.nodes[this.all[local].node]
    const accepted: number[] = []
    for (let input = 0; input < this.inputs.length; input++)
      if (this.inputs[input].role === role && this.accepts(local, this.inputs[input].event)) accepted.push(input)
    return accepted
  }

  #unrefused(local: number, inputs: number[]): number[] {
    if (inputs.length === 0 || this.#reusesSteps(local)) return inputs
    const events = inputs.map((input) => this.inputs[input].event)
    const refused = refusedAmong(this.#maker, local, events)
    const open = inputs.filter((_, at) => !refused[at])
    this.runs.skip(inputs.length - open.length)
    return open
  }

  /** Step on one input of the node's role; `undefined` if it has no effect. */
  onInput(local: number, input: number): Step | undefined {
    const known = this.#onInputs[local]
    if (known) return known.find((each) => each.input === input)?.step
    const ofLocal = (this.#onInput[local] ??= [])
    if (input in ofLocal) return ofLocal[input]
    const reads = clockReads()
    const { event } = this.inputs[input]
    const step = this.accepts(local, event) ? this.#onAccepted(local, event, keys.ofInput(input)) : undefined
    if (this.dependsOnClock(reads)) return step
    this.#listed++
    return (ofLocal[input] = step)
  }

  /**
   * Step on an event from outside; `undefined` if the event has no effect. An event without a transition may have one,
   * because XState tries eventless transitions after every event.
   */
  onEvent(local: number, event: EventObject): Step | undefined {
    return this.accepts(local, event) ? this.#onAccepted(local, event) : undefined
  }

  #onAccepted(local: number, event: EventObject, key?: number): Step | undefined {
    const step = this.#made(this.#maker.give, local, event, key)
    return step.handled || !step.silent ? step : undefined
  }

  /** Translates the id of a local state from another table of the same protocol into this table. */
  adopted(others: LocalStates, local: number): number {
    const { node, snapshot, timers, survivors, shape, timerList, isAbsent } = others.all[local]
    if (!snapshot)
      return this.#maker.down(node, this.values.of(others.#maker.survived(local)), shape.input, timerList, isAbsent)
    const surviving = survivors?.map(({ value }) => this.values.of(value))
    const { list } = this.#maker.arranged(node, pendingBefore(timers), timerList)
    return this.table.up(node, snapshot, list, surviving, shape.input)
  }

  /** Gives a node its own copy of a local state. @param isOwner does another node own its data? */
  own(local: number, isTracked: boolean, isOwner: (node: number) => boolean): OwnedNode {
    return new OwnedNode(this.#maker, local, isTracked, isOwner)
  }

  /** Lets a node of another table of the same protocol use this one. */
  adoptOwned(node: OwnedNode): void {
    node.maker = this.#maker
  }

  /** Runs the step of a node that is up, without caching it. */
  run(local: number, event: EventObject): LocalStep {
    const { node, snapshot, timers } = this.all[local]
    this.runs.computed++
    return this.nodes[node].stepper.step(snapshot as AnyMachineSnapshot, event, pendingBefore(timers))
  }

  /** Is it certain that a message has no effect? The answer depends only on its type and on the active states. */
  ignores(local: number, envelope: number): boolean {
    const { chart } = this.all[local]
    return chart?.status !== 'active' || ignores(chart, this.envelopes.all[envelope].event)
  }

  /** Can an event from outside have an effect? The answer depends on its type and the active states, not on guards. */
  accepts(local: number, event: EventObject): boolean {
    const { chart, node, isSending } = this.all[local]
    if (chart?.status !== 'active' || this.nodes[node].byzantine || isSending) return false
    return !ignores(chart, event)
  }

  /**
   * Local states that a crash may lead to. Only durable keys survive. With explicitly synced storage there may be
   * several.
   */
  crashes(local: number): readonly number[] {
    this.#afterCrash[local] ??= this.#maker.crashed(local)
    return this.#afterCrash[local]
  }

  /** Local state of the node after it has left. */
  left(local: number): number {
    this.#afterLeaving[local] ??= this.#maker.left(local)
    return this.#afterLeaving[local]
  }

  /** Step that starts a node that is down or absent. */
  restart(local: number): Step {
    let step = this.#afterRestart[local]
    if (!step) {
      const reads = clockReads()
      step = this.#made(this.#maker.restart, local, undefined)
      if (this.dependsOnClock(reads)) return step
      this.#afterRestart[local] = step
    }
    return step
  }

  /**
   * Runs a cached step again and compares the results.
   *
   * @param step the cached step; of a fork, the step of an outcome
   * @throws NondeterminismError if the results differ
   */
  repeat(
    local: number,
    cause: { envelope: number } | { timer: number } | { input: number } | 'restart',
    step: Step,
  ): void {
    const run = () =>
      cause === 'restart'
        ? this.#maker.restart(local)
        : 'envelope' in cause
          ? this.#maker.deliver(local, cause.envelope)
          : 'timer' in cause
            ? this.#maker.fire(local, cause.timer)
            : this.#maker.give(local, this.inputs[cause.input].event)
    const again = this.#again(this.all[local].node, step, run)
    this.runs.compare(step, again, () => this.#maker.where(this.all[local].node, local, { text: 'in the replay' }))
  }

  /**
   * The local state that another node of the same role has after a renaming of ids.
   *
   * @param node index of the other node
   * @param renamed renames the ids in a context, and in any value
   * @param clock what its clock shows. Default: unchanged
   */
  renamed(
    local: number,
    node: number,
    renamed: { context(context: object): object; value(value: unknown): unknown },
    clock: ClockReading = this.all[local].timerList,
  ): number {
    const { snapshot, timers, context, survivors, shape, timerList, isAbsent } = this.all[local]
    if (!snapshot) {
      const isFresh = Object.keys(withoutItems(withoutFloors(this.#maker.survived(local))) as object).length === 0
      const $aliasing = renamed.value(durableAliasingIn(this.#maker.survived(local))) as Aliasing | undefined
      const keys = isFresh ? {} : this.#maker.durableOf(node, renamed.context(context))
      const durable = canonicalSurvivor({ ...keys, $aliasing }, this.values)
      const kept = this.#maker.withItemsOf(local, durable, (items) => renamed.value(items))
      return this.#maker.down(node, this.#maker.withFloorsOf(local, kept), shape.input, clock, isAbsent)
    }
    const rest = beyondContext(snapshot)
    if (timers.length === 0 && survivors === undefined && rest === undefined && clock === timerList)
      return this.table.withContext(local, node, this.values.of(renamed.context(context)))
    const moved = { ...snapshot, context: renamed.context(context), ...(renamed.value(rest) as object) }
    const surviving = survivors?.map(({ value }) => canonicalSurvivor(renamed.context(value as object), this.values))
    const others = timers.map((timer): Timer => {
      const event = renamed.value(timer.event) as EventObject
      // Drop the name of an outcome's timer: it includes the outcome's value, which the renaming may change.
      const name = timer.outcome ? undefined : timer.name
      return { ...timer, name, event, ...(timer.to !== undefined && { to: renamed.value(timer.to) as string }) }
    })
    const { list } = this.#maker.arranged(node, pendingBefore(others), clock)
    return this.table.up(node, moved as AnyMachineSnapshot, list, surviving && inOrder(surviving), shape.input)
  }
}

/** Sentinel in the `#onMessage` cache: the local state ignores the message. */
const ignored = 0
const none: readonly never[] = []
