/**
 * Projects states onto the data that a predicate reads. A predicate that reads nothing else has the same value in all
 * states with the same projection.
 */
import type { Action } from '../../../protocols/model/index.js'
import { numberIn, sumOf } from '../../common/util/collections.js'
import { grown, TupleTree } from '../interning/index.js'
import { contextIdentity, type Model, type RoleFact, slot, type VectorPair, type Views } from '../semantics/index.js'

/** Arguments of a predicate: one state, or for a step property two states and the action between them. */
export interface PredicateArguments {
  readonly states: readonly VectorPair[]
  readonly action?: Action
}

/** Each includes those before it. `links`: the sender and the receiver of each message. */
export const messageReads = { nothing: 0, count: 1, links: 2, all: 3 } as const

export const messageReadsOf = ({ networkRead, contentsRead }: Views): number =>
  contentsRead ? messageReads.all : networkRead ? messageReads.count : messageReads.nothing

/** The read set of a predicate, over one or more evaluations. */
export interface PredicateReads {
  readonly facts: ReadonlySet<RoleFact>
  /** How much was read of the messages in flight; see {@link messageReads}. */
  readonly messages: number
  readonly action: boolean
}

export class Projection {
  #keyIds: TupleTree | undefined
  readonly #textIds = new Map<string, number>()
  /** The result of {@link classOf} by local state; 0 if it is unknown. */
  #classes = new Int32Array(64)
  #mailboxClasses = new Int32Array(64)
  /** Scratch space of {@link keyOf}. */
  readonly #key: Int32Array
  readonly #contexts: object[] = []
  readonly #holdingNodes: readonly number[]
  /** The nodes that the predicate reads, and the nodes whose context it uses as a whole object. */
  readonly readNodes: readonly number[]
  readonly nodesWithContextRead: readonly number[]

  /** @param describe returns an id, from 0, of the values of these facts in a local state */
  constructor(
    readonly reads: PredicateReads,
    readonly model: Model,
    readonly describe: (local: number, facts: ReadonlySet<RoleFact>) => number,
  ) {
    const nodesWith = (facts: readonly RoleFact[]) =>
      model.nodes.flatMap(({ role }, node) => (facts.some((fact) => fact.role === role) ? [node] : []))
    const facts = [...reads.facts]
    this.readNodes = nodesWith(facts)
    this.nodesWithContextRead = nodesWith(facts.filter(({ fact }) => fact === contextIdentity))
    this.#holdingNodes = model.nodes.flatMap(({ breaksOff }, node) => (breaksOff ? [node] : []))
    this.#key = new Int32Array(9 * model.nodes.length + 3)
  }

  get bytes(): number {
    return this.#keyIds?.bytes ?? 0
  }

  /** Whether the read set of this object includes all the given reads. */
  covers({ facts, messages, action }: PredicateReads): boolean {
    const { reads } = this
    if (messages > reads.messages || (action && !reads.action)) return false
    for (const fact of facts) if (!reads.facts.has(fact)) return false
    return true
  }

  /** Returns a `Projection` whose read set also includes the given reads. */
  with({ facts, messages, action }: PredicateReads): Projection {
    const { reads } = this
    const joined = {
      facts: new Set([...reads.facts, ...facts]),
      messages: Math.max(reads.messages, messages),
      action: reads.action || action,
    }
    return new Projection(joined, this.model, this.describe)
  }

  /** An id, from 0, that is equal for two sets of arguments if and only if they agree on all data in the read set. */
  keyOf({ states, action }: PredicateArguments): number {
    const { reads, model } = this
    const { localStates, mailboxes, environment, nodes } = model
    const key = this.#key
    let width = 0
    if (reads.action) key[width++] = numberIn(this.#textIds, model.values.of(action).name)
    const contexts = this.#contexts
    let taken = 0
    for (const { configuration, network } of states) {
      if (model.clock) key[width++] = environment.at(configuration[nodes.length], slot.stabilise)
      for (const node of this.readNodes) key[width++] = this.classOf(configuration[node])
      for (const node of this.nodesWithContextRead) {
        const { context } = localStates.all[configuration[node]]
        contexts[taken++] = context
        key[width++] = contexts.indexOf(context)
      }
      if (!reads.messages) continue
      if (reads.messages === messageReads.count) key[width++] = sumOf(network, (mailbox) => mailboxes.count(mailbox))
      else for (let node = 0; node < nodes.length; node++) key[width++] = this.classOfMailbox(network[node])
      // Predicates also see the unsent messages of a node in the middle of a step.
      for (const node of this.#holdingNodes)
        key[width++] = localStates.all[configuration[node]].isSending ? configuration[node] : -1
    }
    // A step property can compare a node's views before and after with `===`, and such a read cannot be recorded.
    if (states.length > 1)
      for (const node of nodes.keys())
        key[width++] = Number(states[0].configuration[node] === states[1].configuration[node])
    return (this.#keyIds ??= new TupleTree(Math.max(1, width))).intern(key)
  }

  /** An id that is equal for two local states of a role if and only if they agree on the facts in the read set. */
  classOf(local: number): number {
    if (local >= this.#classes.length) this.#classes = grown(this.#classes, local)
    return (this.#classes[local] ||= 1 + this.describe(local, this.reads.facts))
  }

  /** The same for two mailboxes of a node. */
  classOfMailbox(mailbox: number): number {
    const { messages } = this.reads
    if (messages === messageReads.all) return mailbox
    if (messages !== messageReads.links) return messages && this.model.mailboxes.count(mailbox)
    if (mailbox >= this.#mailboxClasses.length) this.#mailboxClasses = grown(this.#mailboxClasses, mailbox)
    return (this.#mailboxClasses[mailbox] ||= 1 + numberIn(this.#textIds, this.#linksIn(mailbox)))
  }

  /** Equal messages are one object, so the text also says which are equal. */
  #linksIn(mailbox: number): string {
    const { mailboxes, envelopes } = this.model
    const all = Array.from({ length: mailboxes.count(mailbox) }, (_, position) => mailboxes.at(mailbox, position))
    return all.map((envelope) => `${envelopes.all[envelope].from} ${all.indexOf(envelope)}`).join()
  }
}
