/**
 * Projects states onto the data that a predicate reads. A predicate that reads nothing else has the same value in all
 * states with the same projection. If two states have the same projection, so do their renamings.
 */
import type { Action } from '../../../../protocols/model/index.js'
import { sumOf } from '../../../common/util/collections.js'
import { contextIdentity, type RoleFact, slot, type VectorPair, type Views } from '../../semantics/index.js'
import { NumberedPairs, NumberedTexts } from '../reductions/numbered.js'

/** Arguments of a predicate: one state, or for a step property two states and the action between them. */
export interface PredicateArguments {
  readonly states: readonly VectorPair[]
  readonly action?: Action
}

/** The read set of a predicate, over one or more evaluations. */
export interface PredicateReads {
  readonly facts: ReadonlySet<RoleFact>
  /** `network`: the messages in flight were at least counted. `contents`: they were also inspected. */
  readonly network: boolean
  readonly contents: boolean
  readonly action: boolean
}

export class Projection {
  readonly #keyIds = new NumberedPairs()
  readonly #textIds = new NumberedTexts()
  /** For each local state, an id for the values that the predicate reads in that local state. */
  readonly #readValueIds: (number | undefined)[] = []
  /** The nodes that the predicate reads, and the nodes whose context it uses as a whole object. */
  readonly #readNodes: readonly number[]
  readonly #nodesWithContextRead: readonly number[]

  /** @param views plain views, which do not record reads */
  constructor(
    readonly reads: PredicateReads,
    readonly views: Views,
  ) {
    const nodesWith = (facts: readonly RoleFact[]) =>
      views.model.nodes.flatMap(({ role }, node) => (facts.some((fact) => fact.role === role) ? [node] : []))
    const facts = [...reads.facts]
    this.#readNodes = nodesWith(facts)
    this.#nodesWithContextRead = nodesWith(facts.filter(({ fact }) => fact === contextIdentity))
  }

  get bytes(): number {
    return this.#keyIds.bytes
  }

  /** Whether the read set of this object includes all the given reads. */
  covers({ facts, network, contents, action }: PredicateReads): boolean {
    const { reads } = this
    if ((network && !reads.network) || (contents && !reads.contents) || (action && !reads.action)) return false
    for (const fact of facts) if (!reads.facts.has(fact)) return false
    return true
  }

  /** Returns a `Projection` whose read set also includes the given reads. */
  with({ facts, network, contents, action }: PredicateReads): Projection {
    const { reads } = this
    const joined = {
      facts: new Set([...reads.facts, ...facts]),
      network: reads.network || network,
      contents: reads.contents || contents,
      action: reads.action || action,
    }
    return new Projection(joined, this.views)
  }

  /** An id that is equal for two sets of predicate arguments if and only if they agree on all data in the read set. */
  keyOf({ states, action }: PredicateArguments): number {
    const { reads } = this
    const { localStates, mailboxes, environment, nodes, values } = this.views.model
    let key = -1
    const add = (value: number) => {
      key = this.#keyIds.of(key, value)
    }
    if (reads.action) add(this.#textIds.of(values.of(action).name))
    const contexts: object[] = []
    for (const { configuration, network } of states) {
      add(environment.at(configuration[nodes.length], slot.stabilise))
      for (const node of this.#readNodes) add(this.#readValueIdOf(configuration[node]))
      for (const node of this.#nodesWithContextRead) {
        const { context } = localStates.all[configuration[node]]
        contexts.push(context)
        add(contexts.indexOf(context))
      }
      if (!reads.network) continue
      if (reads.contents) network.forEach(add)
      else add(sumOf(network, (mailbox) => mailboxes.count(mailbox)))
      // Predicates also see the unsent messages of a node in the middle of a step.
      for (const local of configuration.subarray(0, nodes.length)) add(localStates.all[local].isSending ? local : -1)
    }
    // A step property can compare a node's views before and after with `===`, and such a read cannot be recorded.
    const [before, after] = states
    if (after) for (const node of nodes.keys()) add(Number(before.configuration[node] === after.configuration[node]))
    return key
  }

  #readValueIdOf(local: number): number {
    return (this.#readValueIds[local] ??= this.#textIds.of(this.#readValuesText(local)))
  }

  #readValuesText(local: number): string {
    const { localStates, nodes, values } = this.views.model
    const { role } = nodes[localStates.all[local].node]
    const facts = [...this.reads.facts].filter((fact) => fact.role === role)
    return JSON.stringify(facts.map((fact) => values.of(dataOf(fact, this.views.node(local))).name))
  }
}

/**
 * Wraps a key's value in a list, which is empty if the key is missing. Existing checkpoints rely on these lists,
 * because the choice of representatives depends on how many values have been interned.
 */
function dataOf({ fact }: RoleFact, node: ReturnType<Views['node']>): unknown {
  if (fact.kind !== 'key') return fact.dataIn(node)
  return Object.hasOwn(node.context, fact.name) ? [fact.valueIn(node)] : []
}
