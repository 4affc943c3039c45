import { now } from '../../confinement/index.js'
import { type Judge, propertiesOf } from '../../properties/index.js'
import {
  type CodedAction,
  copyOf,
  type Model,
  type RoleViews,
  type StateVectors,
  type VectorPair,
  vectorsAfter,
} from '../../semantics/index.js'
import { messagesIn } from '../limits.js'
import type { Search } from '../search.js'
import { answers, CoreConditions } from './conditions.js'
import { type CoreImports, type CoreMemory, field, WasmTrap } from './coreMemory.js'
import type { CoreStore } from './coreStore.js'
import { PassingStates } from './passingStates.js'
import type { Classes } from './projectionSet.js'

/** Bit flags that cache what the predicates say about a configuration; see assembly/tables/configurations.ts. */
const flagBits = { judged: 1, inside: 2, dependsOnMessages: 4, yieldsNoVerdict: 8 } as const

const none = -1

/** Encodes a search limit as a 32-bit word. A limit too large to fit is unreachable, and is encoded as no limit. */
const encodeLimit = (limit: number | undefined): number => (limit === undefined || limit >= 2 ** 32 ? none : limit)

const statesPerYield = 1024

/** The symmetry operations that the core needs to store one state per orbit; see assembly/symmetry. */
export interface OrbitOperations extends Pick<CoreImports, 'describe' | 'rename'> {
  /** Hash of a value that is invariant under renaming of nodes. */
  symmetricHashOf(value: unknown): number
  /** Returns a function that tests whether a state equals one of `states`, up to a permutation of node ids. */
  isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean
}

/** What the core needs to expand states in macro steps; see assembly/macroSteps.ts. */
export interface MacroStepCallbacks extends Pick<CoreImports, 'fill'> {
  /** The state after a macro step, in which only the acting node's local state is updated. */
  vectorsAfter(state: number, action: CodedAction): StateVectors
  /** The classes of states that the properties cannot tell from this one; `undefined` if they read more here. */
  classesFor(locals: Int32Array): Classes | undefined
}

/** Whether any property has a predicate that is evaluated when a state is expanded: on a step, or on a deadlock. */
export const judgesSuccessors = ({ protocol }: Model): boolean =>
  propertiesOf(protocol).some(
    ([, { decidedBy, judges }]) => decidedBy === 'step' || (decidedBy === 'deadlock' && judges),
  )

/** Implements the core's callbacks, which run machines and evaluate properties, and tells the core what to cache. */
export class CoreJudging {
  /** Time after which evaluating properties interrupts the current parallel round. */
  judgingDeadline = 0
  /** The first error that a machine or predicate threw in a parallel round. The failing state is expanded again. */
  errorInRound: unknown
  readonly memory: CoreMemory
  readonly judge: Judge
  readonly conditions: CoreConditions | undefined
  /** States that give no property a verdict, and states that satisfy `within`. */
  readonly #harmless: PassingStates
  readonly #inside: PassingStates
  /** Scratch vectors for the state that the core passes to a callback. */
  readonly #vectors: VectorPair
  /** Number of states whose properties were evaluated during parallel rounds. */
  #evaluatedInRounds = 0

