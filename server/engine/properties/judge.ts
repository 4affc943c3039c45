/**
 * Judges states and transitions by the properties of a protocol. A predicate that does not look at the network is
 * evaluated once for each configuration. A property that is decided is not evaluated again.
 */

import type { Action, ProtocolError } from '../../../protocols/model/index.js'
import { propertyError } from '../../../protocols/model/refusal.js'
import { grown, mixPair } from '../interning/index.js'
import {
  ActionKind,
  type CodedAction,
  indexIn,
  isAboutMessage,
  type Model,
  outcomeIn,
  prefixOf,
  type StateVectors,
  type VectorPair,
  Views,
} from '../semantics/index.js'
import { baselineOf } from './baseline.js'
import { awaitedNames } from './implied.js'
import { propertiesOf } from './known.js'
import { hasWrongValues } from './livingKeys.js'
import { Known, StatePredicate, StateValue, StepPredicate, type StepRule } from './predicates.js'
import { RefinementJudge } from './refinements.js'

/** A state passes unless the predicate has the decisive value. */
export interface StateTest {
  readonly predicate: StatePredicate
  readonly decisive: boolean
}

/** Properties, by what decides them. */
interface Properties {
  /** Properties that one state can decide: by falsifying an invariant, or by satisfying a `reachable` goal. */
  readonly ofStates: (StateTest & { name: string })[]
  readonly steps: StepPredicate[]
  /** Properties about stuck states. `allowed` is `undefined` if no state may be stuck. */
  readonly stuck: { name: string; allowed: StatePredicate | undefined }[]
  readonly refinements: RefinementJudge[]
  /** Properties with an observer, and its index in `Observers.all`. */
  readonly observed: { name: string; observer: number }[]
}

/** Size of the cache of judged transitions. It starts small, because many judges see only one run. */
const stepCacheEntries = { first: 1 << 11, max: 1 << 20 }

export class Judge {
  readonly #views: Views
  readonly #all: Properties = { ofStates: [], steps: [], stuck: [], refinements: [], observed: [] }
  /** The properties that are not decided yet. */
  #open = this.#all
  /** By configuration: 1 if no observer of an undecided property reports a violation there. */
  #sound = new Uint8Array(1024)
  readonly #within: StatePredicate | undefined
  /** `within` as a test, if there is one. */
  readonly bounds: readonly StateTest[]
  /**
   * Cache of judged transitions: pairs of configuration and action + 1. Zero means empty, so it needs no
   * initialisation.
   */
  #memory: Int32Array
  #cachedSteps = 0
  /** The search may stop once these properties are decided. `#undecided` counts those that remain. */
  readonly #awaited: readonly string[]
  #undecided: number

