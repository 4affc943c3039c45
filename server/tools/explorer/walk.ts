/** A walk through the behaviours of a protocol: the user chooses one action after the other, and can go back. */
import { type Protocol, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import {
  type EnabledAction,
  type Exploration,
  type InitialState,
  type Moment,
  type Reached,
  type StateMap,
  walked,
} from '../../common/report/exploring/exploring.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { plural } from '../../common/util/amounts.js'
import { inTask, pure } from '../../engine/confinement/index.js'
import {
  Followed,
  faultOf,
  hiddenStepsOf,
  keyOfStep,
  narrowStartsToSteps,
  narrowStartsToTraces,
  startsOf,
  type TakenStep,
  writtenStepText,
} from '../../engine/following/index.js'
import { declaredNames, StateSpace, withBoundOnChildren, withImpliedProperty } from '../../engine/properties/index.js'
import { Agenda, pairOf } from '../../engine/search/index.js'
import {
  ActionKind,
  type CodedAction,
  indexIn,
  isFault,
  isSameAction,
  Model,
  otherNumberings,
  refuseUnknownOrder,
  type StateVectors,
  vectorsOf,
  withNumbersOf,
  withTick,
} from '../../engine/semantics/index.js'
import { lanesOf, machinesOf, namedStatesOf, type Replayed } from '../../engine/traces/index.js'
import { Replay, withStepConditions } from '../../engine/traces/writer.js'
import { traceOf } from '../replay/index.js'
import { describes, type Enabled, enabledIn, initialStatesOf, isStuck } from './enabled.js'
import { type Moved, PropertyValues, type ValueWithReason } from './propertyValues.js'
import { type Goal, type GoalDescription, goalOf, Reach } from './reach.js'
import { mapOf } from './stateMap.js'

/** Limits of a search for a state. */
export interface ReachOptions {
  /** May faults happen on the path? Default: `true`. */
  readonly faults?: boolean
  /** Maximum number of distinct states to search. Default: 1,000,000. */
  readonly states?: number
  /** Aborts the search. */
  readonly signal?: AbortSignal
  /** May the path begin in any initial state? Default: it begins in the current state. */
  readonly anywhere?: boolean
}

/** A *moment*: a node in the walk's history tree. Moments are numbered in the order of their first visit. */
interface Place {
  readonly before?: number
  /** The initial state, if a walk begins here. */
  readonly initial?: Trace['initial']
  /** Step that led here. Absent for an initial state. */
  readonly taken?: TakenStep
  readonly step?: TraceStep
  readonly state: number
  /** Replay of the path to this moment. Later moments continue from a copy of it. */
  readonly replay: Replay
  readonly values: readonly ValueWithReason[]
  bookmark?: string
  /** The next moment on the branch that was visited last. */
  next?: number
}

/** Beyond this many states, written steps are taken one by one, without looking ahead. */
const maxFollowedStates = 200_000

export class Walk {
  readonly #states: StateSpace
  readonly #properties: PropertyValues
  readonly #places: Place[] = []
  #at = 0
  /** Initial states from which the user can choose; empty if there is only one. */
  readonly #starts: readonly InitialState[]
  /** Actions that are possible at one moment, stored once they are computed. */
  #enabled: { readonly at: number; readonly actions: readonly Enabled[] } | undefined
  /** The trace that was shown last. Stepping along it does not change it. */
  #shown: { readonly end: number; readonly trace: Trace } | undefined

  /**
   * Begins at the initial state; if there are several, at the first one.
   *
   * @param property property whose monitor or abstract machine the walk shows beside the nodes
   * @param run the run that the walk is to follow
   * @throws ProtocolError when the protocol or a machine is at fault
   */
  constructor(
    readonly protocol: Protocol,
    readonly property: string = walked,
    run: Trace | readonly RunStep[] = [],
  ) {
    refuseUnknownOrder(protocol)
    const tick = 'steps' in run ? run.tick : undefined
    const judged = withBoundOnChildren(withImpliedProperty(withNumbersOf(withTick(protocol, tick), run)))
    const model = pure(() => new Model(judged, undefined, undefined, true))
    if ('steps' in run) narrowStartsToTraces(model, [run])
    else narrowStartsToSteps(model, run)
    this.#properties = new PropertyValues(model)
    this.#states = pure(() => new StateSpace(model))
    this.#starts = pure(() => initialStatesOf(this.#states))
    pure(() => this.#begin(0))
  }

  /** A walk that has followed a trace, with the result of {@link follow}. */
  static following(protocol: Protocol, trace: Trace, upTo = trace.steps.length): { walk: Walk; taken: number } {
    const followIn = (variant: Protocol) => {
      const first = new Walk(variant, trace.property, trace)
      const [start, ...others] = pure(() => startsOf(trace, first.#states, first.property))
      let best = { walk: first, taken: first.follow(trace, upTo, start) }
      for (const other of others) {
        if (best.taken === upTo) break
        const walk = new Walk(variant, trace.property, trace)
        const taken = walk.follow(trace, upTo, other)
        if (taken > best.taken) best = { walk, taken }
      }
      return best
    }
    let best = followIn(protocol)
    for (const variant of best.taken < upTo ? best.walk.otherNumberings(protocol) : []) {
      const other = followIn(variant)
      if (other.taken > best.taken) best = other
      if (best.taken === upTo) break
    }
    return best
  }

  /** Variants of the protocol in which steps that this walk cannot take may have been recorded. */
  otherNumberings(protocol: Protocol, steps?: readonly RunStep[]): Protocol[] {
    return otherNumberings(protocol, this.#states.model, steps)
  }

  /**
   * Begins in another initial state. The moments of the walk so far stay.
   *
   * @param start index among `Exploration.starts`
   * @throws RangeError if there is no such initial state
   */
  begin(start: number): void {
    const chosen = this.#starts[start]
    if (!chosen) throw new RangeError(`The protocol has no initial state ${start}.`)
    pure(() => this.#begin(chosen.state))
  }

  /** Goes to an initial state. @param state its id */
  #begin(state: number): void {
    const known = this.#places.findIndex(({ initial, state: other }) => initial && other === state)
    this.#at = known < 0 ? this.#places.length : known
    if (known >= 0) return
    const replay = new Replay(this.#states, this.property)
    const initial = replay.initial(state)
    const values = this.#valuesOf(state, vectorsOf(this.#states, state), undefined)
    this.#places.push({ initial, state, replay, values })
  }

  /** Properties to show. The implicit "no unhandled error" comes last, and only if a moment of the walk violates it. */
  get properties(): Exploration['properties'] {
    const { protocol } = this.#states.model
    const declared = declaredNames(protocol)
    return Object.entries(protocol.properties).flatMap(([name, { kind }], index) =>
      declared.includes(name) || this.#places.some(({ values }) => values[index].value === 'violated')
        ? [{ name, kind }]
        : [],
    )
  }

  /** Id of the current moment in the walk's history tree. */
  get at(): number {
    return this.#at
  }

  /**
   * Actions that are possible at the current moment, each with its effect.
   *
   * @throws ProtocolError if a machine or a property is at fault
   */
  enabled(): EnabledAction[] {
    return pure(() => {
      const before = vectorsOf(this.#states, this.#present.state)
      const agenda = new Agenda(this.#states.model, () => 0)
      const dues = agenda.remainingTimesIn(pairOf(this.#states, this.#present.state))
      return this.#possible().map(({ coded, action, actor, to, after, inside }) => {
        const node = this.#states.model.nodes[actor]
        const moment = this.#placeAfter(coded)
        const { picture: _, ...step } = this.#preview(coded)
        return {
          step,
          ...(node && { node: node.id }),
          fault: isFault(coded.kind),
          ...(coded.kind === ActionKind.timer && { delay: agenda.timesLeft(dues, actor)[indexIn(coded.b)] }),
          to,
          ...(!inside && { outside: true as const }),
          violates: this.#properties.violated(after, () => isStuck(this.#states, to), { before, action }),
          ...(moment !== undefined && { moment }),
        }
      })
    })
  }

  /**
   * Takes an action.
   *
   * @param index index of the action in {@link enabled}
   * @returns id of the moment after the action
   * @throws RangeError if there is no such action
   */
  choose(index: number): number {
    return pure(() => {
      const chosen = this.#possible()[index]
      if (!chosen) throw new RangeError(`There is no action ${index} at this moment of the walk.`)
      return this.#take(chosen)
    })
  }

  /**
   * Takes the first action that fits a written step.
   *
   * @param name name of the step in the error message
   * @throws ProtocolError if no possible action fits, or if the step makes no sense
   */
  take(step: RunStep, name: string): void {
    const fault = faultOf(step, this.#states.model)
    if (fault) throw new ProtocolError(`${name}: ${fault}`)
    pure(() => {
      const fits = this.#possible().find((each) => describes(step, each, this.#states.model))
      if (fits) return void this.#take(fits)
      const others = this.enabled().map((each) => each.step.text)
      const instead = others.length > 0 ? `Possible instead: ${others.slice(0, 6).join('; ')}.` : 'Nothing can happen.'
      throw new ProtocolError(`${name} cannot happen: ${writtenStepText(step)}. ${instead}`)
    })
  }

  /**
   * Takes written steps, from an initial state and by outcomes with which all of them are possible.
   *
   * @throws ProtocolError as {@link take} does
   */
  takeAll(steps: readonly RunStep[]): void {
    const { model } = this.#states
    const senseless = steps.findIndex((step) => faultOf(step, model))
    const entries = steps.slice(0, senseless < 0 ? undefined : senseless).map((step) => ({ step }))
    const count = pure(() => {
      const how = { hidden: hiddenStepsOf(model, [], entries), ignoresCopies: false, states: maxFollowedStates }
      const runs = new Followed(model, entries, how)
      for (const _ of runs.follow(entries.length));
      const run = runs.run()
      this.#begin(run.start)
      for (const { action } of run.steps) this.#take(this.#possible().find(({ coded }) => isSameAction(coded, action))!)
      return runs.count
    })
    for (let index = count; index < steps.length; index++) this.take(steps[index], `Step ${index + 1}`)
  }

  /** Goes back by one step. @returns `false` at the initial state */
  undo(): boolean {
    const { before } = this.#present
    if (before !== undefined) this.#at = before
    return before !== undefined
  }

  /** Goes forward again, on the branch that was visited last. @returns `false` at the end of the branch */
  redo(): boolean {
    const { next } = this.#present
    if (next !== undefined) this.#at = next
    return next !== undefined
  }

  /** Goes to a moment that was visited before. @throws RangeError if there is no moment of that number */
  goTo(moment: number): void {
    if (!this.#places[moment]) throw new RangeError(`The walk has no moment ${moment}.`)
    this.#at = moment
    const path = this.pathTo(moment)
    for (const [index, at] of path.slice(1).entries()) this.#places[path[index]].next = at
  }

  /** Sets the name of a moment. @param name new name; an empty name removes the bookmark */
  bookmark(moment: number, name: string): void {
    const place = this.#places[moment]
    if (!place) throw new RangeError(`The walk has no moment ${moment}.`)
    if (name) place.bookmark = name
    else delete place.bookmark
  }

  /**
   * Takes the steps of a trace, beginning at the initial state.
   *
   * @param upTo number of steps to take; default: all
   * @param start id of the initial state; default: the first that looks like that of the trace
   * @returns number of steps that were taken; less than `upTo` if the protocol has changed since the trace was made
   */
  follow(trace: Trace, upTo = trace.steps.length, start?: number): number {
    return pure(() => {
      this.#begin(start ?? startsOf(trace, this.#states, this.property)[0])
      for (const [index, step] of trace.steps.slice(0, upTo).entries()) {
        const same = this.#possible().find(({ coded }) => keyOfStep(this.#preview(coded)) === keyOfStep(step))
        if (!same) return index
        this.#take(same)
      }
      return Math.min(upTo, trace.steps.length)
    })
  }

  /**
   * Lets `redo` follow a trace that passes through the current moment.
   *
   * @returns `false` if its steps are not possible; the walk is then as before
   */
  foresee(trace: Trace): boolean {
    const [at, end] = [this.#at, this.#end()]
    const { state } = this.#places[this.pathTo()[0]]
    const isPossible = this.follow(trace, undefined, state) === trace.steps.length && this.pathTo().includes(at)
    if (isPossible) delete this.#present.next
    else this.goTo(end)
    this.#at = at
    return isPossible
  }

  /**
   * Takes the shortest path from the current state to one that satisfies a condition or violates a property.
   *
   * @returns number of steps taken, or the reason why no path was found; in that case the walk does not move
   * @throws ProtocolError if a machine, a property or the condition is at fault
   */
  async reach(description: GoalDescription, options: ReachOptions = {}): Promise<Reached> {
    const goal = pure(() => goalOf(description, this.#states.model))
    return this.#reach(goal, options)
  }

  async #reach(goal: Goal, { faults = true, states = 1_000_000, signal, anywhere }: ReachOptions): Promise<Reached> {
    const from = this.#at
    const { model } = this.#states
    const starts = anywhere && this.#starts.length > 0 ? this.#starts : [this.#present]
    const vectors = pure(() => starts.map(({ state }) => vectorsOf(this.#states, state)))
    const reach = await inTask(() => pure(() => new Reach(model, vectors, goal, faults, states)))
    await reach.search(signal)
    const { path } = reach
    if (path === undefined) return { states: reach.states, text: reach.text }
    await inTask(() =>
      pure(() => {
        this.#at = from
        if (starts.length > 1) this.#begin(starts[reach.start].state)
        for (const action of path) this.#take(this.#possible().find(({ coded }) => isSameAction(coded, action))!)
      }),
    )
    return { states: reach.states, steps: path.length, text: reach.text }
  }

  /** The whole state space, if it has at most `maxStates` states. Otherwise the states around the current one. */
  map(depth: number, faults: boolean, maxStates = 200): StateMap {
    const violated = (state: number, vectors: StateVectors) =>
      this.#properties.violated(vectors, () => isStuck(this.#states, state), undefined)
    const around = ({ state }: Place, depth: number) =>
      mapOf(this.#states, state, { maxStates, depth, faults }, violated)
    return pure(() => {
      const [first] = this.pathTo()
      const whole = around(this.#places[first], Number.POSITIVE_INFINITY)
      if (whole.complete && whole.states.some(({ state }) => state === this.#present.state)) return whole
      return around(this.#present, depth)
    })
  }

  /**
   * Goes to a state: to the first moment with that state or, if there is none, along the shortest
   * path from the current state.
   *
   * @returns `false` if no path was found
   */
  async goToState(state: number, options: ReachOptions = {}): Promise<boolean> {
    const known = this.#places.findIndex((place) => place.state === state)
    if (known >= 0) {
      this.goTo(known)
      return true
    }
    const { locals, network } = pure(() => vectorsOf(this.#states, state))
    const isSame = (other: StateVectors) =>
      other.locals.every((local, at) => local === locals[at]) && other.network.every((box, at) => box === network[at])
    return (await this.#reach({ ofSteps: false, isAt: isSame }, options)).steps !== undefined
  }

  /**
   * The walk as a trace, from the initial state. If the last state violates a property, the trace shows that violation.
   * Otherwise the name of its property is {@link walked}.
   *
   * @param end last moment of the trace; default: the current one
   */
  trace(end = this.#at): Trace {
    const path = this.pathTo(end)
    const places = path.map((at) => this.#places[at])
    const steps = places.flatMap(({ taken }) => taken ?? [])
    const { values } = this.#places[end]
    const names = Object.keys(this.#states.model.protocol.properties)
    const violated = names.filter((_, index) => values[index].value === 'violated')
    const property = violated.includes(this.property) ? this.property : violated[0]
    if (property !== undefined) {
      const { why } = values[names.indexOf(property)]
      this.#states.start = places[0].state
      return pure(() => traceOf(this.#states, steps, { purpose: 'violation', property, text: why }))
    }
    const length = plural(steps.length, 'step')
    const plain: Trace = {
      purpose: 'witness',
      property: walked,
      text: steps.length === 0 ? 'The initial state.' : `A walk of ${length}.`,
      shortest: false,
      ...lanesOf(this.#states.model.protocol),
      initial: places[0].initial!,
      steps: places.flatMap(({ step }) => step ?? []),
    }
    return pure(() => withStepConditions(plain, this.#places[end].replay))
  }

  /** The replayed path to a moment, with the values of all properties in each state. */
  along(end = this.#at): { readonly replayed: Replayed; readonly values: readonly (readonly ValueWithReason[])[] } {
    const values = this.pathTo(end).map((at) => this.#places[at].values)
    return { replayed: this.#places[end].replay, values }
  }

  /** Ids of the moments on the path to a moment, beginning with the initial state. */
  pathTo(end = this.#at): readonly number[] {
    const path: number[] = []
    for (let at: number | undefined = end; at !== undefined; at = this.#places[at].before) path.unshift(at)
    return path
  }

  /** Output of the walk. @param walk id of the walk in its kernel */
  exploration(walk: string): Exploration {
    const end = this.#end()
    const { properties } = this
    const { values } = this.#present
    if (this.#shown?.end !== end) this.#shown = { end, trace: this.trace(end) }
    return {
      type: 'exploration',
      version: 1,
      protocol: this.protocol.name,
      walk,
      moments: this.#places.map((place) => this.#momentOf(place, properties.length)),
      at: this.#at,
      trace: this.#shown.trace,
      path: this.pathTo(end),
      ...this.#enabledOrFault(),
      ...(this.#starts.length > 0 && { starts: this.#starts }),
      properties,
      machines: machinesOf(this.protocol),
      namedStates: namedStatesOf(this.protocol),
      why: Object.fromEntries(properties.map(({ name }, index) => [name, values[index].why])),
    }
  }

  get #present(): Place {
    return this.#places[this.#at]
  }

  /** @param shown how many properties are shown */
  #momentOf({ before, step, state, values, bookmark }: Place, shown: number): Moment {
    const start = this.#starts.find((each) => each.state === state)
    return {
      ...(before !== undefined && { before }),
      text: step?.text ?? `The initial state${start ? `: ${start.text}` : ''}`,
      state,
      values: values.slice(0, shown).map(({ value }) => value),
      ...(bookmark !== undefined && { bookmark }),
    }
  }

  #enabledOrFault(): Pick<Exploration, 'enabled' | 'fault'> {
    try {
      return { enabled: this.enabled() }
    } catch (error) {
      if (error instanceof ProtocolError) return { enabled: [], fault: error.message }
      throw error
    }
  }

  #possible(): readonly Enabled[] {
    if (this.#enabled?.at !== this.#at) {
      this.#enabled = { at: this.#at, actions: enabledIn(this.#states, this.#present.state) }
    }
    return this.#enabled.actions
  }

  #placeAfter(action: CodedAction): number | undefined {
    const found = this.#places.findIndex(
      ({ before, taken }) => before === this.#at && taken !== undefined && isSameAction(taken.action, action),
    )
    return found < 0 ? undefined : found
  }

  #take({ coded, action, to, after }: Enabled): number {
    const { state, replay: earlier } = this.#present
    let place = this.#placeAfter(coded)
    if (place === undefined) {
      const before = vectorsOf(this.#states, state)
      const replay = new Replay(this.#states, this.property, earlier)
      const step = replay.step(state, coded, to)
      const values = this.#valuesOf(to, after, { before, action })
      place = this.#places.length
      this.#places.push({ before: this.#at, taken: { from: state, action: coded }, step, state: to, replay, values })
    }
    this.#present.next = place
    this.#at = place
    return place
  }

  #valuesOf(state: number, vectors: StateVectors, moved: Moved | undefined): ValueWithReason[] {
    return this.#properties.of(vectors, () => isStuck(this.#states, state), moved)
  }

  /** The step that taking an action now would produce. */
  #preview(action: CodedAction): TraceStep {
    const { replay, state } = this.#present
    return new Replay(this.#states, this.property, replay).step(state, action)
  }

  /** Id of the last moment that `redo` can reach. */
  #end(): number {
    let end = this.#at
    for (let { next } = this.#present; next !== undefined; next = this.#places[next].next) end = next
    return end
  }
}
