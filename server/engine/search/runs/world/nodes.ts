/**
 * Executes the nodes' steps in a random run. Steps are cached at first. If the cache misses too often, each node takes
 * ownership of its data where possible, and mutates that data in place without copying or interning.
 */
import type { EventObject } from 'xstate'
import {
  type Choice,
  type Envelope,
  keepsVersions,
  type Model,
  mayOwnData,
  type OwnedNode,
  PassingEnvelope,
  PickingAtOnce,
  picksOf,
  type Step,
} from '../../../semantics/index.js'
import { sizeOf } from '../../growth/sites.js'

/** Resolves a machine's nondeterministic choice. @returns the index of the chosen option */
export type ChoicePicker = (options: number, place: number) => number

/** Costs in units of one in-place step. A context adds one unit for every `valuesPerStep` values that it holds. */
const workCosts = { start: 3, cachedStep: 0.5, newStep: 12, valuesPerStep: 64 }

/** The step cache is abandoned once its miss rate over a window of `steps` steps reaches `newShare`. */
const cacheTrial = { steps: 2000, newShare: 1 / 3 }

/** The size of a node's context is measured once in this many of its steps. */
const measureIntervalSteps = 4

export class Nodes {
  /** Work so far. The unit is one in-place step on a small context. */
  work = 0
  pick: ChoicePicker = () => 0
  /** False if no node may mutate its data in place. */
  mayOwn: boolean
  /** False once the step cache has stopped paying off. */
  usesCache = true
  /** The size of the largest context in the current run, as a count of values. */
  largest = 0
  #cacheWindow = { steps: 0, newSteps: 0 }
  readonly #canMutateInPlace: readonly boolean[]
  readonly #ownedNodes: (OwnedNode | undefined)[] = []
  readonly #stepCounts: number[]
  readonly #contextSizes: number[]
  readonly #choicePicking = new PickingAtOnce(({ length }, _, place) => this.pick(length, place))
  /** Whether messages to a node can skip interning. A `set` network needs interning to merge equal messages. */
  readonly #skipsInterning: (node: number) => boolean

  /** @param locals the run's local states, by node */
  constructor(
    readonly model: Model,
    readonly locals: Int32Array,
    needsPast: boolean,
  ) {
    this.mayOwn = !needsPast
    this.#canMutateInPlace = model.nodes.map(
      (node) => mayOwnData(node) && !keepsVersions(node) && !node.breaksOff && !node.kind.isGenerated,
    )
    this.#stepCounts = model.nodes.map(() => 0)
    this.#contextSizes = model.nodes.map(() => 0)
    this.#skipsInterning = (node) => this.#canMutateInPlace[node] && model.mailboxes.discipline !== 'set'
  }

  begin(): void {
    this.work += workCosts.start * this.model.nodes.length
    this.#ownedNodes.length = 0
    this.#stepCounts.fill(0)
    this.#contextSizes.fill(0)
    this.largest = 0
  }

  /** @returns the number of values in the largest context */
  measureAllContexts(): number {
    for (const node of this.model.nodes.keys()) this.#measureContext(node)
    return this.largest
  }

  /** Interns a node's data, which ends in-place mutation. @returns the id of the node's local state */
  interned(node: number): number {
    const owned = this.#ownedNodes[node]
    if (owned?.isOwner) {
      this.locals[node] = owned.intern()
      this.work += workCosts.newStep
    }
    this.#ownedNodes[node] = undefined
    return this.locals[node]
  }

  /** The id of the interned envelope that equals `envelope`. */
  idOf(envelope: Envelope): number {
    const { envelopes, values } = this.model
    const { from, to, sent, content } = envelope
    return envelope instanceof PassingEnvelope ? values.unnoted(() => envelopes.intern(from, to, sent)) : content
  }

  /** Delivers a message. Like `fire` and `sendInput`, it may mutate the node, unless the step is `silent`. */
  deliver(node: number, envelope: Envelope): Step {
    const owned = envelope.order || envelope.isNotice ? undefined : this.#ownedNodeForStep(node)
    if (owned) return this.#stepInPlace(node, owned, 'message', envelope)
    return this.general(() => this.model.localStates.onMessage(this.interned(node), this.idOf(envelope)))
  }

  fire(node: number, place: number): Step {
    const owned = this.#ownedNodeForStep(node)
    if (owned) return this.#stepInPlace(node, owned, 'timer', place)
    return this.general(() => this.model.localStates.onTimer(this.interned(node), place))
  }

  /** @returns `undefined` if the input has no effect */
  sendInput(node: number, input: number): Step | undefined {
    const { localStates, inputs } = this.model
    const owned = this.#ownedNodeForStep(node)
    if (!owned) return this.general(() => localStates.onInput(this.interned(node), input))
    const step = this.#stepInPlace(node, owned, 'input', inputs[input].event)
    this.locals[node] = step.next
    return step.handled || !step.silent ? step : undefined
  }

  /** Takes a cached step through `LocalStates`, and picks one of its outcomes. */
  general<Found extends Step | undefined>(stepOf: () => Found): Found {
    const { localStates } = this.model
    const { computed } = localStates
    const step = stepOf()
    this.#countCachedStep(localStates.computed - computed)
    let outcomes = step?.outcomes?.steps
    if (!outcomes) return step
    for (let place = 0; place < outcomes[0].choices!.length; place++) {
      const index = this.pick(outcomes[0].choices![place].options.length, place)
      outcomes = outcomes.filter((outcome) => picksOf(outcome)[place] === index)
    }
    return outcomes[0] as Found
  }

  #countCachedStep(newSteps: number): void {
    const window = this.#cacheWindow
    this.work += workCosts.cachedStep + workCosts.newStep * newSteps
    window.newSteps += newSteps
    if (++window.steps < cacheTrial.steps) return
    this.usesCache &&= window.newSteps < cacheTrial.newShare * window.steps
    this.#cacheWindow = { steps: 0, newSteps: 0 }
  }

  #ownedNodeForStep(node: number): OwnedNode | undefined {
    if (this.#stepCounts[node]++ % measureIntervalSteps === 0) this.#measureContext(node)
    this.work += this.#contextSizes[node] / workCosts.valuesPerStep
    const owned = this.#ownedNodes[node]
    if (owned?.isOwner) return owned
    const { localStates } = this.model
    if (
      this.usesCache ||
      !this.mayOwn ||
      !this.#canMutateInPlace[node] ||
      localStates.all[this.locals[node]].chart?.status !== 'active'
    )
      return undefined
    this.work++
    return (this.#ownedNodes[node] = localStates.own(this.locals[node], false, this.#skipsInterning))
  }

  #measureContext(node: number): void {
    this.#contextSizes[node] = sizeOf(this.model.localStates.all[this.locals[node]].context)
    this.largest = Math.max(this.largest, this.#contextSizes[node])
  }

  #stepInPlace(node: number, owned: OwnedNode, kind: 'message' | 'timer' | 'input', cause: unknown): Step {
    const [picking, before] = [this.#choicePicking, this.locals[node]]
    const level = picking.begin()
    this.work++
    try {
      if (kind === 'timer') return picking.picked(owned.fire(before, cause as number))
      if (kind === 'input') return picking.picked(owned.give(before, cause as EventObject))
      return picking.picked(owned.deliver(before, cause as Envelope))
    } finally {
      picking.end(level)
    }
  }
}

/** A picker that repeats the choices of an earlier step, wrapping around if there are now fewer options. */
export const repeatChoices =
  (choices: readonly Choice[]): ChoicePicker =>
  (options, place) =>
    (choices[place]?.index ?? 0) % options
