/**
 * Turns a path through states without dead messages into a path of the unreduced model. That path takes the same
 * actions, and delivers each dropped message as early as possible, so it is fair whenever the stored path is.
 */
import { areEqual } from '../../engine/interning/index.js'
import { emptyRun } from '../../engine/search/contentRuns/runs.js'
import type { RealPath, StoredPath } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { envelopesIn, pairOf } from '../../engine/search/vectorPairs.js'
import {
  ActionKind,
  anyStep,
  type CodedAction,
  copyOf,
  isDownForever,
  isLike,
  isSameState,
  type Successor,
  Successors,
  type VectorPair,
} from '../../engine/semantics/index.js'

/** How often a loop is repeated to make it close. Undeliverable messages may pile up, so that it never does. */
const maxLaps = 16

/** A run of the unreduced model: its states, each but the first with the action that led to it. */
type RealRun = (VectorPair & Partial<Successor>)[]

export class RealPaths {
  readonly #successors: Successors

  /** @param reactsTo whether a dropped message would have an effect in a local state */
  constructor(
    readonly search: Search,
    readonly reactsTo: (local: number, envelope: number) => boolean,
  ) {
    this.#successors = new Successors(search.model)
  }

  /** Rebuilds the unreduced run through the given stored states. @returns `undefined` if there is no such run */
  statesAlong(stem: readonly number[]): RealRun | undefined {
    const successors = this.#successors
    const states = stem.map((state) => pairOf(this.search, state))
    const isLoaded = (state: VectorPair) => isSameState(this.search.representative(successors), state)
    successors.initialiseAt(() => isLoaded(states[0]))
    const run: RealRun = [copyOf(successors)]
    for (const [at, next] of states.slice(1).entries()) {
      const { action } = anyStep(successors, states[at], () => isLoaded(next))!
      if (!this.#deliverDroppedMessages(run, states[at]) || !this.#appendAction(run, action, next)) return undefined
    }
    return run
  }

  /** Rebuilds the unreduced stem and loop of a stored path. @returns `undefined` if there is no such path */
  along({ stem, loop }: StoredPath): RealPath | undefined {
    const run = this.statesAlong(stem)
    if (!run || !loop) return run && this.#toRealPath(run, run.length - 1)
    if (!this.#deliverDroppedMessages(run, pairOf(this.search, stem.at(-1)!))) return undefined
    const lapStarts: number[] = []
    while (lapStarts.push(run.length - 1) <= maxLaps) {
      for (const { action, to } of loop) {
        const next = pairOf(this.search, to)
        if (!this.#appendAction(run, action, next) || !this.#deliverDroppedMessages(run, next)) return undefined
      }
      const start = lapStarts.find((at) => isSameState(run[at], run.at(-1)!))
      if (start !== undefined) return this.#toRealPath(run, start)
    }
    const lap = lapStarts.findIndex((at, lap) => lap < maxLaps && this.#isLoop(run.slice(at, lapStarts[lap + 1] + 1)))
    return lap < 0 ? undefined : this.#toRealPath(run.slice(0, lapStarts[lap + 1] + 1), lapStarts[lap])
  }

  /** Whether the last state equals the first, ignoring messages to a node that is permanently down throughout. */
  #isLoop(states: RealRun): boolean {
    const [first, last] = [states[0], states.at(-1)!]
    const staysDown = (node: number) =>
      states.every(({ configuration }) => isDownForever(this.search.model, configuration[node]))
    return (
      areEqual(first.configuration, last.configuration) &&
      first.network.every((mailbox, node) => mailbox === last.network[node] || staysDown(node))
    )
  }

  /** Extends a run by an action of the stored path. @returns `false` if that does not lead to `next` */
  #appendAction(run: RealRun, wanted: CodedAction, next: VectorPair): boolean {
    const successors = this.#successors
    const { envelopes } = this.search.model
    const isNext = () => areEqual(successors.configuration, next.configuration) && this.#hasMessagesOf(next)
    const step = anyStep(successors, run.at(-1)!, (action) => isLike(action, wanted) && isNext())
    if (step) return run.push(step) > 0
    // A sender's crash loses the last messages on a link, so first lose the dropped messages behind the wanted one.
    const isOfSuffix = ({ kind, a }: CodedAction) =>
      kind === ActionKind.lose && envelopes.all[a].from === envelopes.all[wanted.a].from && isNext()
    const dropped = wanted.kind === ActionKind.lose && anyStep(successors, run.at(-1)!, isOfSuffix)
    return dropped ? run.push(dropped) > 0 && this.#appendAction(run, wanted, next) : false
  }

  /** Delivers the messages that the stored state has dropped, where possible. @returns `false` if any has an effect */
  #deliverDroppedMessages(run: RealRun, stored: VectorPair): boolean {
    const successors = this.#successors
    const { envelopes } = this.search.model
    const isDropped = ({ kind, a }: CodedAction) =>
      kind === ActionKind.deliver &&
      !envelopes.all[a].arrived &&
      !isSameState(successors, run.at(-1)!) &&
      this.#hasMessagesOf(stored)
    for (;;) {
      const step = anyStep(successors, run.at(-1)!, isDropped)
      if (!step) return true
      const envelope = step.action.a
      if (this.reactsTo(stored.configuration[envelopes.all[envelope].to], envelope)) return false
      run.push(step)
    }
  }

  /** Whether the loaded state contains all messages of the stored state, in the same order. */
  #hasMessagesOf(stored: VectorPair): boolean {
    const { model } = this.search
    return stored.network.every((mailbox, node) => {
      const missing = envelopesIn(model, mailbox)
      for (const envelope of envelopesIn(model, this.#successors.network[node]))
        if (envelope === missing[0]) missing.shift()
      return missing.length === 0
    })
  }

  /** @param loopStart index of the state in which the stem ends */
  #toRealPath(states: RealRun, loopStart: number): RealPath {
    const { run, store } = emptyRun(this.search)
    const numbers = states.map((state) => store.addPath([state]))
    const stepTo = (at: number) => ({ from: numbers[at - 1], action: states[at].action!, to: numbers[at] })
    return { run, stem: numbers.slice(0, loopStart + 1), loop: [...states.keys()].slice(loopStart + 1).map(stepTo) }
  }
}