  constructor(
    readonly search: Search,
    readonly store: CoreStore,
    views: RoleViews,
    readonly orbits?: OrbitOperations,
    readonly macros?: MacroStepCallbacks,
  ) {
    const { model, limits, judge } = search
    const { memory, moves } = store
    this.memory = memory
    this.judge = judge
    // With `within` or step properties, every configuration is interned anyway, so noticing roles does not pay.
    if (model.protocol.within || judge.judgesSteps) views.unread.clear()
    this.#harmless = new PassingStates(store, field.harmlessSet, views)
    this.#inside = new PassingStates(store, field.insideSet, views)
    this.#vectors = copyOf(search.successors)
    this.conditions = model.hasConditions ? new CoreConditions(model, store) : undefined
    memory.checker = {
      fill: (what, node, position) => this.#guardCallback(() => (macros ?? moves).fill(what, node, position), 0),
      putIn: (mailbox, envelope) => this.#guardCallback(() => moves.putIn(mailbox, envelope), none),
      observe: (observer, state, observations) =>
        this.#guardCallback(() => moves.observe(observer, state, observations), none),
      judgeCondition: (condition) => this.#guardCallback(() => this.conditions!.judge(condition), 0),
      isPremature: (node, timer) => this.#guardCallback(() => this.#isPremature(node, timer), 0),
      describe: (component, value) => this.#guardCallback(() => orbits!.describe(component, value), 0),
      rename: (...question) => this.#guardCallback(() => orbits!.rename(...question), none),
      judgeConfiguration: (number) => this.#guardCallback(() => this.#evaluateWithin(this.#unpackedState(), number), 0),
      isInside: (number) => this.#satisfiesWithin(number),
      judgeState: (state, number) => this.judgeShown(state, number),
      judgeInRound: (number) => this.#evaluateInRound(number),
      judgeStep: (state, kind, a, b, number) => Number(this.judgeStep(state, { kind, a, b }, number)),
      judgeStuck: (state) => this.judgeStuck(state),
    }
    memory.set(field.maxStates, encodeLimit(limits.states))
    memory.set(field.maxInFlight, encodeLimit(limits.inFlight))
    memory.set(field.withinByMessageCount, memory.createMemo())
    memory.set(field.safeObserverStates, memory.createMemo())
    memory.set(field.predicatesReadNodes, Number(this.#predicatesReadNodes))
    memory.set(field.hasWithin, Number(model.protocol.within !== undefined))
    memory.set(field.checksDeadlock, Number(this.judge.judgesStuck))
    if (this.judge.judgesSteps) memory.set(field.stepCache, memory.allocate(8 << 20))
  }

  /** Whether predicates read nodes. Always true with macro steps, which must track reads in every configuration. */
  get #predicatesReadNodes(): boolean {
    return this.judge.judgesNodes || this.macros !== undefined
  }

  /** Makes the changes to caches that cannot be made during a parallel round. */
  makeRoom(): void {
    this.conditions?.makeRoom()
    this.#harmless.set.makeRoom()
    this.#inside.set.makeRoom()
  }

  /** Evaluates the properties in the stored states from `first` on. @returns `false` if a state violates `within` */
  *judgeStored(first: number): Generator<void, boolean> {
    const { size } = this.store
    for (let from = first; from < size && !this.search.stopped; from += statesPerYield, yield)
      if (!this.memory.core.judgeStored(from, Math.min(from + statesPerYield, size))) return false
    return true
  }

  /**
   * Whether `within` still excludes every configuration that it excluded in the restored checkpoint. Also `false` if
   * `within` depends on the messages in flight, because excluded states are not stored. Yields often.
   */
  *areStillOutside(): Generator<void, boolean> {
    if (!this.search.model.protocol.within) return true
    const { configuration } = this.search.successors
    this.judge.forget()
    this.search.load(0)
    for (let number = 0; number < this.search.configurations.size; number++) {
      const flags = this.memory.core.configurationFlags(number)
      if (flags & flagBits.dependsOnMessages) return false
      if (!(flags & flagBits.judged) || flags & flagBits.inside) continue
      this.search.configurations.read(number, configuration)
      if (this.search.admitsConfiguration(this.search.successors, number) !== false) return false
      for (const each of this.search.reducers) each.noteBound?.(this.search.successors, number)
      yield
    }
    return true
  }

  /** Runs a callback. If a machine or predicate throws in a parallel round, saves the error and returns `nothing`. */
  #guardCallback(ask: () => number, nothing: number): number {
    if (!this.memory.isInParallelRound) return ask()
    try {
      return ask()
    } catch (error) {
      if (error instanceof WasmTrap) throw error
      this.errorInRound ??= error
      return nothing
    }
  }

