/**
 * The steps of a run's nodes. They begin as in a check: cached, and with all its safeguards. A node whose steps
 * seldom recur then comes to own its data: see ownedNode.ts. The run is the same.
 */
import type { EventObject } from 'xstate'
import { clockReads } from '../../../engine/confinement/index.js'
import {
  type Envelope,
  keepsVersions,
  mayMindProxies,
  mayOwnData,
  type OwnedNode,
  outcomeOf,
  pickerOf,
  picksOf,
  type Step,
} from '../../../engine/semantics/index.js'
import type { Choices } from '../chance/choices.js'
import type { StepCache } from './memory.js'
import type { World } from './world.js'

/** A node is owned if more than this share of its latest steps were new. Each costs many times as much as an owned one. */
const newShare = 1 / 8

/** A step whose number has grown by the factor runs as in a check, up to the last one. That costs little in all. */
interface Safeguards {
  readonly factor: number
  readonly last: number
}

/** Each costs as much as a context, which may be huge if it is changed in place, and a crowd has many. */
const fewSafeguards: Safeguards = { factor: 4, last: 10_000 }
const manySafeguards: Safeguards = { factor: 1.25, last: Number.POSITIVE_INFINITY }

/** A node that has to be interned more often than in every nth step is not worth owning. */
const stepsPerInterning = 16

/** Each node of a large role takes few steps, and together they give the safeguards enough to see. */
const crowd = { nodes: 128, window: 4 }

/** Counting a local state costs as much as its context, so for machines that assign it ends after this many events. */
const maxCountedEvents = 2000

/** A run with owned nodes is repeated for its pictures. For machines that assign, that only pays after this many events. */
const maxPicturedEvents = 10_000

interface Tally {
  readonly mayOwn: boolean
  /** True if its machine changes its context in place. */
  readonly isWriter: boolean
  readonly window: number
  readonly safeguards: Safeguards
  steps: number
  /** Since the last decision. */
  newSteps: number
  internings: number
  nextSafeguard: number
  isWorthOwning: boolean
  /** False once the node has held an object whose writes cannot be tracked. */
  mayTrack: boolean
  owned: OwnedNode | undefined
}

export class NodeSteps {
  /**
   * Tests change these. `window`: steps of a node between two decisions whether to own it. `after`: new steps of all
   * nodes and runs before the first one is owned.
   */
  static start = { window: 32, after: 500 }
  /** Has some local state shown data that later steps change? */
  hasLiveStates = false
  readonly #tallies: Tally[]
  readonly #keeps: boolean

