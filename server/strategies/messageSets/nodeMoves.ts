import {
  ActionKind,
  type CodedAction,
  emptyMailbox,
  type Model,
  type Step,
  Successors,
  slot,
} from '../../engine/semantics/index.js'

/** An action of a node, and the configuration after it. */
export interface NodeMove extends CodedAction {
  readonly node: number
  readonly step: Step | undefined
  readonly after: Int32Array
}

/** Heals any partition left by the scripted prefix (`from`). A partition only prevents steps, so this is sound. */
export function withoutPartition({ nodes, environment }: Model, configuration: Int32Array): Int32Array {
  const now = configuration[nodes.length]
  const isPartitioned = environment.at(now, slot.partition) !== 0
  return isPartitioned ? configuration.with(nodes.length, environment.part(now, 0)) : configuration
}

/** Computes what nodes can do in a configuration. Losses and partitions only prevent steps, so they are omitted. */
export class NodeMoves extends Successors {
  /** Whether the condition of an input has read the messages in flight. */
  get hasReadMessages(): boolean {
    return this.views.networkRead
  }

  /** The actions that nodes can take without receiving a message, such as timeouts and inputs. */
  localMoves(configuration: Int32Array): NodeMove[] {
    const moves = this.#loadWithEmptyNetwork(configuration)
    for (let node = 0; node < this.nodeCount; node++) {
      const sink = this.#sinkCollectingInto(moves, node)
      this.expandOwn(node, sink)
      if (this.model.lies.length > 0) this.expandLies(node, sink)
    }
    return moves
  }

  /** @param withDuplicates `true` to include the deliveries that spend the budget of duplicates */
  deliveries(configuration: Int32Array, envelope: number, withDuplicates = false): NodeMove[] {
    const moves = this.#loadWithEmptyNetwork(configuration)
    const { to } = this.model.envelopes.all[envelope]
    this.network[to] = this.model.mailboxes.with(emptyMailbox, envelope)
    this.expandMessage(to, 0, this.#sinkCollectingInto(moves, to, withDuplicates))
    return moves
  }

  #loadWithEmptyNetwork(configuration: Int32Array): NodeMove[] {
    for (let i = 0; i < configuration.length; i++) this.configuration[i] = configuration[i]
    for (let node = 0; node < this.nodeCount; node++) this.network[node] = emptyMailbox
    return []
  }

  #sinkCollectingInto(moves: NodeMove[], node: number, withDuplicates = false) {
    return {
      successor: (kind: number, a: number, b: number, step: Step | undefined) => {
        if (kind !== ActionKind.lose && (withDuplicates || kind !== ActionKind.duplicate))
          moves.push({ kind, a, b, node, step, after: this.configuration.slice() })
        return true
      },
    }
  }
}
