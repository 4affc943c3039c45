import { seesLivingKeys } from '../properties/index.js'
import type { CodedAction, Step, SuccessorSink, VectorPair } from '../semantics/index.js'
import { exceedsInFlight } from './limits.js'
import type { Expander } from './parts.js'
import type { Search } from './search.js'
import type { TableStore } from './storage/tableStore.js'

/** Expands states in TypeScript, on one thread. Slower than the WebAssembly core, but supports every model. */
export class DirectExpander implements Expander, SuccessorSink {
  readonly isConsistent = true
  cursor = 0
  /** Called for each step that stays within the bound and the limits. */
  onStep: ((from: number, action: CodedAction, step: Step | undefined) => void) | undefined
  /** If set, takes over the expansion of each state, in order to record or replay that expansion for a checkpoint. */
  log: { expand(state: number): void } | undefined
  #expandedStateId = 0
  /** Flags that let the inner loop skip the reduction and limit hooks when none of them inspects successors. */
  #hasReductionHooks = false
  #mayExcludeSuccessors = false
  #seesLivingKeys = false
  #maxStates = Number.POSITIVE_INFINITY

  constructor(
    readonly search: Search,
    readonly store: TableStore,
  ) {}

  begin(): void {
    const { reducers, model, limits } = this.search
    this.#hasReductionHooks = reducers.some(({ represent, noteBound }) => represent || noteBound)
    this.#mayExcludeSuccessors =
      this.#hasReductionHooks || model.protocol.within !== undefined || limits.inFlight !== undefined
    this.#seesLivingKeys = seesLivingKeys(model.protocol)
    this.#maxStates = limits.states ?? this.#maxStates
  }

  advance(to: number): void {
    for (; this.cursor < to; this.cursor++) {
      this.expand(this.cursor)
      if (this.search.stopped) return
    }
  }

  /** Expands a state. @param sink receives the successors, and may {@link admit} them. Default: admits them all. */
  expand(state: number, sink: SuccessorSink = this): void {
    this.load(state)
    if (this.log) this.log.expand(state)
    else this.expandLoaded(sink)
  }

  /** Loads a state into the search's buffers, and makes it the predecessor of the states admitted next. */
  load(state: number): void {
    const { search } = this
    this.#expandedStateId = state
    this.store.load(state)
    for (const each of search.reducers) each.verifyState?.(search.successors, state)
  }

  expandLoaded(sink: SuccessorSink): void {
    const { search } = this
    let isDone = false
    for (const each of search.reducers) isDone ||= each.expand?.(this.#expandedStateId, sink) ?? false
    if (!isDone) search.successors.expand(sink)
    if (search.stopped) return
    if (!search.successors.progress) search.judgeStuck(this.#expandedStateId)
    else if (this.#seesLivingKeys) search.judgeLivingKeys(this.#expandedStateId)
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    this.search.generated++
    if (this.admit(kind, a, b)) this.onStep?.(this.#expandedStateId, { kind, a, b }, step)
    return !this.search.stopped
  }

  /**
   * Stores the successor in `search.successors` if it is new, and evaluates the properties on it and on its step.
   *
   * @returns `false` if `within` or a limit excludes the successor
   */
  admit(kind: number, a: number, b: number): boolean {
    const { search, store } = this
    const { successors } = search
    const state = this.#hasReductionHooks ? search.representative() : successors
    const configuration = store.select(state)
    const { outside } = search
    if (this.#mayExcludeSuccessors && !this.#isWithinLimits(state, configuration)) {
      if (search.outside > outside && search.judge.judgesSteps)
        search.judgeStepLeavingBound(this.#expandedStateId, { kind, a, b }, successors)
      return false
    }
    if (store.size >= this.#maxStates && !store.hasSelected() && !search.hasRoom()) return false
    const isNew = store.addSelected(this.#expandedStateId)
    if (search.judge.judgesSteps) {
      const { configuration: locals, network } = successors
      const number = state === successors ? configuration : store.configurations.intern(locals)
      search.judgeStepTo(this.#expandedStateId, { kind, a, b }, { configuration: number, locals, network })
    }
    if (isNew) this.#evaluateProperties(state, configuration)
    return true
  }

  /** Stores and checks a successor that a checkpoint lists as new. @returns `false` if it is known or excluded */
  admitRecorded(state: VectorPair): boolean {
    const configuration = this.store.select(state)
    const isNew = this.#isWithinLimits(state, configuration) && this.store.addSelected(this.#expandedStateId)
    if (isNew) this.#evaluateProperties(state, configuration)
    return isNew
  }

  #isWithinLimits(state: VectorPair, configuration: number): boolean {
    const { search, store } = this
    if (this.#hasReductionHooks) for (const each of search.reducers) each.noteBound?.(state, configuration)
    const isInside =
      search.admitsConfiguration(state, configuration) ??
      (store.hasSelected() || search.admitsNetwork(state, configuration))
    if (!isInside) {
      search.outside++
      for (const each of search.reducers) each.verifyCut?.(state)
    }
    const isCut = isInside && exceedsInFlight(search, state.network)
    if (isCut) search.cutByInFlight++
    return isInside && !isCut
  }

  #evaluateProperties(state: VectorPair, configuration: number): void {
    const { search } = this
    if (!search.judge.knowsState(configuration))
      search.judgeVectors(search.states.size - 1, configuration, state.configuration, state.network)
    for (const each of search.reducers) each.noteProperties?.(state)
  }
}
