/**
 * Calls the user's functions of the state, and refuses three mistakes that would otherwise go unnoticed.
 *
 * - No part of a state is the same object as a user constant, although in XState it may be. So if a state has an
 *   object that equals a constant of the function, the function also runs with the constant in its place.
 * - `every(async ...)` and `!promise` turn a promise into a boolean before anybody can see it.
 * - `util.types.isProxy` tells which reads a search is recording, and nothing about the state.
 */

import { types } from 'node:util'
import { promiseHooks } from 'node:v8'
import { withCleanup } from '../../../protocols/model/cleanups.js'
import { getOrMake } from '../../common/util/collections.js'
import { visitReached } from '../code/graph/graph.js'
import { sinceLastCheck } from '../code/perCheck.js'
import { restartFor } from '../confinement/restart.js'
import { type Constants, constantsOfFunction, usesAsync } from '../confinement/values/identity/constants.js'
import { isObject, replaced } from '../confinement/values/identity/parts.js'
import { IdDecisions } from './ids/idDecisions.js'
import { IdProbe } from './ids/idProbe.js'
import { isPlainView, type Views } from './view.js'

/** A global state as the two vectors of {@link Views.of}. */
type State = readonly [locals: Int32Array, network: Int32Array]

/**
 * After watching this many calls for promises, it is cheaper to ask V8's inspector whether `async` code is reachable.
 */
const maxWatched = 200

/** By function, because each trace makes its own judges, and the answer takes calls of the inspector. */
const askingForProxies = sinceLastCheck(() => new WeakMap<object, boolean>())

/** That is the one question about an object that no trap can answer. */
function reachesIsProxy(run: object): boolean {
  let isFound = false
  visitReached([run], ({ value }) => ((isFound = value === types.isProxy) ? 'stop' : undefined))
  return isFound
}

export class StateFunction<Outcome> {
  /** True while {@link over} is inside the user's function, as opposed to examining its arguments. */
  isRunning = false
  readonly #constants: Constants
  readonly #idProbe: IdProbe | undefined
  readonly #idDecisions: IdDecisions | undefined
  #calls = 0
  /** What the function has returned last. */
  #result: unknown
  #usesAsync: boolean | undefined
  #isAsking: boolean | undefined
  /**
   * Cached copies of objects with the user's constants substituted for equal parts. If several constants are equal,
   * there is one cache for each.
   */
  readonly #turns = [new WeakMap<object, object>()]
  /** Maps each substituted constant to the object that it replaced. */
  readonly #placed = new Map<object, object>()
  /** Cached views of nodes, by the substitute for their ids. */
  readonly #withIds = new WeakMap<object, WeakMap<object, object>>()

  /** @param outcomeOf converts the function's result into the value that is judged */
  constructor(
    readonly views: Views,
    readonly run: (...args: never[]) => unknown,
    readonly outcomeOf: (result: unknown) => Outcome,
    readonly isSame: (one: Outcome, other: Outcome) => boolean = Object.is,
  ) {
    this.#constants = constantsOfFunction(run)
    this.#idProbe = IdProbe.of(views.model)
    const { coverage, protocol } = views.model
    // `asIfSerial` compares a state with those of another search, and renames their ids by itself.
    const isSerial = Object.values(protocol.properties).some(
      (each) => 'serial' in each && Object(each).predicate === run,
    )
    if (!isSerial) this.#idDecisions = new IdDecisions(coverage.otherIds, () => coverage.substitutionsOfCondition())
  }

  /** True while the function also runs with other ids, which may be anywhere in a state. */
  get triesOtherIds(): boolean {
    return this.#idProbe !== undefined || this.#idDecisions?.areSought === true
  }

