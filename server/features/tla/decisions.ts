/**
 * Represents a predicate as a decision tree over the nodes' local states and the number of messages in flight. The tree
 * branches in the order in which the predicate reads, so it is no larger than needed.
 */

import type { AnyStateMachine } from 'xstate'
import type { EnvelopeView, NodeView } from '../../../protocols/model/index.js'
import { truthOf } from '../../../protocols/model/results.js'
import { getOrMake, sumOf } from '../../common/util/collections.js'
import { evaluate } from '../../engine/confinement/index.js'
import { type Model, messagesView, Views, watchObject } from '../../engine/semantics/index.js'

/**
 * A branch on one node's local state, or a leaf with the predicate's value. The index after the last node stands for
 * the network, and branches on the number of messages.
 */
export type Decision = boolean | { readonly node: number; readonly answers: Map<number, Decision> }

export class Decisions {
  /** The decision tree so far; `undefined` until the predicate has been evaluated in a state. */
  tree: Decision | undefined
  /** True if the predicate reads message contents, in which case the tree does not determine its value. */
  readsMessages = false
  readonly #views: ReadingViews

  constructor(
    model: Model,
    readonly name: string,
    readonly predicate: (state: never) => unknown,
  ) {
    this.#views = new ReadingViews(model)
  }

  /** Evaluates the predicate in a state, and records the result in the tree. */
  at(configuration: Int32Array, network: Int32Array): boolean {
    const answers = this.#views.answers(configuration, network)
    const known = this.readsMessages ? undefined : this.#known(answers)
    if (known !== undefined) return known
    const views = this.#views
    views.forget()
    views.read.clear()
    const value = evaluate(this.name, () => truthOf(this.predicate(views.of(configuration, network) as never)))
    this.readsMessages ||= views.contentsRead
    this.#add([...views.read], answers, value)
    return value
  }

  #known(answers: readonly number[]): boolean | undefined {
    let at = this.tree
    while (typeof at === 'object') at = at.answers.get(answers[at.node])
    return at
  }

  /** @param read nodes that the predicate has read, in order */
  #add(read: readonly number[], answers: readonly number[], value: boolean): void {
    const decisionAt = (depth: number): Decision =>
      depth === read.length ? value : { node: read[depth], answers: new Map() }
    this.tree ??= decisionAt(0)
    let at = this.tree
    for (let depth = 1; typeof at === 'object'; depth++) {
      at = getOrMake(at.answers, answers[at.node], () => decisionAt(depth))
    }
  }
}

/** State views that record which nodes a predicate reads. */
class ReadingViews extends Views {
  /** Nodes in the order in which they were read. */
  readonly read = new Set<number>()
  readonly #watched: (NodeView<AnyStateMachine> | undefined)[] = []

  override node(local: number): NodeView<AnyStateMachine> {
    const { node } = this.model.localStates.all[local]
    return (this.#watched[local] ??= watchObject(super.node(local), () => this.read.add(node)))
  }

  override messages(network: Int32Array): EnvelopeView[] {
    return this.#noting(super.messages(network))
  }

  override messagesWithHeld(network: Int32Array, sending: readonly number[]): EnvelopeView[] {
    return this.#noting(super.messagesWithHeld(network, sending))
  }

  #noting(messages: EnvelopeView[]): EnvelopeView[] {
    const { nodes } = this.model
    const note = () => {
      this.read.add(nodes.length)
      // Messages that a node holds back in the middle of a step count as in flight.
      for (const [node, { breaksOff }] of nodes.entries()) if (breaksOff) this.read.add(node)
    }
    return messagesView(
      () => messages.length,
      () => [...messages],
      note,
    )
  }

  /** The local state of each node, then the number of messages in flight. */
  answers(configuration: Int32Array, network: Int32Array): readonly number[] {
    const { nodes, mailboxes } = this.model
    const inFlight = sumOf(network, (mailbox) => mailboxes.count(mailbox))
    return [...configuration.subarray(0, nodes.length), inFlight]
  }
}