  /** @param views makes the views of states that properties read */
  constructor(
    readonly model: Model,
    views = new Views(model),
  ) {
    baselineOf(model.protocol.properties)?.prepare(model.protocol)
    this.#views = views
    const { within } = model.protocol
    const { ofStates, steps, stuck, refinements, observed } = this.#all
    for (const [name, property] of propertiesOf(model.protocol)) {
      switch (property.decidedBy) {
        case 'state':
          ofStates.push({ name, predicate: this.predicate(name, property.predicate), decisive: property.decisive })
          break
        case 'step':
          if (property.judges) steps.push(new StepPredicate(name, views, property.predicate))
          else refinements.push(new RefinementJudge(name, property, model, this.#views))
          break
        case 'deadlock':
          stuck.push({ name, allowed: property.judges && this.predicate(name, property.predicate) })
          break
        case 'observations':
          if (model.observers.all.some((observer) => observer.property === name)) break
          throw unknownKind(name)
        case 'path':
          // The search has to visit all states, because no single state decides the property.
          break
        default:
          throw unknownKind(name)
      }
    }
    // Invariants are judged before goals.
    ofStates.sort((a, b) => Number(a.decisive) - Number(b.decisive))
    observed.push(...model.observers.all.map(({ property }, observer) => ({ name: property, observer })))
    this.#memory = new Int32Array(this.judgesSteps ? 2 * stepCacheEntries.first : 0)
    this.#within = within && new StatePredicate('within', this.#views, within as (state: never) => boolean)
    this.bounds = this.#within ? [{ predicate: this.#within, decisive: false }] : []
    this.#awaited = awaitedNames(model.protocol)
    this.#undecided = this.#awaited.length
  }

  /** Makes all properties undecided again, for another run of the same protocol. */
  restart(): void {
    this.#open = this.#all
    this.#undecided = this.#awaited.length
  }

  /** True if every awaited property is decided. False if the protocol has no properties. */
  get decided(): boolean {
    return this.#undecided === 0 && this.#awaited.length > 0
  }

  get judgesStuck(): boolean {
    return this.#open.stuck.length > 0
  }

  get judgesSteps(): boolean {
    return this.#open.steps.length + this.#open.refinements.length > 0
  }

  /** True while an invariant or a `reachable` goal is undecided. */
  get judgesNodes(): boolean {
    return this.#open.ofStates.length > 0
  }

  /** The undecided invariants and `reachable` goals. */
  get openTests(): readonly StateTest[] {
    return this.#open.ofStates
  }

  /** Are the states with this configuration inside the model (`within`)? `undefined` if this depends on the network. */
  insideWith(configuration: number, locals: Int32Array, network: Int32Array): boolean | undefined {
    const within = this.#within
    if (within === undefined) return true
    if (within.known(configuration) === Known.nothing) within.at(configuration, locals, network)
    return within.knownValue(configuration)
  }

  /** True if the last result of `inside` depends on the number of messages in flight, but not on their contents. */
  get insideByCount(): boolean {
    return this.#views.networkRead && !this.#views.contentsRead
  }

  /** Is the state inside the model (`within`)? */
  inside(configuration: number, locals: Int32Array, network: Int32Array): boolean {
    return this.#within === undefined || this.#within.at(configuration, locals, network)
  }

  /** Is it already known that `within` excludes every state with this configuration? */
  isKnownOutside(configuration: number): boolean {
    return this.#within?.knownValue(configuration) === false
  }

  /** Is it already known that no state with this configuration decides a property? */
  knowsState(configuration: number): boolean {
    for (const { predicate, decisive } of this.#open.ofStates)
      if (predicate.knownValue(configuration) !== !decisive) return false
    return this.knowsObservers(configuration)
  }

  /** Is it already known that no observer reports a violation in this configuration? */
  knowsObservers(configuration: number): boolean {
    return this.#open.observed.length === 0 || this.#sound[configuration] === 1
  }

  /** Judges a state, and marks the properties that it decides. @returns their names; see {@link found} */
  state(configuration: number, locals: Int32Array, network: Int32Array): readonly string[] {
    const found = this.found(configuration, locals, network)
    return found.length ? this.decide(found) : none
  }

  /**
   * Judges a state, but does not mark properties as decided.
   *
   * @returns names of the properties that the state decides, by its predicate or its observer
   */
  found(configuration: number, locals: Int32Array, network: Int32Array): readonly string[] {
    let found: string[] | undefined
    for (const { name, predicate, decisive } of this.#open.ofStates) {
      if (predicate.at(configuration, locals, network) === decisive) (found ??= []).push(name)
    }
    if (this.#open.observed.length) {
      const violated = this.#open.observed.filter(({ observer }) => this.model.observers.violated(observer, locals))
      if (violated.length) (found ??= []).push(...violated.map(({ name }) => name))
      else this.#noteSound(configuration)
    }
    return found ?? none
  }

  /** Like {@link state}, for a caller that knows the values of the predicates. The model must have no observers. */
  stateBy(isTrue: (predicate: StatePredicate) => unknown): readonly string[] {
    let found: string[] | undefined
    for (const { name, predicate, decisive } of this.#open.ofStates)
      if (isTrue(predicate) === decisive) (found ??= []).push(name)
    return found ? this.decide(found) : none
  }

  /** Judges a stuck state. @returns names of the properties that it violates */
  stuck(configuration: number, locals: Int32Array, network: Int32Array): readonly string[] {
    // The core sees no move for a timer whose budget is spent, and takes the state for stuck.
    if (this.#open.stuck.length === 0 || this.model.timerBudgets.overdrawn(locals).length > 0) return none
    const found = this.#open.stuck.filter(({ allowed }) => !allowed?.at(configuration, locals, network))
    return found.length ? this.decide(found.map(({ name }) => name)) : none
  }

  /** Judges a state in which only expiries are left; see livingKeys.ts. @returns names of the properties that it violates */
  beforeExpiry(state: VectorPair): readonly string[] {
    const found = this.#open.stuck.filter(
      ({ name, allowed }) => allowed && hasWrongValues(name, allowed.predicate, this.#views, state),
    )
    return found.length ? this.decide(found.map(({ name }) => name)) : none
  }

  /**
   * Is it already known that the step properties hold for a transition?
   *
   * @param configuration id of the configuration before the transition
   * @param action code of the action: see {@link codeOf}
   */
  knowsStep(configuration: number, action: number): boolean {
    const place = placeOf(this.#memory, configuration, action)
    return this.#memory[place] === configuration && this.#memory[place + 1] === action + 1
  }

  /**
   * Judges the initial state by the `refines` properties. {@link state} judges it by the others. After a prefix, the
   * abstract machine may be in any state.
   *
   * @returns names of the properties that it violates
   */
  initial(state: StateVectors): readonly string[] {
    if (prefixOf(this.model.protocol)?.steps) return none
    const found = this.#open.refinements.filter((refinement) => !refinement.startsRight(state))
    return found.length ? this.decide(found.map(({ name }) => name)) : none
  }

  /**
   * Judges a transition.
   *
   * @param action code of the action: see {@link codeOf}
   * @param described the action as `step` properties get it
   * @returns names of the properties that the transition violates
   */
  step(before: StateVectors, after: StateVectors, action: number, described: Action): readonly string[] {
    this.#views.forget()
    const found = this.stepBy((rule) => rule.allows(before, after, described))
    if (found.length) return found
    if (!this.#views.networkRead && action < 2 ** 31 - 1) {
      if (++this.#cachedSteps === stepCacheEntries.first) this.#memory = new Int32Array(2 * stepCacheEntries.max)
      const place = placeOf(this.#memory, before.configuration, action)
      this.#memory[place] = before.configuration
      this.#memory[place + 1] = action + 1
    }
    return none
  }

  /** Like {@link step}, for a caller that evaluates the properties. */
  stepBy(isAllowed: (rule: StepRule) => boolean): readonly string[] {
    let found: string[] | undefined
    for (const rule of this.#open.refinements) if (!isAllowed(rule)) (found ??= []).push(rule.name)
    for (const rule of this.#open.steps) if (!isAllowed(rule)) (found ??= []).push(rule.name)
    return found ? this.decide(found) : none
  }

  /** Wraps an auxiliary predicate of a property, such as a condition of `leadsTo`, for the caller to evaluate. */
  predicate(name: string, predicate: (state: never) => boolean): StatePredicate {
    return new StatePredicate(name, this.#views, predicate)
  }

  /** A function of the state whose values a property compares. */
  value(name: string, value: (state: never) => unknown, numbers?: Map<string, number>): StateValue {
    return new StateValue(name, this.#views, value, numbers)
  }

  /** Judge of a `refines` property, which may be decided already. */
  refinement(property: string): RefinementJudge | undefined {
    return this.#all.refinements.find(({ name }) => name === property)
  }

  /** Clears the caches when configurations are renumbered. Decided properties stay decided. */
  forget(): void {
    for (const { predicate } of this.#all.ofStates) predicate.forget()
    for (const { allowed } of this.#all.stuck) allowed?.forget()
    for (const refinement of this.#all.refinements) refinement.forget()
    this.#within?.forget()
    this.#sound.fill(0)
    this.#memory.fill(0)
  }

  #noteSound(configuration: number): void {
    if (configuration >= this.#sound.length) this.#sound = grown(this.#sound, configuration)
    this.#sound[configuration] = 1
  }

  /** Marks properties as decided, so that they are not judged again. @returns `names` */
  decide(names: readonly string[]): readonly string[] {
    const open = <T extends { name: string }>(all: T[]) => all.filter(({ name }) => !names.includes(name))
    this.#open = {
      ofStates: open(this.#open.ofStates),
      steps: open(this.#open.steps),
      stuck: open(this.#open.stuck),
      refinements: open(this.#open.refinements),
      observed: open(this.#open.observed),
    }
    this.#undecided -= names.filter((name) => this.#awaited.includes(name)).length
    return names
  }
}

const placeOf = (memory: Int32Array, configuration: number, action: number): number =>
  2 * (mixPair(configuration, action) & ((memory.length >> 1) - 1))

/**
 * Encodes an action as an integer that, together with the configuration before it, determines the configuration after
 * it. The code omits a message's position in its mailbox, which is irrelevant for that. Only 31-bit codes are cached,
 * so every outcome of a choice but the first is judged afresh.
 */
export function codeOf(model: Model, { kind, a, b }: CodedAction): number {
  const operand = isAboutMessage(kind) ? a : indexIn(b) * model.nodes.length + a
  // A message rejected by a full queue may change its receiver, unlike a lost one, so it gets its own code.
  const isTurnedAway = kind === ActionKind.lose && b < 0
  return outcomeIn(b) * 2 ** 32 + operand * 32 + (isTurnedAway ? 31 : kind)
}

const unknownKind = (name: string): ProtocolError => propertyError(name, ` has a kind that this checker does not know.`)

const none: readonly string[] = []