  /** Evaluates the function in one state. */
  at(locals: Int32Array, network: Int32Array): Outcome {
    if (this.#isHarmless && !this.triesOtherIds)
      return this.outcomeOf(this.run(this.views.of(locals, network) as never))
    return this.over([[locals, network]])
  }

  /** Evaluates the function on several states and the action between them. */
  over(states: readonly State[], action?: object): Outcome {
    const views = states.map(([locals, network]) => this.views.of(locals, network))
    const outcome = this.#watched(action ? [...views, action] : views)
    if (this.#idDecisions?.areSought) this.#seekIdDecisions(views, action, outcome)
    if (this.#idProbe) this.#probeIds(states, views, action, outcome)
    if (this.#isHarmless) return outcome
    for (let turn = 0; turn < this.#turns.length; turn++) {
      const swap = (value: object) => this.#withConstants(value, turn)
      const otherAction = action && actionWith(action, swap)
      const hasConstants =
        otherAction !== action ||
        states.some(([locals]) => this.#contexts(locals).some((context) => swap(context) !== context)) ||
        (this.views.contentsRead && views.some((view) => messagesOf(view).some((each) => swap(each) !== each)))
      if (!hasConstants) break
      const made = new Map<object, object>()
      const others = views.map((view) => viewWith(view, swap, made, this.#turns[turn]))
      if (!this.isSame(outcome, this.#outcome(otherAction ? [...others, otherAction] : others)) && this.#areConstant) {
        throw new TypeError(
          'it compares a part of the state with a constant by identity, as ===, includes, indexOf and has do. A model ' +
            'cannot tell whether two equal objects are the same one. Compare their fields, or use a string or a number.',
        )
      }
    }
    return outcome
  }

  #seekIdDecisions(views: readonly object[], action: object | undefined, outcome: Outcome): void {
    // A number stands for a value, which may hold ids.
    const compared = (result: unknown) => (typeof outcome === 'boolean' ? this.outcomeOf(result) : result)
    const { contentsRead } = this.views
    this.#idDecisions!.seek(compared(this.#result), (substitute) => {
      const made = new Map<object, object>()
      const kept = getOrMake(this.#withIds, substitute, () => new WeakMap<object, object>())
      const others = views.map((view) => viewWith(view, substitute, made, kept, withIdsIn, contentsRead))
      return compared(Reflect.apply(this.run, undefined, action ? [...others, actionWith(action, substitute)] : others))
    })
  }

  #probeIds(states: readonly State[], views: readonly object[], action: object | undefined, outcome: Outcome): void {
    const configurations = states.map(([locals]) => locals)
    this.#idProbe!.probe(configurations, (substitutes) => {
      const made = new Map<object, object>()
      // A node must keep its identity across a step, also if the two states have different substitutes.
      const [first, last] = substitutes
      const kept = first === last ? getOrMake(this.#withIds, first, () => new WeakMap<object, object>()) : made
      const others = views.map((view, index) => viewWith(view, substitutes[index], made, kept, withIdsIn))
      try {
        return this.isSame(outcome, this.#outcome(action ? [...others, actionWith(action, substitutes[0])] : others))
      } catch (error) {
        if (restartFor(error, 'order')) throw error
        // The function did not throw with the ids themselves.
        this.isRunning = false
        return false
      }
    })
  }

  /** May the function make one of the mistakes in these local states, without reading messages or an action? */
  needsWatching(locals: readonly number[]): boolean {
    const { all } = this.views.model.localStates
    const hasConstants = (local: number) => this.#withConstants(all[local].context, 0) !== all[local].context
    if (this.#asksForProxies) return true
    return (this.#usesAsync ??= usesAsync(this.run)) || (!this.#constants.isEmpty && locals.some(hasConstants))
  }

  get #asksForProxies(): boolean {
    return (this.#isAsking ??= getOrMake(askingForProxies(), this.run, () => reachesIsProxy(this.run)))
  }

  get #isHarmless(): boolean {
    return this.#usesAsync === false && this.#constants.isEmpty
  }

  /** False if the function mutates an object that was assumed to be a constant. */
  get #areConstant(): boolean {
    const { values } = this.views.model
    return [...this.#placed].every(
      ([constant, object]) => values.of(constant).sortedKey === values.of(object).sortedKey,
    )
  }

  #outcome(args: readonly object[]): Outcome {
    this.isRunning = true
    this.#result = Reflect.apply(this.run, undefined, args)
    this.isRunning = false
    return this.outcomeOf(this.#result)
  }

  #watched(args: readonly object[]): Outcome {
    if (this.#asksForProxies)
      throw new TypeError(
        'it uses util.types.isProxy, whose answer depends on how the check searches. Remove that call, and name each member of `util` that it needs.',
      )
    if (this.#calls++ === maxWatched) this.#usesAsync ??= usesAsync(this.run)
    if (this.#usesAsync === false) return this.#outcome(args)
    let hasPromised = false
    const stop = promiseHooks.onInit(() => {
      hasPromised = true
    })
    const outcome = withCleanup(() => this.#outcome(args), stop as () => void)
    // Other code may create promises too, such as `console.log`.
    if (hasPromised && (this.#usesAsync ??= usesAsync(this.run)))
      throw new TypeError('it calls a function that returns a promise, which counts as true. Remove `async`.')
    return outcome
  }

  #contexts(locals: Int32Array): object[] {
    const { nodes, localStates } = this.views.model
    return nodes.map((_, node) => this.views.shown(localStates.all[locals[node]].context))
  }

  /**
   * Substitutes the user's constants for equal parts of a value, whose parts must be canonical.
   *
   * @returns the value itself if no part equals a constant
   */
  #withConstants(value: object, turn: number): object {
    return getOrMake(this.#turns[turn], value, () =>
      replaced(value, (part) => this.#constantFor(part, turn) ?? this.#withConstants(part, turn)),
    )
  }

  #constantFor(object: object, turn: number): object | undefined {
    const equal = this.#constants.equalTo(object, this.views.model.values)
    while (this.#turns.length < equal.length) this.#turns.push(new WeakMap())
    const constant = equal.at(Math.min(turn, equal.length - 1))
    if (constant) this.#placed.set(constant, object)
    return constant
  }
}

type Swap = (value: object) => object

/** The parts of a node's view, besides its context, that may hold generated ids. */
const withIdsIn = ['children', 'error']

const messagesOf = (view: object): readonly object[] => (view as { messages: readonly object[] }).messages

function actionWith(action: object, swap: Swap): object {
  const key = 'message' in action ? 'message' : 'event'
  const event: unknown = Reflect.get(action, key)
  return isObject(event) && swap(event) !== event ? { ...action, [key]: swap(event) } : action
}

/**
 * Wraps a view lazily, because views record which parts are read.
 *
 * @param made cache of wrapped node views, so that a node keeps its identity, even across states
 * @param kept the same for plain views, which need not be wrapped again in later evaluations
 * @param more further keys of a node's view to swap
 * @param swapsMessages false if the function only counts them, because swapping reads their contents
 */
function viewWith(
  view: object,
  swap: Swap,
  made: Map<object, object>,
  kept: WeakMap<object, object>,
  more: readonly string[] = [],
  swapsMessages = true,
): object {
  const nodeWith = (node: { readonly context: object; readonly clock: number }): object => {
    const known = kept.get(node) ?? made.get(node)
    if (known) return known
    const swapped = Object.fromEntries(['context', ...more].map((key) => [key, swap(node[key as 'context'])]))
    const other = Object.defineProperty({ ...node, ...swapped }, 'clock', { get: () => node.clock })
    const cache = isPlainView(node) ? kept : made
    cache.set(node, Object.freeze(other))
    return other
  }
  return new Proxy(view, {
    get(_, key) {
      const value: unknown = Reflect.get(view, key)
      if (key === 'messages' && !swapsMessages) return value
      return Array.isArray(value) ? value.map(key === 'messages' ? swap : nodeWith) : value
    },
  })
}
