/**
 * The loaded state as two vectors, and the initial states. `configuration` has a local state for each node, then the
 * environment, then a state for each observer; `network` has a mailbox for each node.
 */

import { truthOf } from '../../../protocols/model/results.js'
import { evaluate } from '../confinement/values/evaluate.js'
import { componentBit } from '../interning/tupleTree.js'
import type { LinkQueues } from './environment/connections.js'
import { linkQueuesOf } from './environment/linkQueues.js'
import { emptyMailbox } from './environment/network.js'
import type { Step } from './locals/steps.js'
import type { Model } from './model.js'
import { StateFunction } from './stateFunction.js'
import { Views } from './view.js'

export class LoadedState {
  /**
   * The id of each node's local state, then of the environment state (fault budgets and partition), then of each
   * observer's state.
   */
  readonly configuration: Int32Array
  /** Mailboxes by receiver. */
  readonly network: Int32Array
  /**
   * Components of `configuration` and of `network` in which the current successor differs from its predecessor, as
   * bits; see {@link componentBit}.
   */
  changedLocals = 0
  changedMailboxes = 0
  #initially: StateFunction<boolean> | undefined
  /** The loaded state as connections see and change it. */
  protected readonly links: LinkQueues

  /** @param views makes the views that `initially` and the conditions of inputs read */
  constructor(
    readonly model: Model,
    protected readonly views = new Views(model),
  ) {
    this.configuration = new Int32Array(model.width)
    this.network = new Int32Array(model.nodes.length)
    this.links = linkQueuesOf(model, this, (node) => {
      this.changedMailboxes |= componentBit(node)
    })
  }

  /**
   * Combinations of the nodes' inputs in which the protocol may start; see {@link Starts}. With a prefix, they are
   * indices of `Model.prefixRuns`.
   *
   * @throws ProtocolError if `initially` allows none, or fails
   */
  get starts(): readonly number[] {
    const { starts, prefixRuns } = this.model
    if (prefixRuns) return [...prefixRuns.keys()]
    const { initially } = this.model.protocol
    return starts.possible((combination) => !initially || this.mayStartWith(starts.steps(starts.inputs(combination))))
  }

  /** Does `initially` allow an initial state? Changes the vectors. @param steps first step of each node */
  mayStartWith(steps: readonly Step[]): boolean {
    const { initially } = this.model.protocol
    if (!initially) return true
    this.#begin(steps)
    const allows = (this.#initially ??= new StateFunction(this.views, initially, truthOf))
    return evaluate('initially', () => allows.at(this.configuration, this.network))
  }

  /**
   * Puts an initial state into the vectors; with a prefix, the state after it.
   *
   * @param start one of {@link starts}. Default: the first one
   * @returns the first step of each node
   */
  initialise(start = this.starts[0]): Step[] {
    const { starts, prefixRuns } = this.model
    const run = prefixRuns?.[start]
    const steps = starts.steps(starts.inputs(run?.start ?? start))
    for (const step of steps) step.taken = true
    this.#begin(steps)
    const end = run?.states.at(-1)
    if (end) {
      this.configuration.set(end.configuration)
      this.network.set(end.network)
    }
    return steps
  }

  /**
   * Loads the first initial state that passes a test into the vectors.
   *
   * @param isWanted test of the loaded state. Not called if there is only one initial state.
   * @returns its entry in {@link starts}, and the first step of each node
   * @throws if no initial state passes
   */
  initialiseAt(isWanted: () => boolean): { readonly start: number; readonly steps: readonly Step[] } {
    const { starts } = this
    for (const start of starts) {
      const steps = this.initialise(start)
      if (starts.length === 1 || isWanted()) return { start, steps }
    }
    throw new Error('This is not an initial state.')
  }

  #begin(steps: readonly Step[]): void {
    this.network.fill(emptyMailbox)
    this.model.observers.initialise(this.configuration)
    this.configuration.set(steps.map(({ next }) => next))
    for (const step of steps) this.effects(step)
    this.configuration[this.model.nodes.length] = this.model.environment.initial
    this.model.callNumbers?.release(this)
  }

  /** Number of messages in flight in the state that the vectors hold. */
  inFlight(): number {
    let count = 0
    for (let node = 0; node < this.network.length; node++) count += this.model.mailboxes.count(this.network[node])
    return count
  }

  /** Applies the effects of a step outside its node: puts its messages into the network, and moves the observers. */
  effects({ sent, observations }: Step): void {
    const { connections, observers } = this.model
    for (let i = 0; i < sent.length; i++) {
      this.#put(sent[i])
      connections?.afterSending(this.links, sent[i])
    }
    if (observations !== 0) this.changedLocals |= observers.move(this.configuration, observations)
  }

  #put(envelope: number): void {
    const { mailboxes, envelopes } = this.model
    const { to } = envelopes.all[envelope]
    this.network[to] = mailboxes.with(this.network[to], envelope)
    this.changedMailboxes |= componentBit(to)
  }
}
