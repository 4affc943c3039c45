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

/** Facts about a configuration, as bits; see assembly/tables/configurations.ts. */
const flag = { judged: 1, inside: 2, dependsOnMessages: 4, decidesNothing: 8 } as const

const none = -1

/** Encodes a limit as a 32-bit word. One too large to fit is unreachable, and so means no limit. */
const limitOf = (limit: number | undefined): number => (limit === undefined || limit >= 2 ** 32 ? none : limit)

const statesPerYield = 1024

/** The symmetry operations that the core needs to store one state per orbit; see assembly/symmetry. */
export interface OrbitOperations extends Pick<CoreImports, 'describe' | 'rename'> {
  /** Hash of a value that is invariant under renaming of nodes. */
  symmetricHashOf(value: unknown): number
  /** Returns a test: is a state a renaming of one of `states`? */
  isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean
}

/** What the core needs to expand states in macro steps; see assembly/macroSteps.ts. */
export interface MacroStepCallbacks extends Pick<CoreImports, 'fill'> {
  /** The state after a macro step, as far as predicates read it. */
  vectorsAfter(state: number, action: CodedAction): StateVectors
  /** Records that a configuration decides no property, in place of {@link HarmlessProjections}. */
  addHarmless(configuration: number, locals: Int32Array): void
}

/** Whether any property has a predicate that runs when a state is expanded: on its steps, or on a deadlock. */
export const judgesSuccessors = ({ protocol }: Model): boolean =>
  propertiesOf(protocol).some(
    ([, { decidedBy, judges }]) => decidedBy === 'step' || (decidedBy === 'deadlock' && judges),
  )