  #evaluateWithin(state: VectorPair, number: number): number {
    const inside = this.search.admitsConfiguration(state, number)
    for (const each of this.search.reducers) each.noteBound?.(state, number)
    if (inside) this.#cacheInside(number)
    const flags = flagBits.judged | (inside === undefined ? flagBits.dependsOnMessages : inside ? flagBits.inside : 0)
    this.memory.core.setConfigurationFlags(number, flags)
    return flags
  }

  #satisfiesWithin(number: number): number {
    const inside = Number(this.search.admitsNetwork(this.#unpackedState(), number))
    for (const each of this.search.reducers) each.noteBound?.(this.#vectors, number)
    if (inside) this.#cacheInside(number)
    if (this.judge.insideByCount && (inside || !this.search.border.needsEveryState)) {
      const { core } = this.memory
      const count = messagesIn(this.search.model, this.#vectors.network)
      const memo = this.memory.get(field.withinByMessageCount)
      if (core.memoGet(memo, number, count, 0) === 0) this.memory.memoSet(memo, number, count, 0, 1 + inside)
    }
    return inside
  }

  /** Not if reductions or step properties need each configuration anyway. */
  #cacheInside(number: number): void {
    if (this.search.reducers.length === 0 && !this.memory.get(field.stepCache))
      this.#inside.add(this.judge.bounds, this.#vectors, number, true)
  }

  /** Evaluates the properties in the state that the core has unpacked. @param number the state's configuration id */
  judgeShown(state: number, number: number): void {
    const { configuration: locals, network } = this.#unpackedState()
    if (!this.judge.knowsState(number)) this.search.judgeVectors(state, number, locals, network)
    this.#cacheIfNoVerdict(number, locals)
    this.updateFlags()
  }

  /**
   * Evaluates the properties in the state that the core has unpacked, during a parallel round.
   *
   * @returns 0 if the state must be evaluated again after the round: it yields a verdict, or a predicate throws
   */
  #evaluateInRound(number: number): number {
    // End a round that takes too long. Its remaining states are evaluated afterwards, when the search can pause.
    if ((++this.#evaluatedInRounds & 63) === 0 && now() > this.judgingDeadline) this.memory.endRound()
    const { configuration: locals, network } = this.#unpackedState()
    const { judge } = this
    try {
      if (!judge.knowsState(number) && judge.found(number, locals, network).length > 0) return 0
    } catch {
      // The predicate will throw again after the round, and the error is reported then.
      return 0
    }
    this.#cacheIfNoVerdict(number, locals)
    return 1
  }

  /** Lets the core cache that the unpacked state gives no property a verdict, as far as the judge's caches show it. */
  #cacheIfNoVerdict(number: number, locals: Int32Array): void {
    const { judge, memory, search } = this
    for (const each of search.reducers) each.noteProperties?.(this.#vectors)
    if (judge.knowsObservers(number)) this.#markObserversSafe(locals)
    if (judge.judgesNodes && !this.macros)
      this.#harmless.add(judge.openTests, this.#vectors, number, search.reducers.length === 0)
    if (!judge.knowsState(number)) return
    // The core may have found the state inside without its configuration, whose flags must say so before any other.
    const flags =
      memory.core.configurationFlags(number) ||
      (search.model.protocol.within ? this.#evaluateWithin(this.#vectors, number) : 0)
    memory.core.setConfigurationFlags(number, flags | flagBits.yieldsNoVerdict)
    const classes = this.macros?.classesFor(locals)
    if (classes) this.#harmless.set.add(classes, this.#vectors)
  }

  /** Caches in the core that the observer machines' states in a configuration violate no property. */
  #markObserversSafe(locals: Int32Array): void {
    const memory = this.memory
    const memo = memory.get(field.safeObserverStates)
    this.search.model.observers.all.forEach((_, observer) => {
      const component = this.search.model.observers.first + observer
      const state = this.store.components.number(component, locals[component])
      if (memory.core.memoGet(memo, observer, state, 0) === 0) memory.memoSet(memo, observer, state, 0, 1)
    })
  }

  /**
   * Evaluates the step properties on a transition. With symmetry reduction, the actual successor is recomputed.
   *
   * @param configuration id of the successor's configuration; `undefined` if the core has not unpacked the successor
   * @returns `true` if the same action from the same configuration need not be evaluated again
   */
  judgeStep(state: number, action: CodedAction, configuration: number | undefined): boolean {
    const { search } = this
    const isShown = configuration !== undefined && !this.orbits
    const after =
      this.macros?.vectorsAfter(state, action) ??
      (isShown
        ? { configuration, locals: this.#unpackedState().configuration, network: this.#vectors.network }
        : vectorsAfter(search, state, action))
    const { locals, network } = after
    const isSettled = this.judge.inside(after.configuration, locals, network)
      ? search.judgeStepTo(state, action, after)
      : search.judgeStepLeavingBound(state, action, { configuration: locals, network })
    this.updateFlags()
    return isSettled
  }

  judgeStuck(state: number): void {
    this.search.judgeStuck(state)
    this.updateFlags()
  }

  /** Tells the core whether predicates still read nodes, and whether the search has stopped. Verdicts change both. */
  updateFlags(): void {
    this.memory.set(field.predicatesReadNodes, Number(this.#predicatesReadNodes))
    if (this.search.stopped) this.memory.set(field.stopped, 1)
  }

  /** Has the core unpack a stored state, so that `readShown` can read it. @returns the state's configuration id */
  show(state: number): number {
    const { core } = this.memory
    const configuration = core.configurationOf(state)
    core.readState(state)
    return configuration
  }

  #isPremature(node: number, place: number): number {
    const { premature, localStates } = this.search.model
    const state = this.#unpackedState()
    const timer = localStates.all[state.configuration[node]].timers[place]
    const cost = premature!.costsIn(state)(node, place, timer)
    return cost === undefined ? answers.false : cost === premature!.slot ? answers.true : answers.excused
  }

  /** Reads the state that the core has unpacked for a callback. The next call overwrites the result. */
  #unpackedState(): VectorPair {
    this.store.components.readShown(this.#vectors.configuration, this.#vectors.network)
    return this.#vectors
  }
}