  constructor(readonly run: World & { readonly choices: Choices; readonly log: { readonly count: number } }) {
    const { nodes } = run.setting.protocol
    this.#keeps = run.setting.protocol.network.unhandled === 'keep'
    this.#tallies = run.memory.model.nodes.map((node) => {
      const isCrowd = (nodes[node.role].count ?? 1) > crowd.nodes
      const window = isCrowd ? crowd.window : NodeSteps.start.window
      const isWriter = node.stepper.inPlace!.recordsAliases
      return {
        // Guidance goes by the local states that runs reach, and an owned node's are not counted for long.
        mayOwn: mayOwnData(node) && (isWriter || !run.setting.options.guided),
        isWriter,
        window,
        safeguards: isWriter || isCrowd ? fewSafeguards : manySafeguards,
        steps: 0,
        newSteps: 0,
        internings: 0,
        nextSafeguard: fewSafeguards.factor * window,
        isWorthOwning: false,
        mayTrack: true,
        owned: undefined,
      }
    })
  }

  /** Does coverage count the node's local state? That must not depend on what earlier runs have cached. */
  isCounted(node: number): boolean {
    const { mayOwn, isWriter, steps, window } = this.#tallies[node]
    return !mayOwn || steps < window || (!isWriter && this.run.log.count <= maxCountedEvents)
  }

  /** The local state of a node, from which steps can be tried without taking them. */
  interned(node: number): number {
    const tally = this.#tallies[node]
    tally.mayTrack &&= !tally.owned?.hasLostTrack
    if (tally.owned?.isOwner) {
      this.run.state[node] = tally.owned.intern()
      tally.internings++
    }
    tally.owned = undefined
    return this.run.state[node]
  }

  /** The caller must apply this step, and those of `onTimer` and `onInput`, unless it is `silent`. */
  onMessage(node: number, envelope: number): Step {
    const owned = this.#begin(node)
    if (owned && this.#isForMachine(envelope)) return this.#received(node, owned, envelope, false)
    return this.#cached(node, (local) => this.#onMessage(local, envelope))
  }

  /** Like {@link onMessage}, but it reports only whether the step is `silent`, and leaves the node as it is. */
  tryMessage(node: number, envelope: number): Step {
    const owned = this.#owner(node)
    if (owned?.isTracked && this.#isForMachine(envelope)) return this.#received(node, owned, envelope, true)
    return this.run.choices.drawn(node, this.#onMessage(this.interned(node), envelope))
  }

  #onMessage(local: number, envelope: number): Step {
    const { localStates, envelopes } = this.run.memory.model
    return localStates.onMessage(local, envelopes.lasting(envelope))
  }

  #isForMachine(envelope: number): boolean {
    const { order, isNotice } = this.run.memory.model.envelopes.all[envelope]
    return !order && !isNotice
  }

  #received(node: number, owned: OwnedNode, envelope: number, isTrial: boolean): Step {
    const { envelopes, coverage, nodes } = this.run.memory.model
    const message = envelopes.all[envelope]
    const step = this.#inPlace(node, owned, message, isTrial ? 'trial' : 'message')
    coverage.delivered(message.type, nodes[node].role, !step.isIgnored)
    return mayHaveEffect(step) ? this.#withOtherChoices(node, step, (local) => this.#onMessage(local, envelope)) : step
  }

  /** @param place index among the timers of the node */
  onTimer(node: number, place: number): Step {
    const owned = this.#begin(node)
    if (owned) return this.#inPlace(node, owned, place, 'timer')
    return this.#cached(node, (local) => this.run.memory.model.localStates.onTimer(local, place))
  }

  /** @param input id in the step cache @returns `undefined` if the input has no effect */
  onInput(node: number, input: number): Step | undefined {
    const { memory } = this.run
    const event = memory.inputs[input]
    const owned = this.#begin(node)
    const takes = owned && (owned.mayTakeAnyInput || this.#asked(node, owned, event))
    const tried = (local: number) => memory.onInput(local, input)
    if (takes === undefined) return this.#cached(node, tried)
    const step = takes ? this.#inPlace(node, owned!, event, 'input') : undefined
    return step && mayHaveEffect(step) ? this.#withOtherChoices(node, step, tried) : step
  }

  /** Would an input have an effect? */
  takes(node: number, input: number): boolean {
    const { memory } = this.run
    const owned = this.#owner(node)
    const takes = owned && this.#asked(node, owned, memory.inputs[input])
    if (takes !== undefined) return takes
    const step = memory.onInput(this.interned(node), input)
    return step !== undefined && Boolean(step.outcomes || !step.silent || step.handled)
  }

  /** The id that the local state of a node has in a renewed step cache. */
  adopted(node: number, fresh: StepCache): number {
    const { memory, state } = this.run
    const { localStates } = fresh.model
    const { owned } = this.#tallies[node]
    if (!owned?.isOwner) return localStates.adopted(memory.model.localStates, state[node])
    localStates.adoptOwned(owned)
    return owned.shown(-1)
  }

  /** Counts a step. @returns `undefined` unless it is taken in place */
  #begin(node: number): OwnedNode | undefined {
    const tally = this.#tallies[node]
    if (!tally.mayOwn) return undefined
    if (tally.owned?.isShort && tally.steps + 1 < tally.nextSafeguard) {
      tally.steps++
      return tally.owned
    }
    const { memory, isInPrefix } = this.run
    const { localStates } = memory.model
    const { window } = tally
    if (++tally.steps % window === 0) {
      tally.isWorthOwning ||= tally.newSteps > newShare * window && localStates.computed >= NodeSteps.start.after
      tally.newSteps = 0
    }
    if (!tally.isWorthOwning || isInPrefix || tally.internings > 8 + tally.steps / stepsPerInterning) return undefined
    if (!tally.isWriter && memory.protocol.picture && this.run.log.count <= maxPicturedEvents) return undefined
    if (tally.steps >= tally.nextSafeguard) {
      const { factor, last } = tally.safeguards
      tally.nextSafeguard = factor * tally.steps < last ? Math.ceil(factor * tally.steps) : Number.POSITIVE_INFINITY
      if (tally.steps >= last) return this.#owning(node)
      localStates.runs.twice = Math.max(localStates.runs.twice, localStates.computed + 1)
      return undefined
    }
    return this.#owning(node)
  }

  /** `undefined` unless the node owns its data, and may go on with it. */
  #owner(node: number): OwnedNode | undefined {
    const { owned } = this.#tallies[node]
    return owned?.isOwner && !owned.hasLostTrack ? owned : undefined
  }

  readonly #isOwner = (node: number): boolean => this.#tallies[node].owned !== undefined

  /** Lets a node own its data, if it can. */
  #owning(node: number): OwnedNode | undefined {
    const tally = this.#tallies[node]
    const { memory, state } = this.run
    const { localStates, nodes, protocol } = memory.model
    if (tally.owned?.hasLostTrack) this.interned(node)
    const owner = this.#owner(node)
    // A `step` property reads the state before the step, and a kept message is one that has changed nothing.
    const needsPast = this.#keeps || memory.judge.judgesSteps || keepsVersions(nodes[node])
    // Without a journal, each step of a node with children searches all its data for them.
    const isTracked = (needsPast || nodes[node].stepper.logics!.areUsed) && tally.mayTrack && !mayMindProxies(protocol)
    if (needsPast && !isTracked) return undefined
    if (owner?.isTracked === isTracked) return owner
    const { chart, isSending } = localStates.all[this.interned(node)]
    if (chart?.status !== 'active' || isSending) return undefined
    const owned = localStates.own(state[node], isTracked, this.#isOwner)
    tally.mayTrack &&= !owned.hasLostTrack
    if (owned.hasLostTrack) return undefined
    this.hasLiveStates = true
    state[node] = owned.shown(state[node])
    return (tally.owned = owned)
  }

  #cached<T extends Step | undefined>(node: number, stepFrom: (local: number) => T): T {
    const { choices, memory } = this.run
    const { localStates } = memory.model
    const { computed } = localStates
    const found = stepFrom(this.interned(node))
    const step = found && choices.drawn(node, found)
    if (localStates.computed > computed) this.#tallies[node].newSteps++
    return step as T
  }

  #inPlace(
    node: number,
    owned: OwnedNode,
    cause: Envelope | EventObject | number,
    kind: 'message' | 'trial' | 'input' | 'timer',
  ): Step {
    const { choices, memory, state } = this.run
    const reads = clockReads()
    const picking = choices.atOnce(node)
    const level = picking.begin()
    try {
      if (kind === 'timer') return picking.picked(owned.fire(state[node], cause as number))
      if (kind === 'input') return picking.picked(owned.give(state[node], cause as EventObject))
      return picking.picked(owned.deliver(state[node], cause as Envelope, kind === 'trial'))
    } finally {
      picking.end(level)
      memory.model.localStates.dependsOnClock(reads)
    }
  }

  #withOtherChoices(node: number, step: Step, tried: (local: number) => Step | undefined): Step {
    return outcomeOf(tried(this.interned(node))!, pickerOf(picksOf(step)))
  }

  #asked(node: number, owned: OwnedNode, event: EventObject): boolean | undefined {
    const reads = clockReads()
    const takes = owned.takes(this.run.state[node], event)
    this.run.memory.model.localStates.dependsOnClock(reads)
    return takes
  }
}

/** A step that has changed nothing is not `silent` if another choice would have had an effect. */
const mayHaveEffect = (step: Step): boolean => step.silent && step.choices !== undefined