/** Implements the core's callbacks, which evaluate machines and properties, and tells it which results it may cache. */
export class CoreJudging {
  /** Deadline after which a parallel round stops judging states. */
  judgingDeadline = 0
  /** The first error thrown by a machine or predicate in a round. Its state is deferred, and usually throws again. */
  errorInRound: unknown
  readonly memory: CoreMemory
  readonly judge: Judge
  readonly conditions: CoreConditions | undefined
  readonly #harmless: HarmlessProjections
  /** Scratch vectors for the state that the core passes to a callback. */
  readonly #vectors: VectorPair
  /** Number of states that were judged during rounds. */
  #judged = 0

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
    // `within` and step properties intern every configuration anyway, so turn `HarmlessProjections` off.
    if (model.protocol.within || judge.judgesSteps) views.unread.clear()
    this.#harmless = new HarmlessProjections(memory, views)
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
      judgeConfiguration: (number) => this.#guardCallback(() => this.#judgeConfiguration(number), 0),
      isInside: (number) => this.#isInside(number),
      judgeState: (state, number) => this.judgeShown(state, number),
      judgeInRound: (number) => this.#judgeInRound(number),
      judgeStep: (state, kind, a, b, number) => Number(this.judgeStep(state, { kind, a, b }, number)),
      judgeStuck: (state) => this.judgeStuck(state),
    }
    memory.set(field.maxStates, limitOf(limits.states))
    memory.set(field.maxInFlight, limitOf(limits.inFlight))
    memory.set(field.insideByCount, memory.createMemo())
    memory.set(field.safeObserverStates, memory.createMemo())
    memory.set(field.judgesNodes, Number(this.#judgesNodes))
    memory.set(field.bounded, Number(model.protocol.within !== undefined))
    memory.set(field.judgesStuck, Number(this.judge.judgesStuck))
    if (this.judge.judgesSteps) memory.set(field.steps, memory.allocate(8 << 20))
  }

  /** A search in macro steps must visit every configuration too, to track what conditions and step properties read. */
  get #judgesNodes(): boolean {
    return this.judge.judgesNodes || this.macros !== undefined
  }

  /** Judges the stored states from `first` on. Yields often. @returns `false` if one of them is outside `within` */
  *judgeStored(first: number): Generator<void, boolean> {
    const { size } = this.store
    for (let from = first; from < size && !this.search.stopped; from += statesPerYield, yield)
      if (!this.memory.core.judgeStored(from, Math.min(from + statesPerYield, size))) return false
    return true
  }

  /**
   * Does `within` still exclude every configuration that a restored checkpoint excluded? Also `false` if the answer
   * depends on messages in flight, which are not stored. Yields often.
   */
  *areStillOutside(): Generator<void, boolean> {
    if (!this.search.model.protocol.within) return true
    const { configuration } = this.search.successors
    this.judge.forget()
    this.search.load(0)
    for (let number = 0; number < this.search.configurations.size; number++) {
      const flags = this.memory.core.configurationFlags(number)
      if (flags & flag.dependsOnMessages) return false
      if (!(flags & flag.judged) || flags & flag.inside) continue
      this.search.configurations.read(number, configuration)
      if (this.search.admitsConfiguration(this.search.successors, number) !== false) return false
      for (const each of this.search.reducers) each.noteBound?.(this.search.successors, number)
      yield
    }
    return true
  }

  /**
   * Runs a callback. If a machine or predicate throws during a parallel round, saves the error and returns `nothing`.
   */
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

  #judgeConfiguration(number: number): number {
    const inside = this.search.admitsConfiguration(this.#shown(), number)
    for (const each of this.search.reducers) each.noteBound?.(this.#vectors, number)
    const flags = flag.judged | (inside === undefined ? flag.dependsOnMessages : inside ? flag.inside : 0)
    this.memory.core.setConfigurationFlags(number, flags)
    return flags
  }

  #isInside(number: number): number {
    const inside = Number(this.search.admitsNetwork(this.#shown(), number))
    for (const each of this.search.reducers) each.noteBound?.(this.#vectors, number)
    if (this.judge.insideByCount && (inside || !this.search.border.needsEveryState)) {
      const { core } = this.memory
      const count = messagesIn(this.search.model, this.#vectors.network)
      const memo = this.memory.get(field.insideByCount)
      if (core.memoGet(memo, number, count, 0) === 0) this.memory.memoSet(memo, number, count, 0, 1 + inside)
    }
    return inside
  }

  /** Judges the state in the core's `shown` vector. @param number id of its configuration */
  judgeShown(state: number, number: number): void {
    const { configuration: locals, network } = this.#shown()
    if (!this.judge.knowsState(number)) this.search.judgeVectors(state, number, locals, network)
    this.#cacheIfHarmless(number, locals)
    this.updateFlags()
  }

  /**
   * Judges the state in the core's `shown` vector during a parallel round.
   *
   * @returns 0 if it must be judged again after the round, because it decides a property or a predicate throws
   */
  #judgeInRound(number: number): number {
    // End a round that takes too long. The remaining states are judged afterwards, where the search can pause.
    if ((++this.#judged & 63) === 0 && now() > this.judgingDeadline) this.memory.endRound()
    const { configuration: locals, network } = this.#shown()
    const { judge } = this
    try {
      if (!judge.knowsState(number) && judge.found(number, locals, network).length > 0) return 0
    } catch {
      // The predicate will throw again after the round, and the error is reported then.
      return 0
    }
    this.#cacheIfHarmless(number, locals)
    return 1
  }

  /** Lets the core cache that a configuration decides no property, if that holds for any messages in flight. */
  #cacheIfHarmless(number: number, locals: Int32Array): void {
    const { core } = this.memory
    for (const each of this.search.reducers) each.noteProperties?.(this.#vectors)
    if (!this.judge.knowsState(number)) return
    core.setConfigurationFlags(number, core.configurationFlags(number) | flag.decidesNothing)
    this.#markObserversSafe(locals)
    if (this.macros) this.macros.addHarmless(number, locals)
    else if (this.judge.judgesNodes) this.#harmless.add(number)
  }

  /** Records that the observers' states in a configuration violate nothing. */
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
   * Judges a step. With symmetry the core passes only a representative, so the actual successor is recomputed.
   *
   * @param configuration id of the successor's configuration; `undefined` if the successor is not in `shown`
   * @returns `true` if the same action in the same configuration need not be judged again
   */
  judgeStep(state: number, action: CodedAction, configuration: number | undefined): boolean {
    const { search } = this
    const isShown = configuration !== undefined && !this.orbits
    const after =
      this.macros?.vectorsAfter(state, action) ??
      (isShown
        ? { configuration, locals: this.#shown().configuration, network: this.#vectors.network }
        : vectorsAfter(search, state, action))
    const { locals, network } = after
    const isSettled = this.judge.inside(after.configuration, locals, network)
      ? search.judgeStepTo(state, action, after)
      : search.judgeStepOut(state, action, { configuration: locals, network })
    this.updateFlags()
    return isSettled
  }

  judgeStuck(state: number): void {
    this.search.judgeStuck(state)
    this.updateFlags()
  }

  /** Updates the core's flags after a judgement. */
  updateFlags(): void {
    this.memory.set(field.judgesNodes, Number(this.#judgesNodes))
    if (this.search.stopped) this.memory.set(field.stopped, 1)
  }

  /** Unpacks a state into the core's `shown` vector. @returns the id of its configuration */
  show(state: number): number {
    const { core } = this.memory
    const configuration = core.configurationOf(state)
    core.readState(state)
    return configuration
  }

  #isPremature(node: number, place: number): number {
    const { premature, localStates } = this.search.model
    const state = this.#shown()
    const timer = localStates.all[state.configuration[node]].timers[place]
    return premature!.in(state)(node, place, timer) ? answers.true : answers.false
  }

  /** Reads the state in the core's `shown` vector. The next call overwrites the result. */
  #shown(): VectorPair {
    this.store.components.readShown(this.#vectors.configuration, this.#vectors.network)
    return this.#vectors
  }
}

/**
 * Lets the core skip judging a state if, in all roles that predicates read, it equals a state that decided no property.
 * See assembly/tables/harmless.ts.
 */
export class HarmlessProjections {
  /** The cache is worth its memory only from this many configurations on. Tests lower it. */
  static minConfigurations = 1 << 14
  /** Number of roles that no predicate had read when the core's cache was created; `undefined` if there is none yet. */
  #unread: number | undefined

  constructor(
    readonly memory: CoreMemory,
    readonly views: RoleViews,
  ) {}

  /** Records that a configuration decides no property. The predicates must have read it through `views`. */
  add(configuration: number): void {
    const { size } = this.views.unread
    if (size === 0 || (this.#unread === undefined && configuration < HarmlessProjections.minConfigurations)) return
    // A predicate has read another role, so start a new cache whose keys include that role.
    if (size !== this.#unread) this.#begin()
    this.memory.core.markHarmless(configuration)
  }

  #begin(): void {
    const { memory } = this
    const { model, unread } = this.views
    const read = model.nodes.flatMap(({ role }, node) => (unread.has(role) ? [] : [node]))
    // In a timed model, predicates can also read whether the network is stable, which is in the environment.
    const components = model.clock ? [...read, model.nodes.length] : read
    const address = memory.allocateWords(components.length + 1)
    memory.write(address, components)
    memory.core.beginHarmless(address, components.length)
    this.#unread = unread.size
  }
}
